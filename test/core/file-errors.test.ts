import { truncateSync } from "node:fs";
import * as mesos from "../../lib";
import { checkPort } from "../../lib/core/ports";
import { Fixtures } from "../support/api/samples";
import { Synthesized, warnings } from "../support/cluster";
import { savedFile } from "../support/inputs/user-files";

const masters = (fixtures: Fixtures, props: object) =>
  new mesos.MesosMasters(fixtures.stack, "Subject", { zooKeeper: fixtures.of("IZooKeeperEnsemble"), size: 1, ...props });
const agents = (fixtures: Fixtures, props: object) =>
  new mesos.MesosAgentPool(fixtures.stack, "Subject", { masters: fixtures.of("IMesosMasters"), size: 1, ...props });
const marathon = (fixtures: Fixtures) => ({ marathon: fixtures.of<mesos.IMarathonService>("IMarathonService") });
const metronome = (fixtures: Fixtures) => ({ metronome: fixtures.of<mesos.IMetronomeService>("IMetronomeService") });

const READERS = {
  zooKeeper: (fixtures, configFile) =>
    new mesos.ZooKeeperEnsemble(fixtures.stack, "Subject", {
      network: fixtures.of("IClusterNetwork"),
      size: 1,
      access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false }),
      configFile,
    }),
  masterFlags: (fixtures, file) => masters(fixtures, { flagFiles: [file] }),
  agentFlags: (fixtures, file) => agents(fixtures, { flagFiles: [file] }),
  acls: (fixtures, aclsFile) => masters(fixtures, { aclsFile }),
  modules: (fixtures, modulesFile) => masters(fixtures, { modulesFile }),
  cni: (fixtures, file) => agents(fixtures, { cniNetworks: [mesos.CniNetwork.fromFile(file)] }),
  application: (fixtures, file) => mesos.MarathonApplication.fromFile(fixtures.stack, "Subject", file, marathon(fixtures)),
  applications: (fixtures, file) => mesos.MarathonApplication.fromExport(fixtures.stack, "Subject", file, marathon(fixtures)),
  group: (fixtures, file) => mesos.MarathonGroup.fromFile(fixtures.stack, "Subject", file, marathon(fixtures)),
  pod: (fixtures, file) => mesos.MarathonPod.fromFile(fixtures.stack, "Subject", file, marathon(fixtures)),
  job: (fixtures, file) => mesos.MetronomeJob.fromFile(fixtures.stack, "Subject", file, metronome(fixtures)),
  jobs: (fixtures, file) => mesos.MetronomeJob.fromExport(fixtures.stack, "Subject", file, metronome(fixtures)),
  key: (_, file) => mesos.RepositoryKey.fromFile(file),
  program: (_, file) => mesos.FrameworkProgram.fromFile(file),
} satisfies Record<string, (fixtures: Fixtures, file: string) => unknown>;

type Reader = keyof typeof READERS;

function load(reader: Reader, content: string | object): Fixtures {
  const fixtures = new Fixtures();
  READERS[reader](fixtures, savedFile("saved.cfg", typeof content === "string" ? content : JSON.stringify(content)));
  fixtures.stack.runAllValidations();
  return fixtures;
}

const app = (fields: object) => ({ id: "/web", cmd: "sleep 100", ...fields });
const job = (run: object) => ({ id: "report", run: { cmd: "sleep 100", cpus: 1, mem: 32, disk: 0, ...run } });
const bridge = (fields: object) => ({
  name: "web",
  type: "bridge",
  ipam: { type: "host-local", subnet: "192.168.0.0/24" },
  ...fields,
});

test.each(Object.keys(READERS) as Reader[])("%s refuses a file of 100 MB", (reader) => {
  const file = savedFile("huge.cfg", "");
  truncateSync(file, 100e6);
  expect(() => READERS[reader](new Fixtures(), file)).toThrow(/huge\.cfg must have at most (1|16) MiB/);
});

test.each<Reader>(["acls", "modules", "cni", "application", "applications", "group", "pod", "job", "jobs"])(
  "%s refuses deep nesting",
  (reader) => {
    expect(() => load(reader, `{"id": "a",\n"x": ${"[".repeat(1e4)}${"]".repeat(1e4)}}`)).toThrow(
      "saved.cfg, line 2: JSON must nest at most 100",
    );
  },
);

