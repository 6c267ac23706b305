import { join } from "node:path";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  AgentScaling,
  ClusterSecurity,
  DefaultSetting,
  MachineDefaults,
  MachineDefaultsProps,
  MarathonApplication,
  MarathonService,
  MesosAgentPool,
  MesosCluster,
  MesosMasters,
  NodeGroup,
  OperatingSystem,
  Warnings,
  ZooKeeperEnsemble,
} from "../../lib";
import { WarningId } from "../../lib/core/warning-ids";
import { addFakeMirror } from "../fakes/vendors/fake-mirror";
import { allWarnings, newNetwork, newStack, warningsWithId } from "../support/cluster";
import { temporaryFolder } from "../support/tools";

const folder = temporaryFolder();

function cluster(defaults: MachineDefaultsProps = {}, size = 1) {
  const stack = newStack();
  new MachineDefaults(stack, "Defaults", defaults);
  const nodes = new NodeGroup(stack, "Master", { network: newNetwork(stack), size });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  return { stack, nodes, masters: new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() }) };
}

/** The ID of the construct of each warning. */
const warned = (stack: TerraformStack, id: WarningId) => warningsWithId(stack, id).map((warning) => warning.split(/[/:]/)[1]);

test("an open cluster on shared machines gets no warning", () => {
  const { stack, nodes, masters } = cluster({}, 3);
  new MesosAgentPool(stack, "Agents", { masters, nodes });
  const marathon = new MarathonService(stack, "Marathon", { masters });
  new MarathonApplication(stack, "Hello", { marathon, id: "/hello", cmd: "serve" });

  expect(allWarnings(stack)).toEqual([]);
});

test.each([{ alarmActions: [] }, { trial: true }])("a MesosCluster with %j gets no warning", (props) => {
  const stack = newStack();
  const made = new MesosCluster(stack, "Cluster", { name: "prod", ...props });
  made.addApplication("Shop", { cmd: "serve", routes: [{}] });
  made.addJob("Report", { cmd: "report" });

  const sealed = new Construct(made, "Sealed");
  new MachineDefaults(sealed, "Defaults", { ignoreDefaults: [DefaultSetting.ACCESS] });
  new MesosAgentPool(sealed, "Pool", { masters: made.masters });

  expect(allWarnings(stack)).toEqual([]);
});

test("autoscaling pools without a mirror warn once, at the first pool that has not acknowledged it", () => {
  const { stack, masters } = cluster();
  new MesosAgentPool(stack, "Fixed", { masters });
  const [first] = ["A", "B", "C"].map((id) => new MesosAgentPool(stack, id, { masters, scaling: AgentScaling.between(1, 2) }));
  Warnings.of(first).acknowledge("scaling-without-mirror");

  expect(warned(stack, "scaling-without-mirror")).toEqual(["B"]);
});

test("an autoscaling pool with a mirror does not warn", () => {
  const { stack, masters } = cluster();
  new MesosAgentPool(stack, "Spot", { masters, scaling: AgentScaling.between(1, 2) });
  addFakeMirror(stack, join(folder, "lock.json"));

  expect(warned(stack, "scaling-without-mirror")).toEqual([]);
});

test("Ubuntu 22.04 warns once for a cluster", () => {
  const { stack, masters } = cluster({ operatingSystem: OperatingSystem.UBUNTU_22_04 });
  new MesosAgentPool(stack, "Agents", { masters });

  expect(warned(stack, "old-operating-system")).toHaveLength(1);
});
