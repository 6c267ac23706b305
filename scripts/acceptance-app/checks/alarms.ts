/** What the library's alarms assume about EventBridge and CloudWatch. */
import { Context } from "../context";
import { CLIENT } from "../platform/settings";
import { Check, ensure } from "./check";
import { schedule } from "./pools";
import { deployment } from "./setup";

interface Query {
  readonly Id: string;
  readonly Expression?: string;
  readonly MetricStat?: { readonly Metric: object; readonly Stat: string };
}

/** The values of all queries in one minute, by ID. */
type Minute = Record<string, number>;

const NO_METRICS = "its services publish no metrics";

export const alarmPrefix = (run: string, kind: string): string => `${run}-Cluster-Metrics-${kind} `;

/** Lets CloudWatch evaluate queries for the last three hours. Returns the minutes in which all of them have a value. */
async function evaluate({ account }: Context, queries: readonly Query[]): Promise<Minute[]> {
  const input = {
    StartTime: new Date(Date.now() - 3 * 3600_000).toISOString(),
    EndTime: new Date().toISOString(),
    MetricDataQueries: queries.map(({ Id, Expression, MetricStat }) => ({
      Id,
      Expression,
      MetricStat: MetricStat && { ...MetricStat, Period: 60 },
    })),
  };
  type Series = { Id: string; Timestamps: string[]; Values: number[] };
  const minutes: Record<string, Minute> = {};
  for (const { Id, Timestamps, Values } of await account.list<Series>("cloudwatch get-metric-data", "MetricDataResults", input)) {
    Timestamps.forEach((time, index) => (minutes[time] = { ...minutes[time], [Id]: Values[index] }));
  }
  return Object.values(minutes).filter((minute) => Object.keys(minute).length === queries.length);
}

/**
 * Evaluates the deployed alarm of a kind that has the most metrics.
 *
 * @param otherMetric replaces the name of each metric
 */
async function evaluateAlarm(context: Context, kind: string, otherMetric?: string): Promise<Minute[]> {
  const input = { AlarmNamePrefix: alarmPrefix(context.options.run, kind) };
  const alarms = await context.account.list<{ Metrics?: Query[] }>("cloudwatch describe-alarms", "MetricAlarms", input);
  const [queries = []] = alarms.map(({ Metrics = [] }) => Metrics).sort((a, b) => b.length - a.length);
  ensure(queries.length > 0, `no alarm ${kind} has metric math`);
  if (otherMetric !== undefined) {
    queries.forEach(({ MetricStat }) => Object.assign(MetricStat?.Metric ?? {}, { MetricName: otherMetric }));
  }
  return context.shell.waitFor(`values of the alarm ${kind}`, 10, async () => {
    const minutes = await evaluate(context, queries);
    return minutes.length > 0 && minutes;
  });
}

export const statusCheckMath: Check = {
  name: "status-check-alarm",
  needs: deployment,
  emulatorLacks: NO_METRICS,
  async run(context) {
    await evaluateAlarm(context, "status-check-failed");
    // Healthy machines all report 0, for which any formula is right. Their processor loads differ.
    const minutes = await evaluateAlarm(context, "status-check-failed", "CPUUtilization");
    const hasDifferences = minutes.some((minute) => new Set(Object.values(minute)).size > 1);
    ensure(hasDifferences, "all machines of the alarm status-check-failed have the same values", minutes);
    const wrong = minutes.filter(({ any, ...machines }) => Math.abs(any - Math.max(...Object.values(machines))) > 1e-6);
    ensure(wrong.length === 0, "the alarm status-check-failed does not follow its worst machine", wrong);
    return `status-check-failed has data, and its formula chose the worst machine in all ${minutes.length} minutes`;
  },
};

export const poolSizeMath: Check = {
  name: "pool-size-alarm",
  needs: schedule,
  emulatorLacks: NO_METRICS,
  async run(context) {
    const minutes = await evaluateAlarm(context, "pool-too-small");
    // The pool's minimum is 0, so it lacks a machine only while it wakes.
    const wrong = minutes.filter(({ lacking, serving, desired }) => lacking !== Number(serving === 0 && desired > 0));
    ensure(wrong.length === 0, "the alarm pool-too-small has a wrong value", wrong);
    const values = new Set(minutes.map(({ lacking }) => lacking));
    ensure(values.size === 2, "the alarm pool-too-small has not noticed the waking pool", minutes);
    return "pool-too-small counted a missing machine only while the pool was waking";
  },
};

export const ruleWithoutTarget: Check = {
  name: "event-count",
  needs: deployment,
  emulatorLacks: NO_METRICS,
  async run(context) {
    const { account, machines, shell } = context;
    const [client] = await machines.named(CLIENT);
    const Name = `mesos-alarm-${account.run}-probe`;
    // Nobody can send an event of AWS Health, so this rule matches the scripts on one of the run's machines.
    const EventPattern = JSON.stringify({ source: ["aws.ssm"], detail: { "instance-id": [client.id] } });
    await account.call("events put-rule", { Name, EventPattern, Tags: account.tags });
    const Metric = { Namespace: "AWS/Events", MetricName: "MatchedEvents", Dimensions: [{ Name: "RuleName", Value: Name }] };
    await shell.waitFor("the metric MatchedEvents of a rule without a target", 10, async () => {
      await machines.run(client, "true");
      const minutes = await evaluate(context, [{ Id: "matches", MetricStat: { Metric, Stat: "Sum" } }]);
      return minutes.some(({ matches }) => matches > 0);
    });
    return "EventBridge counts the matches of a rule without a target";
  },
};
