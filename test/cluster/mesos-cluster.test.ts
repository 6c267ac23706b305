import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack, TerraformVariable, Testing } from "cdktf";
import { Construct } from "constructs";
import { estimate } from "../../cli/commands/cost/estimate";
import * as mesos from "../../lib";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { asCommandsRead } from "../support/reference/examples";
import { newCluster, PAGER, warningIds } from "./clusters";

const resourcesIn = (output: Synthesized, type: string, path: string) =>
  Object.entries(output.resources(type)).flatMap(([each, resource]) => (each.startsWith(`${path}/`) ? [resource] : []));

describe("the defaults", () => {
  const { stack, cluster } = newCluster();
  const { masters } = cluster;
  new mesos.MesosAgentPool(stack, "Outside", { masters, size: 3 });
  const team = new Construct(stack, "Team");
  new mesos.MachineDefaults(team, "Defaults", { backup: { includeAgents: false }, tags: { team: "data" } });
  new mesos.MesosAgentPool(team, "Own", { masters, instanceType: "c6i.large", flags: { containerizers: ["mesos"] } });
  const output = Synthesized.of(stack);
  const machines = mesos.SynthesizedCluster.fromStack(stack);

  test("give a hardened cluster in three zones, with Traefik 2.11 behind a load balancer", () => {
    const master = machines.machine("prod-master-3");
    expect(master.fqdn).toBe("prod-master-3.prod.mesos.internal");
    expect(master.file("/etc/mesos-master/quorum").content).toBe("2\n");
    expect(master.text).toContain("LIBPROCESS_SSL_ENABLED");
    expect(master.text).toMatch(/MARATHON_ENABLE_FEATURES=.*task_killing/);
    expect(machines.machine("prod-traefik-2").downloads.join()).toContain("traefik_v2.11.");
    expect(Object.keys(output.resources("aws_nat_gateway"))).toHaveLength(3);
    expect(machines.edges.filter((edge) => /^\d/.test(edge))).toEqual([
      "10.20.0.0/16 -> Cluster/Traefik/LoadBalancer 80/tcp: clients of the applications",
    ]);
  });

  test("add neither Metronome nor a warning", () => {
    expect(machines.table).not.toContain("Metronome");
    expect(warningIds(stack)).toEqual([]);
  });

  test.each([
    ["Cluster/Agents", "prod-agents-0001"],
    ["Outside", "outside-0001"],
  ])("protect the pool %s", (path, hostname) => {
    expect(resourcesIn(output, "aws_instance", path)).toMatchObject([{ instance_type: "m6i.large" }]);
    expect(resourcesIn(output, "aws_dlm_lifecycle_policy", path)).toHaveLength(1);
    expect(JSON.stringify(resourcesIn(output, "null_resource", path))).toContain("local-exec");

    const agent = machines.machine(hostname);
    expect(agent.packages.join()).toMatch(/docker\.io/);
    expect(agent.packages.join()).toMatch(/telegraf/);
    expect(agent.text).toMatch(/attributes\/zone/);
  });

  test("yield to a team's own defaults and options", () => {
    expect(resourcesIn(output, "aws_instance", "Team")).toMatchObject([{ instance_type: "c6i.large", tags: { team: "data" } }]);
    expect(resourcesIn(output, "aws_dlm_lifecycle_policy", "Team")).toEqual([]);
    expect(JSON.stringify(resourcesIn(output, "null_resource", "Team"))).toContain("local-exec");
    expect(machines.machine("own-0001").packages.join()).not.toContain("docker");
  });
});

test.each(["alarmActions", "okActions"])("names %s if its topic is in a different region", (property) => {
  const arn = "arn:aws:sns:us-east-1:123456789012:pager";
  const { stack } = newCluster({
    trial: true,
    alarmActions: undefined,
    metrics: { alarms: { alarmActions: [PAGER], [property]: [arn] } },
  });

  expect(() => stack.runAllValidations()).toThrow(
    `${property} must have only ARNs in the alarms' region eu-west-1, got "${arn}"`,
  );
});

