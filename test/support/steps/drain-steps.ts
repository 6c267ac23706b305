import {
  ClusterSecurity,
  MachineAccess,
  MachineImage,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  ZooKeeperEnsemble,
} from "../../../lib";
import { newNetwork, newStack, Synthesized } from "../cluster";
import { withPlainReferences } from "./run-step";

/** Host names for agents, all of which reach this computer. */
export const [FIRST, SECOND, THIRD] = ["127.0.0.1", "127.0.0.2", "127.0.0.3"];
/** Their zones, with `zoneAware`. */
export const ZONES = ["eu-west-1a", "eu-west-1b", "eu-west-1c"];
const current = { image: MachineImage.ami("ami-1"), access: MachineAccess.ssh({ strictHostKeyChecking: false }) };
export const OLD = { operatingSystem: OperatingSystem.UBUNTU_16_04, packages: MesosPackages.mesosphere({ version: "1.8.0" }) };
export const FLAGS = { default_role: "*", reconfiguration_policy: "equal" };
export const AGENT = { port: 5051, used_resources: { cpus: 1, mem: 64, disk: 0 }, selfReport: { flags: FLAGS } };
export const OTHER_PORT = { port: 5052 };
export const DOMAIN = { fault_domain: { region: { name: "r" }, zone: { name: "z" } } };

/** The scripts before and after the first batch of a pool, and the values that a plan shows for the first script. */
export function stepsOf(
  props: Partial<MesosAgentPoolProps>,
  { operatingSystem, packages }: Partial<typeof OLD> = {},
  stack = newStack(),
) {
  const network = newNetwork(stack);
  const machines = { ...current, operatingSystem };
  const nodes = new NodeGroup(stack, "Nodes", { network, ...machines, size: 1, hostnamePrefix: "masters" });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const flags = packages === undefined ? { domain: DOMAIN } : {};
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, packages, flags, security: ClusterSecurity.open() });
  new MesosAgentPool(stack, "Agents", { masters, ...machines, packages, zoneAware: false, ...props });
  const json = Synthesized.of(stack);
  const step = (name: string) =>
    json.resource("null_resource", `Agents/Nodes/rollout-0001/${name}/Resource`) as {
      triggers: Record<string, string>;
      provisioner: Array<{ "remote-exec": { inline: string[] } }>;
    };
  const script = (name: string) =>
    withPlainReferences(step(name).provisioner.slice(-1)[0]["remote-exec"].inline[0])
      .replace(/\$\{join[^\n]*?\)\}/, FIRST)
      .replace(/"zones":"\$\{join.*?\]\)\}"/, `"zones":"${ZONES.join(" ")}"`);
  return {
    drain: script("drain"),
    undrain: script("active"),
    triggers: step("drain").triggers,
    triggersAfter: step("active").triggers,
  };
}
