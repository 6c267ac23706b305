import { AwsCli } from "../../aws/aws-cli";
import { metadataOf, Resource, resourcesOf } from "../../stacks/resources";
import { literal, Stack } from "../../stacks/stacks";
import { QuotaId } from "./service-quotas";

/** A planned or an existing resource that counts against a quota. */
export interface Counted {
  /** Its tag `Name`. */
  readonly name?: string;
  /** Only for a quota of each availability zone. */
  readonly zone?: string;
}

/** A limit on the number of resources in one account and region. */
export interface NetworkQuota extends QuotaId {
  /** Such as `Elastic IPs`. */
  readonly name: string;
  /** The type of the resources in Terraform. */
  readonly type: string;
  /** Whether a resource of a stack counts. @default all do */
  readonly counts?: (resource: Resource) => boolean;
  /** Set for a quota of each availability zone. Returns undefined if the zone is known only after apply. */
  readonly zoneOf?: (resource: Resource, stack: Stack) => string | undefined;
  /** The actions of EC2 that `existing` needs. */
  readonly reads: readonly string[];
  readonly existing: (aws: AwsCli) => Promise<Counted[]>;
}

export const ELASTIC_IPS: NetworkQuota = {
  ...{ name: "Elastic IPs", service: "ec2", code: "L-0263D0A3", type: "aws_eip", reads: ["DescribeAddresses"] },
  counts: ({ public_ipv4_pool: pool }) => isOfAmazon(pool),
  // AWS also lists the addresses that it manages, such as those of load balancers.
  existing: async (aws) => {
    const all = await list(aws, ["ec2", "describe-addresses"], "Addresses", ["PublicIpv4Pool", "ServiceManaged"]);
    return all.filter(({ values: [pool, manager] }) => isOfAmazon(pool) && manager === null);
  },
};

/** The quotas of a `ClusterNetwork` that are 5 in a new account. */
export const NETWORK_QUOTAS: readonly NetworkQuota[] = [
  ELASTIC_IPS,
  {
    ...{ name: "VPCs", service: "vpc", code: "L-F678F1CE", type: "aws_vpc", reads: ["DescribeVpcs"] },
    existing: (aws) => listOwn(aws, ["ec2", "describe-vpcs"], "Vpcs"),
  },
  {
    ...{ name: "internet gateways", service: "vpc", code: "L-A4707A72", type: "aws_internet_gateway" },
    reads: ["DescribeInternetGateways"],
    existing: (aws) => listOwn(aws, ["ec2", "describe-internet-gateways"], "InternetGateways"),
  },
  {
    ...{ name: "NAT gateways", service: "vpc", code: "L-FE5A380F", type: "aws_nat_gateway" },
    zoneOf: ({ subnet_id: id }, stack) => {
      const subnet = resourcesOf(stack, "aws_subnet").find((each) => id === `\${aws_subnet.${metadataOf(each).uniqueId}.id}`);
      return literal(subnet?.availability_zone as string | undefined);
    },
    reads: ["DescribeNatGateways", "DescribeSubnets"],
    existing: natGateways,
  },
];

/** Addresses from a user's own range have no quota. */
function isOfAmazon(pool: unknown): boolean {
  return typeof pool !== "string" || !pool.startsWith("ipv4pool-");
}

async function natGateways(aws: AwsCli): Promise<Counted[]> {
  const all = await list(aws, ["ec2", "describe-nat-gateways"], "NatGateways", ["State", "SubnetId"]);
  const gateways = all.filter(({ values: [state] }) => state !== "deleted" && state !== "failed");
  const subnets =
    gateways.length === 0 ? [] : await list(aws, ["ec2", "describe-subnets"], "Subnets", ["SubnetId", "AvailabilityZone"]);
  const zones = new Map(subnets.map(({ values: [id, zone] }) => [id, zone]));
  return gateways.map(({ name, values: [, subnet] }) => ({ name, zone: zones.get(subnet) ?? undefined }));
}

/** What a different account shares with this one counts for its owner. */
async function listOwn(aws: AwsCli, command: readonly string[], key: string): Promise<Counted[]> {
  const all = await list(aws, command, key, ["OwnerId"]);
  const account = all.length === 0 ? undefined : await aws.account();
  return all.filter(({ values: [owner] }) => (owner ?? account) === account);
}

/** The name and some fields of each resource. */
async function list(aws: AwsCli, command: readonly string[], key: string, fields: readonly string[]) {
  const query = `${key}[].[Tags[?Key=='Name']|[0].Value,${fields.join(",")}]`;
  const rows = await aws.json<Array<Array<string | null>> | null>([...command, "--query", query]);
  if (!Array.isArray(rows)) {
    // eslint-disable-next-line no-restricted-syntax -- names a call that has failed
    throw new Error(`aws ${command.join(" ")} printed no list`);
  }
  return rows.map(([name, ...values]) => ({ name: name ?? undefined, values }));
}
