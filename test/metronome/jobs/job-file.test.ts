import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { MetronomeJob } from "../../../lib";
import { TerraformStack } from "../../../lib/core/terraform";
import { Synthesized, warnings } from "../../support/cluster";
import { describeUnless } from "../../support/describe-unless";
import { StubMetronome } from "../../support/metronome/stub-metronome";
import { runScript, scriptOf } from "../../support/run-step";
import { SAMPLES, savedFile } from "../../support/user-files";
import { ENDPOINT, reached, tell } from "./jobs";

const FOLDER = join(SAMPLES, "metronome");

const inputOf = (stack: TerraformStack, path: string) =>
  JSON.parse(scriptOf(stack, `${path}/Job/values/Resource`).trimEnd().split("\n").at(-2) ?? "");

describeUnless(existsSync(FOLDER) ? [] : [FOLDER], "public jobs", () => {
  test.each(existsSync(FOLDER) ? readdirSync(FOLDER) : ["none"])("%s deploys what the file says", (name) => {
    const { stack, metronome } = reached();
    MetronomeJob.fromFile(stack, "Job", join(FOLDER, name), { metronome });
    const { schedules = [], ...original } = JSON.parse(readFileSync(join(FOLDER, name), "utf8").replace('"EQ"', '"IS"'));
    const { job, schedule } = inputOf(stack, "Job");
    const artifacts = job.run.artifacts?.map((artifact: object) => ({ extract: true, cache: false, ...artifact }));
    expect({ labels: {}, ...job, run: { maxLaunchDelay: 3600, ...job.run, artifacts } }).toMatchObject(original);
    expect(schedule === undefined ? [] : [schedule]).toMatchObject(schedules);
  });

  test("a job of Chronos is refused by name", () => {
    const { stack, metronome } = reached();
    expect(() => MetronomeJob.fromFile(stack, "Job", join(SAMPLES, "chronos/spark-pi.json"), { metronome })).toThrow(
      "this job of Chronos",
    );
  });
});

test("an export loads without its status, and warns if it lacks the schedules", () => {
  const { stack, metronome } = reached();
  const jobs = [
    { id: "b", dependencies: [{ id: "a" }], run: { cmd: "x", cpus: "0.5" }, historySummary: {} },
    { id: "a", run: { cmd: "x" } },
  ];
  MetronomeJob.fromExport(stack, "Jobs", savedFile("jobs.json", JSON.stringify(jobs)), { metronome });
  expect(inputOf(stack, "Jobs/b").job).toEqual({
    id: "b",
    dependencies: [{ id: "a" }],
    run: { cmd: "x", cpus: 0.5, mem: 128, disk: 0 },
  });
  expect(Synthesized.of(stack).resource("null_resource", "Jobs/b/Job/values/Resource").depends_on).toContainEqual(
    expect.stringContaining("Jobs_a_Job"),
  );
  expect(warnings(stack).join()).toContain("export them with GET /v1/jobs?embed=schedules");
});

test("rejects jobs that depend on each other", () => {
  const { stack, metronome } = reached();
  const jobs = ["ab", "ba"].map(([id, other]) => ({ id, dependencies: [{ id: other }], run: { cmd: "x" } }));
  expect(() => MetronomeJob.fromExport(stack, "Jobs", savedFile("jobs.json", JSON.stringify(jobs)), { metronome })).toThrow(
    "must not form a cycle",
  );
});

test("a file removes a schedule only if it says so", async () => {
  const server = new StubMetronome("0.6.70");
  const address = await server.listen();
  const deploy = async (fields: object) => {
    const { stack, metronome } = reached();
    MetronomeJob.fromFile(stack, "Job", savedFile("job.json", JSON.stringify({ id: "vegeta", run: { cmd: "x" }, ...fields })), {
      metronome,
    });
    return (await runScript(scriptOf(stack, "Job/Job/values/Resource"), "python3", { [ENDPOINT]: address })).stdout;
  };
  await tell(address);
  const outputs = [await deploy({}), await deploy({ schedules: [] })];
  await server.close();
  expect(outputs).toEqual([expect.stringContaining("keeping the schedule"), expect.stringContaining("removing the schedule")]);
});
