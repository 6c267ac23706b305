import { App, TerraformStack, TerraformVariable } from "cdktf";
import {
  ClusterSecurity,
  DefaultSetting,
  JenkinsMesos,
  MachineContent,
  MarathonService,
  MarathonServiceProps,
  MesosAgentPool,
  MesosMasters,
  MesosMetrics,
  MesosMetricsProps,
  MetricsDestination,
  MetronomeService,
  NodeGroup,
  OperatingSystem,
  Secret,
  SynthesizedCluster,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../lib";
import { newNetwork, newStack, Synthesized, warningsWithId } from "../support/cluster";
import { PUBLIC_HTTPS } from "../traefik/published";
import { prometheus } from "./monitored";
import { TOPIC } from "./telegraf";

const ALARMS = { alarmActions: [TOPIC], expectedAgents: 1 };

function cluster() {
  const stack = newStack();
  const network = newNetwork(stack);
  const nodes = new NodeGroup(stack, "Master", { network, size: 1, instanceType: "m6i.2xlarge" });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });

  const addMetrics = (props: Partial<MesosMetricsProps> = {}, id = "Metrics") =>
    new MesosMetrics(stack, id, { masters, destinations: [MetricsDestination.cloudWatch()], alarms: ALARMS, ...props });
  const addMarathon = (props: Partial<MarathonServiceProps> = {}) =>
    new MarathonService(stack, "Marathon", { masters, ...props });
  const addServices = () => {
    new TraefikDiscovery(stack, "Traefik", { marathon: addMarathon(), size: 1, publicHttps: PUBLIC_HTTPS });
    new MetronomeService(stack, "Metronome", { masters });
    const administrator = { password: Secret.fromParameter("/jenkins") };
    new MesosAgentPool(stack, "Agents", { masters, size: 1 });
    new JenkinsMesos(stack, "Jenkins", { masters, administrator, agentTemplates: [{ label: "mesos" }] });
  };
  return { stack, network, zooKeeper, masters, addMetrics, addMarathon, addServices };
}

const alarmsOf = (stack: TerraformStack) => Synthesized.of(stack).resources("aws_cloudwatch_metric_alarm");
const serviceAlarms = (stack: TerraformStack) =>
  Object.keys(alarmsOf(stack))
    .filter((path) => /marathon|metronome|errors/.test(path))
    .sort();
const skipped = (stack: TerraformStack) => warningsWithId(stack, "service-not-monitored");

function telegrafOn(stack: TerraformStack, machine: string): string {
  const { files } = SynthesizedCluster.fromStack(stack).machine(machine);
  return files.flatMap(({ path, content }) => (path.startsWith("/etc/telegraf") ? content : [])).join("");
}

describe("without lists, the metrics", () => {
  test.each(["earlier", "later"])("watch %s services, with their machines and disks", (order) => {
    const { stack, addMetrics, addServices } = cluster();
    const steps = [addServices, () => addMetrics({ alarms: { ...ALARMS, dashboard: true } })];
    (order === "earlier" ? steps : steps.reverse()).forEach((step) => step());
    const synthesized = Synthesized.of(stack);

    expect(serviceAlarms(stack)).toEqual([
      "Metrics/marathon-application-down",
      "Metrics/marathon-no-leader",
      "Metrics/metronome-job-failed",
      "Metrics/metronome-no-leader",
      "Metrics/test-Traefik-errors",
    ]);
    expect(telegrafOn(stack, "master-1")).toMatch(/"marathon_health"[^]*"metronome_health"/);
    expect(synthesized.resource("aws_cloudwatch_dashboard", "Metrics/dashboard").dashboard_body).toContain(
      "metronome-job-failed",
    );

    expect(telegrafOn(stack, "jenkins-1")).toMatch(/inputs\.disk[^]*outputs\.cloudwatch[^]*used_percent/);
    expect(synthesized.resource("aws_iam_role_policy", "Jenkins/Nodes/permissions").policy).toContain("PutMetricData");
    expect(alarmsOf(stack)).toHaveProperty(["Metrics/test--Jenkins--Nodes/status-check-failed"]);
    expect(skipped(stack)).toEqual([]);
  });

  test("send the health of a later framework from machines that had Telegraf only for Prometheus", () => {
    const { stack, addMetrics, addMarathon } = cluster();
    addMetrics({ destinations: [prometheus("c"), MetricsDestination.cloudWatch()] });
    addMarathon({ size: 1 });
    const synthesized = Synthesized.of(stack);

    expect(telegrafOn(stack, "marathon-1")).toMatch(/outputs\.cloudwatch[^]*"failing"/);
    expect(synthesized.resource("aws_iam_role_policy", "Marathon/Nodes/permissions").policy).toContain("PutMetricData");
    expect(JSON.stringify(synthesized.resources("aws_instance"))).toContain("marathon=1 metronome=0");
  });

  test("watch a Traefik of a later stack through the relay, without a cycle", () => {
    const { stack, addMetrics, addMarathon } = cluster();
    const app = stack.node.root as App;
    addMetrics({ alarms: { ...ALARMS, alarmActions: [new TerraformVariable(stack, "topic", {}).stringValue] } });
    const edge = newStack("edge", app);
    new TraefikDiscovery(edge, "Traefik", { marathon: addMarathon(), size: 1, publicHttps: PUBLIC_HTTPS });
    app.synth();

    expect(stack.dependencies).toHaveLength(0);
    expect(alarmsOf(edge)["test--Metrics--edge--Traefik/edge-Traefik-errors"].alarm_name).toMatch(/^test-Metrics-relayed /);
    expect(alarmsOf(stack)).toHaveProperty(["Metrics/machines-of-other-stacks"]);
  });
});

