import Ajv2020 from "ajv/dist/2020";
import * as fc from "fast-check";
import {
  Duration,
  MetronomeConcurrencyPolicy,
  MetronomeConstraint,
  MetronomeJobOptions,
  MetronomeNetwork,
  MetronomeSchedule,
  Size,
} from "../../../lib";
import { checkJobId, resolveJob } from "../../../lib/metronome/jobs/job-model";
import { normalCron } from "../../../lib/settings/cron";
import { jobSchema, scheduleSchema } from "../../fakes/metronome/job-schema";
import { VEGETA } from "./jobs";

const job = (options: Partial<MetronomeJobOptions>, version = "0.6.70", dependencies: string[] = []) =>
  resolveJob("Job", { id: "cleanup", cmd: "run-it", ...options }, version, dependencies);
const schedule = (options: Partial<MetronomeSchedule>, version?: string) =>
  job({ schedule: { id: "nightly", cron: "0 4 * * *", ...options } }, version).schedule;

test("writes a valid definition for Metronome 0.1.9", () => {
  const { definition, schedule: timed } = resolveJob("Job", VEGETA, "0.1.9");
  const ajv = new Ajv2020({ strict: false });
  expect([ajv.validate(jobSchema("0.1.9"), definition), ajv.errors]).toEqual([true, null]);
  expect([ajv.validate(scheduleSchema("0.1.9"), timed), ajv.errors]).toEqual([true, null]);
  expect({ definition, timed }).toEqual({
    definition: {
      id: "vegeta",
      description: "Load test of the web server",
      run: {
        cpus: 0.1,
        mem: 32,
        disk: 64,
        cmd: VEGETA.cmd,
        artifacts: [{ uri: "https://files.example.com/vegeta.tar.gz" }],
        maxLaunchDelay: 300,
        restart: { policy: "NEVER" },
      },
    },
    timed: {
      id: "every-5-minutes",
      cron: "*/5 * * * *",
      timezone: "Europe/Warsaw",
      startingDeadlineSeconds: 60,
      concurrencyPolicy: "ALLOW",
      enabled: true,
    },
  });
});

test("a schedule takes timeZone, as the schedules of a pool do", () => {
  expect(schedule({ timeZone: "Europe/Berlin" })).toEqual({ ...schedule({}), timezone: "Europe/Berlin" });
});

test("always writes required fields, and fields whose defaults differ between versions", () => {
  expect(job({}).definition).toEqual({ id: "cleanup", run: { cpus: 1, mem: 128, disk: 0, cmd: "run-it" } });
  expect(schedule({})).toEqual({
    id: "nightly",
    cron: "0 4 * * *",
    timezone: "UTC",
    startingDeadlineSeconds: 900,
    concurrencyPolicy: "ALLOW",
    enabled: true,
  });
});

test("writes a constraint with the operator that the version supports", () => {
  const constraints = [MetronomeConstraint.is("rack", "a")];
  const { run } = job({ constraints }, "0.6.11").definition as { run: object };
  expect(run).toMatchObject({ placement: { constraints: [{ attribute: "rack", operator: "EQ", value: "a" }] } });
  expect(job({ constraints }, "0.6.12").definition).toMatchObject({ run: { placement: { constraints: [{ operator: "IS" }] } } });
});

test.each<[string, Partial<MetronomeJobOptions>, string]>([
  ["0.1.9", { constraints: [MetronomeConstraint.is("a", "b")] }, "run.placement.constraints.*>=0.2.0"],
  [
    "0.3.1",
    { taskKillGracePeriod: Duration.seconds(1) },
    'run.taskKillGracePeriodSeconds .* requires Metronome >=0.3.2, got "0.3.1"',
  ],
  ["0.4.1", { secrets: { a: "b" }, envSecrets: { A: "a" } }, "run.secrets .*>=0.4.2"],
  [
    "0.5.0",
    { docker: { image: "a", privileged: true } },
    "run.docker.privileged .*>=0.3.6 <0.4.0 \\|\\| >=0.4.3 <0.5.0 \\|\\| >=0.5.1",
  ],
  ["0.5.71", { ucr: { image: "a" } }, "run.ucr.image.id .*>=0.6.10"],
  ["0.5.71", { gpus: 1 }, "run.gpus .*>=0.6.10"],
  ["0.6.33", { networks: [MetronomeNetwork.host()] }, "run.networks.*>=0.6.42"],
])("Metronome %s rejects %j", (version, options, message) => {
  expect(() => job(options, version)).toThrow(new RegExp(message));
});

