import { execFileSync } from "child_process";
import { TerraformStack, Token } from "cdktf";
import {
  AgentScaling,
  AgentScalingOptions,
  AgentSchedule,
  Capacity,
  ClusterSecurity,
  MachineAccess,
  MarathonApplication,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../../lib";
import { program } from "../../../lib/bundler/program";
import { Schedule, schedulesIn, scheduleText } from "../../../lib/contracts/manifests/scaling-group";
import { cronNumbers } from "../../../lib/settings/cron";
import { SynthesizedCluster } from "../../../lib/testing";
import { newNetwork, newStack, Synthesized, warnings } from "../../support/cluster";
import { machines, NEW, OLD, replace, RUNNING } from "./replacement";

const DAY = { cron: "0 7 * * MON-FRI", minCapacity: 2 };
const NIGHT = { cron: "0 20 * * *", maxCapacity: 0 };

const between = (schedules: AgentSchedule[], options: AgentScalingOptions = {}) =>
  AgentScaling.between(0, 50, { schedules, ...options });

function pool(scaling: AgentScaling, props: object = {}) {
  const stack = newStack();
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1, access: MachineAccess.systemsManager() });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Workers", { masters, scaling, ...props });
  return { stack, masters };
}

function warns(stack: TerraformStack, text: string): boolean {
  stack.runAllValidations();
  return warnings(stack).some((warning) => warning.includes(text));
}

describe("the stack", () => {
  test("has an action with both limits for each schedule, and leaves the group's limits to them and to the step", () => {
    const { stack } = pool(between([{ ...DAY, desiredCapacity: 5 }, NIGHT], { timeZone: "Europe/Berlin" }));
    const synthesized = Synthesized.of(stack);
    expect(Object.values(synthesized.resources("aws_autoscaling_schedule"))).toMatchObject([
      { recurrence: "0 7 * * 1-5", time_zone: "Europe/Berlin", min_size: 2, max_size: 50, desired_capacity: 5 },
      { recurrence: "0 20 * * *", time_zone: "Europe/Berlin", min_size: 0, max_size: 0, desired_capacity: -1 },
    ]);
    expect(synthesized.resource("aws_autoscaling_group", "Workers/Nodes/group")).toMatchObject({
      lifecycle: { ignore_changes: ["min_size", "max_size"] },
    });
    expect(synthesized.resource("terraform_data", "Workers/Nodes/replacement").triggers_replace).toMatchObject({
      SCHEDULES: "0 7 * * 1-5: 2 to 50 machines, first 5; 0 20 * * *: 0 to 0 machines",
      TIME_ZONE: "Europe/Berlin",
    });
    expect(SynthesizedCluster.fromStack(stack).machine("workers").resources).toContain(
      "group.schedule in Europe/Berlin: 0 20 * * *: 0 to 0 machines",
    );
  });

  test.each<[string, AgentSchedule[], boolean]>([
    ["no schedule", [], true],
    ["schedules that only set the maximum", [NIGHT, { cron: DAY.cron }], true],
    ["a minimum", [DAY, NIGHT], false],
    ["a desired capacity", [{ cron: DAY.cron, desiredCapacity: 3 }], false],
  ])("with %s, warns whether nothing wakes the pool", (_, schedules, expected) => {
    expect(warns(pool(between(schedules)).stack, "stays empty")).toBe(expected);
  });

  test.each([true, false])("warns about an application only if all its pools can be empty: %s", (isAlone) => {
    const { stack, masters } = pool(between([DAY, NIGHT]));
    new MarathonApplication(stack, "Web", {
      marathon: new MarathonService(stack, "Marathon", { masters }),
      id: "/web",
      cmd: "true",
    });
    if (!isAlone) {
      new MesosAgentPool(stack, "Agents", { masters });
    }
    expect(warns(stack, "/web can run only in test/Workers, so it is down")).toBe(isAlone);
  });
});

test.each<[string, () => unknown, RegExp]>([
  ["six fields", () => between([{ cron: "0 7 ? * MON *" }]), /schedules\[0\].cron must be a literal with five fields/],
  ["a reference", () => between([{ cron: Token.asString({}) }]), /must be a literal/],
  ["an hour of 24", () => between([{ cron: "0 24 * * *" }]), /from 0 to 23.* for the hour/],
  ["the last day", () => between([{ cron: "0 7 L * *" }]), /must not use L/],
  ["a step without a range", () => between([{ cron: "5/10 7 * * *" }]), /a step without a range/],
  ["both days", () => between([{ cron: "0 7 1 * MON" }]), /must not restrict both/],
  ["a day that never comes", () => between([{ cron: "0 7 30-31 2 *" }]), /a day that exists/],
  ["a common minute", () => between([DAY, { cron: "0 */7 13 * *" }]), /schedules\[1\].cron must not run in the same minute as/],
  ["two names of Sunday", () => between([{ cron: "0 7 * * 0" }, { cron: "0 7 * * 6-7" }]), /in the same minute/],
  ["an alias of a zone", () => between([DAY, NIGHT], { timeZone: "US/Eastern" }), /timeZone must be the canonical name/],
  ["an unknown zone", () => between([DAY, NIGHT], { timeZone: "Europe/Bonn" }), /timeZone must be the canonical name/],
  ["a zone without schedules", () => between([], { timeZone: "Europe/Berlin" }), /timeZone requires schedules/],
  ["a maximum above the pool's", () => between([{ ...DAY, maxCapacity: 51 }]), /maxCapacity must be .* from 2 to 50/],
  [
    "a minimum below the pool's",
    () => AgentScaling.between(3, 9, { schedules: [DAY] }),
    /min of 3, got 2; lower the pool's min to 2/,
  ],
  ["a size outside the limits", () => between([{ ...NIGHT, desiredCapacity: 1 }]), /desiredCapacity must be .* from 0 to 0/],
  ["a minimum that never falls", () => between([DAY]), /min would never apply, .*; add a schedule without minCapacity/],
  ["a maximum that never rises", () => between([NIGHT]), /max would never apply/],
  [
    "a maximum below the on-demand base",
    () => pool(between([DAY, NIGHT]), { capacity: Capacity.spot({ instanceTypes: ["m6i.large"], onDemandBase: 1 }) }),
    /schedules\[1\].maxCapacity of scaling must be at least 1/,
  ],
])("rejects %s", (_, create, expected) => {
  expect(create).toThrow(expected);
});

