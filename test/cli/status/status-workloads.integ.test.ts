import { execFile } from "child_process";
import { once } from "events";
import { createServer } from "http";
import { AddressInfo } from "net";
import { promisify } from "util";
import { pythonProgram } from "../../../lib/bundler/program";
import { checkedReport } from "../../contracts/check";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { placements } from "../../fakes/operations/fake-reports";
import { pythonPath, PYTHONS } from "../../support/programs/pythons";
import { statusOf } from "../restore/lost-quorum";
import { closedPlatform } from "../tasks/task-stacks";

const NOW = Date.parse("2027-01-01T12:00:30Z") / 1000;
const KILLED = { message: "Container exited with status 137" };
const ENDED = "a task on agents-0001 ended at 2027-01-01 12:00 UTC";

/** A task of GET_TASKS. Its start and its end are in seconds before now. */
function task(path: string, attempt: number, start: number, end?: number, ending = {}, instance = 1) {
  const failure = { state: "TASK_FAILED", message: "Container exited with status 3", ...ending };
  const statuses = [
    { state: "TASK_RUNNING", timestamp: NOW - start },
    ...(end === undefined ? [] : [{ ...failure, timestamp: NOW - end }]),
  ];
  return {
    task_id: { value: `${path}.instance-0000000${instance}-b2f1-11ee-9d6a-0242ac110002._app.${attempt}` },
    framework_id: { value: /\d{14}/.test(path) ? "metronome-id" : "marathon-id" },
    agent_id: { value: "S1" },
    resources: [{ name: "mem", scalar: { value: 128 } }],
    state: statuses.at(-1)?.state,
    statuses,
  };
}

/** Three attempts of 15 seconds each. */
const loop = (end: number, ending = {}) =>
  [40, 20, 0].map((earlier, index) => task("shop_worker", index + 1, end + earlier + 15, end + earlier, ending));
const running = (age: number, instance = 1) => task("shop_worker", 4, age, undefined, {}, instance);

let cluster: FakeCluster;
let tasks: Array<ReturnType<typeof task>>;
let jobs: object[];
let python: string;
let isForbidden: boolean;

const server = createServer(({ url = "", headers }, response) => {
  const withState = (isRunning: boolean) => tasks.filter(({ state }) => (state === "TASK_RUNNING") === isRunning);
  const documents: Record<string, object> = {
    "/api/v1": { get_tasks: { tasks: withState(true), completed_tasks: withState(false) } },
    "/slaves": { slaves: [{ id: "S1", hostname: "agents-0001.mesos.example.internal" }] },
    "/v1/jobs?embed=historySummary&embed=schedules": jobs,
  };
  const status = url === "/redirect" ? 307 : isForbidden ? 403 : 200;
  response.writeHead(status, { location: `//${headers.host}` }).end(status === 200 ? JSON.stringify(documents[url]) : "");
});

const PROGRAMS = ["cli.status.crashes", "cli.status.metronome"] as const;

async function runAgainstServer(name: (typeof PROGRAMS)[number]): Promise<string> {
  const { port } = server.address() as AddressInfo;
  const masters = { hosts: ["127.0.0.1"], port, scheme: "http" };
  const run = promisify(execFile)(pythonPath(python), ["-c", `import time\ntime.time = lambda: ${NOW}\n${pythonProgram(name)}`]);
  run.child.stdin?.end(JSON.stringify({ masters, acls: [], endpoints: [`http://127.0.0.1:${port}`], seconds: 0 }));
  const { stdout } = await run;
  checkedReport(name, stdout);
  return stdout;
}

async function problems(): Promise<string[]> {
  return (await statusOf(cluster)).problems
    .filter(({ what }) => what !== "no scheduled backup")
    .map(
      ({ severity, subject, what, next }) =>
        `${severity}: ${subject}: ${what} => ${next.replaceAll("npx --no-install mesos-constructs ", "")}`,
    );
}

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy(closedPlatform);
  cluster.frameworks = ["marathon", "metronome"].map((name) => ({ name, id: `${name}-id`, connected: true }));
  cluster.onScript = (_, script) => {
    const name = PROGRAMS.find((each) => script.includes(pythonProgram(each)));
    return name && runAgainstServer(name);
  };
  await once(server.listen(0, "127.0.0.1"), "listening");
});
beforeEach(() => {
  [tasks, jobs, python, isForbidden] = [[], [], "python3", false];
  cluster.applications = { "/shop/worker": { healthy: 1, wanted: 1 } };
  placements.delete(cluster);
});
afterAll(() => {
  server.close();
  cluster.stop();
});

test.each([
  ["happens to run", [...loop(5), running(2)]],
  ["ran when Marathon was asked", loop(1)],
])("names a worker in a crash loop that %s", async (_, known) => {
  tasks = known;
  expect(await problems()).toEqual([
    `failed: application /shop/worker: keeps crashing; ${ENDED}: Container exited with status 3 => logs /shop/worker --previous`,
  ]);
  expect((await statusOf(cluster)).marathons).toMatchObject([{ unhealthyCount: 1, unhealthy: ["/shop/worker"] }]);
});

