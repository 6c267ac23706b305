import { spawnSync } from "child_process";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { OperatingSystem, Size } from "../../lib";
import { pythonProgram } from "../../lib/bundler/program";
import { agentsProgram } from "../../lib/contracts/programs/masters-programs";
import { scriptFor } from "../../lib/contracts/programs/program-call";
import { FAKE_CLOCK } from "../fakes/fake-clock";
import { DrainingMaster, temporaryDrain } from "../fakes/mesos/draining-master";
import { describeUnless } from "../support/describe-unless";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { runLocally } from "../support/steps/setting-scripts";
import { become, CLIENT_PORT, ensembleOnLoopback, Member, missingServer } from "../support/zookeeper/members";
import { removeLock, withSession } from "../support/zookeeper/znodes";

const URL = `zk://127.82.0.1:${CLIENT_PORT}/`;
const RUN = { by: "ada@laptop\u001b", command: "reboot --all", since: 1_800_000_000 };
const NAMED = "`reboot --all`, which ada@laptop? started at 2027-01-15 08:00 UTC,";
const HOLDS = `${NAMED} holds the cluster's lock; wait until it has finished, and apply again`;
const stoppedOn = (machine: string, isVoter: boolean) => ({ operation: { ...RUN, step: [{ machine, isVoter }] } });

const setRecord = (record: object) =>
  withSession(URL, `session.create("/mesos-constructs", ${JSON.stringify(JSON.stringify(record))}.encode())`);

/** The claims in ZooKeeper, each with the number of its renewals. */
async function claims(): Promise<object[]> {
  const script = `
import json
znodes = [session.get("/mesos-constructs/" + name) for name in session.children("/mesos-constructs") if name.startswith("claim-")]
print(json.dumps([dict(json.loads(znode.data), renewals=znode.version) for znode in znodes]))`;
  return JSON.parse(await withSession(URL, script));
}

