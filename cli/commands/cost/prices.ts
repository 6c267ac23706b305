/** The prices are in US dollars for 730 hours on demand. examples/README.md says where they come from. */
export const PRICE_LIST = { region: "eu-west-1", date: "October 2026" } as const;

export const GP3 = "GiB of gp3 volumes";
export const LOAD_BALANCER = "load balancer";
export const NAT_GATEWAY = "NAT gateway with its address";
export const PUBLIC_IP = "public IP address";

const SIZES = { large: 1, xlarge: 2, ...Object.fromEntries([2, 4, 8, 12, 16, 24, 32].map((n) => [`${n}xlarge`, 2 * n])) };

/** Within a family, AWS's prices are proportional to the size. Each entry has the price of `large`, and the sizes that exist. */
const FAMILIES: Array<[family: string, large: number, sizes: Record<string, number>]> = [
  ["t3", 66.6, { nano: 1 / 16, micro: 1 / 8, small: 1 / 4, medium: 1 / 2, large: 1, xlarge: 2, "2xlarge": 4 }],
  ["m6i", 78, SIZES],
  ["c6i", 66.6, SIZES],
  ["m6id", 96.6, SIZES],
  ["m6idn", 129.8, SIZES],
  ["c6id", 83.5, SIZES],
  ["i4i", 138.1, SIZES],
];

const PRICES: ReadonlyMap<string, number> = new Map([
  [GP3, 0.088],
  [LOAD_BALANCER, 18],
  [NAT_GATEWAY, 39],
  [PUBLIC_IP, 4],
  ...FAMILIES.flatMap(([family, large, sizes]) =>
    Object.entries(sizes).map(([size, factor]) => [`${family}.${size}`, Math.round(large * factor * 100) / 100] as const),
  ),
]);

/** The monthly price of an item, such as an instance type. */
export function priceOf(item: string): number | undefined {
  return PRICES.get(item);
}

/** AWS charges nothing for resources of these types. */
export const FREE_TYPES = new RegExp(
  `^aws_(${[
    "acm_.*|autoscaling_(policy|schedule)|cloudwatch_event_rule|default_.*|iam_.*|internet_gateway|key_pair|launch_template|lb_(listener|target_group).*",
    "network_interface|route|route_table.*|route53_(record|resolver_config)|s3_bucket_.*|s3_object|security_group.*",
    "ssm_document|subnet|volume_attachment|vpc|vpc_(dhcp_options|ipv4_cidr|security_group).*",
  ].join("|")})$`,
);

/** Plain names for billed types that the library creates. */
export const TYPE_NAMES: Readonly<Record<string, string | undefined>> = {
  aws_cloudwatch_dashboard: "CloudWatch dashboard, and its metrics",
  aws_cloudwatch_log_group: "CloudWatch log group, for its data",
  aws_cloudwatch_metric_alarm: "CloudWatch alarm, and its metrics",
  aws_dlm_lifecycle_policy: "backup schedule, for its snapshots",
  aws_eip: PUBLIC_IP,
  aws_route53_zone: "DNS zone",
  aws_s3_bucket: "S3 bucket",
};
