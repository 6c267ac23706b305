import { ChildProcess, spawn } from "child_process";
import { once } from "events";
import { mkdirSync, mkdtempSync, readFileSync, rmdirSync, writeFileSync } from "fs";
import { AddressInfo, createServer } from "net";
import { join } from "path";
import { Readable } from "stream";
import { setTimeout } from "timers/promises";
import { buildSync } from "esbuild";
import { readConfig } from "../../examples/framework/scheduler/config";
import { records } from "../../examples/framework/scheduler/recordio";
import { Store, Task } from "../../examples/framework/scheduler/store";
import { Refusal } from "../fakes/mesos/fake-agent";
import { SchedulerMaster } from "../fakes/mesos/scheduler-master";
import { Call, scalars } from "../fakes/mesos/scheduler-protocol";
import { eventually } from "../support/eventually";
import { certificateOf, newAuthority } from "../support/keys/certificate";
import { temporaryFolder } from "../support/tools";
import { newAgent, newMaster, SECRET } from "./fixtures";

const folder = temporaryFolder();
const program = join(folder, "scheduler.js");
const children: ChildProcess[] = [];

beforeAll(() => {
  const entryPoints = [join(__dirname, "../../examples/framework/scheduler/main.ts")];
  buildSync({ entryPoints, bundle: true, platform: "node", target: "node18", outfile: program });
});
afterEach(() => children.splice(0).forEach((child) => child.kill("SIGKILL")));

const soon = (check: () => unknown) => eventually(25, async () => check());
const callsOf = (master: SchedulerMaster, type: string) => master.calls.filter((call) => call.type === type);
const sessionOf = (master: SchedulerMaster) => [...master.frameworks.values()][0];
const first = (master: SchedulerMaster, type: string) => (call: Call) => call === callsOf(master, type)[0];

function file(content: string): string {
  const path = join(mkdtempSync(join(folder, "file-")), "content");
  writeFileSync(path, content);
  return path;
}

/** The bundled example as a process. */
async function newScheduler(masters: SchedulerMaster[], variables: Record<string, string | undefined> = {}) {
  const probe = createServer().listen(0);
  await once(probe, "listening");
  const { port } = probe.address() as AddressInfo;
  probe.close();
  const env = {
    MESOS_MASTER_URLS: masters.map((master) => `http://127.0.0.1:${master.port}`).join(),
    MESOS_FRAMEWORK_NAME: "example",
    MESOS_FRAMEWORK_USER: "nobody",
    MESOS_FRAMEWORK_ROLE: "batch",
    MESOS_FRAMEWORK_PRINCIPAL: "batch",
    MESOS_FRAMEWORK_SECRET_FILE: file(SECRET),
    PORT: String(port),
    STATE_DIRECTORY: mkdtempSync(join(folder, "state-")),
    ...variables,
  };
  let child: ChildProcess;
  const ask = (method: string, path: string, headers = {}) => fetch(`http://127.0.0.1:${port}${path}`, { method, headers });
  const tasks = async () => (await (await ask("GET", "/")).json()) as Task[];
  const scheduler = {
    ask,
    tasks,
    log: "",
    stateFile: join(env.STATE_DIRECTORY, "state.json"),
    start: async () => {
      children.push((child = spawn(process.execPath, [program], { env })));
      child.stderr?.on("data", (data) => (scheduler.log += data));
      await soon(tasks);
    },
    crash: async () => child.kill("SIGKILL") && once(child, "exit"),
    launch: async (cmd = "sleep") => ((await (await ask("POST", `/?${new URLSearchParams({ cmd })}`)).json()) as Task).id,
    shows: (...states: string[]) => soon(async () => expect((await tasks()).map(({ state }) => state)).toEqual(states)),
    reports: (status: number, message: string) =>
      soon(async () => {
        const response = await ask("GET", "/health");
        expect([response.status, await response.json()]).toMatchObject([status, { message: expect.stringContaining(message) }]);
      }),
  };
  await scheduler.start();
  return scheduler;
}

async function withRunningTask(variables = {}) {
  const agent = newAgent();
  const master = await newMaster({ agents: [agent] });
  const scheduler = await newScheduler([master], variables);
  const id = await scheduler.launch();
  await scheduler.shows("TASK_RUNNING");
  await soon(() => expect(agent.tasks[0].unacknowledged).toEqual([]));
  return { agent, master, scheduler, id };
}

