import { MetronomeJob } from "../../../lib";
import { FakeMetronome } from "../../fakes/metronome/fake-metronome";
import { Synthesized, warnings } from "../../support/cluster";
import { savedFile } from "../../support/inputs/user-files";
import { runScript, scriptOf } from "../../support/steps/run-step";
import { deployJob, ENDPOINT, inputOf, metronomeWithAccess } from "./jobs";

test("an export loads without its status, and warns if it lacks the schedules", () => {
  const { stack, metronome } = metronomeWithAccess();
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

test("a job from the JSON editor of DC/OS loads with its schedule", () => {
  const { stack, metronome } = metronomeWithAccess();
  const [run, schedule] = [{ cmd: "x" }, { id: "default", cron: "0 3 * * *", timezone: "Europe/Berlin" }];
  const load = (id: string, json: object) =>
    MetronomeJob.fromFile(stack, id, savedFile("job.json", JSON.stringify(json)), { metronome });
  load("A", { job: { id: "a", run }, schedule });
  load("B", { job: { id: "b", run }, owner: "data" });
  const list = savedFile("jobs.json", JSON.stringify([{ job: { id: "c", run }, schedule }]));
  MetronomeJob.fromExport(stack, "Jobs", list, { metronome });

  expect(inputOf(stack, "A")).toMatchObject({ job: { id: "a", run }, schedule });
  expect(inputOf(stack, "B")).toMatchObject({ job: { id: "b", run }, keepsSchedule: true });
  expect(inputOf(stack, "Jobs/c")).toMatchObject({ schedule });
  expect(warnings(stack).filter((each) => each.includes(".json"))).toEqual([expect.stringContaining("owner is unknown")]);
  expect(() => load("D", { job: { id: "d", run, schedules: [schedule] }, schedule })).toThrow("at most one item");
});

test("rejects jobs that depend on each other", () => {
  const { stack, metronome } = metronomeWithAccess();
  const jobs = ["ab", "ba"].map(([id, other]) => ({ id, dependencies: [{ id: other }], run: { cmd: "x" } }));
  expect(() => MetronomeJob.fromExport(stack, "Jobs", savedFile("jobs.json", JSON.stringify(jobs)), { metronome })).toThrow(
    "must not form a cycle",
  );
});

test("a file removes a schedule only if it says so", async () => {
  const server = new FakeMetronome("0.6.70");
  const address = await server.listen();
  const deploy = async (fields: object) => {
    const { stack, metronome } = metronomeWithAccess();
    MetronomeJob.fromFile(stack, "Job", savedFile("job.json", JSON.stringify({ id: "vegeta", run: { cmd: "x" }, ...fields })), {
      metronome,
    });
    return (await runScript(scriptOf(stack, "Job/Job/values/Resource"), "python3", { [ENDPOINT]: address })).stdout;
  };
  await deployJob(address);
  const outputs = [await deploy({}), await deploy({ schedules: [] })];
  await server.close();
  expect(outputs).toEqual([expect.stringContaining("keeping the schedule"), expect.stringContaining("removing the schedule")]);
});
