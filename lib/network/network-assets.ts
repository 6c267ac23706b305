import { Construct } from "constructs";
import { Route53Zone } from "../core/aws";
import { TerraformResource } from "../core/terraform";
import { watchRecord } from "../migrations/stack-age";
import { UpgradeGuard } from "../migrations/upgrade-guard";
import { acceptedLosses, howToConsent, lossName } from "../record/consent";
import { DeletionProtection } from "../record/deletion-protection";
import { StackRecord } from "../record/stack-record";
import { terraformAddress } from "../terraform/dependencies";
import { expression } from "../terraform/template";
import { escapeTemplate } from "../terraform/template-text";
import { AppNetworks } from "./app-networks";
import type { IClusterNetwork } from "./cluster-network";
import type { ZoneSubnets } from "./zone-subnets";

/**
 * Keeps a plan from taking the DNS names from a network's machines.
 *
 * @param resource the network's own zone, or a machine. It chooses the stack
 */
export function protectNames(network: IClusterNetwork, resource: TerraformResource, tags?: Record<string, string>): void {
  const record = StackRecord.of(resource);
  const { protectedBy } = AppNetworks.usageOf(network);
  if (protectedBy.has(record)) {
    return;
  }
  protectedBy.add(record);
  record.storeAt({ network, resource, tags });
  UpgradeGuard.of(record).createIn(record);
  watchRecord(record);
  // The stack needs the provider configuration even after its last machine has left.
  DeletionProtection.of(record);

  const { domainName, subnetIds } = network;
  const isZone = resource instanceof Route53Zone;
  record.protect(() => [
    {
      rule: "startsAnew",
      kind: "names",
      owner: network,
      place: isZone ? network : undefined,
      hint: domainName,
      loss: `take the names in ${domainName} from running machines`,
      parts: [isZone ? { resource } : domainName],
      value: domainName,
      subnetIds,
    },
  ]);
}

/** Keeps a plan from deleting a subnet that has machines. Terraform would delete its routes, and then fail. */
export function protectSubnets(network: Construct & IClusterNetwork, zones: readonly ZoneSubnets[]): void {
  StackRecord.of(network).protect(() =>
    zones.map((zone) => ({
      rule: "leavesStack",
      kind: "subnet",
      owner: zone,
      place: network,
      hint: `${network.domainName} ${zone.node.id}`,
      loss: `take the subnet of ${network.cidrBlock} in ${zone.node.id} and its routes from running machines`,
      parts: [{ resource: zone.privateSubnet }],
      value: network.cidrBlock,
      subnetIds: [zone.privateSubnet.id],
    })),
  );
  keepBlocks(network, zones);
}

/**
 * A zone's position chooses the blocks of new subnets, and deployed subnets keep theirs. Certificates and proxies list the first
 * blocks of the VPC, so the subnets must have exactly those, in any order. Only a `privateIp` depends on the order.
 */
function keepBlocks(network: Construct & IClusterNetwork, zones: readonly ZoneSubnets[]): void {
  const consent = lossName(network, "subnets");
  if (acceptedLosses().includes(consent)) {
    return;
  }
  const subnets = zones.flatMap(({ privateSubnet, publicSubnet }) => [privateSubnet, publicSubnet]);
  for (const subnet of subnets) {
    subnet.lifecycle = { ignoreChanges: ["cidr_block"] };
  }

  StackRecord.of(network).require(() => {
    // The user can have overridden the blocks.
    const own = subnets.map((subnet) => subnet["rawOverrides"].cidr_block ?? subnet.cidrBlockInput);
    const planned = subnets.map((subnet) => `${terraformAddress(subnet)}.cidr_block`);
    const [compare, fix] = AppNetworks.usageOf(network).hasChosenAddresses
      ? [
          "tolist",
          "keep the order of availabilityZones, because machines have a privateIp, and add or remove zones only at the end",
        ]
      : ["toset", "add zones only at the end of availabilityZones, and remove only the zone that you added last"];
    return {
      condition: `\${${compare}([${planned.join(", ")}]) == ${compare}([${own.map(expression).join(", ")}])}`,
      error_message: `[${escapeTemplate(network.node.path)}] This plan would have to replace deployed subnets to change their blocks, which cuts off any machines in them; ${fix}. ${howToConsent(consent)}`,
    };
  });
}
