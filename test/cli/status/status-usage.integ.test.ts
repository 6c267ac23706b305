import { mkdirSync, writeFileSync } from "fs";
import { dirname } from "path";
import { ApplicationStatus } from "../../../cli/commands/status/application-status";
import { Traffic } from "../../../cli/health/application-reports";
import { ClusterSecurity, MachineAccess, MarathonService, TraefikDiscovery } from "../../../lib";
import { HEALTH_RECORD } from "../../../lib/in-place-update/health";
import { checkedScript } from "../../contracts/check";
import { encodeReport } from "../../fakes/operations/fake-cluster";
import { AGENTS } from "../../fakes/tasks/fake-services";
import { FakeTask } from "../../fakes/tasks/fake-tasks";
import { TaskCluster } from "../../fakes/tasks/task-cluster";
import { PYTHONS } from "../../support/programs/pythons";
import { deployed, MACHINES } from "../deployed-stack";

const hoursAgo = (hours: number) => new Date(Date.now() - hours * 3600_000).toISOString();
const [EARLIER, RELEASED] = [hoursAgo(30), hoursAgo(3)];

let tasks: TaskCluster;
/** The answers of the two Traefiks. test/traefik checks their program with the real one. */
let traffic: Traffic[];
let isBesideMaster: boolean;

/** A machine has a master if its record of health checks says so. */
function recordChecks(hasMaster: boolean): void {
  const path = tasks.folder + HEALTH_RECORD;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, JSON.stringify({ checks: hasMaster ? tasks.cluster.machine("node-1").checks : [] }));
}

beforeAll(async () => {
  tasks = await TaskCluster.start((stack) => {
    const machines = { ...MACHINES, access: MachineAccess.systemsManager() };
    const masters = { security: ClusterSecurity.closed({ parameters: "/c" }) };
    deployed({ ...machines, masters, agents: { size: 2 } })(stack);
    new TraefikDiscovery(stack, "Traefik", { marathon: stack.node.findChild("Marathon") as MarathonService, ...machines });
  });
  const { runProgram } = tasks.cluster;
  tasks.cluster.runProgram = async (script) => {
    if (script.includes('{"urls":["http://127.0.0.1:8088/metrics"]}')) {
      return checkedScript(script, encodeReport({ traffic: traffic.splice(0, 1) }));
    }
    recordChecks(isBesideMaster || script.includes('{"tasks":'));
    return checkedScript(script, String(await runProgram?.(script.replace("SAMPLE_SECONDS = 1", "SAMPLE_SECONDS = 0"))));
  };
});
beforeEach(() => {
  tasks.reset();
  isBesideMaster = true;
  traffic = [{ counts: { api: [8000, 130, 2, 1], blog: [5, 5, 5, 5] } }, { counts: { api: [811, 3, 2, 0] } }];
});
afterAll(() => tasks.stop());

/** Starts an instance of /api on each of these agents. `listed` replaces fields of its task in Marathon. */
function runApi(agents: readonly string[], listed: readonly object[] = []): FakeTask[] {
  const { services } = tasks;
  const own = agents.map((agent, index) =>
    services.addTask("/api", agent, `api.instance-${String(index).repeat(8)}-0000-4000-8000-123456789012._app.1`),
  );
  const app = {
    ...{ id: "/api", instances: own.length, version: RELEASED, env: { PASSWORD: "hunter22" } },
    container: { docker: { image: "registry.example.com/shop:2\x1b]0;title\x07" }, portMappings: [{ containerPort: 80 }] },
    tasks: own.map(({ id, state, agent }, index) => ({
      ...{ id, state, slaveId: agent, host: AGENTS.find((each) => each.id === agent)?.hostname },
      ...{ version: RELEASED, startedAt: RELEASED, ...listed[index] },
    })),
  };
  services.intercept = ({ url }, usual) => (url.pathname === "/v2/apps/api" ? [200, { app }] : usual());
  return own;
}

