import type { NodesManifest } from "../../../nodes/manifest";
import { manifestsOf } from "../../stacks/manifests";
import { literal, Stack } from "../../stacks/stacks";
import { FREE_TYPES, GP3, NAT_GATEWAY, TYPE_NAMES } from "./prices";

/** Something that AWS bills, such as an instance type. The two amounts differ for pools with `scaling`. */
export interface BilledItem {
  readonly item: string;
  readonly least: number;
  readonly most: number;
}

type Resource = Readonly<Record<string, unknown>>;
type Amounts = Array<[item: string, amount: number]>;

/** What AWS bills for the resources of a stack, including the user's own. A stack with several AWS providers has several parts. */
export function billedItems(parts: readonly Stack[], provider?: string): BilledItem[] {
  const all = parts[0].json.resource ?? {};
  const manifests = parts.flatMap(manifestsOf);
  const ofType = (type: string) =>
    Object.values(all[type] ?? {}).filter((each) => provider === undefined || (each.provider ?? "aws") === provider);
  const ofGateways = JSON.stringify(ofType("aws_nat_gateway"));

  const items = Object.keys(all)
    .filter((type) => type.startsWith("aws_") && !FREE_TYPES.test(type))
    .flatMap((type) => ofType(type).map((resource) => ({ type, resource, owner: ownerOf(resource, manifests) })))
    .filter(({ type, resource }) => type !== "aws_eip" || !ofGateways.includes(`aws_eip.${metadataOf(resource).uniqueId}.`))
    .flatMap(({ type, resource, owner }): BilledItem[] => {
      if (type === "aws_autoscaling_group" && owner?.scaling !== undefined) {
        // AWS chooses the types and the prices of spot instances, so the estimate takes the first type on demand.
        const { min, max, instanceTypes } = owner.scaling;
        const template = ofType("aws_launch_template").find((each) => ownerOf(each, manifests) === owner);
        const amounts: Amounts = [
          [instanceTypes[0], 1],
          ...blocks(template?.block_device_mappings).flatMap(({ ebs }) => blocks(ebs).flatMap(disk)),
        ];
        return amounts.map(([item, amount]) => ({ item, least: amount * min, most: amount * max }));
      }
      const copies = copiesOf(resource, owner);
      const amounts: Amounts =
        copies === undefined ? [[`${type} with a count or for_each that is known after apply`, 1]] : amountsOf(type, resource);
      return amounts.map(([item, amount]) => ({ item, least: amount * (copies ?? 1), most: amount * (copies ?? 1) }));
    });
  const modules = Object.keys(parts[0].json.module ?? {}).map((name) => ({ item: `module ${name}`, least: 1, most: 1 }));
  return added([...items, ...modules]);
}

function amountsOf(type: string, resource: Resource): Amounts {
  switch (type) {
    case "aws_instance": {
      const [root = {}] = blocks(resource.root_block_device);
      const instanceType =
        literal(resource.instance_type as string | undefined) ?? "instance of a type that is known after apply";
      return [[instanceType, 1], ...[root, ...blocks(resource.ebs_block_device)].flatMap(disk)];
    }
    case "aws_ebs_volume":
      return disk({ ...resource, volume_size: resource.size, volume_type: resource.type });
    case "aws_nat_gateway":
      return [[NAT_GATEWAY, 1]];
    case "aws_vpc_endpoint":
      return (resource.vpc_endpoint_type ?? "Gateway") === "Gateway" ? [] : [["VPC endpoint", 1]];
    default:
      return [[TYPE_NAMES[type] ?? type, 1]];
  }
}

/** The price of gp3 includes 3,000 IOPS and 125 MiB/s. */
function disk({ volume_size: size, volume_type: type = "gp2", iops, throughput }: Resource): Amounts {
  if (typeof size !== "number" || literal(String(type)) === undefined) {
    return [["volume of a size or type that is known after apply", 1]];
  }
  const extra = (amount: unknown, included: number) =>
    typeof amount === "number" ? amount - (type === "gp3" ? included : 0) : 0;
  const amounts: Amounts = [
    [type === "gp3" ? GP3 : `GiB of ${type} volumes`, size],
    [`provisioned IOPS of ${type} volumes`, extra(iops, 3000)],
    [`provisioned MiB/s of ${type} volumes`, extra(throughput, 125)],
  ];
  return amounts.filter(([, amount]) => amount > 0);
}

/** The number of instances of a resource block. In a `NodePool`, `for_each` runs over its machines. */
function copiesOf({ count = 1, for_each: forEach }: Resource, owner?: NodesManifest): number | undefined {
  if (forEach !== undefined) {
    return typeof forEach === "object" ? Object.keys(forEach ?? {}).length : owner?.pool?.size;
  }
  return typeof count === "number" ? count : undefined;
}

function ownerOf(resource: Resource, manifests: readonly NodesManifest[]): NodesManifest | undefined {
  return manifests.find(({ path }) => metadataOf(resource).path?.startsWith(`${path}/`));
}

function metadataOf(resource: Resource): { path?: string; uniqueId?: string } {
  return (resource["//"] as { metadata?: object } | undefined)?.metadata ?? {};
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
