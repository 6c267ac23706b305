import { TerraformVariable } from "cdktf";
import gte from "semver/functions/gte";
import {
  Duration,
  MetronomeConstraint,
  MetronomeJob,
  MetronomeNetwork,
  MetronomeRestartPolicy,
  MetronomeVolumeMode,
  Size,
} from "../../../lib";
import { FakeMetronome } from "../../fakes/metronome/fake-metronome";
import { PYTHONS, pythonNamed } from "../../support/programs/pythons";
import { removalsOf, runScript, scriptParts } from "../../support/steps/run-step";
import { deployJob, ENDPOINT, job, metronomeWithAccess, Options, remove, VEGETA } from "./jobs";

let metronome: FakeMetronome;
let address: string;

async function start(version = "0.6.70") {
  metronome = new FakeMetronome(version);
  address = await metronome.listen();
}

afterEach(async () => {
  await metronome.close();
  expect(metronome.violations).toEqual([]);
});

const { schedule } = VEGETA as Required<Options>;
const UP_TO_DATE = "vegeta is up to date\n";
const NOT_RUN = "a deployment does not run vegeta; try it with the command run vegeta, or check status after its next run\n";

describe.each(PYTHONS)("with %s", (command) => {
  const python = pythonNamed(command) ?? command;
  beforeEach(() => start());

  test("creates a job with its schedule, and changes nothing in a second run", async () => {
    expect(await deployJob(address, VEGETA, undefined, python)).toEqual({
      status: 0,
      stderr: "",
      stdout: `creating vegeta\ncreating the schedule every-5-minutes of vegeta\n${UP_TO_DATE}${NOT_RUN}`,
    });
    expect(await deployJob(address, VEGETA, undefined, python)).toEqual({ status: 0, stderr: "", stdout: UP_TO_DATE });
    expect(metronome.writes).toEqual(["POST /v1/jobs", "POST /v1/jobs/vegeta/schedules"]);
  });

  test("updates a job and its schedule, and lists the changes", async () => {
    await deployJob(address, VEGETA, undefined, python);
    metronome.writes.length = 0;
    const changed = await deployJob(address, { ...VEGETA, mem: Size.mebibytes(64), env: { RATE: "\u00fc" } }, undefined, python);
    expect(changed.stdout).toBe(`vegeta.run.env.RATE: added\nvegeta.run.mem: 32 -> 64\n${UP_TO_DATE}${NOT_RUN}`);
    const timed = await deployJob(
      address,
      {
        ...VEGETA,
        mem: Size.mebibytes(64),
        env: { RATE: "\u00fc" },
        schedule: { ...schedule, cron: "0 4 * * MON", enabled: false },
      },
      undefined,
      python,
    );
    expect(timed.stdout).toBe(
      `vegeta.every-5-minutes.cron: "*/5 * * * *" -> "0 4 * * 1"\nvegeta.every-5-minutes.enabled: true -> false\n${UP_TO_DATE}`,
    );
    expect(metronome.writes).toEqual(["PUT /v1/jobs/vegeta", "PUT /v1/jobs/vegeta/schedules/every-5-minutes"]);
  });

  test("removes an old schedule before it creates a new one", async () => {
    await deployJob(address, VEGETA, undefined, python);
    metronome.writes.length = 0;
    expect(await deployJob(address, { ...VEGETA, schedule: { ...schedule, id: "hourly" } }, undefined, python)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^removing the schedule every-5-minutes of vegeta\ncreating the schedule hourly of vegeta\n/),
    });
    expect(await deployJob(address, { ...VEGETA, schedule: undefined }, undefined, python)).toMatchObject({ status: 0 });
    expect(metronome.writes.map((write) => write.replace("/v1/jobs/vegeta", ""))).toEqual([
      "DELETE /schedules/every-5-minutes",
      "POST /schedules",
      "DELETE /schedules/hourly",
    ]);
  });

  test("removes a job whose runs overlap after they have ended", async () => {
    await deployJob(address, VEGETA, undefined, python);
    metronome.activeRuns = 3;
    expect(await remove(address, VEGETA, python)).toEqual({
      status: 0,
      stderr: "",
      stdout:
        "removed the schedule every-5-minutes of vegeta\nThere are active job runs. Override with stopCurrentJobRuns=true (HTTP 409)\nremoved vegeta\n",
    });
    expect(metronome.jobs.size).toBe(0);
    expect(await remove(address, VEGETA, python)).toMatchObject({ status: 0, stdout: "vegeta is already removed\n" });
  });
});

