import { ConfigurationError } from "../../../core/errors";
import { TerraformStack } from "../../../core/terraform";
import { placeholder } from "../../../machine/placeholders";
import { INodes } from "../../../nodes/nodes";
import { terraformAddress } from "../../../terraform/dependencies";
import type { IMesosAgentPool } from "../../cluster";
import type { MesosAgentPoolProps } from "../mesos-agent-pool-props";

/** Stands for the availability zone of each agent. */
export const ZONE = placeholder("zone");

/** The attribute `zone` and the fault domain of agents with `zoneAware`. The user's own values take precedence. */
export function zoneSettings(path: string, nodes: INodes, props: MesosAgentPoolProps): Partial<MesosAgentPoolProps> {
  const { zoneAware = props.scaling !== undefined, attributes, flags, masters } = props;
  if (!zoneAware) {
    return {};
  }
  if (!nodes._machines.isInAws) {
    throw new ConfigurationError(path, {
      what: "zoneAware is not available for existing hosts, whose zones are unknown",
      fix: "use one pool for each zone, and set its attributes and flags.domain",
    });
  }
  // Frameworks avoid agents whose region differs from the masters'.
  const region = masters._facts?.region;
  const domain = flags?.domain ?? (region && { fault_domain: { region, zone: { name: ZONE } } });
  return { attributes: { zone: ZONE, ...attributes }, ...(domain && { flags: { ...flags, domain } }) };
}

/** The zone of each machine in a new deployment, in the order of their names. An Auto Scaling group has its minimum. Empty outside AWS. */
export function plannedZones(nodes: INodes | undefined): string[] {
  const { aws, scaling, fqdns = [] } = nodes?._machines ?? {};
  if (aws === undefined) {
    return [];
  }
  const zones = aws.network.availabilityZones;
  const length = scaling?.min ?? fqdns.length;
  return Array.from({ length }, (_, index) => aws.machines[index]?.availabilityZone ?? zones[index % zones.length]);
}

/**
 * Terraform expression of the number of zones that pools have after the apply. Deployed machines stay in their zones, so it can be lower than
 * in a new deployment. Undefined unless all are fixed pools of the stack with `zoneAware`.
 */
export function realZoneCount(stack: TerraformStack, pools: readonly IMesosAgentPool[]): string | undefined {
  const subnets = pools.map(({ _nodes: nodes, _attributes: attributes = [] }) => {
    const isZoneAware = attributes.some(({ name, value }) => name === "zone" && value === ZONE);
    return (nodes?._machines.aws?.machines ?? [])
      .map(({ networkInterface }) => networkInterface)
      .filter(({ cdktfStack }) => isZoneAware && cdktfStack === stack)
      .map((each) => `${each.forEach ? `values(${terraformAddress(each)})[*]` : terraformAddress(each)}.subnet_id`);
  });
  return subnets.some(({ length }) => length === 0) ? undefined : `length(distinct(flatten([${subnets.flat().join(", ")}])))`;
}

/** The zones that can have one of the machines. */
export function possibleZones(nodes: INodes | undefined): string[] {
  const network = nodes?._machines.scaling && nodes._machines.aws?.network;
  return [...new Set(network?.availabilityZones ?? plannedZones(nodes))];
}
