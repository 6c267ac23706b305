import { execFile } from "child_process";
import { uptime } from "os";
import { join } from "path";
import { pythonProgram } from "../../lib/bundler/program";
import { healthChecks } from "../../lib/in-place-update/health";
import { ZooKeeperHealth } from "../../lib/machine/health-check";
import { FAKE_CLOCK } from "../fakes/fake-clock";
import { FakeEnsemble, member } from "../fakes/health/ensemble";
import { PORT } from "../fakes/health/fake-server";
import { savedDirectory } from "../support/inputs/user-files";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { health, timingOut } from "../support/programs/run-health";

// Other suites run at the same time, so each uses its own addresses.
const fake = new FakeEnsemble(["127.78.84.1", "127.78.84.2", "127.78.84.3"], PORT);
const [OWN, SECOND, THIRD] = fake.hosts;
afterEach(() => fake.stop());

const VOTER: ZooKeeperHealth = {
  kind: "zookeeper",
  service: "voter",
  host: OWN,
  others: [SECOND, THIRD],
  members: ["zk-1 1", "zk-2 2", "zk-3 3"],
  port: PORT,
  quorum: 2,
  words: ["mntr", "srvr"],
};
const [leader, follower] = [member("leader", 1), member("follower")];
const electing = () => "This ZooKeeper instance is not currently serving requests\n";
const REFUSAL = "voter on zk-1 has no data, and must not start without a quorum of the others: ";

/** Returns the refusal, or an empty text if the voter can start. */
function refusalOf({ files = {}, check = VOTER, python = "python3", timeouts = {} } = {}): Promise<string> {
  const folder = savedDirectory({ ...files, "zoo.cfg": "dataDir=.\n" });
  const program = pythonProgram("update.empty_voter").replace("/etc/zookeeper/conf/zoo.cfg", join(folder, "zoo.cfg"));
  const args = ["-c", FAKE_CLOCK + timingOut(timeouts) + program, "voter", "3"];
  return new Promise((resolve) =>
    execFile(pythonPath(python), args, { cwd: folder }, (error, _, stderr) => resolve(error ? stderr.trim() : "")).stdin?.end(
      healthChecks({ hostname: "zk-1", health: [check] }),
    ),
  );
}

describe("in a cluster that has had data", () => {
  test.each(PYTHONS)("a voter with data starts, even if all others are down, with %s", async (python) => {
    expect(await refusalOf({ files: { "version-2/currentEpoch": "4" }, python })).toBe("");
  });

  test.each(PYTHONS)("an empty voter joins a quorum of the others, with %s", async (python) => {
    await fake.start([undefined, leader, follower]);
    expect(await refusalOf({ python })).toBe("");
  });

  test("an empty voter does not start beside a single survivor", async () => {
    await fake.start([undefined, electing]);
    expect(await refusalOf()).toBe(`${REFUSAL}0 of the other members vote, and a quorum needs 2`);
  });

  test("a member that does not answer is no part of that quorum", async () => {
    await fake.start([undefined, leader, follower]);
    expect(await refusalOf({ timeouts: { [THIRD]: 1000 } })).toBe(`${REFUSAL}1 of the other members vote, and a quorum needs 2`);
  });

  test("the only voter does not start empty", async () => {
    expect(await refusalOf({ check: { ...VOTER, others: [], quorum: 1 } })).toBe(`${REFUSAL}it is the only member`);
  });
});

describe("a service has started", () => {
  const exiting = { ActiveState: "activating", SubState: "auto-restart", ExecMainStatus: "1" };

  test("if a voter runs, even without a quorum", async () => {
    expect(await health("started", [VOTER], "voter")).toBe("");
    expect(await health("started", [VOTER], "voter", { unit: exiting })).toContain("does not keep running");
  });

  test("if a young voter listens", async () => {
    const unit = { ExecMainStartTimestampMonotonic: String(Math.floor((uptime() - 15) * 1e6)) };
    expect(await health("started", [VOTER], "voter", { unit })).toContain("was started only");
    await fake.start([electing]);
    expect(await health("started", [VOTER], "voter", { unit })).toBe("");
  });

  test("if the program of any other service can run", async () => {
    expect(await health("started", [], "marathon", { unit: exiting })).toBe("");
    const unit = { ...exiting, ExecMainStatus: "127" };
    expect(await health("started", [], "marathon", { unit, log: "no libmesos" })).toMatch(/cannot start: no libmesos$/);
  });
});