/** A job with all properties that the version supports. */
function whole(version: string): Options {
  const since = (first: string, options: Partial<Options>) => (gte(version, first) ? options : {});
  const hasParameters = gte(version, "0.4.3");
  return {
    ...VEGETA,
    id: "prod.load-test.v2",
    labels: { team: "web" },
    user: "nobody",
    env: { RATE: "5" },
    docker: {
      image: "debian:12",
      ...(hasParameters ? { forcePullImage: true, privileged: true, parameters: [{ key: "a", value: "b" }] } : {}),
    },
    artifacts: [{ uri: "https://a" }, { uri: "https://b", executable: true, extract: false, cache: true }],
    volumes: [{ containerPath: "/data", hostPath: "/srv", mode: MetronomeVolumeMode.RO }],
    restart: { policy: MetronomeRestartPolicy.ON_FAILURE, activeDeadline: Duration.hours(1) },
    ...since("0.2.0", { constraints: [MetronomeConstraint.is("rack", "a"), MetronomeConstraint.unlike("zone", "b.*")] }),
    ...since("0.3.2", { taskKillGracePeriod: Duration.seconds(10) }),
    ...since("0.4.2", { secrets: { token: "web/token" }, envSecrets: { TOKEN: "token" } }),
    ...since("0.6.42", { networks: [MetronomeNetwork.container("backend", { a: "b" })] }),
  };
}

const inUcr: Options = {
  id: "ucr",
  ucr: { image: "debian:12", forcePull: true },
  cmd: "true && true",
  gpus: 1,
  secrets: { key: "a/b" },
  volumes: [{ containerPath: "/key", secret: "key" }],
};

describe.each(["0.1.9", "0.4.5", "0.6.10", "0.6.44", "0.6.70"])("Metronome %s", (version) => {
  beforeEach(() => start(version));

  test("accepts all properties, and reports them unchanged", async () => {
    const jobs = [whole(version), { id: "small", cmd: "true && true" }, ...(gte(version, "0.6.10") ? [inUcr] : [])];
    for (const options of jobs) {
      expect(await deployJob(address, options, version)).toMatchObject({ status: 0, stderr: "" });
      metronome.writes.length = 0;
      expect(await deployJob(address, options, version)).toMatchObject({ stdout: `${options.id} is up to date\n` });
      expect(metronome.writes).toEqual([]);
    }
  });

  test("resets removed properties", async () => {
    await deployJob(address, whole(version), version);
    const { id, cmd } = whole(version);
    expect(await deployJob(address, { id, cmd }, version)).toMatchObject({ status: 0 });
    expect(metronome.jobs.get(id)).toEqual({
      definition: { id, run: { cpus: 1, mem: 128, disk: 0, cmd } },
      schedules: [],
    });
  });
});

describe("failures", () => {
  beforeEach(() => start());

  test("does not repeat a request whose answer was lost", async () => {
    let isLost = false;
    metronome.hook = (method, _, response, request) => {
      if (method === "POST" && !isLost) {
        isLost = true;
        response.end = (() => request.socket.destroy()) as unknown as typeof response.end;
      }
      return false;
    };
    expect(await deployJob(address)).toMatchObject({ status: 0, stderr: "" });
    expect(metronome.writes).toEqual(["POST /v1/jobs", "POST /v1/jobs/vegeta/schedules"]);
  });

  test("sends a job once if Metronome does not report one of its fields", async () => {
    metronome.hook = () => {
      delete metronome.jobs.get("vegeta")?.definition.description;
      return false;
    };
    expect(await deployJob(address)).toMatchObject({
      status: 0,
      stdout: expect.stringContaining("does not report them: vegeta.description"),
    });
    expect(metronome.writes).toEqual(["POST /v1/jobs", "POST /v1/jobs/vegeta/schedules"]);
  });

  test("waits for a leader until the timeout", async () => {
    let count = 0;
    metronome.hook = (_, __, response) => {
      count += 1;
      if ([1, 2, 4, 5, 8].includes(count)) {
        response.writeHead(503).end("No consistent leadership");
        return true;
      }
      return false;
    };
    expect(await deployJob(address)).toMatchObject({ status: 0, stderr: "" });
    metronome.hook = (_, __, response) => {
      response.writeHead(503).end("No consistent leadership");
      return true;
    };
    expect(await deployJob(address, { ...VEGETA, timeout: Duration.seconds(1) })).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(
        /timed out after 1 s: no instance is available: .* returned HTTP 503: No consistent leadership\n$/,
      ),
    });
  });

  test("reports why Metronome refuses a job", async () => {
    metronome.hook = (method, _, response) => {
      if (method === "POST") {
        response.writeHead(422).end('{"message":"Object is not valid","details":[{"path":"/run/cpus","errors":["too many"]}]}');
        return true;
      }
      return false;
    };
    expect(await deployJob(address)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/rejected vegeta: Object is not valid \(HTTP 422\)\n {2}\/run\/cpus: too many\n$/),
    });
  });

  test("waits for running instances until the timeout, unless it stops them", async () => {
    await deployJob(address);
    metronome.activeRuns = 1_000_000;
    const impatient = { ...VEGETA, timeout: Duration.seconds(1) };
    const { status, stderr } = await remove(address, impatient);
    expect([status, stderr]).toEqual([1, expect.stringMatching(/There are active job runs[^]*job vegeta was not removed/)]);
    expect(metronome.jobs.get("vegeta")?.schedules).toEqual([]);
    // The advice works.
    await fetch(/send DELETE (\S+),/.exec(stderr)?.[1] ?? "", { method: "DELETE" });
    expect(metronome.jobs.size).toBe(0);
    await deployJob(address);
    expect(await remove(address, { ...impatient, stopCurrentJobRuns: true })).toMatchObject({ status: 0 });
  });
});