test("a trial with an application and a job costs less than 250 dollars, and has alarms for both", () => {
  const { stack, cluster } = newCluster({ trial: true });
  cluster.addApplication("Shop", { image: "shop:1", port: 8080, healthCheckPath: "/" });
  cluster.addJob("DailyReport", { image: "report:1", schedule: { cron: "0 3 * * *" } });

  expect(warningIds(stack)).toEqual([]);
  expect(estimate([asCommandsRead(stack)]).most).toBeLessThan(250);
  expect(mesos.SynthesizedCluster.fromStack(stack).settings["Cluster/DailyReport"]).toMatch(
    /image: report:1\nid: daily-report\nmem: 512\nnetworks:\n {2}- mode: container\/bridge/,
  );

  const alarms = resourcesIn(Synthesized.of(stack), "aws_cloudwatch_metric_alarm", "Cluster/Metrics");
  expect(new Set(alarms.flatMap((alarm) => alarm.alarm_actions ?? []))).toEqual(new Set([PAGER]));
  expect(JSON.stringify(alarms)).toMatch(/application/i);
  expect(JSON.stringify(alarms)).toMatch(/job/i);
});

test.each<[Partial<mesos.MesosClusterProps>, boolean]>([
  [{ trial: true }, false],
  [{ trial: true, traefik: { size: 2 } }, true],
  [{}, true],
])("with %j, plans check the zones of Traefik: %s", (props, isChecked) => {
  const json = JSON.stringify(Synthesized.of(newCluster(props).stack).json);

  expect(json.includes("[ack: traefik-in-one-zone]")).toBe(isChecked);
  expect(json).toContain("[ack: quorum-in-one-zone]");
});

test("each part takes its own options, and keeps the other defaults", () => {
  const { stack } = newCluster({
    nodes: { size: 5 },
    zooKeeper: { clientPort: 2182 },
    masters: { flags: { offerTimeout: mesos.Duration.minutes(5) }, agentDefaults: { instanceType: "c6i.xlarge" } },
    agents: { attributes: { disk: "ssd" } },
    marathon: { size: 1, options: { enableFeatures: ["gpu_resources"] } },
    metronome: {},
    traefik: { httpPort: 8000 },
    alarmActions: undefined,
    metrics: { destinations: [mesos.MetricsDestination.graphite({ host: "10.30.0.9" })] },
  });
  const machines = mesos.SynthesizedCluster.fromStack(stack);

  const master = machines.machine("prod-master-5");
  expect(master.file("/etc/mesos-master/offer_timeout").content).toBe("5mins\n");
  expect(master.text).toContain("clientPort=2182");
  expect(Object.keys(master.services).join()).toContain("metronome");
  expect(machines.machine("prod-marathon-1").text).toContain("task_killing,gpu_resources");
  expect(machines.machine("prod-agents-0003").text).toMatch(/attributes\/disk[^]*attributes\/zone/);
  expect(machines.edges.join()).toContain("LoadBalancer 8000/tcp");
  expect(machines.text).toContain("c6i.xlarge");
  expect(machines.text).not.toContain("aws_cloudwatch_metric_alarm");
});

