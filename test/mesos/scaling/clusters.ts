import { TerraformStack } from "cdktf";
import {
  AgentScaling,
  ClusterSecurity,
  MachineAccess,
  MarathonService,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosMastersProps,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../../lib";
import { archive, LIBRARY } from "../../marathon/marathons";
import { newNetwork, newStack, warnings } from "../../support/cluster";

export const SCALING = { scaling: AgentScaling.between(2, 20) };
export const WITH_DOMAIN = { flags: { domain: { fault_domain: { region: { name: "eu" }, zone: { name: "masters" } } } } };

/** Masters with `access` in a network with three zones, and functions that add to them. */
export function cluster(props: Partial<MesosMastersProps> = {}, stack = newStack()) {
  const network = newNetwork(stack);
  const nodes = new NodeGroup(stack, "Nodes", { network, size: 1, access: MachineAccess.ssh({ strictHostKeyChecking: false }) });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open(), ...props });
  const pool = (id: string, options: Partial<MesosAgentPoolProps> = {}) => new MesosAgentPool(stack, id, { masters, ...options });
  const addMarathon = (options: object = {}) =>
    new MarathonService(stack, "Marathon", { masters, packages: archive(), nativeJavaLibrary: LIBRARY, ...options });
  return { stack, network, masters, pool, addMarathon };
}

/** The errors and the warnings of one construct, each after its kind. */
export function findings(stack: TerraformStack, id: string): string[] {
  const { node } = stack.node.findChild(id);
  const errors = node.validate().map((error) => `error: ${error}`);
  const own = warnings(stack).filter((warning) => warning.startsWith(`${node.path}:`));
  return [...errors, ...own.map((warning) => `warning: ${warning}`)];
}
