import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { MesosMasterHealth, ZooKeeperHealth } from "../../lib/machine/health-check";
import { FakeEnsemble, member } from "../fakes/health/ensemble";
import { FakeServer, PORT } from "../fakes/health/fake-server";
import { startMaster } from "../fakes/health/masters";
import { PYTHONS } from "../support/programs/pythons";
import { health, HealthRun } from "../support/programs/run-health";
import { Members, MEMBERS_CHANGES } from "../support/steps/membership-changes";

// Other suites run at the same time, so each uses its own addresses.
const fake = new FakeEnsemble(["127.78.4.1", "127.78.4.2", "127.78.4.3"], PORT);
const servers: FakeServer[] = [];
afterEach(async () => {
  await fake.stop();
  await Promise.all(servers.splice(0).map((server) => server.stop()));
});

const urls = fake.hosts.map((host) => `http://${host}:${PORT}`);
const ZOOKEEPER: ZooKeeperHealth = {
  kind: "zookeeper",
  service: "voter",
  host: fake.hosts[0],
  others: fake.hosts.slice(1),
  members: ["zk-1 1", "zk-2 2", "zk-3 3"],
  port: PORT,
  quorum: 2,
  words: ["mntr", "srvr"],
};
const MASTER: MesosMasterHealth = {
  kind: "mesos-master",
  service: "voter",
  url: urls[0],
  others: urls.slice(1),
  names: fake.hosts,
  members: ["master-1", "master-2", "master-3"],
  quorum: 3,
};
const must = "voter on machine-1 must not be changed: ";
const change = (after: ZooKeeperHealth | MesosMasterHealth, run: HealthRun) => health("change", [after], "voter", run);

/** The recorded members of a machine. The check asks no other members. */
const checkOf = ({ members, quorum }: Members) =>
  quorum === undefined ? { ...ZOOKEEPER, others: [], members } : { ...MASTER, others: [], members, quorum };

