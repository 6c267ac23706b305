import { existsSync, mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { Duration, MachineAccess } from "../../../../lib";
import { startMastersMarathon } from "../../../fakes/marathon/masters-marathon";
import { DrainingMaster, withVolume } from "../../../fakes/mesos/draining-master";
import { PYTHONS } from "../../../support/programs/pythons";
import { AGENT, FIRST, OLD, OTHER_PORT, SECOND, stepsOf, THIRD } from "../../../support/steps/drain-steps";
import { partsOf, runLocally } from "../../../support/steps/setting-scripts";

type Task = ReturnType<typeof task>;

const { drain, undrain } = stepsOf(OTHER_PORT);
const WEB = "/shop/web of marathon";
const now = () => Date.now() / 1000;
const uuid = (number: number) => `${String(number).padStart(8, "0")}-b2f1-11ee-9d6a-0242ac110002`;

let master: DrainingMaster;
let files: string;
let tasks: Task[];
let framework: object;
let count = 0;
/** Requests for the frameworks, and what happens before the request with a number. */
let polls: number;
let events: Record<number, () => unknown>;

/** A task of Marathon 1.8 or later, with a health check that Mesos runs. */
function task(host: string, healthy?: boolean, more: object = {}) {
  return {
    id: `shop_web.instance-${uuid(++count)}._app.1`,
    name: "web.shop",
    slave_id: `id of ${host}`,
    state: "TASK_RUNNING",
    health_check: { type: "HTTP" } as object | undefined,
    statuses: [{ state: "TASK_RUNNING", timestamp: now() - 3600, healthy }],
    ...more,
  };
}

function end(ended: Task, state = "TASK_KILLED"): void {
  ended.state = state;
  ended.statuses.push({ state, timestamp: now() + 1, healthy: undefined });
}

const unchecked = (host: string, age: number) =>
  task(host, undefined, { health_check: undefined, statuses: [{ state: "TASK_RUNNING", timestamp: now() - age }] });

beforeEach(async () => {
  files = mkdtempSync(join(tmpdir(), "recovery-"));
  master = await DrainingMaster.start({ [FIRST]: AGENT, [SECOND]: AGENT, [THIRD]: AGENT });
  tasks = [task(FIRST, true), task(SECOND, true)];
  framework = {};
  const killed = new Set<string>();
  master.listFrameworks = (leaving) => {
    for (const host of [...leaving].filter((each) => !killed.has(each))) {
      killed.add(host);
      tasks.filter(({ slave_id: id, state }) => id === `id of ${host}` && state === "TASK_RUNNING").forEach((each) => end(each));
    }
    if (events[++polls]?.() === "election") {
      return undefined;
    }
    const [live, ended] = [true, false].map((is) => tasks.filter(({ state }) => (state === "TASK_RUNNING") === is));
    return { frameworks: [{ id: "m", name: "marathon", active: true, tasks: live, completed_tasks: ended, ...framework }] };
  };
});

afterEach(async () => {
  await master.stop();
  rmSync(files, { recursive: true });
});

function run(script: string, batch: string[], happening: typeof events = {}, python = "python3") {
  [polls, events] = [0, happening];
  return runLocally(script, master.port, { python, files, input: { agents: batch.join(" "), healthSeconds: 120, seconds: 20 } });
}

const record = () => join(files, "recovering-applications.json");
const drained = () => master.agents.filter(({ drain_info: info }) => info !== undefined).map(({ hostname }) => hostname);
const draining = (host: string) => `draining ${host}: port 5051 -> 5052`;
const TIMED_OUT = {
  status: 1,
  lines: expect.arrayContaining([expect.stringContaining("timed out after 120 seconds")]) as unknown,
};

describe("an application with a persistent volume", () => {
  const PINNED = `warning: persistent volumes tie /shop/web to ${FIRST}. These tasks cannot move, and are down until the agent is active again`;
  beforeEach(() => {
    tasks = [task(FIRST, true)];
    Object.assign(master.agents[0], withVolume("shop_web"));
  });

  test.each(PYTHONS)("is named before the drain, and awaited after it, with %s", async (python) => {
    expect(await run(drain, [FIRST], {}, python)).toEqual({ status: 0, lines: [PINNED, draining(FIRST)] });
    expect(await run(undrain, [FIRST], {}, python)).toEqual(TIMED_OUT);
  });

  test("is not awaited after an operator's drain", async () => {
    [polls, events] = [0, {}];
    const input = { agents: FIRST, healthSeconds: 120, seconds: 20, held: true };
    expect(await runLocally(drain, master.port, { files, input })).toEqual({ status: 0, lines: [PINNED, draining(FIRST)] });
    expect(existsSync(record())).toBe(false);
  });
});

describe("after a batch", () => {
  test.each(PYTHONS)("waits until a replacement is healthy, also during an election, with %s", async (python) => {
    expect(await run(drain, [FIRST], {}, python)).toEqual({ status: 0, lines: [draining(FIRST)] });
    const replacement = task(THIRD);
    const happening = {
      2: () => tasks.push(replacement),
      3: () => "election",
      6: () => (replacement.statuses[0].healthy = true),
    };
    const { status, lines } = await run(undrain, [FIRST], happening, python);
    expect([status, polls, existsSync(record())]).toEqual([0, 6, false]);
    expect([lines[1], lines.at(-1)]).toEqual([`waiting: ${WEB} has 1 of 2 healthy instances`, `${WEB} is healthy again`]);
  });

  test.each([
    ["says why its Marathon declines offers", "m", "secret", " (offers declined: constraints not met (2 of 2 agents))"],
    ["ignores the queue of a different Marathon", "other", "secret", ""],
    ["still waits if Marathon refuses the login", "m", "outdated", ""],
  ])("%s", async (_, frameworkId, password, reason) => {
    await run(drain, [FIRST]);
    const rejectSummaryLastOffers = [{ reason: "UnfulfilledConstraint", declined: 2, processed: 2 }];
    const queue = [{ app: { id: "/shop/web" }, count: 1, processedOffersSummary: { rejectSummaryLastOffers } }];
    const marathon = await startMastersMarathon(files, { "/v2/info": { frameworkId }, "/v2/queue": { queue } }, password);

    const { lines } = await run(undrain, [FIRST]).finally(() => marathon.close());
    expect(lines.at(-1)).toContain(`${WEB} has 1 of 2 healthy instances${reason}; timed out`);
  });

  test("fails with the application's name, also in the next apply, until the operator removes the record", async () => {
    await run(drain, [FIRST]);
    framework = { connected: false };
    const { status, lines } = await run(undrain, [FIRST]);
    expect([status, lines.at(-1)]).toEqual([
      1,
      expect.stringContaining(
        `${WEB} has 1 of 2 healthy instances, and its Marathon is not connected; timed out after 120 seconds. Repair the applications or ` +
          `raise healthTimeout of the agents' access, and apply again. To continue without them, first run \`sudo rm ${record()}\` on `,
      ),
    ]);
    await run(drain, [FIRST]);
    expect(await run(undrain, [FIRST])).toEqual(TIMED_OUT);
    rmSync(record());
    expect(await run(undrain, [FIRST])).toMatchObject({ status: 0 });
  });

  test("tells a command how to accept the loss, and then forgets that loss", async () => {
    const asCommand = (script: string, agents: string, accepted: string[] = []) =>
      runLocally(script, master.port, { files, input: { agents, healthSeconds: 120, isCommand: true, accepted } });
    await run(drain, [FIRST]);
    const { lines } = await asCommand(undrain, FIRST, ["/shop"]);
    expect(lines.at(-1)).toMatch(/\. To continue without them, add `--accept-loss \/shop\/web`$/);
    expect(await asCommand(undrain, FIRST, ["/shop/web"])).toMatchObject({ status: 0 });
    expect(existsSync(record())).toBe(false);
  });

  test("protects the remaining instances of an application with an accepted loss", async () => {
    const input = { agents: `${FIRST} ${SECOND}`, healthSeconds: 120, seconds: 20, isCommand: true, accepted: ["/shop/web"] };
    expect(await runLocally(drain, master.port, { files, input })).toMatchObject({ status: 1 });
    expect(drained()).toEqual([FIRST]);
  });

  test.each(PYTHONS)("neither protects nor awaits an application that may be down, with %s", async (python) => {
    [polls, events] = [0, {}];
    const input = { agents: `${FIRST} ${SECOND}`, healthSeconds: 120, seconds: 20, held: true, mayBeDown: ["/shop/web"] };
    expect(await runLocally(drain, master.port, { python, files, input })).toMatchObject({ status: 0 });
    expect([drained(), existsSync(record())]).toEqual([[FIRST, SECOND], false]);
  });

  test("awaits an application if only a different one may be down", async () => {
    [polls, events] = [0, {}];
    const input = { agents: FIRST, healthSeconds: 120, seconds: 20, held: true, mayBeDown: ["/shop"] };
    expect(await runLocally(drain, master.port, { files, input })).toEqual(TIMED_OUT);
  });

  test("waits only for as many healthy instances as before", async () => {
    tasks.push(task(THIRD, false));
    await run(drain, [FIRST]);
    expect(await run(undrain, [FIRST], { 2: () => tasks.push(task(THIRD, true)) })).toMatchObject({ status: 0 });
  });

  test.each<[string, () => Task[]]>([
    ["an unhealthy application", () => [task(FIRST, false), task(SECOND, false)]],
    ["an application that never became healthy", () => [task(FIRST)]],
    [
      "an application without checks that keeps crashing",
      () => [unchecked(FIRST, 5), task(FIRST, true, { state: "TASK_FAILED" })],
    ],
    ["an application on other agents", () => [task(SECOND, true), task(FIRST, true, { id: "other" })]],
    ["a task of a different framework", () => [task(FIRST, true, { id: `worker.${uuid(1)}`, name: "Task 1" })]],
  ])("does not wait for %s", async (_, before) => {
    tasks = before();
    expect(await run(drain, [FIRST])).toEqual({ status: 0, lines: [draining(FIRST)] });
    expect([(await run(undrain, [FIRST])).status, polls]).toEqual([0, 0]);
  });

  test("does not wait for a replacement of a job's run", async () => {
    tasks = [task(FIRST, true, { id: `backup_20240110120000aB3xZ.instance-${uuid(1)}._app.1` })];
    expect((await run(drain, [FIRST])).lines.at(-1)).toBe(draining(FIRST));
    expect([(await run(undrain, [FIRST])).status, polls]).toEqual([0, 0]);
  });

  test("asks for no tasks if the agents stay as they are", async () => {
    const same = stepsOf({});
    expect([(await run(same.undrain, [FIRST])).status, polls]).toEqual([0, 0]);
    expect([(await run(same.drain, [FIRST])).status, polls]).toEqual([0, 0]);
  });

  test("recognizes the tasks of Marathon before 1.8, and checks that old masters do not list", async () => {
    const old = (host: string, healthy?: boolean) =>
      task(host, healthy, { id: `shop_web.${uuid(++count)}`, health_check: undefined });
    tasks = [old(FIRST, true), old(SECOND, true)];
    await run(drain, [FIRST]);
    tasks.push(old(THIRD));
    expect(await run(undrain, [FIRST])).toEqual(TIMED_OUT);
  });

  test("waits for all containers of a pod", async () => {
    const pod = (host: string, number: number, healthy?: boolean) => [
      task(host, true, { id: `pod.instance-${uuid(number)}.proxy.1`, name: "proxy" }),
      task(host, healthy, { id: `pod.instance-${uuid(number)}.server.1`, name: "server" }),
    ];
    tasks = [...pod(FIRST, 1, true), ...pod(SECOND, 2, true)];
    await run(drain, [FIRST]);
    const replacement = pod(THIRD, 3);
    tasks.push(...replacement);
    const { lines } = await run(undrain, [FIRST], { 3: () => (replacement[1].statuses[0].healthy = true) });
    expect(lines.slice(1)).toEqual([
      "waiting: /pod of marathon has 1 of 2 healthy instances",
      "/pod of marathon is healthy again",
    ]);
  });

  test("gives instances without a check of Mesos a minute, and says so", async () => {
    tasks = [unchecked(FIRST, 5), unchecked(SECOND, 5)];
    expect((await run(drain, [FIRST])).lines[0]).toBe(
      `Mesos runs no health check for these applications, so new instances count as healthy after 60 seconds: ${WEB}`,
    );
    expect(await run(undrain, [FIRST], { 1: () => tasks.push(unchecked(THIRD, 0)) })).toMatchObject({ status: 0 });
    expect(polls).toBeGreaterThan(60 / 3);
  });

  test.each([
    ["scales it down", 1],
    ["removes it", 2],
  ])("stops waiting if Marathon %s", async (_, kills) => {
    await run(drain, [FIRST]);
    tasks.push(task(THIRD));
    const { status, lines } = await run(undrain, [FIRST], { 2: () => tasks.slice(-kills).forEach((each) => end(each)) });
    expect([status, lines.at(-1)]).toEqual([0, `${WEB} was scaled down or removed`]);
  });

  test.each([
    ["crashes", undefined, "TASK_FAILED"],
    ["is killed because it is unhealthy", false, "TASK_KILLED"],
  ])("keeps waiting if the replacement %s", async (_, healthy, state) => {
    await run(drain, [FIRST]);
    tasks.push(task(THIRD, healthy));
    expect(await run(undrain, [FIRST], { 2: () => end(tasks[2], state) })).toEqual(TIMED_OUT);
  });

  test("stops waiting for a removed framework, but not for one that a new leader does not know yet", async () => {
    await run(drain, [FIRST]);
    master.listFrameworks = () => ({ frameworks: [] });
    expect(await run(undrain, [FIRST])).toEqual(TIMED_OUT);
    master.listFrameworks = () => ({ frameworks: [], completed_frameworks: [{ id: "m" }] });
    expect(await run(undrain, [FIRST])).toMatchObject({ status: 0 });
  });

  test("counts instances on an agent that kept its ID, but not those that the master lists under an old ID", async () => {
    const old = stepsOf(OTHER_PORT, OLD);
    await run(old.drain, [FIRST]);
    master.listFrameworks = () => ({ frameworks: [{ id: "m", name: "marathon", active: true, tasks }] });
    master.agents[0].id = "new";
    expect(await run(old.undrain, [FIRST])).toEqual(TIMED_OUT);
    master.agents[0].id = `id of ${FIRST}`;
    expect(await run(old.undrain, [FIRST])).toMatchObject({ status: 0 });
  });
});

describe("before a batch", () => {
  test.each(PYTHONS)("drains agents one at a time if they run all instances of an application, with %s", async (python) => {
    let before: string[] = [];
    const replace = () => {
      before = drained();
      tasks.push(task(THIRD, true));
    };
    expect(await run(drain, [FIRST, SECOND], { 5: replace }, python)).toEqual({
      status: 0,
      lines: [draining(FIRST), `waiting: ${WEB} has 1 of 2 healthy instances`, `${WEB} is healthy again`, draining(SECOND)],
    });
    expect(before).toEqual([FIRST]);
    expect(await run(undrain, [FIRST, SECOND])).toEqual(TIMED_OUT);
  });

  test("drains agents together, with one request for all applications, if instances remain elsewhere", async () => {
    const ids = Array.from({ length: 30 }, (_, number) => `app${number}`);
    tasks = ids.flatMap((id) =>
      [FIRST, SECOND, THIRD].map((host) => task(host, true, { id: `${id}.instance-${uuid(++count)}._app.1` })),
    );
    master.drainsBeforeTasksEnd = 2;
    expect([await run(drain, [FIRST, SECOND]), polls]).toEqual([{ status: 0, lines: [FIRST, SECOND].map(draining) }, 1]);
    expect((await run(undrain, [FIRST, SECOND])).lines.at(-1)).toContain("1 of 3 healthy instances; and 10 more; timed out");
  });

  test("keeps the last instance running if no replacement starts, also in the next apply", async () => {
    await run(drain, [FIRST, SECOND]);
    const { status, lines } = await run(drain, [FIRST, SECOND]);
    expect([status, drained()]).toEqual([1, [FIRST]]);
    expect(lines.at(-1)).toContain(
      `Draining ${SECOND} would stop the last healthy instances; if no other agent can run new ones, lower batchSize`,
    );
  });

  test("lets only one of two pools drain an application's instances", async () => {
    const results = await Promise.all([run(drain, [FIRST]), run(drain, [SECOND])]);
    expect([results.map(({ status }) => status).sort(), drained().length]).toEqual([[0, 1], 1]);
  });

  test("keeps the applications of two Marathons apart", async () => {
    const frameworks = ["blue", "green"].map((name, index) => ({ id: name, name, active: true, tasks: [tasks[index]] }));
    master.listFrameworks = () => ({ frameworks });
    expect((await run(drain, [FIRST])).lines[0]).toContain(`: /shop/web of blue (1 on ${FIRST}).`);
  });

  test("warns if one agent runs all instances, and then waits for all of them", async () => {
    tasks = [task(FIRST, true), task(FIRST, true)];
    expect((await run(drain, [FIRST])).lines).toEqual([
      expect.stringMatching(`^warning: these applications stop until .*: ${WEB} \\(2 on ${FIRST}\\)\\. .* hostname:UNIQUE$`),
      draining(FIRST),
    ]);
    expect((await run(undrain, [FIRST])).lines[1]).toBe(`waiting: ${WEB} has 0 of 2 healthy instances`);
  });

  test("warns if the ACLs hide an agent's tasks", async () => {
    tasks = [];
    expect((await run(drain, [FIRST])).lines[0]).toMatch(/^warning: .* sees no tasks on .*; check viewFrameworks and viewTasks/);
  });
});

test("waits as long as healthTimeout of the agents' access, or five minutes", () => {
  const slow = stepsOf({ access: MachineAccess.ssh({ strictHostKeyChecking: false, healthTimeout: Duration.minutes(20) }) });
  expect([undrain, slow.drain, slow.undrain].map((script) => partsOf(script).input.healthSeconds)).toEqual([300, 1200, 1200]);
});