describe("subscription", () => {
  test("follows a redirect over mutual TLS, and refuses a master of an unknown authority", async () => {
    const authority = newAuthority();
    const { certificate: cert, privateKey: key } = certificateOf(authority, ["localhost"]);
    const tls = { cert, key, ca: authority.certificate, requestCert: true };
    const leader = await newMaster({ tls });
    const follower = await newMaster({ tls, leader: async () => `localhost:${leader.port}` });
    const env = {
      MESOS_MASTER_URLS: `https://localhost:${follower.port}`,
      MESOS_CERTIFICATE_FILE: file(cert),
      MESOS_KEY_FILE: file(key),
    };
    await (await newScheduler([], env)).reports(503, "certificate");
    const scheduler = await newScheduler([], { ...env, MESOS_CA_FILE: file(authority.certificate) });
    await scheduler.reports(200, `https://localhost:${leader.port}`);
    await scheduler.launch();
    await scheduler.shows("TASK_RUNNING");
    expect(sessionOf(leader).info).toMatchObject({ name: "example", role: "batch", checkpoint: true, failover_timeout: 3600 });
  });

  test("works without authentication", async () => {
    const env = { MESOS_FRAMEWORK_ROLE: undefined, MESOS_FRAMEWORK_PRINCIPAL: undefined, MESOS_FRAMEWORK_SECRET_FILE: undefined };
    await (await newScheduler([await newMaster({ flags: {} })], env)).reports(200, "subscribed");
  });

  test("names the ACL or the secret when the master refuses it", async () => {
    const master = await newMaster();
    const stranger = await newScheduler([master], { MESOS_FRAMEWORK_PRINCIPAL: "stranger" });
    await stranger.reports(503, 'ACL register_frameworks must allow principal "stranger" to use role "batch"');
    await (await newScheduler([master], { MESOS_FRAMEWORK_SECRET_FILE: file("wrong") })).reports(503, "principal and secret");
  });

  test("backs off during an election", async () => {
    const master = await newMaster({ leader: async () => undefined });
    await newScheduler([master]);
    await soon(() => expect(master.refusals.length).toBeGreaterThan(4));
    expect(master.refusals[4].time - master.refusals[3].time).toBeGreaterThan(990);
  });

  test("stays while heartbeats arrive, and keeps its task at the next leader when they stop", async () => {
    const agents = [newAgent()];
    const [old, next] = [await newMaster({ agents, heartbeatSeconds: 0.5 }), await newMaster({ agents })];
    const scheduler = await newScheduler([old, next]);
    const id = await scheduler.launch();
    await scheduler.shows("TASK_RUNNING");
    await setTimeout(3500);
    expect(next.calls).toEqual([]);
    old.freeze();
    await scheduler.reports(200, `:${next.port} as ${sessionOf(old).info.id?.value}`);
    expect(scheduler.log).toContain("no heartbeat for 2.5 seconds");
    await scheduler.ask("DELETE", `/?id=${id}`);
    await scheduler.shows("TASK_KILLED");
  });

  test("subscribes again after a failed call", async () => {
    const { master, scheduler, id } = await withRunningTask();
    master.drops = () => {
      master.drops = () => false;
      throw new Refusal(503, "busy");
    };
    await scheduler.ask("DELETE", `/?id=${id}`);
    await scheduler.shows("TASK_KILLED");
    expect(callsOf(master, "SUBSCRIBE")).toHaveLength(2);
  });

  test("registers with a new ID after Mesos removed the framework", async () => {
    const { master, scheduler } = await withRunningTask();
    master.tearDown([...master.frameworks.keys()][0]);
    await scheduler.launch();
    await scheduler.shows("TASK_LOST", "TASK_RUNNING");
  });

  test("reads RecordIO that is split at any byte", async () => {
    const read = (...chunks: Buffer[]) => Readable.from(records(Readable.from(chunks))).toArray();
    const bytes = Buffer.from("10\n\u00fc\n\u{1f600}abc2\n{}");
    for (let cut = 0; cut < bytes.length; cut++) {
      expect(await read(bytes.subarray(0, cut), bytes.subarray(cut))).toEqual(["\u00fc\n\u{1f600}abc", "{}"]);
    }
    await expect(read(Buffer.from("<html>\n"))).rejects.toThrow("expected the length");
  });
});

describe("offers", () => {
  test("combines each agent's offers in one ACCEPT, declines the rest with a filter, and suppresses when idle", async () => {
    const agents = ["a", "b", "c"].map((id) => newAgent(id, []));
    const master = await newMaster({ agents });
    const scheduler = await newScheduler([master]);
    await soon(() => expect(sessionOf(master).suppressed).toBe(true));
    await Promise.all([1, 2, 3, 4].map(() => scheduler.launch()));
    agents[0].resources = scalars({ cpus: 4, mem: 16 });
    agents[1].resources = [...scalars({ cpus: 0.15, mem: 512 }), ...scalars({ cpus: 0.15 }, "batch")];
    agents[2].resources = scalars({ cpus: 1, mem: 512 });
    await scheduler.shows(...Array(4).fill("TASK_RUNNING"));
    expect(agents.map(({ tasks }) => tasks.length)).toEqual([0, 3, 1]);
    expect(callsOf(master, "ACCEPT")).toMatchObject([{ accept: { offer_ids: [{}, {}] } }, { accept: { offer_ids: [{}] } }]);
    expect(callsOf(master, "DECLINE")).toMatchObject([{ decline: { filters: { refuse_seconds: 30 } } }]);
    expect(sessionOf(master)).toMatchObject({ suppressed: true, offers: [] });
  });

  test("launches a task again if its offer was rescinded", async () => {
    const master = await newMaster();
    master.drops = (call) => {
      if (first(master, "ACCEPT")(call)) {
        sessionOf(master).rescind();
      }
      return false;
    };
    const scheduler = await newScheduler([master]);
    await scheduler.launch();
    await scheduler.shows("TASK_RUNNING");
    expect(callsOf(master, "ACCEPT")).toHaveLength(2);
  });
});

