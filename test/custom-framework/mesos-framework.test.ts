import { FrameworkProgram, MachineAccess, MesosAgentPool, MesosFrameworkProps, OperatingSystem, Secret } from "../../lib";
import { Synthesized } from "../support/cluster";
import { newHosts } from "../support/stacks/hosts";
import { cycleIn } from "../support/terraform/cycles";
import { BATCH, DOWNLOAD, newCluster } from "./cluster";

const secret = Secret.fromParameter("/batch/key");
const ENSEMBLE = "zk://master-1.example.internal:2181,master-2.example.internal:2181,master-3.example.internal:2181";

test("sets only the variables that have a value", () => {
  const { add, variables } = newCluster();
  add();
  expect(variables()).toEqual({
    MESOS_MASTER_URLS: [1, 2, 3].map((n) => `http://master-${n}.example.internal:5050`).join(),
    MESOS_ZK_URL: `${ENSEMBLE}/mesos`,
    MESOS_FRAMEWORK_NAME: "batch",
    MESOS_FRAMEWORK_USER: "nobody",
    MESOS_FRAMEWORK_ROLE: "*",
    MESOS_FRAMEWORK_HOSTNAME: "master-1.example.internal",
  });
});

test.each([
  [{}, ["master-1"]],
  [{ leaderElection: true }, ["master-1", "master-2", "master-3"]],
  [{ size: 1 }, ["batch-1"]],
  [{ size: 2, leaderElection: true }, ["batch-1", "batch-2"]],
])("with %j, instances and volumes are on %j", (props, hosts) => {
  const { add, synth, stack } = newCluster({}, { access: MachineAccess.systemsManager() });
  const { endpoints } = add({ ...BATCH, port: 8000, dataVolume: {}, ...props });
  expect(endpoints).toEqual(hosts.map((host) => `http://${host}.example.internal:8000`));
  expect(
    synth()
      .machines.filter(({ services }) => "framework-batch" in services)
      .map(({ name }) => name),
  ).toEqual(hosts);
  const volumes = Object.keys(Synthesized.of(stack).resources("aws_ebs_volume"));
  expect(volumes.flatMap((path) => /([^/]+)\/framework-volume$/.exec(path)?.[1] ?? [])).toEqual(hosts);
  expect(synth().table.match(/Framework/g)).toHaveLength(hosts.length);
  expect(cycleIn(stack)).toBeUndefined();
});

test("instances that elect a leader get a znode", () => {
  const { add, variables } = newCluster();
  add({ leaderElection: true });
  expect(variables("master-2").STATE_ZK_URL).toBe(`${ENSEMBLE}/framework-batch`);
});

test("schedulers of the HTTP API do not get the masters' password for ZooKeeper", () => {
  const { add, synth } = newCluster({ zkAuthentication: { username: "mesos", password: secret } });
  add({ ...BATCH, size: 1 });
  expect(synth().machine("batch-1").text).not.toContain("/batch/key");
});

test("existing hosts store the state in a directory", () => {
  const { add, synth, stack } = newCluster();
  add({ nodes: newHosts(stack, [1, 2]), dataVolume: {} });
  expect(synth().machine("host-1").directories.join()).toContain("/var/lib/mesos-framework");
  expect(synth().machine("host-2").services).toEqual({});
});

test.each([OperatingSystem.DEBIAN_12, OperatingSystem.UBUNTU_14_04])(
  "existing hosts with %s pass the state to the user of a renamed framework",
  (operatingSystem) => {
    const { add, synth, stack } = newCluster();
    add({ nodes: newHosts(stack, [1], { operatingSystem }), dataVolume: {} }, "New");
    expect(synth().machine("host-1").text).toContain("chown -R framework-new:framework-new /var/lib/mesos-framework/");
  },
);

test("rejects a second volume on the same machines", () => {
  const { add } = newCluster();
  add({ dataVolume: {} });
  add({ dataVolume: {}, size: 1 }, "Dedicated");
  expect(() => add({ dataVolume: {} }, "Second")).toThrow("test/Batch already has a volume on test/Master; use size: 1");
});

test.each([
  [{ port: 8000 }, []],
  [{ port: 8000, operatorCidrs: ["192.168.0.0/24"] }, ["192.168.0.0/24 -> Batch 8000/tcp"]],
  [{ port: 8000, leaderElection: true }, ["Batch -> Batch 8000/tcp"]],
  [{ libprocessPort: 9095 }, ["Agents -> Batch 9095/tcp", "Masters -> Batch 9095/tcp"]],
])("with %j, accepts the connections %j", (props, inbound) => {
  const { add, synth, stack, masters } = newCluster();
  add(props);
  new MesosAgentPool(stack, "Agents", { masters });
  const outbound = [
    "Batch -> Masters 5050/tcp",
    "Batch -> ZooKeeper 2181/tcp",
    "Batch -> 0.0.0.0/0 80/tcp",
    "Batch -> 0.0.0.0/0 443/tcp",
  ];
  expect(
    synth()
      .edges.filter((edge) => edge.includes("Batch"))
      .map((edge) => edge.split(":")[0])
      .sort(),
  ).toEqual([...inbound, ...outbound].sort());
});

test.each<[string, Partial<MesosFrameworkProps>]>([
  ["command is required", { command: [] }],
  ["command is required", { command: undefined, program: FrameworkProgram.fromArchive(DOWNLOAD) }],
  ["command[0] must be the name or path of a program", { command: ["node main.js"] }],
  ["frameworkName must be up to 22", { frameworkName: "a".repeat(23) }],
  ["user must be", { user: "a b" }],
  ["role must be", { role: "a b" }],
  ["must be literal names without /%", { ...BATCH, role: "a/%" }],
  ["exclusiveRole requires a role other than *", { exclusiveRole: true }],
  ["exclusiveRole requires authentication", { role: "batch", exclusiveRole: true }],
  ["packages[0] must be", { packages: ["nodejs npm"] }],
  ["a name in secretFiles must be", { secretFiles: { "../key": secret } }],
  ['must be unique, got "KEY"', { environment: { KEY: "a" }, secretEnvironment: { KEY: secret } }],
  ['must differ from the library\'s variables, got "PORT"', { port: 8000, environment: { PORT: "9000" } }],
  ["must not contain line breaks", { environment: { KEY: "a\nb" } }],
  ["port must be from 1024", { port: 80 }],
  ["Mesos master and port of the framework batch", { port: 5050 }],
  ["healthCheckPath must be", { port: 8000, healthCheckPath: "health" }],
  ["healthCheckPath requires port", { healthCheckPath: "/health" }],
  ["operatorCidrs requires port", { operatorCidrs: ["10.0.0.0/8"] }],
  ["https requires port", { https: true }],
  ["zkPath is already used by test/Masters", { zkPath: "/mesos" }],
  ["zkAuthentication requires zkPath", { zkAuthentication: { username: "batch", password: secret } }],
  ["size must be 1 without leaderElection", { size: 3 }],
  ["options of machines require dedicated machines", { instanceType: "m6i.large" }],
])("reports: %s", (message, props) => {
  expect(() => newCluster().add(props)).toThrow(message);
});
