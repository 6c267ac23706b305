import type { MachineReport } from "../../../cli/health/reports";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { deployed } from "../deployed-stack";

const NODES = ["node-1", "node-2", "node-3"];

let cluster: FakeCluster;
/** Changes what machines report. */
let amend: (report: MachineReport, hostname: string) => Partial<MachineReport>;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.amendReport = (report, hostname) => amend(report, hostname);
});
beforeEach(() => {
  cluster.deploy(deployed({ agents: { size: 1 } }));
  amend = () => ({});
});
afterAll(() => cluster.stop());

/** Each failure on the screen, with its next command. */
async function screen(): Promise<{ failures: string[]; stdout: string }> {
  const { status, stdout } = await cluster.project.run("status");
  expect(status).toBe(2);
  const failures = [...stdout.matchAll(/^failed: (.*)\n {2}(.*)/gm)].map(([, what, next]) => `${what} => ${next}`);
  return { failures, stdout };
}

const replacements = (failures: readonly string[]) => failures.flatMap((line) => /constructs replace (.*)/.exec(line)?.[1] ?? []);

test("names full data volumes first, with the way out, and suggests no replacement", async () => {
  for (const name of NODES) {
    ["zookeeper", "mesos-master", "marathon"].forEach((service) => cluster.machine(name).broken.add(service));
  }
  amend = ({ disks }) => ({ disks: [...disks, { path: "/var/lib/zookeeper", percent: 100 }] });
  const { failures } = await screen();
  expect(failures[0]).toMatch(
    /^node-1, node-2, node-3: \/var\/lib\/zookeeper is at least 95% full => .*troubleshooting.md#a-disk-is-full.* du -axh /,
  );
  expect(failures).toContainEqual(expect.stringMatching(/: zookeeper is not healthy: .*, and \/var\/lib\/zookeeper is at least/));
  expect(replacements(failures)).toEqual([]);
});

test("names the lost leader before the survivors' election, and suggests replacing only that machine", async () => {
  cluster.machine("node-2").isReachable = false;
  ["zookeeper", "mesos-master"].forEach((service) => cluster.machine("node-2").broken.add(service));
  amend = ({ services }) => ({
    services: services.map((service) => {
      const members = Object.entries(service.members).map(([name, state]) => [name, state.replace("leader", "follower")]);
      return service.name === "zookeeper" ? service : { ...service, problem: "no leader", members: Object.fromEntries(members) };
    }),
  });
  const { failures, stdout } = await screen();
  expect(failures[0]).toMatch(/^node-2: cannot be reached/);
  expect(failures).toContainEqual(expect.stringMatching(/^node-1, node-3: mesos-master is not .* => first repair node-2, /));
  expect(replacements(failures)).toEqual(["node-2"]);
  expect(stdout).toMatch(/^Masters +no leader, 2 of 3 voting$/m);
});

test("begins the recovery of a quorum with the voters' own service, although Marathon comes first in their reports", async () => {
  for (const name of ["node-2", "node-3"]) {
    ["zookeeper", "marathon"].forEach((service) => cluster.machine(name).broken.add(service));
  }
  amend = ({ services }) => ({ services: [...services].sort((a, b) => a.name.localeCompare(b.name)) });
  expect((await screen()).stdout).toContain("Repair node-2, node-3, where zookeeper is not healthy");
});

test("suggests replacing two lost voters, and not the survivor", async () => {
  ["node-2", "node-3"].forEach((name) => (cluster.machine(name).power = "terminated"));
  const { failures } = await screen();
  expect(failures.slice(0, 3).map((line) => line.replace(/:.*/, ""))).toEqual([
    "node-2, node-3",
    "ZooKeeper on mesos/Node",
    "Masters on mesos/Node",
  ]);
  expect(replacements(failures)).toEqual(["node-2 node-3"]);
});

test("names stopped members before their lost quorum, and suggests no replacement", async () => {
  ["node-2", "node-3"].forEach((name) => cluster.machine(name).broken.add("zookeeper"));
  cluster.machine("agents-0001").agent = "inactive";
  const { failures } = await screen();
  expect(failures.slice(0, 2)).toEqual([
    expect.stringMatching(/^node-2, node-3: zookeeper is not healthy: .* sudo journalctl -u zookeeper$/),
    expect.stringMatching(/^ZooKeeper on mesos\/Node: no quorum: 0 of the 2 needed members vote/),
  ]);
  expect(replacements(failures)).toEqual([]);
});

test("suggests a new volume for a single broken voter, and keeps an unreachable voter that the quorum needs", async () => {
  cluster.machine("node-3").broken.add("zookeeper");
  cluster.machine("node-1").isReachable = false;
  expect(replacements((await screen()).failures)).toEqual(["node-3; if its data is damaged, add --volume zookeeper"]);
});

test("asks to finish the replacement that has drained an agent", async () => {
  Object.assign(cluster.machine("agents-0001"), { agent: "drained", updatedInstanceId: "i-old" });
  expect((await screen()).failures).toEqual(["agents-0001: the agent is drained => npx --no-install mesos-constructs replace"]);
});

describe("after a failed first boot", () => {
  const CAUSE = "stopped while installing the packages mesos; no service was started. A signing key has expired";
  const NEXT = "correct the cause, and run cdktn deploy mesos";

  function failBoot(hostname: string): void {
    const machine = cluster.machine(hostname);
    machine.checks.forEach(({ service }) => machine.broken.add(service));
    Object.assign(machine, { bootFailure: CAUSE, updatedInstanceId: "i-old" });
  }

  test("names the step and the cause once, and no lost quorum", async () => {
    [...NODES, "agents-0001"].forEach(failBoot);
    const { failures, stdout } = await screen();
    expect(failures.slice(0, 2).sort()).toEqual([
      `agents-0001: the first boot failed: ${CAUSE} => ${NEXT}`,
      `node-1, node-2, node-3: the first boot failed: ${CAUSE} => ${NEXT}`,
    ]);
    expect(stdout).not.toMatch(/A quorum is lost|journalctl|constructs replace/);
  });

  test("names it for an agent, instead of its missing registration", async () => {
    failBoot("agents-0001");
    expect((await screen()).failures).toEqual([`agents-0001: the first boot failed: ${CAUSE} => ${NEXT}`]);
  });

  test("says nothing if somebody has repaired the machine by hand", async () => {
    cluster.machine("node-1").bootFailure = CAUSE;
    expect(await cluster.project.run("status")).toMatchObject({ status: 0 });
  });
});

test("advises the restart of a leader that cannot write its registry, and that command repairs it", async () => {
  const problem = "it leads, but cannot write its registry until it restarts (Registrar aborting)";
  amend = ({ services }, hostname) => ({
    services: services.map((service) => {
      const leads = service.name === "mesos-master" && service.members[cluster.machine(hostname).address] === "leader";
      return leads && !cluster.events.some((event) => event.startsWith("restart ")) ? { ...service, problem } : service;
    }),
  });

  const { failures } = await screen();
  expect(failures).toEqual([expect.stringMatching(/^(node-\d): .* cannot write .* => .* restart mesos-master \1$/)]);

  expect(await cluster.run(...failures[0].split(" ").slice(-3), "--yes")).toMatchObject({ status: 0 });
  expect(await cluster.run("status")).toMatchObject({ status: 0 });
});