describe("in a company's stack", () => {
  test("the company's defaults win, and backups still include the agents", () => {
    const stack = newStack();
    const access = mesos.MachineAccess.ssh({ strictHostKeyChecking: false });
    const retention = mesos.Duration.days(30);
    new mesos.MachineDefaults(stack, "Company", { access, backup: { retention }, tags: { owner: "it" } });
    const { cluster } = newCluster({ trial: true, machineDefaults: { tags: { stage: "prod" } } }, stack);

    expect(mesos.MachineDefaults.of(cluster)).toEqual({
      access,
      backup: { retention },
      tags: { owner: "it", stage: "prod" },
    });
    expect(Object.keys(Synthesized.of(stack).resources("aws_dlm_lifecycle_policy"))).toContainEqual(
      expect.stringContaining("/Agents/"),
    );
  });

  test("ignoreDefaults turns the backups off", () => {
    const { stack } = newCluster({ trial: true, machineDefaults: { ignoreDefaults: [mesos.DefaultSetting.BACKUP] } });
    expect(Synthesized.of(stack).resources("aws_dlm_lifecycle_policy")).toEqual({});
  });

  test("two clusters share a network, and nothing can connect to either", () => {
    const stack = newStack();
    const network = newNetwork(stack);
    for (const name of ["prod", "staging"]) {
      newCluster({ name, network, trial: true }, stack, name).cluster.addApplication("Worker", { image: "worker:1" });
    }

    expect(warningIds(stack)).toEqual([]);
    const { edges } = mesos.SynthesizedCluster.fromStack(stack);
    expect(edges.filter((edge) => /^\d|^prod.*-> staging|^staging.*-> prod/.test(edge))).toEqual([]);
  });

  test("two clusters cannot have the same name, which would give them the same passwords", () => {
    const { stack } = newCluster({ trial: true });
    expect(() => newCluster({ trial: true }, stack, "Second")).toThrow(/name must differ from that of test\/Cluster/);
  });
});

describe("the default zones", () => {
  function zonesIn(region: (stack: TerraformStack) => string | undefined) {
    const stack = new TerraformStack(Testing.app(), "test");
    new AwsProvider(stack, "other", { region: "eu-north-1", alias: "other" });
    new AwsProvider(stack, "aws", { region: region(stack) });
    return newCluster({ trial: true }, stack).cluster.network.availabilityZones;
  }

  test("skip a zone that accounts lack", () => {
    expect(zonesIn(() => "ap-northeast-1")).toEqual(["ap-northeast-1a", "ap-northeast-1c", "ap-northeast-1d"]);
  });

  test.each([
    ["no region", () => undefined],
    ["a variable", (stack: TerraformStack) => new TerraformVariable(stack, "region", {}).stringValue],
    ["a region with two zones", () => "us-west-1"],
  ])("do not exist for %s", (_, region) => {
    expect(() => zonesIn(region)).toThrow("[test/Cluster] availabilityZones is required");
  });
});

test.each<[Partial<mesos.MesosClusterProps>, string]>([
  [{ name: "My Cluster" }, "name must be up to 24 lowercase letters"],
  [{ network: newNetwork(newStack()), cidrBlock: "10.0.0.0/16" }, "network and cidrBlock cannot be combined"],
  [{ metrics: { alarms: { alarmActions: [PAGER] } } }, "alarmActions and metrics.alarms.alarmActions cannot be combined"],
])("refuses properties that cannot work (%#)", (props, message) => {
  expect(() => newCluster(props)).toThrow(`[test/Cluster] ${message}`);
});

test("uses only the public API of its parts", () => {
  const folder = join(__dirname, "../../lib/cluster");
  const source = readdirSync(folder)
    .map((name) => readFileSync(join(folder, name), "utf8"))
    .join("\n");

  // The index of a folder exports its public names. Folders without public constructs are no parts.
  expect(source.match(/from "\.\.\/(?!(contracts|core|migrations|properties|settings|terraform)\/)[\w-]+\/.*/g)).toEqual([
    // These pure functions decide whether an image gets PORT and HOST.
    'from "../marathon/applications/application-kind";',
    'from "../marathon/applications/short-forms";',
    // This is no part. Its public API is fromClusterAttributes(), which also works with a MesosTeam outside of a MesosCluster.
    'from "../teams/releases/team-releases";',
    // These tell the masters the cluster's name, and Traefik whether its network belongs to somebody else.
    'from "../mesos/masters/cluster-prefix";',
    'from "../traefik/network/default-clients";',
  ]);
  expect(source.match(/\._\w+/g)).toBeNull();
});
