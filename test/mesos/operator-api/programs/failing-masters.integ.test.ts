import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { Size } from "../../../../lib";
import { DrainingMaster } from "../../../fakes/mesos/draining-master";
import { describeUnless } from "../../../support/describe-unless";
import { PYTHONS } from "../../../support/programs/pythons";
import { AGENT, FIRST, FLAGS, OTHER_PORT, SECOND, stepsOf } from "../../../support/steps/drain-steps";
import { runLocally } from "../../../support/steps/setting-scripts";
import { become, CLIENT_PORT, ensembleOnLoopback, Member, missingServer } from "../../../support/zookeeper/members";
import { removeLock, withSession } from "../../../support/zookeeper/znodes";

const [USUAL, NEW_FLAG, NEW_ID] = [{}, { flags: { quiet: true } }, OTHER_PORT].map((props) => stepsOf(props));
const NOTHING = { status: 0, lines: ["agents: nothing to change"] };
const DRAINS = { status: 0, lines: [expect.stringMatching(`^draining ${FIRST}: `)] };
const failure = (text: string) => ({ status: 1, lines: expect.arrayContaining([expect.stringContaining(text)]) as unknown });

const task = (host: string, number = 1) => ({
  id: `web.instance-0000000${number}-b2f1-11ee-9d6a-0242ac110002._app.1`,
  name: "web",
  slave_id: `id of ${host}`,
  state: "TASK_RUNNING",
  statuses: [{ state: "TASK_RUNNING", timestamp: 0, healthy: true }],
});
const FRAGILE = { id: "f", name: "batch", active: true, checkpoint: false, executors: [{ executor_id: "e" }] };

let master: DrainingMaster;
let folder: string;

beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), "failing-masters-"))));
afterEach(async () => {
  await master.stop();
  rmSync(folder, { recursive: true });
});

async function start(selfReport?: { frameworks?: object[]; allocated?: object; id?: string; refusal?: number }): Promise<void> {
  master = await DrainingMaster.start({
    [FIRST]: { ...AGENT, selfReport: selfReport && { flags: FLAGS, ...selfReport } },
    [SECOND]: AGENT,
  });
  master.listFrameworks = () => ({ frameworks: [{ ...FRAGILE, tasks: [{ ...task(FIRST), id: "plain" }] }] });
}

function run(script: string, { files = folder, python = "python3", input = {}, realTime = false } = {}) {
  return runLocally(script, master.port, {
    files,
    python,
    realTime,
    input: { agents: FIRST, seconds: 600, healthSeconds: 30, ...input },
  });
}

describe("an agent that has not registered with a new leader", () => {
  async function afterElection(selfReport: Parameters<typeof start>[0], polls = Infinity): Promise<void> {
    await start(selfReport);
    await run(USUAL.undrain);
    [master.agentListRequests, master.pollsUntilRegistered] = [0, polls];
  }

  test.each(PYTHONS)("is awaited and drained if its restart would end tasks, with %s", async (python) => {
    await afterElection({ frameworks: [FRAGILE] }, 5);
    expect(await run(NEW_FLAG.drain, { python })).toEqual(DRAINS);
  });

  test.each([
    ["would lose tasks in a restart", NEW_FLAG, { frameworks: [FRAGILE] }, "runs tasks of batch"],
    ["would lose tasks with its ID", NEW_ID, { frameworks: [{ ...FRAGILE, checkpoint: true }] }, "runs tasks of batch"],
    [
      "has ACLs that hide its tasks",
      NEW_ID,
      { frameworks: [], allocated: { cpus: 1, mem: 64 } },
      "hides its tasks with its ACLs",
    ],
    ["refuses the login", NEW_FLAG, { refusal: 401 }, "does not show its tasks (status 401)"],
  ])("stops the update if it %s", async (_, { drain }, selfReport, reason) => {
    await afterElection(selfReport);
    expect(await run(drain)).toEqual(failure(`in 120 seconds: ${FIRST} ${reason}. Repair their connection, or wait`));
    expect(master.calls).toEqual([]);
  });

  test("stops the update if it has only lost its connection", async () => {
    await start({ frameworks: [FRAGILE] });
    master.disconnect(master.agents[0]);
    expect(await run(NEW_ID.drain)).toEqual(failure(`${FIRST} runs tasks of batch`));
  });

  test("is not awaited if its tasks survive the restart", async () => {
    await afterElection({ frameworks: [{ ...FRAGILE, checkpoint: true }] });
    expect([await run(NEW_FLAG.drain), master.agentListRequests]).toEqual([NOTHING, 1]);
  });

  test("needs no drain if a new machine has its name", async () => {
    await afterElection({ id: "new", frameworks: [FRAGILE] });
    expect(await run(NEW_ID.drain)).toEqual(NOTHING);
  });

  test("counts as gone if it does not answer until the end of the wait", async () => {
    await afterElection(undefined);
    const warning = `warning: these agents answer neither the leader nor this step, so they get no drain: ${FIRST}`;
    expect(await run(NEW_FLAG.drain)).toEqual({ status: 0, lines: [warning, ...NOTHING.lines] });
    expect(master.agentListRequests).toBeGreaterThan(60);
  });

  test("does not stop a command, which can be its repair", async () => {
    await afterElection({ frameworks: [FRAGILE] });
    expect(await run(NEW_ID.drain, { input: { isCommand: true } })).toEqual(NOTHING);
  });
});

