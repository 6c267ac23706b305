import { execFile, spawnSync } from "child_process";
import { once } from "events";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { createServer } from "http";
import { AddressInfo } from "net";
import { tmpdir } from "os";
import { join } from "path";
import { parse } from "@iarna/toml";
import {
  MesosMetrics,
  MetricsAlarms,
  MetricsDestination,
  MetronomeService,
  SynthesizedCluster,
  TraefikDiscovery,
} from "../../lib";
import { pythonProgram } from "../../lib/bundler/program";
import { LIBRARY } from "../marathon/marathons";
import { archive } from "../metronome/metronomes";
import { Synthesized } from "../support/cluster";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { published } from "../traefik/published";
import { TOPIC, unknownOptions } from "./telegraf";

function watched(more: (traefik: TraefikDiscovery) => MetricsAlarms, traefikProps?: object) {
  const { stack, marathon, traefik } = published([], traefikProps);
  const { masters } = marathon;
  const metronome = new MetronomeService(stack, "Metronome", { masters, archive: archive(), nativeJavaLibrary: LIBRARY });
  const alarms = { alarmActions: [TOPIC], ...more(traefik as TraefikDiscovery) };
  const destinations = [MetricsDestination.cloudWatch()];
  new MesosMetrics(stack, "Metrics", { masters, marathons: [marathon], metronomes: [metronome], destinations, alarms });
  return stack;
}

describe("alarms for what users notice", () => {
  const stack = watched((traefik) => ({ agentDisks: true, traefiks: [traefik] }));
  const alarms = Synthesized.of(stack).resources("aws_cloudwatch_metric_alarm");
  const cluster = SynthesizedCluster.fromStack(stack);
  const configuration = (machine: string) =>
    cluster
      .machine(machine)
      .files.filter(({ path }) => /telegraf\.d\/.*\.conf$/.test(path))
      .map(({ content }) => parse(content));

  test.each([
    ["disk-full", "disk_used_percent", "GreaterThanThreshold", 85, "ignore"],
    ["marathon-no-leader", "marathon_health_leader", "LessThanThreshold", 1, "breaching"],
    ["marathon-application-down", "marathon_health_failing", "GreaterThanThreshold", 0, "ignore"],
    ["metronome-no-leader", "metronome_health_leader", "LessThanThreshold", 1, "breaching"],
    ["metronome-job-failed", "metronome_health_failing", "GreaterThanThreshold", 0, "ignore"],
  ])("%s watches %s, which a machine collects and sends", (name, metric, comparison, threshold, missing) => {
    const [, measurement, field] = /^(disk|\w+_health)_(.*)$/.exec(metric) ?? [];
    const tables = configuration("master-1");
    const sent = {
      namepass: expect.arrayContaining([measurement.replace(/^\w+_/, "*_")]),
      fieldinclude: expect.arrayContaining([field]),
    };
    const input = measurement === "disk" ? { disk: [{ fieldinclude: [field] }] } : { execd: [{ name_override: measurement }] };

    expect(alarms[`Metrics/${name}`]).toMatchObject({
      metric_name: metric,
      comparison_operator: comparison,
      threshold,
      treat_missing_data: missing,
      alarm_actions: [TOPIC],
    });
    expect(tables.find(({ outputs }) => outputs)).toMatchObject({ outputs: { cloudwatch: [sent] } });
    expect(tables.find((table) => JSON.stringify(table.inputs)?.includes(`"${measurement}"`))).toMatchObject({ inputs: input });
    expect(tables.flatMap(unknownOptions)).toEqual([]);
  });

  test("the health of a framework is a list of words for any Telegraf, and is read again after a failure", () => {
    type Inputs = { execd?: Array<{ command: string[] }> } | undefined;
    const [{ command }] = configuration("master-1").flatMap(({ inputs }) => (inputs as Inputs)?.execd ?? []);
    const [shell, option, script] = command;
    const fakes =
      'timeout() { echo "timeout $*"; false; }; sleep() { echo "sleep $*"; [ -z "$slept" ] || exit; slept=1; }; slept=';
    const round = "timeout 25 /usr/local/sbin/mesos-workload-health /etc/telegraf/telegraf.d/marathon-health.json\nsleep 30\n";

    expect(spawnSync(shell, [option, `${fakes}; ${script}`], { encoding: "utf8" }).stdout).toBe(round + round);
    // Telegraf would replace a variable.
    expect(script).not.toContain("$");
  });

  test("agents send only the use of their disks and the state of Docker, and only with agentDisks", () => {
    expect(configuration("agents-####").flatMap(({ inputs = {} }) => Object.keys(inputs))).toEqual(["disk", "execd"]);
    const { files } = SynthesizedCluster.fromStack(watched(() => ({}))).machine("agents-####");
    expect(files.filter(({ path }) => path.includes("telegraf"))).toEqual([]);
  });

  test("the errors of a load balancer count its own and those of Traefik", () => {
    const { metric_query: queries, threshold } = alarms["Metrics/test-Traefik-errors"];
    const metrics = (queries as Array<{ metric?: { metric_name: string; dimensions: object } }>).flatMap(
      ({ metric }) => metric ?? [],
    );

    expect(threshold).toBe(5);
    expect(metrics.map((metric) => metric.metric_name)).toEqual([
      "HTTPCode_ELB_5XX_Count",
      "HTTPCode_Target_5XX_Count",
      "RequestCount",
    ]);
    expect(metrics[0].dimensions).toEqual({ LoadBalancer: expect.stringMatching(/aws_lb\.Traefik_Public.*\.arn_suffix/) });
    expect(() => watched((traefik) => ({ traefiks: [traefik] }), {})).toThrow("alarms.traefiks must have publicHttps");
  });
});

