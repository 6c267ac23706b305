import type { TerraformStack } from "cdktf";
import type * as Library from "../../../../../lib";

/** Properties that a user has added, by the path of their construct below the stack. */
export type Added = Record<string, Record<string, never> | undefined>;

type Program = (mesos: typeof Library, stack: TerraformStack, added: Added) => void;

// Released versions run these programs too, so they get the library as an argument.

/** Leans on the changed defaults that the seven constructs have. */
const composed: Program = (mesos, stack, added) => {
  const { Duration, MachineAccess, MachineImage } = mesos;
  const backup = { retention: Duration.days(2) };
  new mesos.MachineDefaults(stack, "Defaults", {
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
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
  const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper });
  new mesos.MesosAgentPool(stack, "Agents", {
    masters,
    size: 1,
    docker: mesos.DockerEngine.distribution(),
    taskMetadata: mesos.TaskMetadata.ALLOWED,
    ...added["Agents/Nodes"],
  });
};

/** Leans on every default that 0.5.0 changed, except that for a second Traefik. */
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

  const { interval, ...forMailer } = added["Cluster/Mailer"] ?? {};
  made.addApplication("Mailer", { cmd: "mail", routes: [], healthChecks: [{ path: "/up", interval }], ...forMailer });
  made.addApplication("Orders", { image: "orders", port: 3000, ...added["Cluster/Orders"] });
  made.addApplication("Ticker", { cmd: "date && sleep 30", routes: [], ...added["Cluster/Ticker"] });
  made.addApplication("Unaffected", { cmd: "serve $PORT0", healthCheckPath: "/" });
  made.addJob("Daily", { image: "report:latest", ...added["Cluster/Daily"] });
};

/** In 0.4.0, only a cluster in the first step of hardening could have a second Traefik. */
const secondTraefik: Program = (mesos, stack, added) => {
  const security = mesos.ClusterSecurity.closed({ parameters: "/prod", step: mesos.ClosingStep.ACCEPT });
  const props = { name: "prod", trial: true, masters: { security }, marathon: added["Cluster/Marathon"] };
  const { marathon } = new mesos.MesosCluster(stack, "Cluster", props);
  const template = "{{ range .Applications }}{{ .Env }}{{ end }}";
  new mesos.TraefikDiscovery(stack, "Second", { marathon, domain: "second.internal", template });
};

export const PROGRAMS = { composed, cluster, secondTraefik };
