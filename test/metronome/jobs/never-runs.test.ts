import { MetronomeConstraint, MetronomeJob } from "../../../lib";
import { resolveJob } from "../../../lib/metronome/jobs/job-model";
import { warnings } from "../../support/cluster";
import { job } from "./jobs";

const JOB = { id: "job", cmd: "run" };
const schedule =
  (fields: object, version = "0.6.70") =>
  () =>
    resolveJob("test", { ...JOB, schedule: { id: "once", cron: "0 3 * * *", ...fields } }, version);

test.each([
  ["0 3 1 12 *", "a pause of 366 days"],
  ["0 3 29 2 *", "at least every 248 days"],
  ["0 3 1 1,4 *", "a pause of 275 days"],
  ["0 3 13 * 5", "a pause of 427 days"],
  ["0 3 31W 2 *", "must have a run in the future"],
  ["0 3 LW * *", "must not use LW"],
  ["0 3 * * 5L", "L after a day of the week"],
  ["*/90 * * * *", "steps of at most 60"],
])("rejects the schedule %s", (cron, message) => {
  expect(schedule({ cron })).toThrow(message);
});

test.each(["0 3 1 1,5 *", "0 3 1 */6 *", "0 3 L * *", "0 3 15W * *", "0 3 * * 1#5", "0 3 * * 6-7", "0 3 1-7 * MON"])(
  "accepts the schedule %s",
  (cron) => {
    expect(schedule({ cron })).not.toThrow();
  },
);

test("accepts a yearly schedule that is disabled", () => {
  expect(schedule({ cron: "0 3 1 12 *", enabled: false })).not.toThrow();
});

test("accepts only the time zones of Java", () => {
  ["PST", "EST", "Europe/berlin", "+02:00"].forEach((timezone) =>
    expect(schedule({ timezone })).toThrow("the name of a time zone"),
  );
  ["CET", "US/Pacific", "Asia/Kolkata", "EST5EDT"].forEach((timezone) => expect(schedule({ timezone })).not.toThrow());
  expect(schedule({ timezone: "EST" }, "0.4.5")).not.toThrow();
});

test("rejects jobs that would wait forever", () => {
  expect(() => job({ ...JOB, gpus: 1 })).toThrow("gpus requires options.gpuSchedulingBehavior");
  expect(() => job({ ...JOB, constraints: [MetronomeConstraint.like("rack", "*")] })).toThrow("a regular expression of Java");
  const large = job({ ...JOB, cpus: 3 });
  large.pool();
  expect(large.job.node.validate().join()).toContain("cpus of the job job must be at most 2");
});

test("only warns after the last year of a schedule, so that its stack can still be changed", () => {
  expect(warnings(job({ ...JOB, schedule: { id: "old", cron: "0 3 * * * 2020" } }).stack).join()).toContain(
    "has no run in the future",
  );
});

test("does not warn about dependencies", () => {
  const { stack, metronome, job: first } = job(JOB);
  new MetronomeJob(stack, "Second", { metronome, id: "second", cmd: "run-it", dependencies: [first] });
  expect(warnings(stack).join()).not.toContain("dependenc");
});