test("the empty list of a leader that has restarted unnoticed does not end a drain", async () => {
  await start({});
  master.beforeAgentList = () => void (master.agentListRequests === 1 && (master.requestsUntilRecovered = 5));
  master.drainsBeforeTasksEnd = Infinity;
  expect(await run(NEW_ID.drain, { input: { seconds: 30 } })).toEqual(failure(`tasks are still draining on ${FIRST}`));
});

describeUnless(missingServer, "steps on different masters", () => {
  const URL = `zk://127.83.0.1:${CLIENT_PORT}/`;
  let home: string;
  let zooKeeper: Member;

  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), "failing-masters-"));
    zooKeeper = new Member(home, ensembleOnLoopback({ heapSize: Size.mebibytes(64) }, 1, "127.83.0"), "127.83.0.1");
    await become(["standalone"], [zooKeeper]);
  });
  beforeEach(() => Promise.all([removeLock(URL), start({})]));
  afterAll(async () => {
    await zooKeeper.stop();
    rmSync(home, { recursive: true, force: true });
  });

  /** Runs a step with the files of one master. */
  function on(name: string, script: string, { python = "python3", host = "127.83.0.1" } = {}) {
    const files = join(folder, name);
    mkdirSync(files, { recursive: true });
    writeFileSync(join(files, "health.json"), JSON.stringify({ checks: zooKeeper.health.map((check) => ({ ...check, host })) }));
    // With the fake clock, Python 2 would not wait for the thread that connects.
    return run(script, { files, python, realTime: python !== "python3" });
  }

  test.each(PYTHONS)("a master that returns knows the updates that it has missed, with %s", async (python) => {
    await on("one", USUAL.undrain, { python });
    await on("two", NEW_FLAG.undrain, { python });
    expect(await on("one", NEW_FLAG.drain, { python })).toEqual(NOTHING);
    expect(await on("one", USUAL.drain, { python })).toEqual(DRAINS);
  });

  test("the next master waits for the applications of the last batch, until the operator removes its record", async () => {
    master.listFrameworks = (leaving) => ({
      frameworks: [
        { id: "m", name: "marathon", active: true, tasks: [task(SECOND, 2), ...(leaving.size > 0 ? [] : [task(FIRST)])] },
      ],
    });
    expect(await on("one", NEW_ID.drain)).toEqual(DRAINS);
    expect(await on("two", NEW_ID.undrain)).toEqual(failure("/web of marathon has 1 of 2 healthy instances; timed out"));

    rmSync(join(folder, "two/recovering-applications.json"));
    expect([await on("two", NEW_ID.undrain), await on("one", NEW_ID.undrain)]).toEqual([NOTHING, NOTHING]);
  });

  test("a master that cannot reach ZooKeeper does not trust its own record", async () => {
    await on("one", USUAL.undrain);
    const ended = await on("one", USUAL.drain, { host: "127.83.0.2" });
    expect(ended).toEqual(failure("cannot tell which agents need a drain"));
    expect(ended).toEqual(failure("repair ZooKeeper or this master, and apply again"));
  });

  test("the file of an older version counts while ZooKeeper has no valid copy", async () => {
    await on("one", USUAL.undrain);
    await withSession(URL, 'assert session.replace("/mesos-constructs/updated-agents.json", b"nonsense")');
    expect(await on("one", USUAL.drain)).toEqual(NOTHING);
    await removeLock(URL);
    rmSync(join(folder, "one/record-writer.json"));
    expect([await on("one", USUAL.drain), await on("two", USUAL.drain)]).toEqual([NOTHING, NOTHING]);
  });
});
