import type { NodesManifest } from "../../../lib/contracts/manifests/nodes";
import { isBurstable } from "../../../lib/machine/instance-type";
import { buildsOf, manifestsOf } from "../../stacks/manifests";
import { copiesOf, metadataOf, Resource, resourcesOf } from "../../stacks/resources";
import { literal, Stack } from "../../stacks/stacks";
import { averageLimits } from "./average-limits";
import { FREE_TYPES, GP3, LOAD_BALANCER, NAT_GATEWAY, PUBLIC_IP, TYPE_NAMES } from "./prices";

/** Something that AWS bills, such as an instance type. The two amounts differ for autoscaling pools. */
export interface BilledItem {
  readonly item: string;
  readonly least: number;
  readonly most: number;
}

type Amounts = Array<[item: string, amount: number]>;

const CPU_CREDITS = "instance that buys CPU credits under load";
const UNKNOWN_VOLUME = "volume of a size or type that is known after apply";

/** What AWS bills for the resources of a stack, including the user's own. A stack with several AWS providers has several parts. */
export function billedItems(parts: readonly Stack[], provider?: string): BilledItem[] {
  const all = parts[0].json.resource ?? {};
  const manifests = parts.flatMap(manifestsOf);
  const ofType = (type: string) => resourcesOf(parts[0], type, provider);
  const ofGateways = JSON.stringify(ofType("aws_nat_gateway"));

  const items = Object.keys(all)
    .filter((type) => /^aws(cc)?_/.test(type) && !FREE_TYPES.test(type))
    .flatMap((type) => ofType(type).map((resource) => ({ type, resource, owner: ownerOf(resource, manifests) })))
    .filter(({ type, resource }) => type !== "aws_eip" || !ofGateways.includes(`aws_eip.${metadataOf(resource).uniqueId}.`))
    .flatMap(({ type, resource, owner }): BilledItem[] => {
      if (type === "aws_autoscaling_group" && owner?.scaling !== undefined) {
        // AWS chooses the types and the prices of spot instances, so the estimate takes the first type on demand.
        const { instanceTypes } = owner.scaling;
        const { min, max } = averageLimits(owner.scaling);
        const template = ofType("aws_launch_template").find((each) => ownerOf(each, manifests) === owner);
        const amounts: Amounts = [
          [instanceTypes[0], 1],
          ...blocks(template?.block_device_mappings).flatMap(({ ebs }) => blocks(ebs).flatMap(disk)),
          ...surcharges(blocks(template?.monitoring)[0]?.enabled, owner),
        ];
        const credits = { item: CPU_CREDITS, least: isBurstable(instanceTypes[0]) ? min : 0, most: max };
        return [
          ...amounts.map(([item, amount]) => ({ item, least: amount * min, most: amount * max })),
          ...(instanceTypes.some(isBurstable) ? [credits] : []),
        ];
      }
      // In a `NodePool`, `for_each` runs over its machines.
      const copies = copiesOf(resource) ?? (resource.for_each === undefined ? undefined : owner?.pool?.size);
      const amounts: Amounts =
        copies === undefined
          ? [[`${type} with a count or for_each that is known after apply`, 1]]
          : amountsOf(type, resource, owner);
      return amounts.map(([item, amount]) => ({ item, least: amount * (copies ?? 1), most: amount * (copies ?? 1) }));
    });

  const senders = ofType("aws_iam_role_policy").filter(({ policy }) => String(policy).includes("cloudwatch:PutMetricData"));
  const others = [
    ...senders.map(() => "role that sends metrics to CloudWatch"),
    ...parts.flatMap(buildsOf).map(({ instanceType }) => `build on ${instanceType}, while it runs`),
    ...Object.keys(parts[0].json.module ?? {}).map((name) => `module ${name}`),
  ];
  return added([...items, ...others.map((item) => ({ item, least: 1, most: 1 }))]);
}

