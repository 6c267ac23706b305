import {
  AclEntity,
  ClusterSecurity,
  ImageProvider,
  MachineAccess,
  MarathonApplication,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosMastersProps,
  MetronomeJob,
  MetronomeService,
  SynthesizedCluster,
  ZooKeeperEnsemble,
} from "../../../lib";
import { archive, LIBRARY, SHA256 } from "../../marathon/marathons";
import { newNetwork, newStack } from "../../support/cluster";

const NO_ROOT = { runTasks: [{ principals: AclEntity.NONE, users: AclEntity.some("root") }] };

function cluster(props: Partial<MesosMastersProps>, user?: string) {
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const masters = new MesosMasters(stack, "Masters", {
    zooKeeper,
    size: 1,
    instanceType: "m6i.xlarge",
    access: MachineAccess.systemsManager(),
    security: ClusterSecurity.open(),
    ...props,
  });
  new MesosAgentPool(stack, "Agents", { masters });
  const common = { masters, nativeJavaLibrary: LIBRARY };
  const marathon = new MarathonService(stack, "Marathon", { ...common, packages: archive() });
  const metronome = new MetronomeService(stack, "Metronome", {
    ...common,
    archive: { version: "0.6.70", url: "https://f.example/m.tgz", sha256: SHA256 },
  });
  const work = [
    new MarathonApplication(stack, "App", { marathon, id: "/a", cmd: "run", user }),
    new MetronomeJob(stack, "Job", { metronome, id: "a", cmd: "run", user }),
  ];
  return { stack, masters, errors: work.flatMap(({ node }) => node.validate()) };
}

test.each([undefined, NO_ROOT])("taskUser creates the user, makes it the default, and refuses root once", (acls) => {
  const { stack, errors } = cluster({ taskUser: "tasks", acls });
  const synthesized = SynthesizedCluster.fromStack(stack);
  const master = synthesized.machine("masters-1");
  expect(errors).toEqual([]);
  expect(synthesized.machine("agents-0001").users).toEqual([expect.stringMatching(/^tasks: /)]);
  expect(master.text.match(/\w+_MESOS_USER=.*/g)).toEqual(['MARATHON_MESOS_USER="tasks"', 'METRONOME_MESOS_USER="tasks"']);
  const file = master.files.find(({ content }) => content.includes("run_tasks"));
  expect(JSON.parse(file?.content ?? "").run_tasks).toEqual([{ principals: { type: "NONE" }, users: { values: ["root"] } }]);
});

test.each([
  [{}, ["/var/cache/mesos/fetch"]],
  [{ flags: { fetcherCacheDir: "/mnt/fetch" } }, ["/mnt/fetch"]],
  [{ imageProviders: [ImageProvider.DOCKER] }, ["/var/lib/mesos/store/docker", "/var/cache/mesos/fetch"]],
  [
    { flags: { imageProviders: ["DOCKER"], isolation: ["cgroups/cpu", "cgroups/mem", "filesystem/linux", "docker/runtime"] } },
    ["/var/cache/mesos/store/docker", "/var/cache/mesos/fetch"],
  ],
])("agents of a hardened cluster with %j keep their caches out of /tmp", (props, directories) => {
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const security = ClusterSecurity.closed({ parameters: "/c" });
  new MesosAgentPool(stack, "Agents", {
    masters: new MesosMasters(stack, "Masters", { zooKeeper, size: 1, security }),
    ...props,
  });
  const { files } = SynthesizedCluster.fromStack(stack).machine("agents-0001");
  expect(files.filter(({ path }) => /_(store|cache)_dir$/.test(path)).map(({ content }) => content.trim())).toEqual(directories);
});

test("applications and jobs that the ACLs refuse are errors", () => {
  expect(cluster({ acls: NO_ROOT }).errors).toEqual(
    Array(2).fill(expect.stringContaining('got "root"; set `taskUser` on the masters')),
  );
  expect(cluster({ acls: NO_ROOT }, "nobody").errors).toEqual([]);
  expect(cluster({ taskUser: "tasks" }, "root").errors).toEqual(
    Array(2).fill(expect.stringContaining("`taskUser` refuses root")),
  );
});

test("rejects settings that would leave tasks with privileges", () => {
  expect(() => cluster({ taskUser: "ubuntu" })).toThrow("taskUser must be the name of a new user");
  const { stack, masters } = cluster({ taskUser: "tasks" });
  expect(() => new MesosAgentPool(stack, "Root", { masters, flags: { switchUser: false } })).toThrow(
    "flags.switchUser cannot be set together with taskUser",
  );
});

test("frameworks need a credential if flags require one", () => {
  const flags = {
    authenticateFrameworks: true,
    authenticateHttpFrameworks: true,
    httpFrameworkAuthenticators: "basic",
    credentials: "/etc/credentials",
  };
  expect(() => cluster({ flags })).toThrow("authentication is required by flags.authenticateFrameworks");
});