describe.each(PYTHONS)("with %s, the removal of a job", (python) => {
  const run = { cpus: 1, mem: 128, disk: 0, cmd: "true && true" };
  const add = (id: string, ...parents: string[]) =>
    metronome.reply("POST", "/v1/jobs", new URLSearchParams(), { id, run, dependencies: parents.map((each) => ({ id: each })) });
  /** Removes a job of a stack in which `child` depends on `vegeta`. */
  const removalOf = (id: string) => {
    const timeout = Duration.seconds(1);
    const { stack, metronome: service, job: parent } = job({ ...VEGETA, timeout });
    new MetronomeJob(stack, "Child", { metronome: service, id: "child", cmd: run.cmd, dependencies: [parent], timeout });
    return removalsOf(stack, "Metronome/Told/Resource")[`job ${id}`];
  };
  const removeFromStack = (id: string) => runScript(removalOf(id), python, { [ENDPOINT]: address });

  beforeEach(async () => {
    await start();
    add("vegeta");
    add("other");
    add("child", "vegeta", "other");
  });

  test("releases its dependents in the stack, which Terraform updates only afterward", async () => {
    expect(await removeFromStack("vegeta")).toMatchObject({ status: 0, stderr: "" });
    expect([...metronome.jobs.keys()]).toEqual(["other", "child"]);
    expect(metronome.jobs.get("child")?.definition).toMatchObject({ run, dependencies: [{ id: "other" }] });
  });

  test.each([
    ["its ID", "cannot remove vegeta, because the stack still has it in the dependencies of child; remove it there"],
    ["a variable", "children=[child]"],
  ])("fails for a dependent that now imports it by %s, and changes nothing", async (kind, message) => {
    const { stack, metronome: service } = metronomeWithAccess();
    const jobId = kind === "its ID" ? "vegeta" : new TerraformVariable(stack, "parent", {}).stringValue;
    const dependencies = [MetronomeJob.fromMetronomeJobAttributes(stack, "Parent", { jobId })];
    new MetronomeJob(stack, "Child", { metronome: service, id: "child", cmd: run.cmd, dependencies });
    // Terraform takes the program from the new stack, and its input from the state.
    const current = removalsOf(stack, "Metronome/Told/Resource")["job child"];
    const script = current.replace(scriptParts(current).input, () => scriptParts(removalOf("vegeta")).input);
    const result = await runScript(script, python, { [ENDPOINT]: address });
    expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining(message) });
    expect(metronome.jobs.get("child")?.definition).toMatchObject({ dependencies: [{ id: "vegeta" }, { id: "other" }] });
  });

  test("fails for a dependent of somebody else, and leaves it unchanged", async () => {
    add("theirs", "vegeta");
    expect(await removeFromStack("vegeta")).toMatchObject({ status: 1, stderr: expect.stringContaining("children=[theirs]") });
    expect(metronome.writes).not.toContain("PUT /v1/jobs/theirs");
  });

  test("clears its dependencies first, because they would outlive it and start other jobs", async () => {
    const before = metronome.writes.length;
    expect(await removeFromStack("child")).toMatchObject({
      status: 0,
      stdout: expect.stringContaining("child no longer depends on vegeta, other"),
    });
    expect(metronome.writes.slice(before)).toEqual(["PUT /v1/jobs/child", expect.stringContaining("DELETE /v1/jobs/child")]);
  });

  test("asks for no restart if its dependencies are cleared", async () => {
    expect(await removeFromStack("child")).toMatchObject({ status: 0, stdout: expect.not.stringContaining("restart") });
  });

  test.each([
    { deletion: "succeeds", activeRuns: 0, isResponseLost: false, status: 0 },
    { deletion: "succeeds without a response", activeRuns: 0, isResponseLost: true, status: 0 },
    { deletion: "is left to the user", activeRuns: 1000, isResponseLost: false, status: 1 },
  ])("restarts the leader, or asks for that, if Metronome keeps its dependencies, and the deletion $deletion", async (story) => {
    metronome.activeRuns = story.activeRuns;
    metronome.hook = (method, _path, response) => {
      if (method === "PUT") {
        response.writeHead(422).end("{}");
        return true;
      }
      if (method === "DELETE" && story.isResponseLost) {
        metronome.jobs.delete("child");
        response.destroy();
        return true;
      }
      return false;
    };
    const { status, stdout } = await removeFromStack("child");

    expect(status).toBe(story.status);
    expect(metronome.jobs.has("child")).toBe(story.status !== 0);
    expect(metronome.actors.startedAfter("vegeta", "other")).toHaveLength(story.status);
    expect(stdout.match(/if you delete child yourself.* restart metronome/g) ?? []).toHaveLength(story.status);
  });

  test("ends overlapping runs that its dependencies start", async () => {
    metronome.activeRuns = 3;
    expect(await removeFromStack("child")).toMatchObject({ status: 0, stderr: "" });
    expect(metronome.jobs.has("child")).toBe(false);
  });
});
