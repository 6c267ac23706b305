import { parse } from "@iarna/toml";
import { MesosClusterProps, MetricsDestination, SynthesizedCluster } from "../../lib";
import { restartTriggers } from "../../lib/machine/services/restart-triggers";
import { TEAM_PROGRAM } from "../../lib/teams/team-program";
import { newCluster } from "../cluster/clusters";
import { Synthesized } from "../support/cluster";
import { prometheus } from "./monitored";
import { TOPIC } from "./telegraf";

const MASTER = "prod-master-1";
const DIRECTORY = "/etc/telegraf/telegraf.d";

function platform(teams: Readonly<Record<string, { jobs: boolean }>>, props: Partial<MesosClusterProps> = {}) {
  const { stack, cluster } = newCluster({ metronome: {}, alarmActions: [TOPIC], ...props });
  Object.entries(teams).forEach(([id, options]) => cluster.addTeam(id, options));
  const alarms = Synthesized.of(stack).resources("aws_cloudwatch_metric_alarm");
  return { cluster, alarms, synthesized: SynthesizedCluster.fromStack(stack) };
}

type Platform = ReturnType<typeof platform>;

const contentOf = ({ synthesized }: Platform, name: string) => synthesized.machine(MASTER).file(`${DIRECTORY}/${name}`).content;

describe("two teams", () => {
  const before = platform({});
  const after = platform({ Search: { jobs: true }, Blog: { jobs: false } });

  test("get their own alarms, and leave those of the platform alone", () => {
    const added = Object.keys(after.alarms).filter((path) => !(path in before.alarms));

    expect(after.alarms).toMatchObject(before.alarms);
    expect(added.map((path) => path.replace(/.*\//, "")).sort()).toEqual([
      "marathon-application-down-blog",
      "marathon-application-down-search",
      "metronome-job-failed-search",
    ]);
    expect(after.alarms["Cluster/Metrics/teams/metronome-job-failed-search"]).toMatchObject({
      metric_name: "metronome_health_failing",
      dimensions: { ...(before.alarms["Cluster/Metrics/metronome-job-failed"].dimensions as object), team: "search" },
      evaluation_periods: 1,
      alarm_actions: [TOPIC],
    });
  });

  test("are counted only in the frameworks that they use, and reach CloudWatch with their names", () => {
    expect(JSON.parse(contentOf(after, "marathon-health.json")).teams).toEqual(["blog", "search"]);
    expect(JSON.parse(contentOf(after, "metronome-health.json")).teams).toEqual(["search"]);
    expect(parse(contentOf(after, "outputs.conf"))).toMatchObject({
      outputs: { cloudwatch: [{ taginclude: ["cluster", "team"] }] },
    });
    expect(contentOf(before, "marathon-health.json") + contentOf(before, "outputs.conf")).not.toContain("team");
  });

  test("restart only Telegraf, and only on the frameworks' machines", () => {
    const changed = after.synthesized.machines.flatMap(({ name, files }) => {
      const former = before.synthesized.machine(name).files;
      const isKept = (file: (typeof files)[number]) =>
        former.some((each) => each.path === file.path && each.content === file.content);
      return files.filter((file) => !isKept(file)).map(({ path }) => ({ name, path }));
    });
    const triggers = restartTriggers(after.cluster.nodes._machines.builders[0].fragments.map(({ fragment }) => fragment));
    const restarted = triggers.filter(({ inputs }) => changed.some(({ path }) => inputs.some((input) => path.startsWith(input))));

    const isExpected = (path: string) => path.startsWith(DIRECTORY) || path === TEAM_PROGRAM;
    expect(changed.filter(({ name, path }) => !name.includes("master") || !isExpected(path))).toEqual([]);
    expect(restarted.map(({ service }) => service)).toEqual(["telegraf"]);
  });
});

test("Graphite and further metrics in CloudWatch keep a team's count apart too", () => {
  const destinations = [
    MetricsDestination.graphite({ host: "10.7.0.1" }),
    MetricsDestination.cloudWatch({ metrics: ["failing"] }),
  ];
  const outputs = contentOf(platform({ Search: { jobs: false } }, { metrics: { destinations, alarms: {} } }), "outputs.conf");

  expect(parse(outputs).outputs).toMatchObject({
    graphite: [{ template: "host.measurement.team.field" }],
    cloudwatch: [{ taginclude: ["cluster", "team"] }, { taginclude: ["cluster", "team", "host"] }],
  });
});

test("Prometheus gets a team's count without alarms", () => {
  const only = platform(
    { Search: { jobs: false } },
    { alarmActions: undefined, metrics: { destinations: [prometheus("prod")] } },
  );

  expect(JSON.parse(contentOf(only, "marathon-health.json")).teams).toEqual(["search"]);
  expect(only.alarms).toEqual({});
});