describeUnless(missingServer, "with a real ZooKeeper", () => {
  let folder: string;
  let zooKeeper: Member;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
    zooKeeper = new Member(folder, ensembleOnLoopback({ heapSize: Size.mebibytes(64) }, 1, "127.82.0"), "127.82.0.1");
    writeFileSync(join(folder, "health.json"), JSON.stringify({ checks: zooKeeper.health }));
    await become(["standalone"], [zooKeeper]);
  });
  beforeEach(() => removeLock(URL));
  afterAll(async () => {
    await zooKeeper.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  describe("the update of a voter", () => {
    /** ZooKeeper's clock cannot be faked, so `holderSeconds` shortens the lease of commands. */
    function claim(
      action: "take" | "release",
      { python = "python3", prelude = FAKE_CLOCK, checks = zooKeeper.health, holderSeconds = 90 } = {},
    ) {
      const program = pythonProgram("update.claim").replace("HOLDER_SECONDS = 90", `HOLDER_SECONDS = ${holderSeconds}`);
      const args = ["-c", prelude + program, "node-1", join(folder, "missing"), action, "zookeeper", "600"];
      const { status, stdout, stderr } = spawnSync(pythonPath(python), args, {
        input: JSON.stringify({ checks }),
        encoding: "utf8",
      });
      return { status, stdout, stderr };
    }

    test.each(PYTHONS)("claims the cluster until it releases it, with %s", async (python) => {
      expect(claim("take", { python, prelude: "" })).toEqual({ status: 0, stdout: "", stderr: "" });
      expect(claim("take", { python, prelude: "" })).toMatchObject({ status: 0 });
      expect(await claims()).toMatchObject([{ host: "node-1", what: "restart zookeeper", seconds: 600, renewals: 1 }]);
      expect(claim("release", { python, prelude: "" })).toMatchObject({ status: 0 });
      expect(await claims()).toEqual([]);
    });

    test("gives way to a running command, and names it", async () => {
      await setRecord({ holder: RUN });
      expect(claim("take")).toMatchObject({ status: 1, stderr: `mesos-constructs: node-1: ${HOLDS}\n` });
      expect(await claims()).toEqual([]);
    });

    test("does not restart a second voter after a command has died in a step", async () => {
      await setRecord({ holder: { ...RUN, allowsUpdates: true }, ...stoppedOn("node-10.example.internal", true) });
      expect(claim("take")).toMatchObject({ status: 0 });
      expect(claim("take", { holderSeconds: 0 })).toMatchObject({
        status: 1,
        stderr: expect.stringContaining(`${NAMED} has stopped in a step on node-10.example.internal; run it again`),
      });
    });

    test.each([
      ["the same voter", stoppedOn("node-1.example.internal", true)],
      ["an agent", stoppedOn("agents-0001.example.internal", false)],
      ["nothing that it can read", { holder: "x", operation: { step: [1, { machine: [] }], drained: 2 } }],
    ])("proceeds if an operation has stopped on %s", async (_, record) => {
      await setRecord(record);
      expect(claim("take")).toMatchObject({ status: 0, stderr: "" });
    });

    test("reports that ZooKeeper does not serve with its own status", () => {
      const checks = zooKeeper.health.map((check) => ({ ...check, host: "127.82.0.2" }));
      expect(claim("take", { checks })).toMatchObject({
        status: 3,
        stdout: expect.stringContaining("without the cluster's lock"),
      });
    });
  });

  describe("a step for agents", () => {
    const [FIRST, SECOND] = ["agents-0001.invalid", "agents-0002.invalid"];
    let master: DrainingMaster;

    beforeEach(async () => {
      master = await DrainingMaster.start({ [FIRST]: { used_resources: { cpus: 1 } }, [SECOND]: { address: "10.0.0.2" } });
    });
    afterEach(() => master.stop());

    function run(command: Parameters<typeof agentsProgram>[0], told: object = {}, args: string[] = []) {
      const masters = { scheme: "http", hosts: ["127.0.0.1"], port: master.port };
      const common = { masters, what: "agents", drains: true, grace: 60, seconds: 200, healthSeconds: 30 };
      const input = () => ({ masters, deployed: { ...common, agents: { owner: "a", fqdns: [FIRST] } }, staying: [] });
      const script = scriptFor({ program: agentsProgram(command), input }, OperatingSystem.DEBIAN_12);
      return runLocally(script, master.port, {
        files: folder,
        args,
        input: { ...common, agents: FIRST, reason: "a test", ...told },
      });
    }
    const markDrained = () =>
      master.agents.forEach((agent) =>
        Object.assign(agent, { active: false, deactivated: true, drain_info: temporaryDrain("DRAINED") }),
      );

    test("holds and renews its claim while it drains", async () => {
      master.drainsBeforeTasksEnd = Infinity;
      const seen: object[] = [];
      master.beforeAgentList = async () => void (master.agentListRequests === 40 && seen.push(...(await claims())));
      expect(await run("drain", { seconds: 90 })).toMatchObject({ status: 1 });
      expect({ seen, left: await claims() }).toMatchObject({ seen: [{ what: `drain ${FIRST}`, renewals: 2 }], left: [] });
    });

    test.each<[Parameters<typeof run>[0], object, string[]]>([
      ["drain", {}, []],
      ["shrink", { prefix: "agents", domain: "invalid", size: 2, batchSize: 1 }, ["1"]],
      ["remove_agents", {}, []],
      ["renew", { agents: "workers" }, ["lt-1/2", "10.0.0.2"]],
    ])("%s gives way to a running command", async (command, told, args) => {
      await setRecord({ holder: RUN });
      const { status, lines } = await run(command, told, args);
      expect({ status, error: lines.at(-1), calls: master.calls }).toEqual({ status: 1, error: HOLDS, calls: [] });
    });

    test("reactivates nothing while a command runs, but needs no claim without a change", async () => {
      await setRecord({ holder: RUN });
      expect(await run("undrain")).toEqual({ status: 0, lines: ["agents: nothing to change"] });
      expect(await run("drain", { reason: undefined })).toEqual({ status: 0, lines: ["agents: nothing to change"] });
      markDrained();
      const { lines } = await run("undrain");
      expect({ error: lines.at(-1), calls: master.calls }).toEqual({ error: HOLDS, calls: [] });
    });

    test("drains only the agents of the unfinished step of a stopped operation", async () => {
      await setRecord(stoppedOn(SECOND, false));
      expect((await run("drain")).lines.at(-1)).toContain(`has stopped in a step on ${SECOND}`);
      expect(await run("drain", { agents: SECOND })).toMatchObject({ status: 0 });
    });

    test("drains no agent that a stopped operation will reactivate", async () => {
      await setRecord({ operation: { ...stoppedOn(FIRST, false).operation, drained: [FIRST] } });
      expect((await run("drain")).lines.at(-1)).toContain(`has stopped in a step on ${FIRST}`);
    });

    test("leaves the operation's agents to the command", async () => {
      await setRecord({ holder: { ...RUN, allowsUpdates: true }, operation: { ...RUN, drained: [SECOND] } });
      markDrained();
      const active = () => master.agents.filter((agent) => agent.active).map(({ hostname }) => hostname);
      const { status, lines } = await run("undrain", { agents: `${FIRST} ${SECOND}` });
      expect({ status, active: active(), last: lines.at(-1) }).toEqual({
        status: 0,
        active: [FIRST],
        last: `these agents stay drained until the operation that \`status\` shows reactivates them: ${SECOND}`,
      });
      await run("undrain", { agents: SECOND, isCommand: true });
      expect(active()).toEqual([FIRST, SECOND]);
    });
  });
});