test("a schedule needs no ID", () => {
  expect(schedule({ id: undefined })).toMatchObject({ id: "default" });
});

test("dependencies require 0.6.70, and exclude a schedule", () => {
  expect(job({}, "0.6.70", ["first"]).definition).toMatchObject({ dependencies: [{ id: "first" }] });
  expect(() => job({}, "0.6.44", ["first"])).toThrow(/dependencies\[\].id .*>=0.6.70/);
  expect(() => job({ schedule: VEGETA.schedule }, "0.6.70", ["first"])).toThrow(
    /dependencies and schedule .* exclude each other/,
  );
});

const docker = { image: "debian" };
test.each<[Partial<MetronomeJobOptions>, string]>([
  [{ cmd: undefined }, "cmd .* is required without an image"],
  [{ args: ["a"] }, "cmd and args .* exclude"],
  [{ docker, ucr: docker }, "docker and ucr .* exclude"],
  [{ cpus: 0 }, "cpus .* at least 0.01"],
  [{ mem: Size.mebibytes(31) }, "mem .* whole MiB, at least 32, got 31MB"],
  [{ disk: Size.bytes(1) }, "disk .* whole MiB"],
  [{ docker, gpus: 1 }, "gpus .* not available in the Docker engine"],
  [{ user: "a b" }, "user"],
  [{ docker: { image: "" } }, "docker.image"],
  [{ env: { A: 1 as never } }, "env"],
  [{ envSecrets: { A: "b" } }, "envSecrets .* names in secrets"],
  [{ secrets: { a: "b" } }, 'secrets .* unused names, got "a"'],
  [{ env: { A: "a" }, secrets: { a: "b" }, envSecrets: { A: "a" } }, "env and envSecrets .* both set the variable A"],
  [{ volumes: [{ containerPath: "/a" }] }, 'volumes .* exactly one of hostPath and secret, got "/a"'],
  [{ volumes: [{ containerPath: "a", hostPath: "/b" }] }, "volumes.containerPath .* an absolute path"],
  [
    { docker, secrets: { a: "b" }, volumes: [{ containerPath: "/a", secret: "a" }] },
    "volumes.secret .* not available in the Docker engine",
  ],
  [{ networks: [MetronomeNetwork.bridge()] }, "networks .* require a container"],
  [
    { docker, networks: [MetronomeNetwork.container("a"), MetronomeNetwork.container("b")] },
    "networks .* one network in the Docker engine",
  ],
  [
    { ucr: docker, networks: [MetronomeNetwork.host(), MetronomeNetwork.container("b")] },
    "networks .* must all be MetronomeNetwork.container",
  ],
  [
    { ucr: docker, networks: [MetronomeNetwork.container("b"), MetronomeNetwork.container("b")] },
    'networks .* must be unique, got "b"',
  ],
  [{ maxLaunchDelay: Duration.milliseconds(1) }, "maxLaunchDelay .* whole seconds"],
  [{ artifacts: [{ uri: "a b" }] }, "artifacts.uri"],
])("rejects %j", (options, message) => {
  expect(() => job(options)).toThrow(new RegExp(`^\\[Job\\] .*${message}`));
});

test.each<[Partial<MetronomeSchedule>, string]>([
  [{ id: "a" }, "at least two lowercase letters"],
  [{ id: "Every-Day" }, "schedule.id of the job"],
  [{ timezone: "Mars/Olympus" }, 'time zone in the IANA database, got "Mars/Olympus"'],
  [{ timeZone: "Mars/Olympus" }, "schedule.timeZone .* IANA database"],
  [{ timeZone: "Europe/Berlin", timezone: "UTC" }, "must not differ from schedule.timeZone"],
  [{ timezone: "europe/berlin" }, "time zone in the IANA database"],
  [{ startingDeadline: Duration.seconds(0) }, "startingDeadline .* from 1 to"],
  [{ cron: "* * * *" }, 'cron .* must have five fields.* got "\\* \\* \\* \\*"'],
])("rejects the schedule %j", (options, message) => {
  expect(() => schedule(options)).toThrow(new RegExp(message));
});

