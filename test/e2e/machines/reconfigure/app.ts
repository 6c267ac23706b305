/** A hardened cluster whose voters `settings.json` names. Marathon needs a DC/OS installer. */
import { readFileSync } from "fs";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack } from "cdktf";
import * as mesos from "../../../../lib";

const { numbers, myIds, hasMarathon } = JSON.parse(readFileSync("settings.json", "utf8"));
const app = new App();
const stack = new TerraformStack(app, "voters");
new AwsProvider(stack, "aws", { region: "eu-west-1" });
new mesos.MachineDefaults(stack, "Defaults", {
  operatingSystem: mesos.OperatingSystem.DEBIAN_12,
  access: mesos.MachineAccess.systemsManager(),
});
const network = new mesos.ClusterNetwork(stack, "Network", {
  cidrBlock: "10.20.0.0/16",
  availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
  domainName: "mesos.example.internal",
});
const members = numbers.map((number: number) => ({ hostname: `mesos-${number}` }));
const nodes = new mesos.NodeGroup(stack, "Nodes", { network, members });
const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, myIds });
const security = mesos.ClusterSecurity.closed({ parameters: "/voters" });
const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security });
new mesos.MesosAgentPool(stack, "Agents", { masters, size: 1 });
if (hasMarathon) {
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters });
  const cmd = "exec python3 -m http.server $PORT0";
  new mesos.MarathonApplication(stack, "Web", { marathon, id: "/web", cmd, portDefinitions: [{}] });
}
app.synth();
