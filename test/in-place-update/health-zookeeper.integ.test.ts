import { Socket } from "net";
import { ZooKeeperHealth } from "../../lib/machine/health-check";
import { FakeEnsemble, member } from "../fakes/health/ensemble";
import { PORT } from "../fakes/health/fake-server";
import { PYTHONS } from "../support/programs/pythons";
import { health, HealthRun } from "../support/programs/run-health";

// Other suites run at the same time, so each uses its own addresses.
const fake = new FakeEnsemble(["127.78.0.1", "127.78.0.2", "127.78.0.3", "127.78.0.4", "127.78.0.5"], PORT);
afterEach(() => fake.stop());

const CHECK: ZooKeeperHealth = {
  kind: "zookeeper",
  service: "zookeeper",
  host: fake.hosts[0],
  others: fake.hosts.slice(1, 3),
  members: ["zk-1 1", "zk-2 2", "zk-3 3"],
  port: fake.port,
  quorum: 2,
  words: ["mntr", "ruok", "srvr"],
};
const ask = (command: string, run: HealthRun = {}, check: Partial<ZooKeeperHealth> = {}) =>
  health(command, [{ ...CHECK, ...check }], "zookeeper", run);

const [leader, follower] = [member("leader", 2), member("follower")];
const down = undefined;
const is = "zookeeper on machine-1 is not healthy after 0 seconds: ";
const mustNot = "zookeeper on machine-1 must not be restarted now: ";

describe.each(PYTHONS)("with %s, a ZooKeeper member", (python) => {
  test("is healthy if it follows or leads", async () => {
    await fake.start([follower, leader, follower]);
    expect(await ask("wait", { python })).toBe("");
    expect(await ask("wait", { python }, { host: fake.hosts[1] })).toBe("");
  });

  test("is unhealthy if nothing listens, and the error names the request", async () => {
    await fake.start([down, leader]);
    expect(await ask("wait", { python })).toBe(`${is}srvr at 127.78.0.1:${PORT}: connection refused`);
  });

  test.each([
    ["This ZooKeeper instance is not currently serving requests\n", "This ZooKeeper instance is not currently serving requests"],
    ["srvr is not executed because it is not in the whitelist.\n", "srvr is not executed because it is not in the whitelist."],
    ["Zookeeper version: 3.4.6\nMode: standalone\nNode count: 4\n", "Mode: standalone"],
    ["\u0000\u0001\u001b[31mgarbage\nmore\n", "???[31mgarbage"],
    ["", "an empty answer"],
  ])("is unhealthy if it answers %j", async (answer, shown) => {
    await fake.start([() => answer, leader, follower]);
    expect(await ask("wait", { python })).toBe(`${is}srvr at 127.78.0.1:${PORT}: ${shown}`);
  });

  test("can restart if the others have a quorum", async () => {
    await fake.start([leader, follower, follower]);
    expect(await ask("can-restart", { python })).toBe("");
    expect(await ask("can-restart", { python }, { host: fake.hosts[2], others: fake.hosts.slice(0, 2) })).toBe("");
  });

  test("cannot restart if the others have no quorum, and the error names the missing members", async () => {
    await fake.start([member("leader", 1), follower, down]);
    expect(await ask("can-restart", { python }, { others: ["127.78.0.2", "localhost"] })).toBe(
      `${mustNot}of the other members, only 127.78.0.2 is serving (srvr at localhost:${PORT}: connection refused), but the quorum is 2`,
    );
  });

  test("can restart if it does not serve", async () => {
    await fake.start([() => "This ZooKeeper instance is not currently serving requests\n", leader, down]);
    expect(await ask("can-restart", { python, seconds: 20 })).toBe("");
  });
});

