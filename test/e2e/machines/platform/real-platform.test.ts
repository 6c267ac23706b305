/** @needs MESOS_DEBS DCOS_INSTALLER */
import { readFileSync } from "fs";
import { join } from "path";
import { isDeepStrictEqual } from "util";
import type { Status } from "../../../../cli/commands/status/status";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { temporaryFolder } from "../../../support/tools";
import { Operator } from "../operator";
import { placesWithSecret } from "../security/secret-search";
import { dailyWork } from "./daily-work";
import { driftAndRepair } from "./drift";
import { logsOfCrash, runsOfJobs, sandboxInBrowser } from "./real-daily-work";
import { AGENTS, RealPlatform } from "./real-platform";
import { MARK, PASSWORD_DIGEST, Settings } from "./real-platform-stack";

/** Succeeds only with the right password. */
const REPORT = `printf %s "$PASSWORD" | sha256sum | grep ${PASSWORD_DIGEST}`;

/** What most tests start with. */
const USUAL = {
  shop: "second",
  jobs: { report: REPORT, failing: "exit 3" },
  forDrift: true,
  withMistakes: false,
};

/** Six JVMs start at once, and several tests wait for timeouts or for runs of jobs. */
const TEST_TIMEOUT = 1_800_000;

interface Job {
  readonly id: string;
  readonly run: { readonly cmd: string };
  readonly activeRuns?: readonly unknown[];
  readonly historySummary: { readonly successCount: number; readonly failureCount: number };
}

const answerOf = (release: string) => `${release} ${PASSWORD_DIGEST} 200`;

describeWithTerraform("with Terraform", () => describeMachines("a closed platform with real services", describePlatform));

