import { readFileSync } from "fs";
import { join } from "path";
import { dashboardBody } from "../../lib/monitoring/cloudwatch-dashboard";
import { Synthesized } from "../support/cluster";
import { alertRules, grafanaPanels } from "../support/services/prometheus";
import { monitored } from "./monitored";

const synthesized = Synthesized.of(monitored({ hasAlarms: true }));
const alarms = Object.entries(synthesized.resources("aws_cloudwatch_metric_alarm")).map(([path, { alarm_description }]) => ({
  name: path.replace(/.*\//, "").replace("test-Traefik", "traefik"),
  description: String(alarm_description),
}));
const alerts = alertRules().map(({ alert, labels, annotations }) => ({ name: alert, ...labels, ...annotations }));

/** It is a copy of `no-leader`. */
const REFERENCE_ALARM = "no-elected-master";

/** Only AWS knows the size that a pool should have now, its snapshots, and its health checks. The guide names these exceptions. */
const ONLY_IN_CLOUDWATCH = ["pool-too-small", "backup-failed", "backup-missing", "traefik-degraded"];

test("the alert rules cover exactly the CloudWatch alarms", () => {
  const covered = new Set(alertRules().flatMap(({ labels }) => labels.alarm ?? []));

  expect(new Set([...covered, REFERENCE_ALARM, ...ONLY_IN_CLOUDWATCH])).toEqual(new Set(alarms.map(({ name }) => name)));
});

describe("descriptions", () => {
  const rows = readFileSync(join(__dirname, "../../docs/on-call.md"), "utf8")
    .split("\n")
    .map((line) => line.split("|").slice(1));
  const rowOf = (name: string) => rows.find(([names = ""]) => new RegExp(`\`(\\.\\.\\.-)?${name}\``, "i").test(names));
  const commandsIn = (text = "") =>
    [...text.matchAll(/`(?:npx --no-install mesos-constructs |\.\/mesos )?((?:status|logs|run|replace|npm run)\b[^`]*)`/g)].map(
      ([, command]) => command,
    );

  test.each<{ name: string; alarm?: string; description: string }>([...alarms, ...alerts])(
    "$name says to run what the page for on call says",
    ({ name, alarm = name, description }) => {
      expect(commandsIn(description)).not.toEqual([]);
      expect(commandsIn(description)).toEqual(commandsIn((rowOf(name) ?? rowOf(alarm))?.[2]));
    },
  );

  test("differ", () => {
    for (const list of [alarms, alerts]) {
      expect(new Set(list.map(({ description }) => description)).size).toBe(list.length);
    }
  });
});

describe("the CloudWatch dashboard", () => {
  test("has a name that is unique in the account, and shows every alarm about services and disks", () => {
    const {
      dashboard_name: name,
      dashboard_body: body,
      lifecycle,
    } = synthesized.resource("aws_cloudwatch_dashboard", "Metrics/dashboard");
    const graphs = String(body).match(
      /(?<="annotations" = \{"alarms" = \[aws_cloudwatch_metric_alarm\.Metrics_)[\w-]+(?=_\w+\.arn)/g,
    );

    expect(name).toMatch(/^test-Metrics-\$\{aws_vpc\.\w+\.id\}-\$\{replace\(aws_network_interface\..*, "\.", "-"\)\}$/);
    expect(lifecycle).toEqual({ ignore_changes: ["dashboard_name"] });
    expect([...(graphs ?? []), REFERENCE_ALARM].map((each) => each.replace("test-Traefik", "traefik")).sort()).toEqual(
      alarms
        .flatMap((alarm) =>
          [...ONLY_IN_CLOUDWATCH, "scheduled-event", "status-check-failed", "traefik-down"].includes(alarm.name)
            ? []
            : alarm.name,
        )
        .sort(),
    );
  });

  // The API reference has it in "Dashboard Body Structure and Syntax". A graph has either metrics or one alarm, and needs a region.
  test("has the structure that AWS documents", () => {
    const content = { region: "eu-west-1", namespace: "Mesos", cluster: "c", period: 60, alarms: [{ title: "a", arn: "arn" }] };
    const graph = (properties: object) => ({
      type: "metric",
      width: 8,
      height: 6,
      properties: { title: expect.any(String), region: "eu-west-1", view: "timeSeries", ...properties },
    });
    const maximumOf = (...names: string[]) => ({
      metrics: names.map((name) => ["Mesos", `mesos_master/${name}`, "cluster", "c", { label: expect.any(String) }]),
      stat: "Maximum",
      period: 60,
    });

    expect(dashboardBody(content)).toEqual({
      widgets: [
        { type: "alarm", width: 24, height: 4, properties: { title: "Alarms", alarms: ["arn"] } },
        graph({ ...maximumOf("cpus_percent", "mem_percent"), yAxis: { left: { min: 0, max: 1 } } }),
        graph(maximumOf("tasks_running")),
        graph({ annotations: { alarms: ["arn"] } }),
      ],
    });
  });
});

describe("the Grafana dashboard", () => {
  const panels = grafanaPanels();

  test("selects the chosen data source and cluster in every query", () => {
    const selectors = panels.flatMap(({ targets }) =>
      targets.flatMap(({ expr }) => expr.match(/\b(up|(mesos|zookeeper|disk|traefik)[_:]\w+)\b(\{.*?\})?/g) ?? [expr]),
    );

    expect(selectors.filter((selector) => !selector.includes('cluster="$cluster"'))).toEqual([]);
    expect(panels.map(({ datasource }) => datasource)).toEqual(panels.map(() => ({ type: "prometheus", uid: "${datasource}" })));
  });

  test("has panels with different IDs that do not overlap", () => {
    const cells = panels.flatMap(({ gridPos: { x, y, w, h } }) =>
      Array.from({ length: w * h }, (_, index) => (y + Math.floor(index / w)) * 24 + x + (index % w)),
    );

    expect(new Set(cells).size).toBe(cells.length);
    expect(new Set(panels.map(({ id }) => id)).size).toBe(panels.length);
  });
});
