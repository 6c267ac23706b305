import { cpusOf, memoryOf } from "../../nodes/aws/instance-type";

/** The prices are in US dollars for 730 hours on demand. examples/README.md says where they come from. */
export const PRICE_LIST = { region: "eu-west-1", date: "October 2026" } as const;

export const GP3 = "GiB of gp3 volumes";
export const NAT_GATEWAY = "NAT gateway with its address";

const FIXED: ReadonlyMap<string, number> = new Map([
  [GP3, 0.088],
  [NAT_GATEWAY, 39],
]);

const T3_FOR_EACH_GIB = 8.325;
const M6I_FOR_EACH_CPU = 39;

/** The monthly price of an item, such as an instance type. Within a family, AWS's prices are proportional to the size. */
export function priceOf(item: string): number | undefined {
  const [mebibytes, cpus] = [memoryOf(item)?.toMebibytes(), cpusOf(item)];
  if (item.startsWith("t3.") && mebibytes !== undefined) {
    return Math.round((mebibytes / 1024) * T3_FOR_EACH_GIB * 100) / 100;
  }
  return /^[mc]6i\./.test(item) && cpus !== undefined ? cpus * M6I_FOR_EACH_CPU : FIXED.get(item);
}

/** AWS charges nothing for resources of these types. */
export const FREE_TYPES = new RegExp(
  `^aws_(${[
    "acm_.*|autoscaling_policy|default_.*|iam_.*|internet_gateway|key_pair|launch_template|lb_(listener|target_group).*",
    "network_interface|route|route_table.*|route53_(record|resolver_config)|s3_bucket_.*|s3_object|security_group.*|ssm_parameter",
    "subnet|volume_attachment|vpc|vpc_(dhcp_options|ipv4_cidr|security_group).*",
  ].join("|")})$`,
);

/** Plain names for billed types that the library creates. */
export const TYPE_NAMES: Readonly<Record<string, string | undefined>> = {
  aws_cloudwatch_metric_alarm: "CloudWatch alarm, and its metrics",
  aws_dlm_lifecycle_policy: "backup schedule, for its snapshots",
  aws_eip: "public IP address",
  aws_lb: "load balancer",
  aws_route53_zone: "DNS zone",
  aws_s3_bucket: "S3 bucket",
};