test.each([
  ["has recovered", [...loop(70), running(65)]],
  ["was just rolled back", [...loop(5, KILLED), running(2, 2)]],
  ["has lost three instances at once", [1, 2, 3].flatMap((each) => [task("shop_worker", 3, 20, 5, {}, each), running(2, each)])],
  ["was killed by drains", [...loop(5, { ...KILLED, state: "TASK_KILLED" }), running(2)]],
  ["lacked memory yesterday", [task("shop_worker", 3, 90_000, 86_400, KILLED), running(86_000)]],
  ["has a namesake in a different Marathon", loop(1).map((each) => ({ ...each, framework_id: { value: "other" } }))],
])("reports nothing about a worker that %s", async (_, known) => {
  tasks = known;
  expect(await problems()).toEqual([]);
});

test.each([
  ["keeps exiting", loop(5, { state: "TASK_FINISHED" })],
  ["was restarted", [task("shop_worker", 3, 9000, 5, KILLED)]],
])("only warns about a worker that %s", async (text, ended) => {
  tasks = [...ended, running(2)];
  expect(await problems()).toEqual([expect.stringContaining(`warning: application /shop/worker: ${text}`)]);
});

test.each([
  [KILLED.message, {}, `${KILLED.message}; it probably needed more than its 128 MiB of memory`],
  [KILLED.message, { mem: { value: "Infinity" } }, `${KILLED.message}; it probably needed more memory`],
  [
    "Memory limit exceeded\n\nMEMORY STATISTICS",
    { mem: { value: 512 } },
    "Memory limit exceeded; it needed more than its 512 MiB of memory",
  ],
])("explains %j with the limits %j", async (message, limits, cause) => {
  tasks = loop(5, { message }).map((each) => ({ ...each, limits }));
  cluster.applications["/shop/worker"].healthy = 0;
  expect(await problems()).toEqual([
    `failed: application /shop/worker: 0 of 1 instances are healthy; ${ENDED}: ${cause} => raise its \`mem\`, or look for a leak with logs /shop/worker --previous`,
  ]);
});

test("does not blame a crash from before a healthy release", async () => {
  cluster.applications["/shop/worker"].wanted = 2;
  tasks = [...loop(900, KILLED), task("shop_worker", 1, 600, 400, { state: "TASK_RUNNING", healthy: true }, 2)];
  expect(await problems()).toEqual(["failed: application /shop/worker: 1 of 2 instances are healthy => logs /shop/worker"]);
});

test("says why an instance has not started", async () => {
  cluster.applications["/shop/worker"].healthy = 0;
  placements.set(cluster, { waiting: { "/shop/worker": "waiting for offers" } });
  expect(await problems()).toEqual([expect.stringContaining("healthy; waiting for offers => see docs/troubleshooting.md")]);
});

test.each(PYTHONS)("%s names the jobs whose last run has failed, and no cause from before their last success", async (each) => {
  python = each;
  const job = (id: string, success?: string, schedules = [{ enabled: true }]) => ({
    id,
    schedules,
    historySummary: {
      lastFailureAt: "2027-01-01T12:00:25.000+0000",
      lastSuccessAt: success ? `2027-01-01T${success}.000+0000` : null,
    },
  });
  jobs = [job("db.backup"), job("manual", "11:00:00", []), job("repaired", "12:00:29"), { id: "new" }];
  tasks = [task("db_backup_20270101120000aB3de", 1, 9, 5), task("manual_20270101100000aB3de", 1, 7200, 7100)];
  expect(await problems()).toEqual([
    `failed: job db.backup: its last run failed at 2027-01-01 12:00 UTC; ${ENDED}: Container exited with status 3 => logs db.backup --previous; to repeat the job: run db.backup`,
    expect.stringMatching(/^warning: job manual: its last run failed at .*; it started no task, .*: run manual$/),
  ]);
  expect((await cluster.run("status")).stdout).toMatch(/^Metronome +4 jobs, 2 failing$/m);
  expect((await cluster.run("status", "--wait", "--timeout=0.5")).stderr).not.toContain("waiting for");
});

test("says that jobs and crashes were not checked if the services refuse", async () => {
  isForbidden = true;
  expect(await problems()).toEqual(
    ["jobs of metronome", "crashed tasks"].map((subject) => expect.stringContaining(`warning: ${subject}: not checked`)),
  );
});

test("asks Marathon and Metronome without their instances on machines that are off", async () => {
  const { onScript } = cluster;
  const asked: string[][] = [];
  cluster.onScript = (machine, script) => {
    const { endpoints } = JSON.parse(/^PROGRAM\n(.*)\nINPUT/m.exec(script)?.[1] ?? "{}");
    if (endpoints !== undefined) {
      asked.push(endpoints.map((url: string) => new URL(url).hostname.split(".")[0]));
    }
    return onScript?.(machine, script);
  };
  const off = [cluster.machine("node-3"), cluster.machine("agents-0001")];
  off.forEach((machine) => (machine.power = "stopped"));
  try {
    await cluster.status();
  } finally {
    cluster.onScript = onScript;
    off.forEach((machine) => (machine.power = "running"));
  }

  // The missing agent causes a second question to Marathon.
  expect(asked).toEqual(Array(3).fill(["node-1", "node-2"]));
});