/** A test that starts with `deployUsual()` does not depend on earlier tests. The others continue with what those have deployed. */
function describePlatform(): void {
  const folder = temporaryFolder();
  let platform: RealPlatform;
  let operator: Operator;
  let settings: Settings = { rack: "a" };
  let hasSucceeded = false;
  /** Everything that Terraform and the command have printed. */
  let printed = "";

  beforeAll(async () => {
    platform = await RealPlatform.start(folder, settings);
    operator = new Operator(platform.running);
  }, 2 * TEST_TIMEOUT);
  afterAll(async () => {
    operator?.remove();
    await platform?.stop();
    jest.restoreAllMocks();
  });

  const observe = (name: string, body: () => Promise<void>) =>
    test(name, () => platform.running.bench.keepingLogs(name, body), TEST_TIMEOUT);

  async function apply(changes: Partial<Settings>, expected: "succeeds" | "fails" = "succeeds"): Promise<string> {
    settings = { ...settings, ...changes };
    hasSucceeded = false;
    const { status, output } = await platform.running.apply(settings);
    hasSucceeded = status === 0;
    printed += output;
    expect((status === 0) === (expected === "succeeds") ? "" : output.slice(-6000)).toBe("");
    return output;
  }

  async function deployUsual(): Promise<void> {
    if (!hasSucceeded || !isDeepStrictEqual(settings, { ...settings, ...USUAL })) {
      await apply(USUAL);
    }
    await eventually(60, async () => expect(await platform.request()).toBe(answerOf("second")));
  }

  async function status(...args: string[]): Promise<Status> {
    let stdout = "";
    await operator.work(async (run) => {
      ({ stdout } = await run("status", "--json", ...args));
    });
    printed += stdout;
    return JSON.parse(stdout);
  }

  const applications = async () =>
    (await platform.marathon<{ apps: Array<{ id: string }> }>("/v2/apps")).apps.map(({ id }) => id);
  const jobs = async () => Object.fromEntries((await platform.metronome<Job[]>("/v1/jobs")).map(({ id, run }) => [id, run.cmd]));
  const job = (id: string) => platform.metronome<Job>(`/v1/jobs/${id}?embed=activeRuns&embed=historySummary`);

  async function expectNextReport(): Promise<void> {
    const before = (await job("report")).historySummary.successCount;
    await eventually(300, async () => expect((await job("report")).historySummary.successCount).toBeGreaterThan(before));
  }

  async function expectSecretOnlyWhereDocumented(): Promise<void> {
    const { bench, folder: stack } = platform.running;
    expect(await placesWithSecret(bench.machines, MARK)).toEqual([]);
    const stored = ["cdk.tf.json", "terraform.tfstate"].map((name) => readFileSync(join(stack, name), "utf8"));
    expect([printed, ...stored].flatMap((text) => text.split("\n")).filter((line) => line.includes(MARK))).toEqual([]);
  }

  observe("becomes healthy", async () => {
    await apply({});
    const { healthy, frameworks = [] } = await status("--wait");
    const connected = frameworks.flatMap((each) => (each.connected ? [each.name] : []));
    expect([healthy, ...connected.sort()]).toEqual([true, "marathon", "metronome"]);
  });

  observe("runs an application and jobs, which have their secret", async () => {
    await apply({ ...USUAL, shop: "first" });
    await eventually(60, async () => expect(await platform.request()).toBe(answerOf("first")));
    await expectNextReport();
    await eventually(300, async () => expect((await job("failing")).historySummary.failureCount).toBeGreaterThan(0));
  });

  observe("has logs, web UIs, shells, and commands that run once", async () => {
    await deployUsual();
    await dailyWork(platform.running, "/shop", PASSWORD_DIGEST);
  });

  observe("shows the logs of a task that crashed, and follows its successor", async () => {
    await deployUsual();
    await logsOfCrash(platform.running, "/shop", AGENTS[0]);
  });

  observe("runs jobs on demand", async () => {
    await deployUsual();
    await runsOfJobs(platform.running, { id: "report", output: PASSWORD_DIGEST }, { id: "failing", status: 3 });
  });

  observe("opens a task's file in the UI of Mesos", async () => {
    await deployUsual();
    await sandboxInBrowser(platform.running, "/shop");
  });

  observe("finds and repairs what was changed by hand, and nothing else", async () => {
    await deployUsual();
    const node = platform.running.machine("node-1");
    const password = platform.parameters["/c/frameworks/marathon/admin"];
    const flag = { machine: node, path: "/etc/mesos-master/quorum", service: "mesos-master" };
    printed += await driftAndRepair({ operator, node, password, application: "/idle", job: "report", flag });
  });

  observe("keeps serving through a release that never becomes healthy, and through its revert", async () => {
    await deployUsual();
    const answers = await platform.answersDuring("a broken release and its revert", async () => {
      await apply({ shop: "broken" }, "fails");
      const { app } = await platform.marathon<{ app: { tasksRunning: number } }>("/v2/apps/shop");
      expect(app.tasksRunning).toBeGreaterThan(2);
      expect(await status()).toMatchObject({ healthy: false, marathons: [{ unhealthy: ["/shop"] }] });
      expect(await apply({ shop: "second" })).toContain("/shop is deployed and healthy");
      expect(await platform.marathon("/v2/deployments")).toEqual([]);
      const failures = (await status()).problems.filter(({ severity }) => severity === "failed");
      expect(failures).toMatchObject([{ subject: "job failing", what: expect.stringContaining("exited with status 3") }]);
    });
    expect(answers).toEqual([answerOf("second")]);
  });

  observe("fails the apply for a crashing application and for refused definitions", async () => {
    await platform.marathon("/v2/apps", `--json '{"id": "/taken", "cmd": "true", "instances": 0}'`);
    const output = await apply({ ...USUAL, withMistakes: true, jobs: { ...USUAL.jobs, overlapping: "sleep 100" } }, "fails");
    await platform.marathon("/v2/apps/taken", "-X DELETE");
    expect(output).toMatch(/\/crash.*status 3/);
    expect(output).toContain("Marathon rejected /taken/refused");
    expect(output).toContain("Metronome rejected refused");
    expect(await applications()).toContain("/crash");
  });

  observe("has the secret in no log, and only in the documented files", async () => {
    await expectSecretOnlyWhereDocumented();
    // The search does find what a job has printed.
    const agents = AGENTS.map((name) => platform.running.machine(name));
    expect(await placesWithSecret(agents, PASSWORD_DIGEST)).toContainEqual(expect.stringMatching(/report.*\/stdout$/));
  });

  observe("removes an application that never became healthy, and a job whose runs overlap", async () => {
    await eventually(300, async () => expect((await job("overlapping")).activeRuns?.length).toBeGreaterThan(1));
    await apply({ withMistakes: false, jobs: { report: REPORT, "old-0": "true" } });
    expect([(await applications()).sort(), await jobs()]).toEqual([["/idle", "/shop"], settings.jobs]);
  });

  observe("creates, changes, and removes jobs with each Metronome as the leader", async () => {
    const leaders: string[] = [];
    for (const round of [1, 2, 3]) {
      const leader = await eventually(300, () => platform.leadingMetronome());
      await apply({ jobs: { report: `${REPORT} # ${round}`, [`old-${round}`]: "true" } });
      expect([await jobs(), await platform.leadingMetronome()]).toEqual([settings.jobs, leader]);
      leaders.push(leader.hostname);
      // A restarted instance is the last candidate.
      await leader.run("systemctl restart metronome");
      await eventually(300, async () => expect(await platform.leadingMetronome()).not.toBe(leader));
    }
    expect(leaders.sort()).toEqual(["node-1", "node-2", "node-3"]);
    await eventually(300, jobs);
    await expectNextReport();
  });

  observe("loses no request during an update that drains all agents", async () => {
    await deployUsual();
    const answers = await platform.answersDuring("an update of the agents", async () => {
      const output = await apply({ rack: "b" });
      expect(output.match(/(?<=mesos-constructs: draining )[\w-]+/g)).toEqual(AGENTS);
    });
    expect(answers).toEqual([answerOf("second")]);
  });

  observe("removes the application and the jobs", async () => {
    await apply({ shop: undefined, jobs: {}, forDrift: false });
    expect([await applications(), await jobs()]).toEqual([[], {}]);
    await eventually(60, async () => expect(await platform.request()).toMatch(/ 404$/));
    expect(await status()).toMatchObject({ healthy: true, marathons: [{ applications: 0 }] });
  });

  observe("still has the secret in no log after new leaders, drains, and removals", expectSecretOnlyWhereDocumented);
}
