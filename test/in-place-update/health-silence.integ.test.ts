import { execFile } from "child_process";
import { promisify } from "util";
import { parseReport } from "../../cli/health/reports";
import { pythonProgram } from "../../lib/bundler/program";
import { MesosMasterHealth, ZooKeeperHealth } from "../../lib/machine/health-check";
import { FakeEnsemble, member } from "../fakes/health/ensemble";
import { FakeServer, PORT } from "../fakes/health/fake-server";
import { startMaster } from "../fakes/health/masters";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { health, timingOut } from "../support/programs/run-health";

// Other suites run at the same time, so each uses its own addresses.
const fake = new FakeEnsemble(["127.78.21.1", "127.78.21.2", "127.78.21.3"], PORT);
const [OWN, SECOND, THIRD] = fake.hosts;
const masters: FakeServer[] = [];
afterEach(() => Promise.all([fake, ...masters.splice(0)].map((server) => server.stop())));

const ZOOKEEPER: ZooKeeperHealth = {
  kind: "zookeeper",
  service: "voter",
  host: OWN,
  others: [SECOND, THIRD],
  members: ["zk-1 1", "zk-2 2", "zk-3 3"],
  port: PORT,
  quorum: 2,
  words: ["mntr", "srvr"],
};
const [url, ...others] = fake.hosts.map((host) => `http://${host}:${PORT}`);
const MASTER: MesosMasterHealth = {
  kind: "mesos-master",
  service: "voter",
  url,
  others,
  names: fake.hosts,
  members: [],
  quorum: 2,
};

const ALWAYS = 1000;
const [leader, follower] = [member("leader", 1), member("follower")];
const electing = () => "This ZooKeeper instance is not currently serving requests\n";
const CAN_VOTE = "no answer within 10 seconds; it can still vote, and the others have no quorum without it";

async function startMasters(...hosts: string[]): Promise<void> {
  for (const host of hosts) {
    masters.push(await startMaster(host, PORT, { leader: `${OWN}:${PORT}` }, []));
  }
}

describe("a member that does not answer", () => {
  const canRestart = (check: ZooKeeperHealth | MesosMasterHealth, python?: string) =>
    health("can-restart", [check], "voter", { python, seconds: 5, timeouts: { [OWN]: ALWAYS } });

  test.each(PYTHONS)("must not restart if the quorum can need it, with %s", async (python) => {
    await fake.start([undefined, leader]);
    expect(await canRestart(ZOOKEEPER, python)).toContain(CAN_VOTE);
  });

  test("can restart if the others have a quorum", async () => {
    await fake.start([undefined, leader, follower]);
    expect(await canRestart(ZOOKEEPER)).toBe("");
  });

  test("can restart if the others prove that there is no quorum", async () => {
    await fake.start([undefined, electing]);
    expect(await canRestart(ZOOKEEPER)).toBe("");
  });

  test("has the same conditions as a leading master", async () => {
    await startMasters(SECOND);
    expect(await canRestart(MASTER)).toContain(CAN_VOTE);
    await startMasters(THIRD);
    expect(await canRestart(MASTER)).toBe("");
  });
});

test("if the check itself is broken, a master restarts only while a quorum of the others listens", async () => {
  const canRestart = () => health("can-restart", [{ ...MASTER, credential: "/nowhere.json" }], "voter", { seconds: 5 });
  await startMasters(OWN, SECOND);
  expect(await canRestart()).toContain("must not be restarted now");
  await startMasters(THIRD);
  expect(await canRestart()).toBe("");
});

test("an update passes an unhealthy member only to start a stopped one", async () => {
  const wait = (timeouts: Record<string, number>) => health("wait", [ZOOKEEPER], "voter", { timeouts });
  await fake.start([electing]);
  expect(await wait({ [SECOND]: ALWAYS, [THIRD]: ALWAYS })).toMatch(/not currently serving requests$/);
  expect(await wait({ [THIRD]: ALWAYS })).toContain("; continuing, because too few other members are running");
});

test("a removed member counts as deleted only if it stays silent", async () => {
  const smaller = { ...ZOOKEEPER, others: [SECOND], members: ["zk-1 1", "zk-2 2"] };
  const change = (count: number) => health("change", [smaller], "voter", { before: [ZOOKEEPER], timeouts: { [THIRD]: count } });
  await fake.start([undefined, undefined, leader]);
  expect(await change(2)).toContain(`${THIRD} is still a voting member`);
  expect(await change(ALWAYS)).toBe(`mesos-constructs: the removed member ${THIRD} does not answer, so it counts as deleted\n`);
});

describe("a machine's report", () => {
  async function membersOf(check: object, timeouts: Record<string, number> = {}): Promise<unknown> {
    const running = promisify(execFile)(pythonPath(), ["-c", timingOut(timeouts) + pythonProgram("cli.status.machine")]);
    running.child.stdin?.end(JSON.stringify({ checks: [check], record: "/nowhere.json", certificates: [], services: [] }));
    return parseReport<{ services: Array<{ members: unknown }> }>((await running).stdout).services[0].members;
  }

  test("needs proof for the states waiting and down", async () => {
    await fake.start([electing, () => ""]);
    expect(await membersOf(ZOOKEEPER)).toEqual({ [OWN]: "waiting", [SECOND]: "unknown", [THIRD]: "down" });
    expect(await membersOf(ZOOKEEPER, { [THIRD]: ALWAYS })).toMatchObject({ [THIRD]: "unknown" });
  });

  test("does not know the state of a master that refuses the check", async () => {
    masters.push(await startMaster(OWN, PORT, { recovered: 0 }, []), await startMaster(SECOND, PORT, { login: "a:b" }, []));
    expect(await membersOf(MASTER)).toEqual({ [OWN]: "waiting", [SECOND]: "unknown", [THIRD]: "down" });
  });
});
