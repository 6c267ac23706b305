import {
  ClusterSecurity,
  DefaultSetting,
  MachineDefaults,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosMetrics,
  MetricsDestination,
  NodeGroup,
  NodePool,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../lib";
import { SynthesizedMachine } from "../../../lib/testing";
import { deniedCalls } from "../../iam/deploy-policy";
import { newNetwork, newStack } from "../../support/cluster";
import { describeWithAws } from "../../support/embedded-aws";
import { AppliedResource } from "../../support/plan/plan";
import { appliedResources } from "./applied-stack";

/** A cluster with metrics in CloudWatch and two Traefiks: on a pool behind a load balancer, and on named machines that masters resolve. */
function stackWithServices() {
  const stack = newStack();
  new MachineDefaults(stack, "Defaults", { ignoreDefaults: [DefaultSetting.ACCESS] });
  const network = newNetwork(stack, { cidrBlock: "10.20.0.0/20", availabilityZones: ["eu-west-1a", "eu-west-1b"] });
  const nodes = new NodeGroup(stack, "Nodes", { network, size: 3, hostnamePrefix: "master" });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  new MesosAgentPool(stack, "Agents", { masters, size: 2 });
  new MesosMetrics(stack, "Metrics", {
    masters,
    destinations: [MetricsDestination.cloudWatch({ metrics: ["slave/cpus_used"] })],
    alarms: { alarmActions: ["arn:aws:sns:eu-west-1:123456789012:operators"] },
  });

  const marathon = MarathonService.fromMarathonServiceAttributes(stack, "Marathon", {
    masters,
    hosts: nodes.fqdns,
    securityGroupId: masters.connections.securityGroupId,
  });
  const pool = new NodePool(stack, "Pool", { network, size: 2, hostnamePrefix: "edge" });
  new TraefikDiscovery(stack, "Balanced", { marathon, domain: "balanced", nodes: pool, loadBalancer: true });
  new TraefikDiscovery(stack, "Plain", { marathon, domain: "marathon", size: 2, hostnamePrefix: "plain" }).resolveOn(nodes);
  return stack;
}

describeWithAws("an applied stack with metrics and Traefik", (aws) => {
  let resources: AppliedResource[];
  let machines: { readonly machine: SynthesizedMachine; readonly privateIp: string }[];

  beforeAll(async () => {
    resources = await appliedResources(stackWithServices(), aws());
    machines = aws()
      .machines()
      .map(({ userData, privateIp }) => ({ machine: SynthesizedMachine.fromUserData(userData, privateIp), privateIp }));
  });

  const valuesOf = (type: string) => resources.filter((resource) => resource.type === type).map(({ values }) => values);

  test("has alarms, and masters and agents know their region", () => {
    const alarms = valuesOf("aws_cloudwatch_metric_alarm").filter(({ namespace }) => namespace === "Mesos");
    const [{ cluster }] = alarms.map(({ dimensions }) => dimensions as Record<string, string>);
    const unique = cluster.replace("test/Masters", "");
    expect(unique).toMatch(/^ vpc-\w+ 10\.20\.\d+\.\d+$/);
    expect(alarms.map(({ alarm_name, threshold }) => `${alarm_name} ${threshold}`.replace(unique, "")).sort()).toEqual([
      "test-Metrics-agents-lost 2",
      "test-Metrics-disk-full 85",
      "test-Metrics-leader-cannot-write 0",
      "test-Metrics-leader-not-recovered 1",
      "test-Metrics-no-elected-master 1",
      "test-Metrics-no-leader 1",
      "test-Metrics-zookeeper-members 2",
    ]);
    const monitored = machines.filter(({ machine }) => /^(master|agent)/.test(machine.name));
    expect(monitored).toHaveLength(5);
    monitored.forEach(({ machine }) => {
      const agentOrMaster = machine.name.startsWith("agent") ? "agent" : "master";
      expect(machine.file("/etc/telegraf/telegraf.d/outputs.conf").content).toContain('region = "eu-west-1"\n');
      expect(machine.file(`/etc/telegraf/telegraf.d/mesos-${agentOrMaster}.conf`).content).toContain(`cluster = "${cluster}"`);
    });
  });

  test("gives each agent its zone", () => {
    const zoneOf = (name: string) =>
      machines.find(({ machine }) => machine.name === name)?.machine.file("/etc/mesos-agent/attributes/zone").content;
    expect(["agents-0001", "agents-0002"].map(zoneOf)).toEqual(["eu-west-1a\n", "eu-west-1b\n"]);
  });

  test("disables Amazon's autodefined reverse zones", () => {
    expect(valuesOf("aws_route53_resolver_config")).toEqual([expect.objectContaining({ autodefined_reverse_flag: "DISABLE" })]);
  });

  test("resolves Traefik to its machines' addresses or to a load balancer", () => {
    const addresses = (prefix: string) =>
      machines
        .filter(({ machine }) => machine.name.startsWith(prefix))
        .map(({ privateIp }) => privateIp)
        .sort();
    const records = Object.fromEntries(valuesOf("aws_route53_record").map(({ name, ...values }) => [name, values]));
    expect([...(records["*.marathon"].records as string[])].sort()).toEqual(addresses("plain"));
    expect(records["*.balanced"].alias).toEqual([expect.objectContaining({ name: valuesOf("aws_lb")[0].dns_name })]);
    expect(
      valuesOf("aws_lb_target_group_attachment")
        .map(({ target_id: id }) => id)
        .sort(),
    ).toEqual(addresses("edge"));
    const master = machines.find(({ machine }) => machine.name === "master-1")?.machine;
    const answers = master?.file("/etc/traefik-dnsmasq/domains/marathon.conf").content ?? "";
    expect([...answers.matchAll(/^address=\/marathon\/(.+)$/gm)].map(([, address]) => address).sort()).toEqual(
      addresses("plain"),
    );
  });

  test("has made only calls that the manual's policy allows", async () => {
    expect(await deniedCalls(aws())).toEqual([]);
  });
});