test.each(PYTHONS)(
  "shows the release, the requests, and the usage in a hardened cluster, without a plan (%s)",
  async (python) => {
    tasks.reset(python);
    const commands: string[] = [];
    tasks.cluster.terraform.beforeCommand = ({ args }) => void commands.push(...args);
    tasks.services.addTask("/blog").statistics = { mem_rss_bytes: 0 };
    runApi(["S0", "S2"])[1].statistics = { cpus_limit: undefined, cpus_nr_periods: undefined, cpus_nr_throttled: undefined };

    expect(await tasks.run("status", "/api")).toEqual({
      status: 0,
      stderr: "",
      stdout: String.raw`Application  /api
Image        registry.example.com/shop:2\x1b]0;title\x07
Released     3 hours ago, at ${RELEASED.slice(0, 16).replace("T", " ")} UTC
Healthy      2 of 2
Last second  4 requests, 1 with 5xx (25%)
In total     8811 requests, 133 with 5xx (1.5%)

Instance    Agent        State    Started      CPUs            Throttled                Memory
00000000.1  agents-0001  healthy  3 hours ago  0.24 of 0.25    80%, 4% since its start  100 of 256 MiB
11111111.1  ip-10-0-1-2  healthy  3 hours ago  0.24, no limit  -                        100 of 256 MiB
`,
    });
    // One script has run on Marathon's machine, and has printed one report.
    expect([tasks.storedTexts.length, commands.includes("plan")]).toEqual([2, false]);
  },
);

test("shows each figure that it cannot read as unknown, with its cause", async () => {
  const listed = [{}, { version: EARLIER }, {}, { state: "TASK_STAGING" }];
  runApi(["S0", "S1", "S9", "S0"], listed)[0].statistics = { cpus_nr_periods: undefined };
  const { intercept } = tasks.services;
  tasks.services.intercept = (request, usual) => (request.host === AGENTS[1].hostname ? [403] : intercept(request, usual));
  traffic[0] = { unknown: "no answer" };

  const { status, stdout } = await tasks.run("status", "/api");
  expect([status, ...stdout.replace(/ {2,}/g, " | ").split("\n").slice(3)]).toEqual([
    2,
    "Healthy | 2 of 4",
    "Last second | at least 2 requests, 0 with 5xx",
    "In total | at least 811 requests, 3 with 5xx (0.4%)",
    "",
    "Instance | Agent | State | Started | CPUs | Throttled | Memory",
    "33333333.1 | agents-0001 | staging | - | - | - | -",
    "00000000.1 | agents-0001 | healthy | 3 hours ago | 0.24 of 0.25 | unknown | 100 of 256 MiB",
    "11111111.1 | agents-0002 | healthy, earlier release | 3 hours ago | unknown | unknown | unknown",
    "22222222.1 | - | healthy | 3 hours ago | unknown | unknown | unknown",
    "",
    expect.stringMatching(/^unknown: requests: traefik-\d: no answer$/),
    expect.stringMatching(/^unknown: usage of 00000000.1: .* cgroupsEnableCfs$/),
    expect.stringMatching(/^unknown: usage of 11111111.1: https:..agents-0002\S+ does not answer, or denies access/),
    "unknown: usage of 22222222.1: the agent is not registered",
    "",
  ]);
});

test("asks a master for the usage if Marathon has its own machines, and counts no zero while a Traefik is silent", async () => {
  isBesideMaster = false;
  traffic = [{ counts: {} }, { unknown: "no answer" }];
  runApi(["S0"]);

  const status: ApplicationStatus = JSON.parse((await tasks.run("status", "/api", "--json")).stdout);
  expect(status.instances).toMatchObject([{ usage: { cpus: 0.24, throttled: 0.8, memoryBytes: 100 * 2 ** 20 } }]);
  expect(status.traffic).toEqual({ unknown: [expect.stringContaining("no answer")] });
});

test("names an application that Marathon does not have", async () => {
  const stderr = expect.stringContaining("Marathon has no application or pod /absent");
  expect(await tasks.run("status", "/absent")).toMatchObject({ status: 1, stderr });
});

test("explains an ID without its slash", async () => {
  const stderr = expect.stringContaining("has no stack api; use one of mesos, or start an application's ID with /");
  expect(await tasks.run("status", "api")).toMatchObject({ status: 1, stderr });
});