test("refuses nesting at the end of the largest file, and ignores brackets in text and comments", () => {
  const file = savedFile("deep.json", `[${"1,".repeat(8e6)}${"[".repeat(101)}`);
  expect(() => mesos.CniNetwork.fromFile(file)).toThrow("JSON must nest at most 100");
  const brackets = "[".repeat(200);
  load("application", `/* ${brackets} */ // ${brackets}\n${JSON.stringify(app({ cmd: `"${brackets}` }))}`);
});

test.each<[Reader, string | object, string]>([
  ["zooKeeper", "\n4lw.commands.whitelist=srvr, status", ", line 2: 4lw.commands.whitelist must be a four-letter command"],
  ["zooKeeper", "4lw.commands.whitelist=ruok", ", line 1: 4lw.commands.whitelist must contain srvr"],
  ["zooKeeper", "clientPort=80", ", line 1: "],
  ["zooKeeper", "tickTime=0", ", line 1: "],
  ["masterFlags", "MESOS_PORT=0", ", line 1"],
  ["masterFlags", "MESOS_WORK_DIR=relative", ", line 1"],
  ["masterFlags", `MESOS_ACLS='${"[".repeat(200)}'`, ", line 1"],
  ["agentFlags", "MESOS_RESOURCES=cpus:many", ", line 1"],
  ["agentFlags", "MESOS_ATTRIBUTES='a b:c'", ", line 1"],
  ["agentFlags", "MESOS_ISOLATION=cgroups/cpus", ", line 1"],
  ["agentFlags", "MESOS_DOCKER=/usr/bin/docker", ", line 1"],
  ["acls", { run_task: [] }, ""],
  ["acls", { run_tasks: [{ principals: { values: [] }, users: { type: "ANY" } }] }, ""],
  [
    "acls",
    {
      access_sandboxes: [{ principals: { type: "ANY" }, users: { type: "ANY" } }],
      launch_nested_containers_as_user: [{ principals: { type: "ANY" }, users: { type: "ANY" } }],
    },
    "",
  ],
  ["modules", { libraries: [{ file: "relative.so", modules: [{ name: "a b" }] }] }, ""],
  ["cni", bridge({ name: "a b" }), ""],
  ["cni", bridge({ ipam: { type: "host-local", subnet: "10.20.0.0/24" } }), ""],
  ["application", app({ id: "/Web" }), ": "],
  ["group", { id: "/shop", apps: [app({ id: "web", instances: 1.5 })] }, ": "],
  ["pod", { id: "/Web", containers: [{ name: "a", resources: { cpus: 1, mem: 32 } }] }, ": "],
  ["job", job({ mem: 1 }), ": "],
])("an error of %s names the file: %j", (reader, content, message) => {
  expect(() => load(reader, content)).toThrow(`saved.cfg${message}`);
});

test.each([
  ["4lw.commands.whitelist=*", "4lw.commands.whitelist=*", "4lw.commands.whitelist is *"],
  ["autopurge.purgeInterval=0", "autopurge.purgeInterval=0", "autopurge.purgeInterval is 0"],
  ["autopurge.snapRetainCount=1", "autopurge.snapRetainCount=3", undefined],
  ["maxClientCnxns=0", "maxClientCnxns=0", undefined],
  ["maxSessionTimeout=-1", "tickTime=2000", undefined],
])("loads ZooKeeper's %s", (line, written, warning) => {
  const { stack } = load("zooKeeper", line);
  expect(JSON.stringify(Synthesized.of(stack).json)).toContain(`\\n${written}\\n`);
  expect(warnings(stack).filter((text) => /whitelist|purge|Session/.test(text))).toEqual(
    warning === undefined ? [] : [expect.stringContaining(warning)],
  );
});

test.each<[Reader, string | object]>([
  ["masterFlags", "MESOS_WHITELIST=*"],
  ["masterFlags", "MESOS_ROLES=''\nMESOS_MAX_COMPLETED_FRAMEWORKS=0\nMESOS_RECOVERY_AGENT_REMOVAL_LIMIT=100%"],
  [
    "agentFlags",
    "MESOS_DEFAULT_ROLE=*\nMESOS_HADOOP_HOME=''\nMESOS_FETCHER_CACHE_SIZE=0B\nMESOS_REGISTRATION_BACKOFF_FACTOR=0secs",
  ],
  ["agentFlags", "MESOS_RESOURCES='gpus:0;cpus(*):2;ports:[31000-32000]'"],
  [
    "acls",
    {
      register_frameworks: [
        { principals: { type: "ANY" }, roles: { values: ["*", "dev/%"] } },
        { principals: { type: "NONE" }, roles: { type: "ANY" } },
      ],
    },
  ],
  ["cni", bridge({ mtu: 0, vlan: 0 })],
  ["cni", bridge({ ipam: {} })],
  [
    "application",
    app({ instances: 0, ports: [0], acceptedResourceRoles: ["*"], executor: "//cmd", unreachableStrategy: "disabled" }),
  ],
  ["application", app({ executor: "", healthChecks: [{ protocol: "TCP", maxConsecutiveFailures: 0, gracePeriodSeconds: 0 }] })],
  ["application", app({ resourceLimits: { cpus: "unlimited", mem: "unlimited" }, backoffSeconds: 0 })],
  ["job", job({ restart: { policy: "ON_FAILURE", activeDeadlineSeconds: 0 } })],
])("%s loads the special values in %j", (reader, content) => {
  expect(() => load(reader, content)).not.toThrow();
});

test("names no file whose setting is only a word in the error about a different property", () => {
  const { node } = masters(new Fixtures(), { flagFiles: [savedFile("saved.cfg", "MESOS_PORT=5055")] });

  expect(() => checkPort(node.path, "port", 0)).toThrow("saved.cfg, line 1: port must be a TCP port");
  expect(() => checkPort(node.path, "advertisePort", 0)).toThrow("] advertisePort must be a TCP port");
});
