import { TerraformStack, Testing } from "cdktf";
import { Construct } from "constructs";
import {
  ClusterSecurity,
  DockerEngine,
  MachineAccess,
  MarathonApplication,
  MarathonApplicationProps,
  MarathonService,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MetronomeJob,
  MetronomeJobProps,
  MetronomeService,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../lib";
import { newNetwork, newStack, Synthesized } from "../support/cluster";

/** The smallest cluster that deploys applications and jobs, without agents. */
export function needsCluster(stack = newStack()) {
  const nodes = new NodeGroup(stack, "Nodes", {
    network: newNetwork(stack),
    size: 1,
    instanceType: "m6i.xlarge",
    access: MachineAccess.systemsManager(),
  });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, nodes, security: ClusterSecurity.open() });
  const marathon = new MarathonService(stack, "Marathon", { masters, nodes });
  let metronome: MetronomeService | undefined;

  return {
    stack,
    masters,
    marathon,
    addPool(id: string, props: Partial<MesosAgentPoolProps> = {}, scope: Construct = stack) {
      return new MesosAgentPool(scope, id, { masters, docker: DockerEngine.distribution(), ...props });
    },
    addApplication(id: string, props: Partial<MarathonApplicationProps> = {}, scope: Construct = stack) {
      return new MarathonApplication(scope, id, { marathon, id: `/${id.toLowerCase()}`, cmd: "serve", cpus: 0.1, ...props });
    },
    addJob(id: string, props: Partial<MetronomeJobProps> = {}) {
      metronome ??= new MetronomeService(stack, "Metronome", { masters, nodes });
      return new MetronomeJob(stack, id, { metronome, id: id.toLowerCase(), cmd: "report", ...props });
    },
  };
}

/** Unlike `Synthesized.of()`, this runs the aspects. */
export function withAspects(stack: TerraformStack): Synthesized {
  Testing.synth(stack);
  return Synthesized.of(stack);
}
