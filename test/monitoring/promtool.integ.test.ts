import { execFile } from "child_process";
import { mkdirSync, writeFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import { stringify } from "yaml";
import { describeUnless } from "../support/describe-unless";
import {
  alertRules,
  configurePrometheus,
  missingForPrometheus,
  MONITORING,
  plannedInstances,
  prometheusProgram,
  WITHOUT_PROXY,
} from "../support/services/prometheus";
import { HANGS, temporaryFolder } from "../support/tools";
import { monitored } from "./monitored";

/** The values of series in promtool's notation: `1x30` is 1 for half an hour, and `0+60x30` grows by 60 each minute. */
type Series = Readonly<Record<string, string | undefined>>;

const [ONE, ZERO] = ["1x30", "0x30"];
const expecting = (text: string) => `up{instance="node-1",expected="${text}"}`;
const EXPECTED = expecting("masters=3 zookeeper=3 agents=120 marathon=2 metronome=1 traefik=1");
const FOLLOWERS = 'zookeeper_synced_followers{instance="node-1"}';
const LEADER = 'mesos_master_elected{instance="node-1"}';
const AGENTS = 'mesos_master_slaves_active{instance="node-1"}';
const REGISTRY = 'mesos_registrar_registry_size_bytes{instance="node-1"}';
const DISK = 'disk_used_percent{instance="node-1",path="/"}';
const DOCKER = 'docker_health_failing{instance="agents-0001"}';
const REGISTRAR = 'registrar_health_failing{instance="node-1"}';
const EVENTS = 'ec2_scheduled_events{instance="node-1"}';
const EVENTS_UNKNOWN = 'ec2_events_unknown{instance="node-1"}';
const TRAEFIK = 'traefik_config_reloads_total{traefik="t"}';
const requests = (code: number, entryPoint = "public") =>
  `traefik_entrypoint_requests_total{traefik="t",entrypoint="${entryPoint}",code="${code}"}`;
const framework = (metric: string, name: string, instance = "node-1") =>
  `mesos_framework_${metric}{instance="${instance}",framework="${name}",product="${name.split("-")[0]}"}`;

const HEALTHY: Series = {
  [EXPECTED]: ONE,
  'up{instance="agents-0001"}': ONE,
  [LEADER]: ONE,
  'mesos_master_elected{instance="node-2"}': ZERO,
  'mesos_master_elected{instance="node-3"}': ZERO,
  [AGENTS]: "120x30",
  'mesos_master_slaves_active{instance="node-2"}': ZERO,
  [REGISTRY]: "300x30",
  [FOLLOWERS]: "2x30",
  'zookeeper_znode_count{instance="node-1"}': "9x30",
  [DISK]: "85x30",
  [DOCKER]: ZERO,
  [REGISTRAR]: ZERO,
  [EVENTS]: ZERO,
  [EVENTS_UNKNOWN]: ZERO,
  [framework("leader", "marathon")]: ONE,
  [framework("leader", "marathon", "node-2")]: ONE,
  [framework("leader", "marathon-batch")]: ONE,
  [framework("leader", "metronome")]: ONE,
  [framework("failing", "marathon")]: ZERO,
  [framework("failing", "metronome")]: ZERO,
  [TRAEFIK]: ONE,
  [requests(200)]: "0+96x30",
  [requests(503)]: "0+4x30",
  [requests(503, "traefik")]: "0+9x30",
};

const withCounts = (zooKeepers: number, agents = 120) => ({
  [EXPECTED]: undefined,
  [expecting(`masters=3 zookeeper=${zooKeepers} agents=${agents} marathon=0 metronome=0 traefik=0`)]: ONE,
});

/** What differs from a healthy cluster, and the alerts that must fire. */
const CASES: Array<[name: string, changes: Series, alerts: string[]]> = [
  ["nothing", {}, []],
  ["one of 3 members is down", { [FOLLOWERS]: ONE }, ["MesosZooKeeperMembers"]],
  ["ZooKeeper has no leader", { [FOLLOWERS]: undefined }, ["MesosZooKeeperMembers"]],
  ["one of 5 members is down", { ...withCounts(5), [FOLLOWERS]: "3x30" }, []],
  ["two of 5 members are down", { ...withCounts(5), [FOLLOWERS]: "2x30" }, ["MesosZooKeeperMembers"]],
  ["a single member serves", { ...withCounts(1), [FOLLOWERS]: undefined }, []],
  [
    "a single member is down",
    { ...withCounts(1), 'zookeeper_znode_count{instance="node-1"}': undefined },
    ["MesosZooKeeperMembers"],
  ],
  ["the ensemble is not watched", { ...withCounts(0), [FOLLOWERS]: undefined }, []],
  ["no master leads", { [LEADER]: ZERO }, ["MesosNoLeader"]],
  ["a standby master is down", { 'mesos_master_elected{instance="node-3"}': undefined }, ["MesosMasterDown"]],
  ["two masters lead", { 'mesos_master_elected{instance="node-3"}': ONE }, ["MesosClustersMixed"]],
  ["the leader has no registry", { [REGISTRY]: undefined }, ["MesosLeaderNotRecovered"]],
  ["the leader cannot write", { [REGISTRAR]: ONE }, ["MesosLeaderCannotWrite"]],
  ["an agent is lost", { [AGENTS]: "119x30" }, ["MesosAgentsLost"]],
  ["all pools may be empty", { ...withCounts(3, 0), [AGENTS]: ZERO }, []],
  ["Docker is down", { [DOCKER]: ONE }, ["MesosDockerDown"]],
  ["a disk is full", { [DISK]: "86x30" }, ["MesosDiskFull"]],
  ["one of two Marathons has no leader", { [framework("leader", "marathon-batch")]: undefined }, ["MesosMarathonNoLeader"]],
  ["an application is down", { [framework("failing", "marathon")]: ONE }, ["MesosApplicationDown"]],
  ["Metronome has no leader", { [framework("leader", "metronome")]: undefined }, ["MesosMetronomeNoLeader"]],
  ["a job has failed", { [framework("failing", "metronome")]: ONE }, ["MesosJobFailed"]],
  ["requests fail", { [requests(503)]: "0+6x30" }, ["MesosTraefikErrors"]],
  ["Traefik is down", { [TRAEFIK]: undefined }, ["MesosTraefikDown"]],
  ["a machine is down", { 'up{instance="agents-0001"}': ZERO }, ["MesosMachineDown"]],
  ["AWS has scheduled an event", { [EVENTS]: ONE }, ["MesosScheduledEvent"]],
  ["the events are unknown", { [EVENTS]: undefined, [EVENTS_UNKNOWN]: ONE }, ["MesosEventsUnknown"]],
];

function seriesOf(cluster: string, series: Series) {
  return Object.entries(series).flatMap(([name, values]) =>
    values === undefined ? [] : { series: name.replace("{", `{job="mesos",cluster="${cluster}",`), values },
  );
}

function ruleTest(name: string, input: object[], firing: string[]) {
  const samples = firing.map((labels) => ({ labels, value: 1 }));
  const expression = 'group by (alertname, cluster, team) (ALERTS{alertstate="firing"})';
  return {
    name,
    interval: "1m",
    input_series: input,
    promql_expr_test: [{ expr: expression, eval_time: "13m", exp_samples: samples }],
  };
}

describeUnless(missingForPrometheus(), "the real promtool", () => {
  jest.setTimeout(HANGS);
  const folder = temporaryFolder();
  const promtool = (...args: string[]) =>
    promisify(execFile)(prometheusProgram("promtool"), args, { env: WITHOUT_PROXY }).then(
      ({ stdout }) => stdout,
      (error: Error & { stdout: string }) => `${error.message}${error.stdout}`,
    );

  test("fires separate alerts for the platform and for each team", async () => {
    const ofTeam = (name: string, team: string) => framework("failing", name).replace("}", `,team="${team}"}`);
    const failing = {
      [framework("failing", "marathon")]: ONE,
      [ofTeam("marathon", "search")]: ONE,
      [ofTeam("marathon", "blog")]: ZERO,
      [ofTeam("metronome", "blog")]: ONE,
    };
    const firing = [
      '{alertname="MesosApplicationDown",cluster="prod"}',
      '{alertname="MesosApplicationDown",cluster="prod",team="search"}',
      '{alertname="MesosJobFailed",cluster="prod",team="blog"}',
    ];
    const tests = [ruleTest("teams", seriesOf("prod", { ...HEALTHY, ...failing }), firing)];
    const file = join(folder, "teams.yml");
    writeFileSync(file, stringify({ rule_files: [join(MONITORING, "alerts.yml")], tests }));

    expect(await promtool("test", "rules", file)).toContain("SUCCESS");
  });

  test("fires each alert for its failure only, and only for the cluster that has it", async () => {
    const tests = CASES.map(([name, changes, alerts]) =>
      ruleTest(
        name,
        [...seriesOf("broken", { ...HEALTHY, ...changes }), ...seriesOf("healthy", HEALTHY)],
        alerts.map((alert) => `{alertname="${alert}",cluster="broken"}`),
      ),
    );
    tests.push(ruleTest("no machine", [], ['{alertname="MesosNoMachines"}']));
    const file = join(folder, "rules.yml");
    writeFileSync(file, stringify({ rule_files: [join(MONITORING, "alerts.yml")], evaluation_interval: "1m", tests }));

    expect(await promtool("test", "rules", file)).toMatch(/^(Unit Testing: .*)?\s+SUCCESS\s+$/);
    expect(new Set([...CASES.flatMap(([, , alerts]) => alerts), "MesosNoMachines"])).toEqual(
      new Set(alertRules().map(({ alert }) => alert)),
    );
  });

  test("finds the machines of an open and a closed cluster in one account, and existing hosts", async () => {
    const [voter, traefik, worker] = plannedInstances(monitored({ clusterName: "staging" }));
    const closed = plannedInstances(monitored({ clusterName: "production", isClosed: true, cidrBlock: "10.30.0.0/16" }));
    const instances = [
      ...[voter, { ...traefik, state: "stopped" }, worker, ...closed],
      { ...voter, id: "i-gone", state: "terminated" },
      { ...voter, id: "i-other", tags: { Name: "other.example.com" } },
    ];
    mkdirSync(join(folder, "mesos-targets"));
    const host = { targets: ["host-1.example.com:9273"], labels: { cluster: "old", instance: "host-1", expected: "masters=1" } };
    writeFileSync(join(folder, "mesos-targets/old.json"), JSON.stringify([host]));
    const { file, stop } = await configurePrometheus(folder, { instances });
    const printed = await promtool("check", "service-discovery", "--timeout=15s", file, "mesos").finally(stop);
    const targets = (JSON.parse(printed) as Array<{ labels: Record<string, string> }>).map(({ labels }) =>
      [
        labels.cluster,
        labels.instance,
        `${labels.__scheme__}://${labels.__address__}`,
        labels.expected?.split(" ")[0] ?? "-",
      ].join(" "),
    );

    expect(targets.sort()).toEqual([
      "old host-1 http://host-1.example.com:9273 masters=1",
      `production ${closed[2].id} https://${closed[2].privateDnsName}:9273 -`,
      "production node-1 https://node-1.mesos.example.internal:9273 masters=1",
      "production traefik-1 https://traefik-1.mesos.example.internal:9273 -",
      `staging ${worker.id} http://${worker.privateIp}:9273 -`,
      `staging node-1 http://${voter.privateIp}:9273 masters=1`,
      `staging traefik-1 http://${traefik.privateIp}:9273 -`,
    ]);
  });
});
