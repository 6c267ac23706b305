import { SqsQueue } from "@cdktf/provider-aws/lib/sqs-queue";
import { Fn, TerraformStack } from "cdktf";
import * as mesos from "../../../lib";
import { newNetwork, newStack, Synthesized } from "../cluster";

/** A value that Terraform does not print. */
export const SECRET = "hunter2";

/** What differs from the deployed platform. */
export interface Edit {
  readonly agents?: Partial<mesos.MesosAgentPoolProps>;
  readonly spot?: Partial<mesos.MesosAgentPoolProps>;
  readonly nodes?: Partial<mesos.NodeGroupProps>;
  readonly zooKeeper?: Partial<mesos.ZooKeeperEnsembleProps>;
  readonly masters?: Partial<mesos.MesosMastersProps>;
  readonly tags?: Record<string, string>;
  readonly web?: Partial<mesos.MarathonApplicationProps>;
  readonly hosts?: Partial<mesos.MesosAgentPoolProps>;
  readonly marathon?: Partial<mesos.MarathonServiceProps>;
  readonly shop?: Partial<mesos.MarathonGroupProps>;
  readonly reservation?: Partial<mesos.MesosReservationProps>;
  readonly password?: string;
  /** IDs of constructs. */
  readonly without?: readonly string[];
  readonly add?: (stack: TerraformStack, parts: Parts) => void;
}

/** The constructs that an added one can use. */
export interface Parts {
  readonly masters: mesos.MesosMasters;
  readonly marathon: mesos.MarathonService;
}

export const spotOf = (...instanceTypes: string[]): Edit["spot"] => ({ capacity: mesos.Capacity.spot({ instanceTypes }) });

export function volumeOf(gibibytes: number): Edit["reservation"] {
  return { volumes: [{ id: "data", containerPath: "data", size: mesos.Size.gibibytes(gibibytes) }] };
}

/** A platform with each kind of machine and definition. The queue is not the library's. */
export function platformJson({ password = SECRET, without = [], add, ...edit }: Edit = {}): object {
  const stack = newStack("platform");
  const has = (id: string) => !without.includes(id);
  new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.systemsManager(), tags: edit.tags });
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
  const nodes = new mesos.NodeGroup(stack, "Nodes", {
    network,
    hostnamePrefix: "node",
    instanceType: "m6i.xlarge",
    ...edit.nodes,
  });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, ...edit.zooKeeper });
  const masters = new mesos.MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    security: mesos.ClusterSecurity.open(),
    ...edit.masters,
  });
  const docker = mesos.DockerEngine.vendor();
  if (has("Agents")) {
    const agents = new mesos.MesosAgentPool(stack, "Agents", { masters, size: 3, docker, ...edit.agents });
    const files = [{ path: "/etc/license", content: Fn.sensitive(`key ${password}\n`) }];
    new mesos.MachineContent(stack, "License", { nodes: agents.nodes, files });
  }
  if (has("Spot")) {
    const scaling = mesos.AgentScaling.between(1, 5);
    new mesos.MesosAgentPool(stack, "Spot", { masters, scaling, docker, ...spotOf("m6i.large", "m5.large"), ...edit.spot });
  }
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters, ...edit.marathon });
  if (has("Web")) {
    const container = { docker: { image: "nginx:1.27" } };
    new mesos.MarathonApplication(stack, "Web", { marathon, id: "/web", instances: 2, container, ...edit.web });
  }
  new mesos.MarathonApplication(stack, "Api", { marathon, id: "/api", cmd: "serve", env: { TOKEN: Fn.sensitive(password) } });
  if (has("Metronome")) {
    const metronome = new mesos.MetronomeService(stack, "Metronome", { masters, protectJobs: false });
    new mesos.MetronomeJob(stack, "Backup", { metronome, id: "backup", cmd: "backup" });
  }
  new mesos.MesosRoleWeight(stack, "Weight", { masters, role: "services", weight: 2 });
  const applications = ["queue", "worker"].map((name) => ({ id: `/shop/${name}`, cmd: name, instances: 2 }));
  new mesos.MarathonGroup(stack, "Shop", { marathon, id: "/shop", applications, ...edit.shop });
  if (has("Hosts")) {
    const hosts = new mesos.ExistingHosts(stack, "Hosts", {
      operatingSystem: mesos.OperatingSystem.UBUNTU_24_04,
      domainName: "example.internal",
      hosts: [1, 2].map((number) => ({ hostname: `metal-${number}`, address: `10.10.0.${number}` })),
      access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false }),
    });
    new mesos.MesosAgentPool(stack, "Metal", { masters, nodes: hosts, ...edit.hosts });
    new mesos.MesosReservation(stack, "Database", {
      ...{ masters, agent: "metal-1", role: "db", volumesOnRemoval: mesos.MesosVolumesOnRemoval.DESTROY },
      ...volumeOf(2),
      ...edit.reservation,
    });
  }
  if (has("Queue")) {
    new SqsQueue(stack, "Queue", { name: "orders" });
  }
  add?.(stack, { masters, marathon });
  return Synthesized.of(stack).json;
}
