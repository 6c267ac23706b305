import { TerraformStack } from "cdktf";
import { ExistingHosts, NodeGroup, NodePool } from "../../../lib";
import { TOKEN } from "../../../lib/core/tokens";
import { MachineConfig } from "../../../lib/machine/merge";
import { fillPlaceholders } from "../../../lib/machine/placeholders";

/** The configuration of each machine in a stack, keyed by construct path. Sample values replace those known only after apply. */
export function machineConfigs(stack: TerraformStack): Map<string, MachineConfig> {
  const found = stack.node.findAll().flatMap((construct) => {
    if (!(construct instanceof NodeGroup || construct instanceof NodePool || construct instanceof ExistingHosts)) {
      return [];
    }
    return construct._machines.builders.map(({ config }) => [config.path, filledIn(config)] as const);
  });
  if (found.length === 0) {
    throw new Error(`no machine below ${stack.node.path}`);
  }
  return new Map(found);
}

export function filledIn(machine: MachineConfig): MachineConfig {
  const { operatingSystem, ...rest } = machine;
  const text = fillPlaceholders(JSON.stringify(rest), (name) => FACTS[name] ?? "vol00000000000000000").replace(
    TOKEN,
    "known-after-apply",
  );
  return { ...(JSON.parse(text) as Omit<MachineConfig, "operatingSystem">), operatingSystem };
}

const FACTS: Record<string, string> = { hostname: "agent-0001", private_ip: "10.20.0.5" };
