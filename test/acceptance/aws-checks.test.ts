/** The checks that never run in the emulator. Their answers here follow AWS's API reference, and none was recorded. */
import { readFileSync } from "fs";
import { join } from "path";
import { poolSizeMath, ruleWithoutTarget, statusCheckMath } from "../../scripts/acceptance-app/checks/alarms";
import { hourlyBackups, scheduledBackup } from "../../scripts/acceptance-app/checks/backups";
import { Unanswered } from "../../scripts/acceptance-app/checks/check";
import { schedule, spotNotice, targetTracking } from "../../scripts/acceptance-app/checks/pools";
import { failedLaunch, hooks, refreshOrder } from "../../scripts/acceptance-app/checks/renewal";
import { role } from "../../scripts/acceptance-app/checks/role";
import { ACCOUNT, fakeContext, OWN_TAGS, RUN } from "./fake-context";

const at = (minute: number) => new Date(minute * 60_000).toISOString();

function activity(verb: string, start: number, end: number, StatusCode = "Successful") {
  return { Description: `${verb} EC2 instance: i-0a`, StartTime: at(start), EndTime: at(end), StatusCode, StatusMessage: "why" };
}

/** A group whose machines in service change with each reading, until the last list. */
function group(pool: string, readings: string[][], Activities: object[] = []) {
  const describe = () => {
    const ids = readings.length > 1 ? (readings.shift() as string[]) : readings[0];
    const Instances = ids.map((InstanceId) => ({ InstanceId, LifecycleState: "InService" }));
    return {
      AutoScalingGroups: [
        { AutoScalingGroupName: `${RUN}-${pool}.domain`, Tags: OWN_TAGS, DesiredCapacity: ids.length, Instances },
      ],
    };
  };
  return { "autoscaling describe-auto-scaling-groups": describe, "autoscaling describe-scaling-activities": { Activities } };
}

function metrics(series: Record<string, number[]>) {
  const results = Object.entries(series).map(([Id, Values]) => ({ Id, Values, Timestamps: Values.map((_, index) => at(index)) }));
  const aws = {
    "cloudwatch describe-alarms": { MetricAlarms: [{}, { Metrics: results }] },
    "cloudwatch get-metric-data": { MetricDataResults: results },
    "events put-rule": {},
  };
  return fakeContext({ aws, machines: { named: async () => [{ id: "i-0a" }], run: async () => "" } });
}

/** A renewal whose last launch lasts from minute 20 to 25. */
function renewalWithTermination(start: number, end: number) {
  const earlier = [
    activity("Launching", 20, 25),
    activity("Terminating", 15, 17),
    activity("Launching", 10, 15),
    activity("Launching", 0, 5),
  ];
  const aws = group("workers", [[]], [activity("Terminating", start, end), ...earlier]);
  return fakeContext({ aws: { ...aws, "autoscaling describe-lifecycle-hooks": { LifecycleHooks: [{}, {}] } } });
}

test("refresh-order fails if an old machine is terminated while its successor boots", async () => {
  await expect(refreshOrder.run(renewalWithTermination(25, 27))).resolves.toContain("in service before");
  await expect(refreshOrder.run(renewalWithTermination(20, 22))).rejects.toThrow("before its successor");
});

test("hooks does not pass if a termination may have waited for its timeout", async () => {
  await expect(hooks.run(renewalWithTermination(25, 27))).resolves.toContain("120 seconds");
  await expect(hooks.run(renewalWithTermination(25, 31))).rejects.toBeInstanceOf(Unanswered);
});

test("failed-launch needs the reason and the old machines", async () => {
  const run = (output: string, after: string[]) => {
    const aws = {
      ...group("workers", [["a", "b"], after], [activity("Launching", 0, 1, "Cancelled")]),
      "autoscaling describe-instance-refreshes": { InstanceRefreshes: [{ Status: "Cancelled" }] },
    };
    return failedLaunch.run(fakeContext({ aws, project: { attemptDeployment: async () => ({ status: 1, output }) } }));
  };
  await expect(run("i-0a cannot join the cluster", ["a", "b"])).resolves.toContain("kept the old machines");
  await expect(run("i-0a cannot join the cluster", ["a"])).rejects.toThrow("has terminated b");
  await expect(run("made no progress", ["a", "b"])).rejects.toThrow("console");
});

test("target-tracking fails if a full pool keeps its size", async () => {
  const run = (after: string[]) => targetTracking.run(fakeContext({ aws: group("spot", [["a", "b"], after]) }));
  await expect(run(["a", "b", "c"])).resolves.toContain("grew");
  await expect(run(["a", "b"])).rejects.toThrow("to grow");
});

test("spot-notice interrupts only one spot instance, and waits for its replacement", async () => {
  const createTemplate = jest.fn().mockReturnValue({ experimentTemplate: { id: "EXT1" } });
  const machines = { named: async () => [{ id: "a" }, { id: "b", isSpot: true }], run: jest.fn(async () => "InService") };
  const aws = {
    "autoscaling suspend-processes": {},
    "autoscaling resume-processes": {},
    "iam create-role": { Role: {} },
    "iam put-role-policy": {},
    "fis create-experiment-template": createTemplate,
    "fis start-experiment": {},
  };
  const run = (after: string[]) =>
    spotNotice.run(fakeContext({ machines, aws: { ...aws, ...group("spot", [["a", "b"], after]) } }));
  await expect(run(["a", "c"])).resolves.toContain("recovered");
  await expect(run(["a"])).rejects.toThrow("a replacement of b");
  machines.run.mockResolvedValue("Terminated");
  await expect(run(["a", "c"])).rejects.toBeInstanceOf(Unanswered);
  const resourceArns = [`arn:aws:ec2:eu-west-1:${ACCOUNT}:instance/b`];
  expect(createTemplate.mock.calls[0][0]).toMatchObject({ targets: { machine: { resourceArns } } });
});