describe("tasks", () => {
  test("launches, lists, and kills tasks, and acknowledges every update", async () => {
    const { agent, master, scheduler, id } = await withRunningTask();
    await scheduler.launch("exit 0");
    await scheduler.launch("exit 1");
    expect((await scheduler.ask("DELETE", `/?id=${id}`)).status).toBe(202);
    await scheduler.shows("TASK_KILLED", "TASK_FINISHED", "TASK_FAILED");
    await soon(() => expect(agent.tasks).toEqual([]));
    expect(master.refusals).toEqual([]);
  });

  test("cancels a queued task, and rejects invalid requests", async () => {
    const scheduler = await newScheduler([await newMaster({ agents: [] })]);
    const cmd = `echo "\u00fc" && a+b?c=%20`;
    await scheduler.ask("DELETE", `/?id=${await scheduler.launch(cmd)}`);
    const responses = await Promise.all([
      scheduler.ask("POST", "/?cmd="),
      scheduler.ask("DELETE", "/?id=unknown"),
      scheduler.ask("GET", "//"),
      scheduler.ask("POST", "/?cmd=true", { Origin: "https://example.com" }),
    ]);
    expect(responses.map(({ status }) => status)).toEqual([400, 404, 404, 403]);
    expect(await scheduler.tasks()).toMatchObject([{ cmd, state: "TASK_KILLED" }]);
  });

  test("learns after a crash that a task ended in the meantime", async () => {
    const { agent, master, scheduler } = await withRunningTask();
    await scheduler.crash();
    agent.tasks[0].kill();
    await scheduler.start();
    await scheduler.shows("TASK_KILLED");
    await soon(() => expect(agent.tasks).toEqual([]));
    expect(master.frameworks.size).toBe(1);
  });

  test("acknowledges an update only after it is on disk", async () => {
    const { agent, scheduler } = await withRunningTask();
    mkdirSync(`${scheduler.stateFile}.new`);
    agent.tasks[0].kill();
    await scheduler.reports(503, "EISDIR");
    expect(agent.tasks[0].unacknowledged).toHaveLength(1);
    rmdirSync(`${scheduler.stateFile}.new`);
    await soon(() => expect(agent.tasks).toEqual([]));
    expect(readFileSync(scheduler.stateFile, "utf8")).toContain("TASK_KILLED");
  });

  test("reconciles at the start, which finds lost and unknown tasks", async () => {
    const { scheduler, id } = await withRunningTask();
    await scheduler.crash();
    writeFileSync(scheduler.stateFile, readFileSync(scheduler.stateFile, "utf8").replace(id, "vanished"));
    await scheduler.start();
    await scheduler.shows("TASK_LOST", "TASK_RUNNING");
  });

  test("reconciles periodically, which repeats a lost KILL and detects a lost ACCEPT", async () => {
    const { master, scheduler, id } = await withRunningTask({ RECONCILE_SECONDS: "0.5" });
    master.drops = (call) => call.type === "ACCEPT" || first(master, "KILL")(call);
    await scheduler.ask("DELETE", `/?id=${id}`);
    await scheduler.launch();
    await scheduler.shows("TASK_KILLED", "TASK_LOST");
  });

  test("keeps all running tasks and the 100 tasks that ended last", async () => {
    const path = file("{}");
    const store = new Store(path);
    store.tasks = Array.from({ length: 102 }, (_, index) => ({ id: `${index}`, state: index ? "TASK_FAILED" : "TASK_RUNNING" }));
    store.save();
    expect(new Store(path).tasks.slice(0, 2)).toMatchObject([{ id: "0" }, { id: "2" }]);
    await setTimeout(5);
    store.tasks[0].state = "TASK_FINISHED";
    store.save();
    expect(new Store(path).tasks.slice(0, 2)).toMatchObject([{ id: "0", state: "TASK_FINISHED" }, { id: "3" }]);
  });
});

test("refuses to start with invalid variables or a damaged state file", () => {
  expect(() => readConfig({})).toThrow("MESOS_MASTER_URLS is required");
  expect(() => readConfig({ RECONCILE_SECONDS: "1m" })).toThrow('got "1m"');
  expect(() => new Store(file("{"))).toThrow("JSON");
});
