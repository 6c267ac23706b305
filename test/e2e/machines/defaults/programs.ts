import { STACK_NAME } from "../first-deployment/programs";

/** The job appends the name of its user to this file on its agent. */
export const JOB_LOG = "/var/tmp/job-user";

const program = (constructs: string) => `import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack } from "cdktf";
import * as mesos from "mesos-constructs";

const app = new App();
const stack = new TerraformStack(app, "${STACK_NAME}");
new AwsProvider(stack, "aws", { region: "eu-west-1" });
${constructs}
app.synth();
`;

const NETWORK = `const network = new mesos.ClusterNetwork(stack, "Network", {
  cidrBlock: "10.20.0.0/16",
  availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
  domainName: "mesos.example.internal",
});`;

/** The application answers with the name of its user. */
const WORKLOADS = `const cmd = "mkdir site && cd site && id -un > index.html && exec python3 -m http.server $PORT0";
new mesos.MarathonApplication(stack, "Hello", { marathon, id: "/hello", cmd, cpus: 0.1, routes: [{}] });
const schedule = { id: "always", cron: "* * * * *" };
new mesos.MetronomeJob(stack, "Report", { metronome, id: "report", cmd: "id -un >> ${JOB_LOG}", cpus: 0.1, schedule });`;

export const EMPTY = program("");

export const ONLY_REQUIRED = program(`${NETWORK}
const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { network });
const masters = new mesos.MesosMasters(stack, "Masters", { zooKeeper });
new mesos.MesosAgentPool(stack, "Agents", { masters });
const marathon = new mesos.MarathonService(stack, "Marathon", { masters });
const metronome = new mesos.MetronomeService(stack, "Metronome", { masters });
new mesos.TraefikDiscovery(stack, "Traefik", { marathon });
new mesos.JenkinsMesos(stack, "Jenkins", { masters });
${WORKLOADS}`);

/** In 0.6.0, this cluster was open. Its applications needed `access`, and the tests cannot install Traefik 1.7. */
export const COMPOSED = program(`new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.systemsManager() });
${NETWORK}
const nodes = new mesos.NodeGroup(stack, "Nodes", { network, hostnamePrefix: "node", instanceType: "m6i.large" });
const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper });
new mesos.MesosAgentPool(stack, "Agents", { masters });
const heapSize = mesos.Size.mebibytes(256);
const marathon = new mesos.MarathonService(stack, "Marathon", { masters, heapSize });
const metronome = new mesos.MetronomeService(stack, "Metronome", { masters, heapSize });
new mesos.TraefikDiscovery(stack, "Traefik", { marathon, size: 1, binary: { version: "2.11" } });
${WORKLOADS}`);
