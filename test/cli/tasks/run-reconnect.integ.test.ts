import { execFile } from "child_process";
import { writeFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import { RunningCommand, TaskCluster } from "../../fakes/tasks/task-cluster";
import { eventually } from "../../support/eventually";
import { PYTHONS } from "../../support/programs/pythons";
import { managedPlatform } from "./task-stacks";

/** It prints the middle and the end of its output when the test creates these files. */
const STEPS = String.raw`printf 'begun\n\377'; for step in middle end; do until [ -e $step ]; do sleep 0.2; done; printf $step; done`;
const OUTPUT = "begun\n\xffmiddleend";
const HOUR = 3600;

let tasks: TaskCluster;
/** The files that the command has removed from the machines of former relays. */
let released: string[];
let canRelease: boolean;

function reset(python?: string): void {
  tasks.reset(python);
  tasks.services.applications.set("/web", { id: "/web" });
  tasks.services.jobs.set("nightly", STEPS);
  [released, canRelease] = [[], true];
}

beforeAll(async () => {
  tasks = await TaskCluster.start(managedPlatform);
  tasks.cluster.onScript = (_, script) => {
    const [, file] = /^rm -f (\S+)\s*$/.exec(script) ?? [];
    const remove = () => promisify(execFile)("rm", ["-f", file]).then(() => String(released.push(file)));
    return file === undefined ? undefined : canRelease ? remove() : Promise.reject(new Error("the machine is unreachable"));
  };
});
beforeEach(() => reset());
afterAll(() => tasks.stop());

async function begun(name = "/web"): Promise<RunningCommand> {
  const started = tasks.start("run", name, ...(name === "/web" ? ["--", "sh", "-c", STEPS] : []));
  await started.waitForOutput("begun\n");
  return started;
}

const task = () => tasks.services.tasks[0];
const step = (name: string) => writeFileSync(join(task().sandbox, name), "");
const cut = (signal: NodeJS.Signals = "SIGKILL") => process.kill(Number(tasks.sessions.at(-1)?.pid), signal);
const applications = () => [...tasks.services.applications.keys()];

/** Waits until a relay without a connection has looked at its run twice more. */
async function polled(): Promise<void> {
  const count = () => tasks.services.received.filter(({ url }) => /\/run-web-|\/runs\/\w+$/.test(url.pathname)).length;
  const before = count();
  await eventually(60, async () => expect(count()).toBeGreaterThan(before + 1));
}

/** The command and its connection vanish, and the relay gets no last message. */
async function vanish(started: RunningCommand): Promise<void> {
  started.child.kill("SIGSTOP");
  cut();
  await started.signal("SIGKILL");
  await polled();
}

test.each(["/web", "nightly"])("%s goes on through a different machine, and the old relay leaves it alone", async (name) => {
  const started = await begun(name);
  cut();
  step("middle");
  await started.waitForOutput("reconnected through node-2");
  await eventually(60, async () => expect(released).toHaveLength(1));
  tasks.setClock(48 * HOUR);
  await started.waitForOutput("middle");
  cut();
  await started.waitForOutput("reconnected through node-1");
  step("end");
  expect([(await started.ended).status, started.bytes.toString("latin1"), applications()]).toEqual([0, OUTPUT, ["/web"]]);
  expect(
    tasks.services.received.filter(({ method, url }) => method === "POST" && /(apps|runs)$/.test(url.pathname)),
  ).toHaveLength(1);
});

test("a run survives a connection that dies silently, although the old machine is unreachable", async () => {
  tasks.environment.QUICK_PINGS = "yes";
  canRelease = false;
  const started = await begun();
  cut("SIGSTOP");
  step("middle");
  await started.waitForOutput("node-1: it does not answer; /run-web-");
  await started.waitForOutput("reconnected through");
  tasks.setClock(23 * HOUR);
  await polled();
  step("end");
  expect([(await started.ended).status, started.bytes.toString("latin1"), applications()]).toEqual([0, OUTPUT, ["/web"]]);
});

test("a computer that has slept gets the result of a task that has ended, and whose application is gone", async () => {
  const started = await begun();
  started.child.kill("SIGSTOP");
  cut();
  await polled();
  tasks.setClock(8 * HOUR);
  await polled();
  expect(task().hasEnded).toBe(false);
  ["middle", "end"].forEach(step);
  await eventually(60, async () => expect(tasks.services.tasks.map(({ hasEnded }) => hasEnded)).toEqual([true, true]));
  await polled();
  tasks.setClock(8 * HOUR + 700);
  await eventually(60, async () => expect(applications()).toEqual(["/web"]));
  started.child.kill("SIGCONT");
  expect([(await started.ended).status, started.bytes.toString("latin1")]).toEqual([0, OUTPUT]);
});

test.each(PYTHONS)("the relay that has taken over stops the run of a command that never returns (%s)", async (python) => {
  for (const name of ["/web", "nightly"]) {
    reset(python);
    const started = await begun(name);
    cut();
    await eventually(60, async () => expect(released).toHaveLength(1));
    await vanish(started);
    expect(task().hasEnded).toBe(false);
    tasks.setClock(25 * HOUR);
    await eventually(60, async () => expect([task().hasEnded, applications()]).toEqual([true, ["/web"]]));
  }
});

test("the plugin's reason and the permissions appear if no session works", async () => {
  tasks.environment.SESSION_ERROR = "SessionId: operator-1 : access denied";
  const { status, stderr } = await tasks.run("logs", "/web");
  expect([status, stderr]).toEqual([
    1,
    expect.stringMatching(/^[^\n]* node-1: SessionId: operator-1 : access denied, or to .*ssmmessages:OpenDataChannel/),
  ]);
});

test.each([
  ["1.2.99.0", "warning: sessions can stall with the Session Manager plugin 1.2.99.0; install 1.2.835.0 or later\n"],
  ["1.2.835.0", ""],
  ["1.2.1000.0", ""],
])("warns only about an old plugin: %s", async (version, stderr) => {
  tasks.install("session-manager-plugin", `#!/bin/sh\necho ${version}\n`);
  tasks.services.addTask("/web");
  expect(await tasks.run("logs", "/web")).toMatchObject({ status: 0, stderr });
});