describe.each(PYTHONS)("with %s, the members of a cluster", (python) => {
  test("can change dataDir on their own disks only after the data has moved", async () => {
    const folder = mkdtempSync(join(tmpdir(), "data-dir-"));
    const [before, after] = ["old", "new"].map((name) => ({ ...ZOOKEEPER, dataDir: join(folder, name) }));
    try {
      mkdirSync(join(before.dataDir, "version-2"), { recursive: true });
      expect(await change(after, { python, before: [before] })).toContain(
        `${must}dataDir cannot change from ${before.dataDir} to`,
      );
      renameSync(before.dataDir, after.dataDir);
      symlinkSync(after.dataDir, before.dataDir);
      expect(await change(after, { python, before: [before] })).toBe("");
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  test.each(MEMBERS_CHANGES)("can change as in plans: $name", async ({ before, after, isSafe }) => {
    // Waiting does not make the change safe, so the check must fail immediately.
    const line = await change(checkOf(after), { python, before: [checkOf(before)], seconds: 86_400, realTime: true });
    expect(line).toMatch(
      isSafe
        ? /^$/
        : new RegExp(
            `^${must}(cannot change members from .* in one apply|.* would get different IDs|a quorum of \\d allows at most)`,
          ),
    );
  });
});

test("accepts the members of a machine without a previous update", async () => {
  expect(await change({ ...ZOOKEEPER, others: [] }, {})).toBe("");
  expect(await change({ ...ZOOKEEPER, others: [] }, { before: [{ ...MASTER, service: "other" }] })).toBe("");
});

test("a unit that runs once is healthy if it has succeeded, although it does not stay active", async () => {
  const ask = (unit: object) => health("wait", [], "setup", { unit: { Type: "oneshot", ActiveState: "inactive", ...unit } });
  expect(await ask({})).toBe("");
  for (const unit of [{ ExecMainStatus: "1" }, { ExecMainStartTimestampMonotonic: "0" }, { Type: "simple" }]) {
    expect(await ask(unit)).toContain("its unit is inactive");
  }
});

test("explains a rejected change", async () => {
  const five = [...MASTER.members, "master-4", "master-5"];
  expect(await change({ ...MASTER, members: five }, { before: [{ ...MASTER, quorum: 2 }] })).toBe(
    `${must}a quorum of 2 allows at most 3 old and new masters together, got 5: master-1, master-2, master-3, master-4, master-5; ` +
      "change `quorum` and the masters in separate applies",
  );
  expect(await change({ ...ZOOKEEPER, members: ["zk-1 1"] }, { before: [ZOOKEEPER] })).toBe(
    `${must}cannot change members from zk-1 1, zk-2 2, zk-3 3 to zk-1 1 in one apply; add or remove one member at a time`,
  );
});

test("names the myIds that keep the IDs of running members", async () => {
  const before = [{ ...ZOOKEEPER, members: ["zk-1 1", "zk-3 3", "zk-4 4"] }];
  expect(await change({ ...ZOOKEEPER, members: ["zk-1 1", "zk-3 2", "zk-4 3", "zk-5 4"] }, { before })).toBe(
    `${must}cannot change members, because running members would get different IDs; set \`myIds: [1, 3, 4, 5]\` to keep them`,
  );
});

test("removes a member only if it does not vote or does not run", async () => {
  const without = { ...ZOOKEEPER, others: fake.hosts.slice(1, 2), members: ["zk-1 1", "zk-2 2"] };
  const leaving = { ...ZOOKEEPER, members: ["zk-1 1", "zk-2 2"], leaving: fake.hosts.slice(2) };
  await fake.start([undefined, undefined, member("leader", 2)]);
  expect(await change(without, { before: [ZOOKEEPER] })).toBe(
    `${must}127.78.4.3 is still a voting member; add it to \`leaving\` and apply before you remove it`,
  );
  expect(await change(leaving, { before: [ZOOKEEPER] })).toBe("");
  expect(await change(without, { before: [leaving] })).toBe("");
  await fake.stop();
  expect(await change(without, { before: [ZOOKEEPER] })).toBe("");
});

test("removes a master only after it stopped", async () => {
  const left = { ...MASTER, others: urls.slice(1, 2), members: ["master-1", "master-2"] };
  servers.push(await startMaster(fake.hosts[2], PORT, { leader: `${fake.hosts[1]}:${PORT}` }, []));
  expect(await change(left, { before: [MASTER] })).toBe(
    `${must}${urls[2]} was removed from the masters but is still running; stop its Mesos master`,
  );
  await servers.pop()?.stop();
  expect(await change(left, { before: [MASTER] })).toBe("");
});

test.each([
  ["scheme", (url: string) => url.replace("http:", "https:")],
  ["port", (url: string) => url.replace(`:${PORT}`, `:${PORT + 1}`)],
])("does not take running masters for removed if their %s changes", async (_, changed) => {
  servers.push(await startMaster(fake.hosts[2], PORT, {}, []));
  expect(await change({ ...MASTER, url: changed(MASTER.url), others: MASTER.others.map(changed) }, { before: [MASTER] })).toBe(
    "",
  );
});

test("restarts a master if all others are healthy and form a quorum", async () => {
  const leader = `${fake.hosts[1]}:${PORT}`;
  for (const host of fake.hosts) {
    servers.push(await startMaster(host, PORT, { leader }, []));
  }
  expect(await health("can-restart", [MASTER], "voter")).toBe("");
  await servers.pop()?.stop();
  expect(await health("can-restart", [MASTER], "voter")).toMatch(/must not be restarted now: .*, but the quorum is 2$/);
});

describe("a member without enough other members for a quorum", () => {
  const looking = () => "This ZooKeeper instance is not currently serving requests\n";
  const goesOn = "; continuing, because too few other members are running for a quorum\n";

  test("does not stop the update", async () => {
    await fake.start([looking]);
    expect(await health("wait", [ZOOKEEPER], "voter")).toBe(
      `mesos-constructs: voter on machine-1 is not healthy after 0 seconds: srvr at 127.78.4.1:${PORT}: ` +
        `This ZooKeeper instance is not currently serving requests${goesOn}`,
    );
    servers.push(await startMaster(fake.hosts[1], PORT, { recovered: 0 }, []));
    expect(await health("wait", [{ ...MASTER, others: urls.slice(1) }], "voter")).toContain(goesOn);
  });

  test("stops the update if enough other members run", async () => {
    await fake.start([looking, looking]);
    expect(await health("wait", [ZOOKEEPER], "voter")).toMatch(/not currently serving requests$/);
    // If this machine cannot ask, the update must not continue.
    servers.push(await startMaster(fake.hosts[2], PORT, {}, []));
    const blind = { ...MASTER, url: urls[2], others: urls.slice(1, 2), quorum: 2, credential: "/nowhere.json" };
    expect(await health("wait", [blind], "voter")).toMatch(/\/nowhere.json: no such file or directory$/);
  });

  test("has the same conditions for restarts, and its cluster is not ready", async () => {
    await fake.start([looking]);
    expect(await health("ready", [ZOOKEEPER], "voter")).toMatch(/is not healthy on every machine after 0 seconds/);
  });
});

test("restarts one of two ZooKeeper members while the other one serves", async () => {
  const two = { ...ZOOKEEPER, others: fake.hosts.slice(1, 2) };
  await fake.start([member("leader", 1), member("follower")]);
  expect(await health("can-restart", [two], "voter")).toBe("");
  await fake.stop();
  await fake.start([member("leader", 1)]);
  expect(await health("can-restart", [two], "voter")).toMatch(/must not be restarted now: of the other members, none is serving/);
});
