import { Account, Tags } from "../account";
import { listMachines } from "../machines";
import { Kind } from "./kind";

interface Described {
  readonly Tags?: Tags;
  /** Network interfaces have this name for their tags. */
  readonly TagSet?: Tags;
  readonly State?: string;
  readonly [field: string]: unknown;
}

interface Listing {
  readonly operation: string;
  readonly field: string;
  readonly idField: string;
  readonly inputOf?: (filters: object[]) => object;
}

/** It compares the tags itself, so that a filter without effect cannot select a stranger's resource. */
function finder({ operation, field, idField, inputOf = (Filters) => ({ Filters }) }: Listing): Kind["find"] {
  return async (account) => {
    const all = await account.list<Described>(`ec2 ${operation}`, field, inputOf(account.filters));
    const own = all.filter((each) => account.isOwn(each.Tags ?? each.TagSet) && each.State?.toLowerCase() !== "deleted");
    // The default security group cannot be deleted, and disappears with its VPC.
    return own.filter(({ GroupName }) => GroupName !== "default").map((each) => String(each[idField]));
  };
}

/** A kind with regular names in the API: "route table" has describe-route-tables, RouteTables, RouteTableId, and delete-route-table. */
function regularKind(name: string, differences: Partial<Listing> = {}): Kind {
  const dashed = name.toLowerCase().replaceAll(" ", "-");
  const capitalized = dashed.replace(/(?:^|-)(.)/g, (_, letter: string) => letter.toUpperCase());
  const listing = { operation: `describe-${dashed}s`, field: `${capitalized}s`, idField: `${capitalized}Id`, ...differences };
  return {
    name,
    find: finder(listing),
    remove: (account, id) => account.call(`ec2 delete-${dashed}`, { [listing.idField]: id }),
  };
}

/** Groups that admit each other can be deleted only without their rules. */
async function removeSecurityGroup(account: Account, GroupId: string): Promise<void> {
  const Filters = [{ Name: "group-id", Values: [GroupId] }];
  type Rule = { SecurityGroupRuleId: string; IsEgress: boolean };
  const rules = await account.list<Rule>("ec2 describe-security-group-rules", "SecurityGroupRules", { Filters });
  for (const direction of ["ingress", "egress"]) {
    const ids = rules.filter(({ IsEgress }) => IsEgress === (direction === "egress")).map((rule) => rule.SecurityGroupRuleId);
    if (ids.length > 0) {
      await account.call(`ec2 revoke-security-group-${direction}`, { GroupId, SecurityGroupRuleIds: ids });
    }
  }
  await account.call("ec2 delete-security-group", { GroupId });
}

async function removeRouteTable(account: Account, RouteTableId: string): Promise<void> {
  type Table = { Associations: Array<{ RouteTableAssociationId: string }> };
  const [table] = await account.list<Table>("ec2 describe-route-tables", "RouteTables", { RouteTableIds: [RouteTableId] });
  for (const { RouteTableAssociationId: AssociationId } of table.Associations) {
    await account.call("ec2 disassociate-route-table", { AssociationId });
  }
  await account.call("ec2 delete-route-table", { RouteTableId });
}

async function removeInternetGateway(account: Account, InternetGatewayId: string): Promise<void> {
  type Gateway = { Attachments: Array<{ VpcId: string }> };
  const input = { InternetGatewayIds: [InternetGatewayId] };
  const [gateway] = await account.list<Gateway>("ec2 describe-internet-gateways", "InternetGateways", input);
  for (const { VpcId } of gateway.Attachments) {
    await account.call("ec2 detach-internet-gateway", { InternetGatewayId, VpcId });
  }
  await account.call("ec2 delete-internet-gateway", { InternetGatewayId });
}

/** Each kind comes before those that it uses. */
export const EC2_KINDS: readonly Kind[] = [
  {
    name: "instance",
    find: async (account) => (await listMachines(account)).map(({ id }) => id),
    remove: (account, id) => account.call("ec2 terminate-instances", { InstanceIds: [id] }),
  },
  regularKind("NAT gateway", { inputOf: (Filter) => ({ Filter }) }),
  {
    ...regularKind("VPC endpoint"),
    remove: (account, id) => account.call("ec2 delete-vpc-endpoints", { VpcEndpointIds: [id] }),
  },
  regularKind("launch template"),
  regularKind("volume"),
  regularKind("snapshot", { inputOf: (Filters) => ({ Filters, OwnerIds: ["self"] }) }),
  regularKind("network interface"),
  {
    name: "Elastic IP address",
    find: finder({ operation: "describe-addresses", field: "Addresses", idField: "AllocationId" }),
    remove: (account, AllocationId) => account.call("ec2 release-address", { AllocationId }),
  },
  { ...regularKind("security group", { idField: "GroupId" }), remove: removeSecurityGroup },
  { ...regularKind("route table"), remove: removeRouteTable },
  { ...regularKind("internet gateway"), remove: removeInternetGateway },
  regularKind("subnet"),
  regularKind("VPC"),
  regularKind("DHCP options", { operation: "describe-dhcp-options", field: "DhcpOptions" }),
];