function amountsOf(type: string, resource: Resource, owner?: NodesManifest): Amounts {
  switch (type) {
    case "aws_instance": {
      const [root = {}] = blocks(resource.root_block_device);
      const instanceType =
        literal(resource.instance_type as string | undefined) ?? "instance of a type that is known after apply";
      // Unless an instance chooses, only t3 and later types have unlimited credits.
      const [{ cpu_credits: credits = isBurstable(instanceType) ? "unlimited" : "standard" } = {}] = blocks(
        resource.credit_specification,
      );
      return [
        [instanceType, 1],
        ...[root, ...blocks(resource.ebs_block_device)].flatMap(disk),
        [UNKNOWN_VOLUME, blocks(blocks(resource.dynamic)[0]?.ebs_block_device).length],
        [CPU_CREDITS, credits === "standard" ? 0 : 1],
        [PUBLIC_IP, resource.associate_public_ip_address ? 1 : 0],
        ...surcharges(resource.monitoring, owner),
      ];
    }
    case "aws_ebs_volume":
      return disk({ ...resource, volume_size: resource.size, volume_type: resource.type });
    case "aws_lb":
      return loadBalancer(resource);
    case "aws_nat_gateway":
      return [[NAT_GATEWAY, 1]];
    case "aws_ssm_parameter":
      return (resource.tier ?? "Standard") === "Standard" ? [] : [["advanced parameter", 1]];
    case "aws_vpc_endpoint":
      return (resource.vpc_endpoint_type ?? "Gateway") === "Gateway" ? [] : [["VPC endpoint", 1]];
    default:
      return [[TYPE_NAMES[type] ?? type, 1]];
  }
}

/** A public load balancer has an address in each of its subnets. Capacity units depend on the traffic. */
function loadBalancer({ load_balancer_type: type = "application", internal, subnets }: Resource): Amounts {
  if (type !== "application" && type !== "network") {
    return [[`${LOAD_BALANCER} of a different type`, 1]];
  }
  const addresses: Amounts = Array.isArray(subnets)
    ? [[PUBLIC_IP, subnets.length]]
    : [[`${LOAD_BALANCER} with an unknown number of public addresses`, 1]];
  return [[LOAD_BALANCER, 1], [`${LOAD_BALANCER}, for its capacity units`, 1], ...(internal === true ? [] : addresses)];
}

/** What AWS adds to the price of an instance's type. */
function surcharges(hasDetailedMonitoring: unknown, owner?: NodesManifest): Amounts {
  return [
    ["instance with detailed monitoring", hasDetailedMonitoring ? 1 : 0],
    ["RHEL subscription", owner?.operations.operatingSystem.startsWith("RHEL") === true ? 1 : 0],
  ];
}

/** The price of gp3 includes 3,000 IOPS and 125 MiB/s. */
function disk({ volume_size: size, volume_type: type = "gp2", iops, throughput }: Resource): Amounts {
  if (typeof size !== "number" || literal(String(type)) === undefined) {
    return [[UNKNOWN_VOLUME, 1]];
  }
  const extra = (amount: unknown, included: number) =>
    typeof amount === "number" ? amount - (type === "gp3" ? included : 0) : 0;
  const amounts: Amounts = [
    [type === "gp3" ? GP3 : `GiB of ${type} volumes`, size],
    [`provisioned IOPS of ${type} volumes`, extra(iops, 3000)],
    [`provisioned MiB/s of ${type} volumes`, extra(throughput, 125)],
    ["volume with IOPS or MiB/s that are known after apply", [iops, throughput].some((each) => typeof each === "string") ? 1 : 0],
  ];
  return amounts.filter(([, amount]) => amount > 0);
}

function ownerOf(resource: Resource, manifests: readonly NodesManifest[]): NodesManifest | undefined {
  return manifests.find(({ path }) => metadataOf(resource).path?.startsWith(`${path}/`));
}

/** Terraform's JSON has a nested block as an object, or as a list of objects. */
function blocks(value: unknown): Resource[] {
  return [value ?? []].flat() as Resource[];
}

function added(items: readonly BilledItem[]): BilledItem[] {
  const sums = new Map<string, BilledItem>();
  for (const { item, least, most } of items.filter((each) => each.most > 0)) {
    sums.set(item, { item, least: least + (sums.get(item)?.least ?? 0), most: most + (sums.get(item)?.most ?? 0) });
  }
  return [...sums.values()];
}