describe.each(PYTHONS)("the program that counts failures, with %s", (python) => {
  const folder = mkdtempSync(join(tmpdir(), "health-"));
  afterAll(() => rmSync(folder, { recursive: true }));

  async function run(runs: string, answers: Record<string, unknown>, teams?: string[]) {
    const server = createServer(({ url = "", headers }, response) => {
      const isKnown = headers.authorization === `Basic ${Buffer.from("metrics:pä:ss").toString("base64")}`;
      response.writeHead(!isKnown ? 401 : url in answers ? 200 : 503).end(JSON.stringify(answers[url]));
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const [settings, passwordFile] = [join(folder, "settings.json"), join(folder, "password")];
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    writeFileSync(passwordFile, "pä:ss");
    writeFileSync(settings, JSON.stringify({ url, runs, teams, user: "metrics", passwordFile }));
    const args = ["-c", pythonProgram("installed.workload_health"), settings];
    return new Promise((resolve) =>
      execFile(pythonPath(python), args, (error, stdout, stderr) => resolve(error ? `failed: ${stdout}${stderr}` : stdout)),
    ).finally(() => server.close());
  }

  test("counts applications and pods without a healthy instance", async () => {
    const healthChecks = [{ protocol: "MESOS_HTTP" }];
    const task = (alive: boolean) => ({ state: "TASK_RUNNING", healthCheckResults: [{ alive }] });
    const apps = [
      { instances: 2, healthChecks, tasks: [task(false), task(false)] },
      { instances: 1, healthChecks: [], tasks: [{ state: "TASK_STAGING" }] },
      { instances: 2, healthChecks, tasks: [task(false), task(true)] },
      { instances: 1, tasks: [{ state: "TASK_RUNNING" }] },
      { instances: 0 },
    ].map((app) => ({ id: "/web", ...app }));
    const pod = (instances: number, ...states: string[]) => ({
      id: "/pod",
      spec: { scaling: { instances } },
      instances: states.map((status) => ({ status })),
    });
    const pods = [pod(1, "DEGRADED"), pod(2, "PENDING", "STABLE"), pod(0)];

    expect(await run("applications", { "/v2/apps?embed=apps.tasks": { apps }, "/v2/pods/::status": pods })).toBe(
      "health leader=1i,failing=3i\n",
    );
  });

  test("counts jobs whose last run failed, also when the clocks go back", async () => {
    const [earlier, later] = ["2026-10-25T02:50:00.000+0200", "2026-10-25T02:10:00.500+0100"];
    const runs = [
      [later, earlier],
      [earlier, null],
      [earlier, later],
      [null, later],
      [null, null],
    ];
    const jobs = [
      ...runs.map(([lastFailureAt, lastSuccessAt]) => ({ id: "report", historySummary: { lastFailureAt, lastSuccessAt } })),
      {},
    ];

    expect(await run("jobs", { "/v1/jobs?embed=historySummary": jobs.slice(0, 2) })).toBe("health leader=1i,failing=2i\n");
    expect(await run("jobs", { "/v1/jobs?embed=historySummary": jobs.slice(2) })).toBe("health leader=1i,failing=0i\n");
  });

  test("counts each team separately, and no temporary application of run", async () => {
    const down = (id: string, labels = {}) => ({ id, instances: 1, tasks: [], labels });
    const apps = [
      ...["/search/web", "/search/a/b", "/search", "/search-api/web", "/shop/search/web"].map((id) => down(id)),
      ...["/blog/run-0a1b2c3d", "/run-web-0a1b2c3d"].map((id) => down(id, { "mesos-constructs.run": "/blog/web" })),
    ];
    const answers = { "/v2/apps?embed=apps.tasks": { apps }, "/v2/pods/::status": [] };
    const historySummary = { lastFailureAt: "2026-10-25T02:50:00.000+0200" };
    const jobs = ["search.report", "search", "searches.report"].map((id) => ({ id, historySummary }));

    expect(await run("applications", answers, ["blog", "search"])).toBe(
      "health leader=1i,failing=3i\nhealth,team=blog failing=0i\nhealth,team=search failing=2i\n",
    );
    expect(await run("jobs", { "/v1/jobs?embed=historySummary": jobs }, ["search"])).toBe(
      "health leader=1i,failing=2i\nhealth,team=search failing=1i\n",
    );
  });

  test("prints no metric without a leader", async () => {
    expect(await run("applications", {})).toMatch(/^failed: http:\S+ returned HTTP 503\n$/);
  });
});
