import type { TerraformStack } from "cdktf";
import type * as Library from "../../../../../lib";

/** Properties that a user has added, by the path of their construct below the stack. */
export type Added = Record<string, Record<string, never> | undefined>;

type Program = (mesos: typeof Library, stack: TerraformStack, added: Added) => void;

const AUTHORITY = "ssh-ed25519 AAAA";

// Released versions run these programs too, so they get the library as an argument.

/** Leans on the changed defaults that the seven constructs have. */
const composed: Program = (mesos, stack, added) => {
  const { Duration, MachineAccess, MachineImage } = mesos;
  const backup = { retention: Duration.days(2) };
  new mesos.MachineDefaults(stack, "Defaults", {
    access: MachineAccess.ssh({ hostCertificateAuthority: AUTHORITY }),
    image: MachineImage.ami("ami-1"),
    backup,
  });
  const network = new mesos.ClusterNetwork(stack, "Network", {
    cidrBlock: "10.20.0.0/16",
    availabilityZones: ["eu-west-1a"],
    domainName: "mesos.example.internal",
  });
  const nodes = new mesos.NodeGroup(stack, "Nodes", {
    network,
    size: 1,
    backup: { interval: Duration.hours(1), ...added.Nodes },
  });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, ...added.Masters });
  new mesos.MesosAgentPool(stack, "Agents", {
    masters,
    size: 1,
    docker: mesos.DockerEngine.distribution(),
    taskMetadata: mesos.TaskMetadata.ALLOWED,
    ...added.Agents,
    ...added["Agents/Nodes"],
  });
};

/** Leans on the defaults of 0.4.0 whose change would lose something stored, or expose a role. */
const cluster: Program = (mesos, stack, added) => {
  const { Duration } = mesos;
  const renamed = { Store: "Shop", Orders: "Baskets", Daily: "Nightly", Ci: "Jenkins" };
  for (const [id, first] of Object.entries(renamed)) {
    mesos.FormerPaths.of(stack).add(`test/Cluster/${id}`, `test/Cluster/${first}`);
  }
  const made = new mesos.MesosCluster(stack, "Cluster", {
    name: "prod",
    trial: true,
    machineDefaults: { backup: { retention: Duration.days(2) } },
    nodes: { backup: { interval: Duration.hours(1), ...added["Cluster/Nodes"] } },
  });

  const forPool = { ...added["Cluster/Store"], ...added["Cluster/Store/Nodes"] };
  made.addAgentPool("Store", { taskMetadata: mesos.TaskMetadata.ALLOWED, ...forPool });
  made.addJenkins("Ci", added["Cluster/Ci"]);

  made.addApplication("Orders", { image: "orders", port: 3000, ...added["Cluster/Orders"] });
  made.addApplication("Unaffected", { cmd: "serve $PORT0", healthCheckPath: "/" });
  made.addJob("Daily", { image: "report:latest", ...added["Cluster/Daily"] });
};

/** The seven constructs, with little more than their required properties. Until 0.6.0, this cluster was open. */
const seven: Program = (mesos, stack, added) => {
  const network = new mesos.ClusterNetwork(stack, "Network", {
    cidrBlock: "10.20.0.0/16",
    availabilityZones: ["eu-west-1a"],
    domainName: "mesos.example.internal",
  });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { network, size: 1, ...added.ZooKeeper });
  const masters = new mesos.MesosMasters(stack, "Masters", { zooKeeper, size: 1, ...added.Masters });
  new mesos.MesosAgentPool(stack, "Agents", { masters, size: 1, ...added.Agents });
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters, ...added.Marathon });
  new mesos.MetronomeService(stack, "Metronome", { masters, ...added.Metronome });
  const administrator = { password: mesos.Secret.fromParameter("/jenkins") };
  new mesos.JenkinsMesos(stack, "Jenkins", { masters, administrator, agentTemplates: [{ label: "linux" }], ...added.Jenkins });
  new mesos.TraefikDiscovery(stack, "Traefik", { marathon, size: 1, ...added.Traefik });
};

/** A cluster without a record in AWS. Hardening needs AWS, so synthesis asks for `security` before any plan. */
const onHosts =
  (adopted: boolean): Program =>
  (mesos, stack, added) => {
    const nodes = new mesos.ExistingHosts(stack, "Hosts", {
      operatingSystem: mesos.OperatingSystem.UBUNTU_24_04,
      domainName: "example.internal",
      access: mesos.MachineAccess.ssh({ hostCertificateAuthority: AUTHORITY }),
      hosts: [{ hostname: "host-1", address: "10.10.0.1" }],
      adopted,
    });
    const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
    const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, ...added.Masters });
    new mesos.MesosAgentPool(stack, "Agents", { nodes, masters });
    const marathon = new mesos.MarathonService(stack, "Marathon", { masters, ...added.Marathon });
    new mesos.TraefikDiscovery(stack, "Traefik", { marathon, nodes, ...added.Traefik });
    new mesos.MarathonApplication(stack, "Web", { marathon, id: "/web", cmd: "exec serve $PORT0" });
  };

/** The first stack of the README. */
const readme: Program = (mesos, stack) => {
  const made = new mesos.MesosCluster(stack, "Cluster", { name: "prod" });
  made.addApplication("Shop", { image: "nginx:1.27", port: 80, healthCheckPath: "/" });
  made.addJob("Report", { cmd: "echo Report of $(date)", schedule: { cron: "0 3 * * *" } });
  made.addJenkins("Jenkins");
};

export const PROGRAMS = { composed, cluster, seven, hosts: onHosts(false), adoptedHosts: onHosts(true), readme };
