import { TerraformStack, TerraformVariable, Testing } from "cdktf";
import {
  AgentScaling,
  ClusterNetwork,
  ClusterSecurity,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosMetrics,
  MetricsAlarms,
  MetricsDestination,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../lib";
import { newNetwork, newStack, Synthesized } from "../support/cluster";

const TOPIC = "arn:aws:sns:eu-west-1:123456789012:on-call";
const FUNCTION = "arn:aws:lambda:eu-west-1:123456789012:function:page";

function newMasters(stack = newStack()): MesosMasters {
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 3 });
  return new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
    security: ClusterSecurity.open(),
  });
}

function watch(masters: MesosMasters, alarms: MetricsAlarms, stack = TerraformStack.of(masters)): void {
  new MesosMetrics(stack, "Metrics", { masters, destinations: [MetricsDestination.cloudWatch()], alarms });
}

/** The alarms about machines, by their kind and their first machine or their pool. */
function alarmsOf(stack: Synthesized): Record<string, Record<string, unknown>> {
  const entries = Object.values(stack.resources("aws_cloudwatch_metric_alarm")).flatMap((alarm) => {
    const name = String(alarm.alarm_name).replace(/ \$\{.*?\}/g, "");
    const [, key] =
      /Metrics-((?:relayed )?(?:scheduled-event|status-check-failed|pool-too-small|machines-of\S+) [\w-]+)/.exec(name) ?? [];
    return key === undefined ? [] : [[key, alarm] as const];
  });
  return Object.fromEntries(entries);
}

test("watches all fixed machines of the cluster, also later ones, with few resources and any kind of action", () => {
  const masters = newMasters();
  const stack = TerraformStack.of(masters);
  watch(masters, { alarmActions: [TOPIC, FUNCTION], okActions: [TOPIC] });
  new MesosAgentPool(stack, "Agents", { masters, size: 1000 });
  const nodes = new NodeGroup(stack, "Own", { network: masters.network as ClusterNetwork, size: 1 });
  new MarathonService(stack, "Marathon", { masters, nodes });
  const synthesized = Synthesized.of(stack);
  const alarms = alarmsOf(synthesized);
  expect(Object.fromEntries(Object.entries(alarms).map(([key, { count }]) => [key, count]))).toEqual({
    "scheduled-event nodes-1": 1,
    "scheduled-event agents-0001": 13,
    "scheduled-event own-1": 1,
    "status-check-failed nodes-1": 1,
    "status-check-failed agents-0001": 100,
    "status-check-failed own-1": 1,
  });
  expect(alarms["status-check-failed nodes-1"]).toMatchObject({ alarm_actions: [TOPIC, FUNCTION], ok_actions: [TOPIC] });
  expect(alarms["scheduled-event nodes-1"]).toMatchObject({ alarm_actions: [TOPIC, FUNCTION], ok_actions: [] });
  // `replace` applies these for its new instances.
  expect(JSON.stringify(synthesized.json.locals).match(/"aws_cloudwatch_(event_rule|metric_alarm)\./g)).toHaveLength(6);
});

test("watches a pool with scaling by its group, and its size only if `min` does not describe it", () => {
  const masters = newMasters();
  const stack = TerraformStack.of(masters);
  new MesosAgentPool(stack, "Web", { masters, scaling: AgentScaling.between(3, 9) });
  new MesosAgentPool(stack, "Batch", { masters, scaling: AgentScaling.between(0, 9) });
  watch(masters, { alarmActions: [TOPIC] });
  const synthesized = Synthesized.of(stack);
  const ofPools = Object.entries(alarmsOf(synthesized)).filter(([key]) => !key.endsWith("nodes-1"));
  expect(ofPools.map(([key, alarm]) => `${key}: ${alarm.treat_missing_data}`).sort()).toEqual([
    "pool-too-small batch: notBreaching",
    "status-check-failed batch: notBreaching",
    "status-check-failed web: notBreaching",
  ]);
  const { enabled_metrics: enabled } = synthesized.resource("aws_autoscaling_group", "Batch/Nodes/group");
  expect(JSON.stringify(alarmsOf(synthesized)["pool-too-small batch"].metric_query).match(/(?<=")Group\w+/g)).toEqual(enabled);
});

test("without actions, watches only a pool that must wake, and expects no agent from it", () => {
  const masters = newMasters();
  const stack = TerraformStack.of(masters);
  new MesosAgentPool(stack, "Batch", { masters, scaling: AgentScaling.between(0, 9) });
  watch(masters, {});
  const synthesized = Synthesized.of(stack);
  expect(Object.keys(alarmsOf(synthesized))).toEqual(["pool-too-small batch"]);
  expect(synthesized.resource("aws_cloudwatch_metric_alarm", "Metrics/agents-lost").threshold).toBe(0);
});

test.each([
  ["literal actions", false, ["scheduled-event nodes-1", "status-check-failed nodes-1"], []],
  [
    "references",
    true,
    ["relayed scheduled-event nodes-1", "relayed status-check-failed nodes-1"],
    ["machines-of-other-stacks nodes-1"],
  ],
])("with %s in a different stack, the machines' stack does not depend on it", (_, isReference, ofMachines, ofMetrics) => {
  const app = Testing.app();
  const [first, second] = ["cluster", "metrics"].map((id) => newStack(id, app));
  const topic = isReference ? new TerraformVariable(second, "topic", {}).stringValue : TOPIC;
  watch(newMasters(first), { alarmActions: [topic], expectedAgents: 1 }, second);
  app.synth();
  expect({ first: first.dependencies.length, second: second.dependencies.length }).toEqual({ first: 0, second: 1 });
  const [machines, metrics] = [first, second].map((stack) => alarmsOf(Synthesized.of(stack)));
  expect([Object.keys(machines).sort(), Object.keys(metrics)]).toEqual([ofMachines, ofMetrics]);
  expect(machines[ofMachines[0]].alarm_actions).toEqual(isReference ? [] : [TOPIC]);
  const patterns = Object.values(Synthesized.of(second).resources("aws_cloudwatch_event_rule")).map((rule) => rule.event_pattern);
  expect(patterns).toEqual(ofMetrics.map(() => expect.stringContaining('"prefix":"metrics-Metrics-relayed ${')));
});
