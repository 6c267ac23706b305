import { ChildProcess, spawn } from "child_process";
import { writeFileSync } from "fs";
import { join } from "path";
import { Size } from "../../lib";
import { pythonProgram } from "../../lib/bundler/program";
import { GuardedMarathon, ReleaseGateInput } from "../../lib/in-place-update/release-gate";
import { ReleaseReporterSettings } from "../../lib/marathon/release-guard";
import { FAKE_CLOCK } from "../fakes/fake-clock";
import { afterChange, versionTime } from "../fakes/marathon/deployments";
import { FakeMarathon } from "../fakes/marathon/fake-marathon";
import { describeUnless } from "../support/describe-unless";
import { eventually } from "../support/eventually";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { runEach } from "../support/programs/run-each";
import { temporaryFolder } from "../support/tools";
import { become, CLIENT_PORT, ensembleOnLoopback, Member, missingServer } from "../support/zookeeper/members";
import { withSession } from "../support/zookeeper/znodes";

const [RELEASE_FOUND, MARATHON_SILENT] = [3, 4];
const WEB = "/shop/web";
const VOLUME = { container: { type: "MESOS", volumes: [{ containerPath: "data", mode: "RW", persistent: { size: 10 } }] } };

const folder = temporaryFolder();
let marathon: FakeMarathon;
let url: string;

beforeEach(async () => {
  marathon = new FakeMarathon("1.11.24");
  url = `http://127.0.0.1:${await marathon.listen()}`;
  const usual = marathon.progress;
  marathon.progress = (app, polls) => (app.cmd === "broken" ? { running: 3, healthy: 0, done: false } : usual(app, polls));
});
afterEach(async () => {
  await marathon.close();
  expect(marathon.violations).toEqual([]);
});

/** Starts the release of a running application. All releases of a test are one deployment. */
function release(cmd: string, { id = WEB, from = "good", more = {} } = {}): void {
  const definition = { id, instances: 3, healthChecks: [{ protocol: "MESOS_HTTP", path: "/" }], ...more };
  marathon.addDeployed({ ...definition, cmd: from });
  marathon.apps.set(id, afterChange(marathon.apps.get(id), { ...definition, cmd }, 100));
}

interface Options extends Partial<GuardedMarathon & Pick<ReleaseGateInput, "checks">> {
  readonly python?: string;
  readonly program?: string;
}

async function gate(action: string, options: Options = {}) {
  const { python = "python3", program = FAKE_CLOCK + pythonProgram("update.release_gate"), checks = [], ...changes } = options;
  const local = { service: "absent", endpoints: [url] };
  const marathons = [{ name: "mesos/Marathon", key: "abc", services: ["zookeeper"], timeouts: {}, local, ...changes }];
  const words = [action, "zookeeper", "100", "node-1", join(folder, "missing")];
  const [result] = await runEach(python, program, [{ words, input: JSON.stringify({ checks, marathons }) }]);
  return result;
}

const deletions = () => marathon.requests.flatMap(({ method, query }) => (method === "DELETE" ? query.toString() : []));

test.each(PYTHONS)("waits until a release has finished, and names it, with %s", async (python) => {
  release("better");
  expect(await gate("find", { python })).toMatchObject({ status: RELEASE_FOUND });
  const waited = await gate("wait", { python, timeouts: { [WEB]: 1 } });
  expect(waited).toMatchObject({ status: 0, stdout: expect.stringContaining("node-1: waiting for the release of /shop/web") });
  expect([marathon.apps.get(WEB)?.deployment, marathon.writes]).toEqual([undefined, []]);
});

test("ignores a first deployment and the release of a database, which an election does not damage", async () => {
  marathon.apps.set("/new", afterChange(undefined, { id: "/new", cmd: "broken", instances: 3 }, 99));
  release("broken", { more: VOLUME });
  expect(await gate("find")).toEqual({ status: 0, stdout: "", stderr: "" });
});

test.each<Record<string, number>>([{}, { "/shop/we": 1, "/sho": 1 }])(
  "fails at a stuck release that the stack does not deploy (%j)",
  async (timeouts) => {
    release("broken");
    const { status, stderr } = await gate("wait", { timeouts });
    expect([status, marathon.writes]).toEqual([1, []]);
    expect(stderr).toMatch(/the release of \/shop\/web has made no progress for 100 seconds.*deployment-100 .*apply again/);
  },
);

test.each([WEB, "/shop"])("rolls back a failed release of the stack's own %s, so that an election is harmless", async (id) => {
  release("broken");
  expect(await gate("wait", { timeouts: { [id]: 30 } })).toMatchObject({ status: 0 });
  expect(deletions()).toEqual(["force=false"]);
  expect(marathon.apps.get(WEB)).toMatchObject({ definition: { cmd: "good" }, isDone: true });
});

test.each([
  ["is within its timeout", 3600, () => 0],
  ["is making progress", 1, (polls: number) => Math.floor(polls / 25)],
  ["needs more than a minute for each instance", 100, (polls: number) => 1 + Math.floor(polls / 45)],
])("does not roll back a release that %s", async (_, timeout, healthyAfter) => {
  release("slow");
  marathon.progress = (_app, polls) => ({ running: 3, healthy: healthyAfter(polls), done: polls > 80 });
  expect([(await gate("wait", { timeouts: { [WEB]: timeout } })).status, marathon.writes]).toEqual([0, []]);
});