test("the policy FORBID requires 0.4.0", () => {
  const forbid = { concurrencyPolicy: MetronomeConcurrencyPolicy.FORBID };
  expect(() => schedule(forbid, "0.3.6")).toThrow(/FORBID in the schedule .* requires Metronome >=0.4.0/);
  expect(schedule(forbid, "0.4.0")).toMatchObject(forbid);
});

describe("cron expressions", () => {
  const normal = (expression: string) => normalCron(expression, (why) => new Error(why));

  test.each([
    ["*/5 * * * *", "*/5 * * * *"],
    ["  00  04 * *   MON-fri ", "0 4 * * 1-5"],
    ["*/1 0,12 1 jan,DEC 7", "* 0,12 1 1,12 0"],
    ["5/15 8-18/2 L * *", "5/15 8-18/2 L * *"],
    ["0 0 15W * 5#2", "0 0 15W * 5#2"],
    ["0 0 LW * 5L", "0 0 LW * 5L"],
    ["0 0 * * 5-7", "0 0 * * 5-7"],
    ["0 0 29 2 * 2028", "0 0 29 2 * 2028"],
  ])("%j becomes %j", (expression, expected) => {
    expect(normal(expression)).toBe(expected);
  });

  test.each([
    "60 * * * *",
    "* 24 * * *",
    "* * 0 * *",
    "* * 32 * *",
    "* * * 13 *",
    "* * * * 8",
    "* * * * * 1969",
    "*/0 * * * *",
    "1- * * * *",
    "5-1 * * * *",
    "a * * * *",
    "* * * MON *",
    "1,,2 * * * *",
    "-1 * * * *",
    "*-5 * * * *",
    "? * * * *",
    "@daily",
    "",
    "0 0 30 2 *",
    "0 0 31 4,6 *",
    "* * 32W * *",
    "* * * * 8L",
    "* * * * 1#6",
    "* * * * * * *",
    "1/2/3 * * * *",
  ])("rejects %j", (expression) => {
    expect(() => normal(expression)).toThrow();
  });

  const range = (least: number, most: number) =>
    fc
      .tuple(fc.integer({ min: least, max: most }), fc.integer({ min: least, max: most }))
      .map(([a, b]) => `${Math.min(a, b)}-${Math.max(a, b)}`);
  const item = (least: number, most: number) =>
    fc
      .tuple(
        fc.oneof(fc.constant("*"), range(least, most), fc.integer({ min: least, max: most }).map(String)),
        fc.option(fc.integer({ min: 1, max: 20 })),
      )
      .map(([base, step]) => (step === null ? base : `${base}/${step}`));
  const field = (least: number, most: number) =>
    fc.array(item(least, most), { minLength: 1, maxLength: 3 }).map((items) => items.join(","));
  const expressions = fc
    .tuple(field(0, 59), field(0, 23), field(1, 28), field(1, 12), field(0, 7))
    .map((fields) => fields.join(" "));

  test("stay the same when normalized twice", async () => {
    await fc.assert(fc.property(expressions, (expression) => expect(normal(normal(expression))).toBe(normal(expression))));
  });
});

describe("ids", () => {
  const part = fc.stringMatching(/^[a-z0-9]{1,5}(-{1,2}[a-z0-9]{1,3}){0,2}$/);

  test("accept names with dots between them", async () => {
    await fc.assert(
      fc.property(fc.array(part, { minLength: 1, maxLength: 3 }), (parts) => {
        expect(checkJobId("Job", parts.join("."))).toBe(parts.join("."));
      }),
    );
  });

  test.each(["", "Job", "a_b", "-a", "a-", ".a", "a.", "a..b", "/a", "ä"])("reject %j", (id) => {
    expect(() => checkJobId("Job", id)).toThrow(/the ID of a job must be names/);
  });
});
