import { App, TerraformStack, Testing } from "cdktf";
import * as mesos from "../../lib";
import { MoveStage, STAGES_CONTEXT } from "../../lib/contracts/voters/stages";
import { newNetwork, newStack } from "../support/cluster";

const { ClusterMove } = mesos;

export const OLD = {
  operatingSystem: mesos.OperatingSystem.UBUNTU_22_04,
  domainName: "example.internal",
  access: mesos.MachineAccess.ssh({ hostCertificateAuthority: "ssh-ed25519 AAAA" }),
  hosts: [1, 2, 3, 4].map((n) => ({ hostname: `old-${n}`, address: `10.10.0.${n}` })),
};
export const STAGE: MoveStage = {
  path: "test/Move",
  voters: ["test/ZooKeeper", "test/Masters"],
  keeper: "old-1",
  oldAddresses: { zooKeeper: ["10.10.0.1/32"], masters: ["10.10.0.2/32"], services: ["10.10.0.3/32"], agents: ["10.10.0.4/32"] },
};

export function moved(
  move?: MoveStage,
  props: Partial<mesos.ClusterMoveProps> = {},
  before?: (stack: TerraformStack) => unknown,
) {
  const stack = newStack("test", new App({ context: { [STAGES_CONTEXT]: move && { groups: {}, move } } }));
  new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.systemsManager() });
  before?.(stack);
  const nodes = new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack) });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, myIds: [4, 5, 6] });
  const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security: mesos.ClusterSecurity.open() });
  new mesos.MesosAgentPool(stack, "Agents", { masters, size: 2 });
  new ClusterMove(stack, "Move", { masters, from: [OLD], ...props });
  // Components can also come after the move.
  new mesos.MarathonService(stack, "Marathon", { masters });
  return { cluster: mesos.SynthesizedCluster.fromStack(stack), json: JSON.parse(Testing.synth(stack)) };
}