test("cancels a rollback that cannot finish either", async () => {
  release("better");
  marathon.progress = () => ({ running: 0, healthy: 0, done: false });
  expect(await gate("wait", { timeouts: { [WEB]: 30 } })).toMatchObject({ status: 0 });
  expect(deletions()).toEqual(["force=false", "force=true"]);
  expect(marathon.apps.get(WEB)).toMatchObject({ definition: { cmd: "good" }, deployment: undefined });
});

test("removes only broken tasks, and restores the version that serves, even after two failed releases", async () => {
  release("broken", { from: "also broken" });
  const task = (id: string, version: number, alive: boolean) => ({
    id,
    version: versionTime(version),
    healthCheckResults: [{ alive }],
  });
  const tasks = [task("good-1", 1, true), task("good-2", 1, true), task("earlier", 50, false), task("new", 100, false)];
  const app = { id: WEB, instances: 3, version: versionTime(100), healthChecks: [{ protocol: "HTTP" }], tasks };
  marathon.hook = ({ method, path }, _request, response) => {
    if (method === "PUT") {
      marathon.apps.clear();
    }
    return (path === `/v2/apps${WEB}` || path === "/v2/tasks/delete") && Boolean(response.end(JSON.stringify({ app })));
  };
  expect(await gate("wait", { timeouts: { [WEB]: 30 } })).toMatchObject({ status: 0 });
  expect(marathon.requests.flatMap(({ body }) => body ?? [])).toEqual([{ ids: ["new"] }, { version: versionTime(1) }]);
});

test("fails if Marathon falls silent after it has shown a release", async () => {
  marathon.elect({ leaderless: Infinity });
  expect(await gate("wait")).toMatchObject({ status: 1, stderr: expect.stringContaining("during an unfinished release") });
});

test("rolls back only when the leader is ready", async () => {
  marathon.elect({ starting: Infinity });
  release("broken");
  const { stderr } = await gate("wait", { timeouts: { [WEB]: 30 } });
  expect([stderr, marathon.writes]).toEqual([expect.stringContaining("has not registered with Mesos"), []]);
});

test("never rolls back a group's release that also changes a database", async () => {
  release("broken");
  release("broken", { id: "/shop/db", more: VOLUME });
  expect([(await gate("wait", { timeouts: { "/shop": 30 } })).status, marathon.writes]).toEqual([1, []]);
});

test("never rolls back what synthesis calls a database, and does not advise it", async () => {
  release("broken");
  const { status, stderr } = await gate("wait", { timeouts: { "/shop": 30, [WEB]: null } });
  expect([status, marathon.writes]).toEqual([1, []]);
  expect(stderr).toContain("or wait until it has finished");
});

test("waits for the end of an election before it decides", async () => {
  release("broken", { more: { upgradeStrategy: { maximumOverCapacity: 0.5 } } });
  marathon.elect({ leaderless: 10 });
  expect(await gate("find")).toMatchObject({ status: RELEASE_FOUND });
});

test("says what a restart risks if Marathon stays silent, or if it is a repair", async () => {
  release("broken");
  expect(await gate("warn")).toMatchObject({ status: 0, stdout: expect.stringContaining("does not wait for the release of") });
  marathon.elect({ leaderless: Infinity });
  expect(await gate("find")).toMatchObject({ status: MARATHON_SILENT, stdout: expect.stringContaining("warning: cannot ask") });
});

describeUnless(missingServer, "a voter without Marathon", () => {
  const ensemble = `zk://127.86.0.1:${CLIENT_PORT}`;
  // The two programs and ZooKeeper need one clock.
  const program = pythonProgram("update.release_gate").replace("STALL_SECONDS = 60", "STALL_SECONDS = 0");
  let zooKeeper: Member;
  let reporter: ChildProcess | undefined;

  beforeAll(async () => {
    zooKeeper = new Member(folder, ensembleOnLoopback({ heapSize: Size.mebibytes(64) }, 1, "127.86.0"), "127.86.0.1");
    await become(["standalone"], [zooKeeper]);
  });
  afterEach(() => reporter?.kill());
  afterAll(() => zooKeeper.stop());

  async function startReporter(python: string): Promise<void> {
    const settings: ReleaseReporterSettings = { key: python, ensembles: [ensemble], service: "absent", url };
    const file = join(folder, "reporter.json");
    writeFileSync(file, JSON.stringify(settings));
    reporter = spawn(pythonPath(python), ["-c", pythonProgram("installed.release_reporter"), file], { stdio: "ignore" });
    const mailboxes = () => withSession(ensemble, 'print(session.children("/mesos-constructs"))');
    await eventually(60, async () => expect(await mailboxes()).toContain(`releases-${python}-`));
  }

  test.each(PYTHONS)("finds and rolls back a failed release through ZooKeeper, with %s", async (python) => {
    const options = { python, program, key: python, local: undefined, checks: zooKeeper.health, timeouts: { [WEB]: 600 } };
    expect(await gate("find", { ...options, program: FAKE_CLOCK + program })).toMatchObject({ status: MARATHON_SILENT });

    await startReporter(python);
    expect(await gate("find", options)).toMatchObject({ status: 0 });

    release("broken");
    marathon.apps.get(WEB)?.deployment?.started.setFullYear(2020);
    expect(await gate("wait", options)).toMatchObject({ status: 0, stdout: expect.stringContaining("rolling it back") });
    expect(marathon.apps.get(WEB)).toMatchObject({ definition: { cmd: "good" }, isDone: true });
  });
});