describe("a ZooKeeper member", () => {
  test("is unhealthy if its unit is inactive, even if another program listens", async () => {
    await fake.start([follower, leader, follower]);
    expect(await ask("wait", { unit: { ActiveState: "activating", SubState: "auto-restart" } })).toBe(
      `${is}its unit is activating (auto-restart)`,
    );
  });

  test("can restart if its unit is inactive", async () => {
    expect(await ask("can-restart", { unit: { ActiveState: "failed", SubState: "failed" } })).toBe("");
  });

  test("is unhealthy as leader without a synchronized quorum", async () => {
    await fake.start([member("leader", 0), follower, follower]);
    expect(await ask("wait")).toBe(`${is}mntr at 127.78.0.1:${PORT}: zk_synced_followers is 0 and must be 1`);
    expect(await ask("wait", {}, { words: ["srvr"] })).toBe("");
  });

  test("cannot restart while too few members are synchronized, or without a leader", async () => {
    await fake.start([follower, member("leader", 1), follower]);
    expect(await ask("can-restart")).toBe(`${mustNot}mntr at 127.78.0.2:${PORT}: zk_synced_followers is 1 and must be 2`);
    expect(await ask("can-restart", {}, { words: ["srvr"] })).toBe("");
    await fake.stop();
    await fake.start([follower, follower, follower]);
    expect(await ask("can-restart")).toBe(`${mustNot}no member leads`);
  });

  test("cannot restart if it serves some of the time", async () => {
    let requestCount = 0;
    await fake.start([(word) => (requestCount++ % 3 === 2 ? member("follower")(word) : "not now"), member("leader", 1), down]);
    expect(await ask("can-restart", { seconds: 8 })).toContain(mustNot);
    expect(requestCount).toBe(10);
  });

  test("can restart in an ensemble of five if at most one other member is down", async () => {
    const five = { others: fake.hosts.slice(1), quorum: 3 };
    await fake.start([follower, member("leader", 3), follower, follower, down]);
    expect(await ask("can-restart", {}, five)).toBe("");
    await fake.stop();
    await fake.start([follower, member("leader", 2), follower, down, down]);
    expect(await ask("can-restart", {}, five)).toBe(
      `${mustNot}of the other members, only 127.78.0.2 and 127.78.0.3 are serving (srvr at 127.78.0.4:${PORT}: connection refused; ` +
        `srvr at 127.78.0.5:${PORT}: connection refused), but the quorum is 3`,
    );
  });

  test("cannot restart if only the vote of a new member makes a quorum", async () => {
    const five = { others: fake.hosts.slice(1), quorum: 3 };
    const before = [{ ...CHECK, others: fake.hosts.slice(1, 4), quorum: 3 }];
    await fake.start([follower, member("leader", 3), down, follower, follower]);
    expect(await ask("can-restart", { before }, five)).toContain(`${mustNot}of the other previous members, only`);
    await fake.stop();
    await fake.start([follower, member("leader", 3), follower, follower, down]);
    expect(await ask("can-restart", { before }, five)).toBe("");
  });

  test("is healthy in standalone mode, and can always restart", async () => {
    const alone = { others: [], quorum: 1 };
    await fake.start([member("standalone")]);
    expect(await ask("wait", {}, alone)).toBe("");
    expect(await ask("can-restart", {}, alone)).toBe("");
    expect(await ask("ready", {}, alone)).toBe("");
  });

  test("waits until it is healthy", async () => {
    let requestCount = 0;
    await fake.start([(word) => (requestCount++ < 3 ? "not now" : follower(word))]);
    expect(await ask("wait", { seconds: 30 })).toBe("");
    expect(requestCount).toBe(4);
  });

  test.each([
    ["accepts connections and says nothing", () => undefined],
    ["says a little every second", drip],
  ])("times out after ten seconds if a server %s", async (_, answer) => {
    await fake.start([answer, leader]);
    const start = Date.now();
    expect(await ask("wait", { realTime: true })).toBe(`${is}srvr at 127.78.0.1:${PORT}: no answer within 10 seconds`);
    expect(Date.now() - start).toBeLessThan(60_000);
  });
});

describe("an ensemble", () => {
  test("is ready if all members serve and follow one leader", async () => {
    await fake.start([follower, leader, follower]);
    expect(await ask("ready")).toBe("");
  });

  const notReady = "zookeeper on machine-1 is not healthy on every machine after 0 seconds: ";
  test.each([
    [[follower, leader, down], `srvr at 127.78.0.3:${PORT}: connection refused`],
    [[follower, member("leader", 1), follower], `mntr at 127.78.0.2:${PORT}: zk_synced_followers is 1 and must be 2`],
    [[leader, leader, follower], "127.78.0.1, 127.78.0.2 lead"],
    [[down, leader, follower], `srvr at 127.78.0.1:${PORT}: connection refused`],
  ])("is not ready in other cases", async (members, reason) => {
    await fake.start(members);
    expect(await ask("ready")).toBe(notReady + reason);
  });
});

/** Sends an endless answer. */
function drip(_: string, socket: Socket): undefined {
  const timer = setInterval(() => socket.write("x"), 500);
  socket.on("close", () => clearInterval(timer));
}

describe.each(PYTHONS)("with %s, the machine of a member", (python) => {
  test("is updated last only if the member leads", async () => {
    await fake.start([leader, follower]);
    const answers = fake.hosts.slice(0, 3).map((host) => ask("goes-last", { python, before: [CHECK] }, { host }));
    expect(await Promise.all(answers)).toEqual(["yes\n", "no\n", "no\n"]);
  });

  test("keeps its place if the members change", async () => {
    await fake.start([leader]);
    const changes = [{ members: [...CHECK.members, "zk-4 4"] }, { leaving: ["zk-3"] }];
    const answers = changes.map((check) => ask("goes-last", { python, before: [CHECK] }, check));
    expect(await Promise.all(answers)).toEqual(["no\n", "no\n"]);
  });
});