describe("the step", () => {
  const variables = "TIME_ZONE=Etc/UTC SCHEDULES='0 7 * * 1-5: 3 to 50 machines, first 9; 0 20 * * *: 0 to 0 machines'";
  const [NOON, EVENING] = ["2027 03 01 1 12 00", "2027 03 01 1 20 00"];
  const limitsIn = (calls: string[]) => calls.flatMap((call) => /--min-size \d+ --max-size \d+/.exec(call) ?? []);

  test("leaves the pool empty at night, and says that nothing has tried the configuration", () => {
    const { status, stdout, calls } = replace([{ time: EVENING }], "", variables);
    expect({ status, limits: limitsIn(calls) }).toEqual({ status: 0, limits: ["--min-size 0 --max-size 0"] });
    expect(stdout).toContain("g has no agent now, so only its next launch");
  });

  test("wakes a new pool during the day, and waits for its minimum", () => {
    const { status, rounds, calls } = replace(
      [{ time: NOON }, { machines: machines(11, 3, "Pending:Wait", 2) }, { machines: NEW }],
      "",
      variables,
    );
    expect({ status, rounds, limits: limitsIn(calls) }).toEqual({ status: 0, rounds: 2, limits: ["--min-size 3 --max-size 50"] });
    expect(calls.join()).not.toContain("--desired-capacity");
  });

  test("ends if a schedule empties the pool during a replacement", () => {
    const emptied = { time: EVENING, machines: [], refresh: "r-new Successful 100 100 True None" };
    const { status, calls } = replace([{ time: NOON, machines: OLD }, { refresh: RUNNING }, emptied], "", variables);
    expect({ status, last: limitsIn(calls).at(-1) }).toEqual({ status: 0, last: "--min-size 0 --max-size 0" });
  });

  test("sets the on-demand base with the limits of the schedule", () => {
    const { calls } = replace([{ time: NOON, machines: NEW }], "", `${variables} BASE=2 MIN=0 MAX=99`);
    expect(new Set(limitsIn(calls))).toEqual(new Set(["--min-size 3 --max-size 50"]));
  });

  test("changes nothing if this computer lacks the time zone", () => {
    const result = replace([{ time: NOON }], "", `${variables} TIME_ZONE=Europe/Berlin TZDIR=$TMPDIR`);
    expect(result).toMatchObject({ status: 1, changes: [], stderr: expect.stringContaining("install the package tzdata") });
  });

  test("finds the schedule that a search of all minutes finds", () => {
    const crons = ["0 7 * * 1-5", "5-59/20 */6 * * 6-7", "30 22 */10 * *", "1 0 31 1,12 *", "2 23 29 2 *", "3 9 1 3-11/2 *"];
    const times = Array.from({ length: 24 }, (_, index) => Date.UTC(2028, 0, 1, 0, index * 21_977));
    const cases = [crons, crons.slice(2), crons.slice(3)].flatMap((some) =>
      times.map((time) => ({ time, schedules: some.map((cron, index) => ({ cron, min: index, max: 9 })) })),
    );
    const script = cases.map(({ time, schedules }) => {
      const date = new Date(time);
      const [day, clock] = date.toISOString().slice(0, 16).replace(/[-:]/g, " ").split("T");
      return `date() { echo ${day} ${date.getUTCDay()} ${clock}; }; SCHEDULES='${scheduleText({ schedules })}'; scheduled_limits`;
    });
    const input = [program("terraform/scheduled-limits.sh"), ...script].join("\n");
    expect(execFileSync("sh", { input, encoding: "utf8" }).trim().split("\n")).toEqual(
      cases.map(({ time, schedules }) => `${lastOf(schedules, time).min} 9`),
    );
    expect(schedulesIn(scheduleText(cases[0]))).toEqual(cases[0].schedules);
  });
});

function lastOf(schedules: readonly Schedule[], time: number): Schedule {
  const fields = schedules.map(({ cron }) => cronNumbers(cron));
  for (let date = new Date(time); ;) {
    const values = [date.getUTCMinutes(), date.getUTCHours(), date.getUTCDate(), date.getUTCMonth() + 1, date.getUTCDay()];
    const found = fields.findIndex((sets) => sets.every((numbers, index) => numbers.has(values[index])));
    if (found >= 0) {
      return schedules[found];
    }
    // It skips a day on which nothing runs.
    const hasRun = fields.some((sets) => sets.every((numbers, index) => index < 2 || numbers.has(values[index])));
    date = new Date(date.getTime() - 60_000 * (hasRun ? 1 : 60 * values[1] + values[0] + 1));
  }
}