test("lists and serviceDisks limit what the metrics watch", () => {
  const { stack, addMetrics, addServices } = cluster();
  addMetrics({ marathons: [], metronomes: [], alarms: { ...ALARMS, traefiks: [], serviceDisks: false } });
  addServices();

  expect(serviceAlarms(stack)).toEqual([]);
  expect(telegrafOn(stack, "jenkins-1")).toBe("");
  expect(skipped(stack)).toEqual([]);
});

describe("a Marathon that is not listed gets a warning and no alarm", () => {
  const secret = Secret.fromParameter("/tls");
  const plugins = {
    jars: [{ url: "https://example.com/auth.jar", sha256: "a".repeat(64) }],
    plugins: { auth: { plugin: "mesosphere.marathon.plugin.auth.Authenticator", implementation: "com.example.Auth" } },
  };

  function expectSkipped(stack: TerraformStack, reason: string): void {
    expect(skipped(stack)).toContainEqual(expect.stringContaining(`test/Marathon is not monitored, because ${reason}`));
    expect(serviceAlarms(stack)).toEqual([]);
  }

  test.each<[string, Partial<MarathonServiceProps>]>([
    ["its machines have your instance profile", { size: 1, instanceProfileName: "corp" }],
    [
      "no other machine with Telegraf runs Debian",
      { size: 1, operatingSystem: OperatingSystem.DEBIAN_12, ignoreDefaults: [DefaultSetting.ACCESS] },
    ],
    [
      "Telegraf may not trust its certificate",
      { tls: { privateKey: secret, certificate: secret }, options: { disableHttp: true } },
    ],
    ["a plugin authenticates its clients", { plugins }],
  ])("if %s", (reason, props) => {
    const [found, listed] = [cluster(), cluster()];
    found.addMetrics();
    found.addMarathon(props);
    listed.addMetrics({ marathons: [listed.addMarathon(props)] });

    expectSkipped(found.stack, reason);
    expect(skipped(listed.stack)).toEqual([]);
    expect(serviceAlarms(listed.stack)).toHaveLength(2);
  });

  test("if it is imported", () => {
    const { stack, masters, addMetrics } = cluster();
    addMetrics();
    MarathonService.fromMarathonServiceAttributes(stack, "Marathon", { masters, hosts: ["m"], securityGroupId: "sg-1" });

    expectSkipped(stack, "it is imported");
  });

  test.each(["earlier", "later"])("if %s content configures Telegraf on its machines", (order) => {
    const { stack, addMetrics, addMarathon } = cluster();
    const { nodes } = addMarathon({ size: 1 });
    const files = [{ path: "/etc/telegraf/telegraf.conf", content: "# Ours\n" }];
    const steps = [() => new MachineContent(stack, "Own", { nodes, files }), addMetrics];
    (order === "earlier" ? steps : steps.reverse()).forEach((step) => step());

    expectSkipped(stack, "a different construct uses Telegraf");
    expect(telegrafOn(stack, "marathon-1")).toBe("# Ours\n");
  });

  test("if the metrics of a second cluster need its machines", () => {
    const { stack, zooKeeper, addMetrics, addMarathon } = cluster();
    const masters = new MesosMasters(stack, "Second", {
      zooKeeper,
      zkPath: "/second",
      size: 1,
      security: ClusterSecurity.open(),
    });
    addMarathon({ nodes: masters.nodes });
    addMetrics();
    addMetrics({ masters, zooKeeper: false }, "SecondMetrics");

    expectSkipped(stack, "a different construct uses Telegraf");
    expect(telegrafOn(stack, "second-1")).not.toContain("marathon");
  });
});

test.each([
  [undefined, 1],
  [[], 0],
  [[TOPIC], 0],
])("alarmActions of %j give %i warnings", (alarmActions, count) => {
  const { stack, addMetrics } = cluster();
  addMetrics({ alarms: { ...ALARMS, alarmActions } });

  expect(warningsWithId(stack, "alarms-without-actions")).toHaveLength(count);
});