test("schedule fails if the pool wakes at the wrong time, or stays awake", async () => {
  const project = { settings: { wakeTime: Date.parse(at(10)) } };
  const run = (start: number, last: string[]) =>
    schedule.run(fakeContext({ project, aws: group("batch", [last], [activity("Launching", start, 20)]) }));
  await expect(run(11, [])).resolves.toContain("60 seconds");
  await expect(run(2, [])).rejects.toThrow("woke -480 seconds");
  await expect(run(11, ["a"])).rejects.toThrow("shrink to zero");
});

test("the checks of alarms fail for wrong values, and without values", async () => {
  await expect(statusCheckMath.run(metrics({ any: [0, 1], machine0: [0, 1], machine1: [0, 0] }))).resolves.toContain("2 minutes");
  await expect(statusCheckMath.run(metrics({ any: [0], machine0: [1] }))).rejects.toThrow("worst machine");
  await expect(statusCheckMath.run(metrics({ any: [], machine0: [0] }))).rejects.toThrow("timed out");
  await expect(statusCheckMath.run(metrics({ any: [0], machine0: [0] }))).rejects.toThrow("the same values");
  const waking = { serving: [0, 0, 1], desired: [0, 1, 1] };
  await expect(poolSizeMath.run(metrics({ ...waking, lacking: [0, 1, 0] }))).resolves.toContain("waking");
  await expect(poolSizeMath.run(metrics({ ...waking, lacking: [1, 1, 0] }))).rejects.toThrow("wrong value");
  await expect(poolSizeMath.run(metrics({ ...waking, lacking: [0] }))).rejects.toThrow("has not noticed");
  await expect(ruleWithoutTarget.run(metrics({ matches: [2] }))).resolves.toContain("counts");
  await expect(ruleWithoutTarget.run(metrics({ matches: [] }))).rejects.toThrow("timed out");
});

/** The policies of the voters and the agents, whose IDs are those of their constructs. */
function backupPolicies(ageInHours: number, Interval = 1) {
  const policyOf = (PolicyId: string) => ({
    PolicyId,
    Description: `Data volumes of ${RUN} Cluster ${PolicyId}`,
    State: "ENABLED",
    Tags: OWN_TAGS,
    DateModified: new Date(Date.now() - ageInHours * 3600_000),
    PolicyDetails: { Schedules: [{ CreateRule: { Interval } }] },
  });
  return {
    "dlm get-lifecycle-policies": { Policies: ["Agents", "Nodes"].map(policyOf) },
    "dlm get-lifecycle-policy": ({ PolicyId }: { PolicyId: string }) => ({ Policy: policyOf(PolicyId) }),
  };
}

test("hourly-backups fails if a policy has stayed daily", async () => {
  const run = (interval: number) => hourlyBackups.run(fakeContext({ aws: backupPolicies(0, interval) }));
  await expect(run(1)).resolves.toContain("to hourly");
  await expect(run(24)).rejects.toThrow("not hourly");
});

test("scheduled-backup counts only each policy's snapshots, and fails only when they are overdue", async () => {
  const run = (hours: number, volumesByPolicy: Record<string, string>, runTag = RUN) => {
    const Snapshots = Object.entries(volumesByPolicy).flatMap(([policy, volumes]) =>
      [...volumes].map((Name) => ({
        State: "completed",
        Tags: { Name, [OWN_TAGS[0].Key]: runTag, "aws:dlm:lifecycle-policy-id": policy },
      })),
    );
    return scheduledBackup.run(fakeContext({ aws: { ...backupPolicies(hours), "ec2 describe-snapshots": { Snapshots } } }));
  };
  await expect(run(1, { Nodes: "abcdef", Agents: "ghi" })).resolves.toContain("all volumes");
  await expect(run(1, { other: "abcdef" })).rejects.toBeInstanceOf(Unanswered);
  await expect(run(1, { Nodes: "abcdef" }, "")).rejects.toThrow("has not copied");
  await expect(run(3, { other: "abcdef" })).rejects.toThrow("0 of 6 volumes");
  await expect(run(3, { Nodes: "abcdef", Agents: "gh" })).rejects.toThrow("2 of 3 volumes");
});

test("role accepts only the manual's two policies", async () => {
  const read = (name: string) => JSON.parse(readFileSync(join(__dirname, `../../docs/${name}-policy.json`), "utf8"));
  const run = (PolicyNames: string[], attached: string) => {
    const aws = {
      "sts assume-role": {},
      "iam list-role-policies": { PolicyNames },
      "iam get-role-policy": ({ PolicyName }: { PolicyName: string }) => ({ PolicyDocument: read(PolicyName) }),
      "iam list-attached-role-policies": { AttachedPolicies: [{}] },
      "iam get-policy": { Policy: {} },
      "iam get-policy-version": { PolicyVersion: { Document: read(attached) } },
    };
    return role.run(fakeContext({ aws, options: { role: `arn:aws:iam::${ACCOUNT}:role/test` } }));
  };
  await expect(run(["acceptance"], "deploy")).resolves.toContain("only the manual's policies");
  await expect(run([], "deploy")).rejects.toThrow("lacks the current docs/acceptance-policy.json");
  await expect(run(["acceptance", "deploy"], "pipeline/review")).rejects.toThrow("besides the manual's");
  await expect(role.run(fakeContext({}))).rejects.toBeInstanceOf(Unanswered);
});
