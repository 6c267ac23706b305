import { Duration, MetronomeJob } from "../../../lib";
import { FakeMetronome } from "../../fakes/metronome/fake-metronome";
import { PYTHONS } from "../../support/programs/pythons";
import { runScript, scriptOf } from "../../support/steps/run-step";
import { deployJob, ENDPOINT, metronomeWithAccess, Options, remove } from "./jobs";

const REPORT: Options = { id: "report", cmd: "old", timeout: Duration.seconds(1) };
const CHANGED = { ...REPORT, cmd: "new" };
const SCHEDULED = { ...REPORT, schedule: { id: "daily", cron: "0 3 * * *" } };
const SUCCESS = { status: 0, stderr: "" };
const RIGHT_JOBS = ["load: old", "mail: old"];

let metronome: FakeMetronome;
let address: string;

const add = (id: string, ...parents: string[]) =>
  metronome.reply("POST", "/v1/jobs", new URLSearchParams(), {
    id,
    run: { cpus: 1, mem: 128, disk: 0, cmd: "old" },
    dependencies: parents.map((each) => ({ id: each })),
  });

/** The jobs that start after `extract`, with their commands. */
const started = () =>
  metronome.actors
    .startedAfter("extract")
    .map(({ id, run }) => `${id}: ${(run as Options).cmd}`)
    .sort();

function deployDependent(id: string) {
  const { stack, metronome: service } = metronomeWithAccess();
  const dependencies = [MetronomeJob.fromMetronomeJobAttributes(stack, "Parent", { jobId: "extract" })];
  new MetronomeJob(stack, "Job", { ...CHANGED, metronome: service, id, dependencies });
  return runScript(scriptOf(stack, "Job/Job/values/Resource"), "python3", { [ENDPOINT]: address });
}

beforeEach(async () => {
  metronome = new FakeMetronome("0.6.70");
  address = await metronome.listen();
  ["extract", "report"].forEach((id) => add(id));
  ["load", "mail"].forEach((id) => add(id, "extract"));
});
afterEach(() => metronome.close());

test.each(PYTHONS)("with %s, the right jobs start after the update of an unrelated job", async (python) => {
  const result = await deployJob(address, CHANGED, undefined, python);
  expect(result).toMatchObject({ ...SUCCESS, stdout: expect.stringMatching(/restarting Metronome's leader.*\n.*a new leader/) });
  expect(started()).toEqual(RIGHT_JOBS);
  expect(metronome.writes).toEqual(["PUT /v1/jobs/report"]);
  expect([metronome.elections, metronome.election.candidates.length, metronome.election.otherZnodes.size]).toEqual([1, 3, 0]);
});

test("the right jobs start after a schedule is created, changed, or removed", async () => {
  for (const options of [SCHEDULED, { ...REPORT, schedule: { id: "daily", cron: "0 4 * * *" } }, REPORT]) {
    expect(await deployJob(address, options)).toMatchObject(SUCCESS);
    expect(started()).toEqual(RIGHT_JOBS);
  }
});

test.each([
  ["load", ["load: new", "mail: old"]],
  ["report", [...RIGHT_JOBS, "report: new"]],
])("the right jobs start after %s is deployed as a dependent job", async (id, expected) => {
  expect(await deployDependent(id)).toMatchObject(SUCCESS);
  expect(started()).toEqual(expected);
});

test("the leader stays for an unchanged job, a new job, and the only dependent job", async () => {
  await deployJob(address, REPORT);
  await deployDependent("new");
  expect(started()).toEqual([...RIGHT_JOBS, "new: new"]);
  ["mail", "new"].forEach((id) => metronome.jobs.delete(id));
  expect(await deployDependent("load")).toMatchObject(SUCCESS);
  expect(metronome.elections).toBe(0);
});

test("the leader stays after a refused update", async () => {
  metronome.hook = (method, _, response) => method === "PUT" && Boolean(response.writeHead(422).end("{}"));
  expect(await deployJob(address, CHANGED)).toMatchObject({ status: 1 });
  expect([metronome.elections, metronome.election.otherZnodes.size]).toEqual([0, 0]);
});

test("a removal restarts the leader once, before it waits for active runs", async () => {
  const seen: string[][] = [];
  metronome.activeRuns = 3;
  metronome.hook = (method) => method === "DELETE" && seen.push(started()) < 0;
  expect(await remove(address, { ...REPORT, id: "load" })).toMatchObject(SUCCESS);
  expect([...seen.slice(1), started()]).toEqual(Array(4).fill(["mail: old"]));
  expect(metronome.elections).toBe(1);
});

test("the right jobs start after a deployment that fails halfway", async () => {
  metronome.hook = (method, _, response) => method === "POST" && Boolean(response.writeHead(422).end("{}"));
  expect(await deployJob(address, { ...SCHEDULED, cmd: "new" })).toMatchObject({ status: 1 });
  expect(started()).toEqual(RIGHT_JOBS);
});

test("the right jobs start after an update whose response is lost", async () => {
  metronome.hook = (method, _, response, request) => {
    if (method === "PUT") {
      response.end = (() => request.socket.destroy()) as unknown as typeof response.end;
    }
    return false;
  };
  expect(await deployJob(address, CHANGED)).toMatchObject(SUCCESS);
  expect(started()).toEqual(RIGHT_JOBS);
});

test("a deployment fails without its restart, and the next one makes up for it", async () => {
  metronome.hook = (method) => {
    metronome.election.isDown ||= method === "PUT";
    return false;
  };
  const { status, stderr } = await deployJob(address, CHANGED);
  expect([status, stderr]).toEqual([1, expect.stringContaining("cannot reach Metronome's ZooKeeper")]);
  expect(started()).toEqual(["report: new", "report: new"]);

  metronome.election.isDown = false;
  expect(await deployJob(address, CHANGED)).toMatchObject(SUCCESS);
  expect(started()).toEqual(RIGHT_JOBS);
});

test("a restart by a different step after the update is enough", async () => {
  metronome.hook = (method, path) => {
    if (method === "GET" && path === "/v1/jobs" && metronome.writes.length > 0 && metronome.elections === 0) {
      metronome.election.dismiss(metronome.election.candidates[0]);
    }
    return false;
  };
  expect(await deployJob(address, CHANGED)).toMatchObject(SUCCESS);
  expect([started(), metronome.elections]).toEqual([RIGHT_JOBS, 1]);
});

test.each([
  ["ZooKeeper denies access", () => (metronome.election.deniesAccess = true)],
  [
    "Metronome's /info does not name",
    () => (metronome.hook = (_, path, response) => path === "/info" && Boolean(response.writeHead(404).end("{}"))),
  ],
])("the deployment asks for a restart if %s", async (reason, arrange) => {
  arrange();
  const stdout = expect.stringMatching(`warning: .* because ${reason}.*; run .* restart metronome\n`);
  expect(await deployJob(address, CHANGED)).toMatchObject({ ...SUCCESS, stdout });
});
