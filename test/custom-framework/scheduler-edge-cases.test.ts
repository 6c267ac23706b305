import { FrameworkProgram, MesosFrameworkProps, OperatingSystem } from "../../lib";
import { ref, Token } from "../../lib/core/terraform";
import { resolveScheduler, SchedulerCluster } from "../../lib/custom-framework/scheduler-model";
import { schedulerRole } from "../../lib/custom-framework/scheduler-role";
import { casesOf, NO_SECRET, SECRET, testValues } from "../support/inputs/edge-cases";
import { MACHINE } from "../support/stacks/one-machine";
import { BATCH, credential } from "./cluster";

const CLUSTER: SchedulerCluster = {
  connectString: "zk-1:2181",
  masters: { zkUrl: "zk://zk-1:2181/mesos" },
  masterUrls: ["http://m-1:5050"],
  fqdns: [MACHINE.fqdn],
  isOnMasters: true,
  isOnExistingHosts: false,
};

const scheduler = (props: Partial<MesosFrameworkProps>, cluster: Partial<SchedulerCluster> = {}) =>
  resolveScheduler("Stack/Batch", { frameworkName: "batch", command: ["scheduler"], ...props }, { ...CLUSTER, ...cluster });
const machine = (...args: Parameters<typeof scheduler>) =>
  schedulerRole("Stack/Batch", OperatingSystem.DEBIAN_12, scheduler(...args), "").configure(MACHINE);
const { accepts, rejects } = casesOf(scheduler);

testValues("frameworkName", (frameworkName) => scheduler({ frameworkName }), {
  valid: ["a", "a_b-1", "a".repeat(22)],
  invalid: ["1a", "aB", "a".repeat(23)],
});
testValues("user", (user) => scheduler({ user }), { valid: ["a", "a.b-c"], invalid: ["-a", "a b", "a".repeat(33)] });
testValues("role", (role) => scheduler({ role }), { valid: ["*", "team/batch"], invalid: ["a b"] });
testValues("packages", (name) => scheduler({ packages: [name] }), {
  valid: ["R", "g++", "python3.11-venv"],
  invalid: ["nodejs=20", "-y", "nodejs-"],
});
testValues("variables", (name) => scheduler({ environment: { [name]: "1" } }), { valid: ["_", "Ab_1"], invalid: ["1A", "A-B"] });
testValues("command", (first) => scheduler({ command: [first] }), {
  valid: ["a", "bin/a-b"],
  invalid: ["node main.js", "-v", ""],
});
testValues("port", (port) => scheduler({ port }), { valid: [1024], invalid: [1023] });
testValues("healthCheckPath", (healthCheckPath) => scheduler({ port: 8000, healthCheckPath }), {
  valid: ["/", "/health?full=1"],
  invalid: ["v1/health", "/a b"],
});

rejects("a nested role on an old Mesos", { role: "team/batch" }, { mesosVersion: "1.1.0" });
rejects("two instances without an election", { size: 2 });
rejects("credentials for ZooKeeper without a znode", { zkAuthentication: { username: "batch", password: SECRET } });
rejects("a credential without a Secret", { authentication: { principal: "batch", secret: NO_SECRET } });
rejects("a secret file without a Secret", { secretFiles: { KEY: NO_SECRET } });
rejects("a missing command", { command: undefined });
rejects("a script without an interpreter", { command: undefined, program: FrameworkProgram.fromFile(`${__dirname}/cluster.ts`) });
rejects("an exclusive default role", { exclusiveRole: true, authentication: credential("batch") });
rejects("an exclusive role without a credential", { exclusiveRole: true, role: "batch" });
rejects("an exclusive role with a wildcard", { ...BATCH, role: "batch/%" });
rejects("an exclusive role that is a reference", { ...BATCH, role: Token.asString(ref("var.role")) });
rejects("https without a port", { https: true });
rejects("operators without a port", { operatorCidrs: ["10.0.0.0/8"] });

accepts("an exclusive role with a credential", { ...BATCH, exclusiveRole: true });
accepts("a shared role with a wildcard", { ...BATCH, role: "batch/%", exclusiveRole: false });
accepts("an empty list of operators without a port", { operatorCidrs: [], https: false });

test("claims only the ports that are set", () => {
  expect(machine({ libprocessPort: 9000 }).ports).toEqual([{ port: 9000, what: "libprocessPort of the framework batch" }]);
});

test.each([
  ["openjdk-17-jre", true],
  ["default-jdk", true],
  ["no-default-jre", false],
])("the package %s gets options for Java: %s", (name, isJava) => {
  const { dropIns = [] } = machine({ packages: ["git", name] });
  const java = { unit: "framework-batch.service", name: "java.conf", content: expect.stringContaining("JDK_JAVA_OPTIONS=-D") };

  expect(dropIns).toEqual(isJava ? [java] : []);
});

test("only existing hosts with a data volume get a unit that sets the owner of the state", () => {
  const { units = [], dropIns, volumes } = machine({ dataVolume: {} }, { isOnExistingHosts: true });

  expect({ unit: units[0], dropIns, volumes }).toMatchSnapshot();
  expect(machine({ dataVolume: {} }).units).toHaveLength(1);
  expect(machine({}, { isOnExistingHosts: true }).units).toHaveLength(1);
});
