export const STACK_NAME = "my-cluster";

export const VOTERS = ["mesos-1", "mesos-2", "mesos-3"];

export const JENKINS_PASSWORD = "/jenkins/password";

/** An open cluster whose three machines share all services. */
export const SMALLEST = `import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack } from "cdktf";
import * as mesos from "mesos-constructs";

const app = new App();
const stack = new TerraformStack(app, "my-cluster");
new AwsProvider(stack, "aws", { region: "eu-west-1" });
new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.systemsManager() });

const network = new mesos.ClusterNetwork(stack, "Network", {
  cidrBlock: "10.20.0.0/16",
  availabilityZones: ["eu-west-1a"],
  domainName: "mesos.example.internal",
});
const nodes = new mesos.NodeGroup(stack, "Nodes", { network, size: 3, hostnamePrefix: "mesos" });

const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, cluster: "my-cluster", security: mesos.ClusterSecurity.open() });
new mesos.MesosAgentPool(stack, "Agents", { nodes, masters, resources: mesos.MesosResources.parse("mem:1024") });

const marathon = new mesos.MarathonService(stack, "Marathon", { masters });
const cmd = "mkdir site && cd site && echo Hello from $(hostname) | tee index.html && exec python3 -m http.server $PORT0";
new mesos.MarathonApplication(stack, "Hello", { marathon, id: "/hello", cmd });

app.synth();
`;

/** A hardened cluster with all seven constructs. Its agents, Traefik, and Jenkins have dedicated machines. */
export const ALL_SEVEN = SMALLEST.replace(", security: mesos.ClusterSecurity.open()", "").replace(
  /^new mesos.MesosAgentPool[^]*/m,
  `new mesos.MesosAgentPool(stack, "Agents", { masters, size: 2 });
const heapSize = mesos.Size.mebibytes(256);
const marathon = new mesos.MarathonService(stack, "Marathon", { masters, heapSize });
new mesos.MetronomeService(stack, "Metronome", { masters, heapSize });
new mesos.TraefikDiscovery(stack, "Traefik", {
  marathon,
  size: 1,
  domain: "marathon",
  privateZone: false,
  binary: { version: "2.11" },
});
new mesos.JenkinsMesos(stack, "Jenkins", {
  masters,
  administrator: { password: mesos.Secret.fromParameter("${JENKINS_PASSWORD}") },
  agentTemplates: [{ label: "java", cpus: 1, mem: mesos.Size.gibibytes(1) }],
});
const cmd = "mkdir site && cd site && echo Hello from $(hostname) | tee index.html && exec python3 -m http.server $PORT0";
new mesos.MarathonApplication(stack, "Hello", { marathon, id: "/hello", cmd, cpus: 0.1, routes: [{}] });

app.synth();
`,
);
