import { renameSync, rmSync, truncateSync } from "fs";
import { join } from "path";
import { DOMAIN } from "../../fakes/tasks/fake-services";
import { TaskCluster } from "../../fakes/tasks/task-cluster";
import { PYTHONS } from "../../support/programs/pythons";
import { closedPlatform } from "./task-stacks";

let tasks: TaskCluster;

beforeAll(async () => {
  tasks = await TaskCluster.start(closedPlatform);
});
beforeEach(() => tasks.reset());
afterAll(() => tasks.stop());

test.each(PYTHONS)(
  "prints both streams of all instances as harmless text, and nothing of similar applications (%s)",
  async (python) => {
    tasks.reset(python);
    tasks.environment.TERMINALS = "stdout";
    const { services } = tasks;
    const first = services
      .addTask("/shop/web")
      .write("one\r\n\x1b[31mred\x1b[0m \x1b]0;title\x07\rforged\u009b\u202e\n")
      .write("warning", "stderr");
    // The first read of 64 KiB ends within a character.
    const long = `x${"é".repeat(32_768)}`;
    const second = services
      .addTask("/shop/web", "S2")
      .write(`${long}\n`)
      .write(Buffer.from([0xff, 10]));
    services.addTask("/shop/web").write("old\n").update("TASK_KILLED");
    ["/shop/web2", "/shop/web.canary", "/shop/web/api", "/other/shop/web"].forEach((id) => services.addTask(id).write("other\n"));
    const { status, stdout, stderr } = await tasks.run("logs", "/shop/web");
    expect([status, stderr]).toEqual([0, ""]);
    expect(stdout.split("\n")).toEqual([
      `${first.name} | one`,
      String.raw`${first.name} | red \x1b]0;title\x07\x0dforged\x9b\u202e`,
      `${first.name} | warning`,
      `${second.name} | ${long.slice(0, -1)}`,
      `${second.name} | é`,
      `${second.name} | \ufffd`,
      "",
    ]);
    expect(tasks.sessions).toHaveLength(1);
  },
);

test("reads only the tail of a log of 1 GB, even if it has no lines", async () => {
  const { services } = tasks;
  const task = services.addTask("/web");
  ["stdout", "stderr"].forEach((file) => truncateSync(join(task.sandbox, file), 2 ** 30));
  task.write("\na\nb\nc\n").write("x".repeat(50_000), "stderr");
  const { stdout } = await tasks.run("logs", "/web", "--tail", "2");
  expect(stdout.replaceAll(`${task.name} | `, "")).toBe(`b\nc\n${"x".repeat(32_768)}\n`);
  expect(services.bytesRead).toBeLessThan(200_000);
});

test("skips the hole that limits a file, also for an application that is named like a pod's executor", async () => {
  tasks.environment.TERMINALS = "stdout";
  const task = tasks.services.addTask("/instance-manager");
  truncateSync(join(task.sandbox, "stdout"), 2 ** 30);
  task.write("line\n".repeat(10_000)).write("\0text\n", "stderr");
  const { stdout } = await tasks.run("logs", "/instance-manager", "--tail", "all");
  expect(stdout.replaceAll(`${task.name} | `, "") === `${"line\n".repeat(10_000)}\\x00text\n`).toBe(true);
  expect(tasks.services.bytesRead).toBeLessThan(1_000_000);
  tasks.services.addTask("/instance-manager").fields = { framework_id: { value: "f-2" } };
  expect((await tasks.run("logs", "/instance-manager")).stderr).toContain("2 frameworks run tasks with this ID");
});

test("takes the ID of a task, as a failed release prints it", async () => {
  const crashed = tasks.services.addTask("/web").write("last words\n").update("TASK_FAILED");
  tasks.services.addTask("/web").write("GET /\n");
  expect(await tasks.run("logs", "/web", "--task", crashed.id)).toMatchObject({
    status: 0,
    stdout: `${crashed.name} | last words\n`,
  });
});

test("shows the crash before a later deployment, and the last run of a job", async () => {
  const { services } = tasks;
  const fields = { message: "Memory limit\nexceeded", reason: "REASON_CONTAINER_LIMITATION_MEMORY" };
  const crashed = services.addTask("/web").write("last words\n").update("TASK_FAILED", fields);
  services.addTask("/web").write("replaced\n").update("TASK_KILLED");
  services.addTask("/web").write("current\n");
  expect(await tasks.run("logs", "/web", "--previous")).toEqual({
    status: 0,
    stdout: `${crashed.name} | last words\n`,
    stderr: expect.stringMatching(
      /^\w{8}\.1 ended at 2026-01-01T[\d:]+Z with TASK_FAILED: Memory limit\\x0aexceeded; REASON_CONTAINER_LIMITATION_MEMORY\n$/,
    ),
  });
  services.addTask("/db/nightly/20260101000000aaaaa").write("yesterday\n").update("TASK_FAILED");
  const last = services.addTask("/db/nightly/20260102000000Bbb1b").write("today\n").update("TASK_FINISHED");
  expect(await tasks.run("logs", "db.nightly")).toMatchObject({ status: 0, stdout: `${last.name} | today\n` });
});

test.each([
  ["Mesos", { health_check: { type: "HTTP" } }, "TASK_KILLED: it was not healthy\n"],
  ["Marathon", {}, "TASK_KILLED\n"],
])("shows the release that a rollback has ended, if %s checks the health", async (_, fields, ending) => {
  const good = tasks.services.addTask("/web").write("good\n").update("TASK_RUNNING", { healthy: true });
  const broken = tasks.services.addTask("/web").write("broken\n").update("TASK_KILLED");
  good.update("TASK_KILLED").fields = broken.fields = fields;
  const { stdout, stderr } = await tasks.run("logs", "/web", "--previous");
  expect([stdout, stderr]).toEqual([`${broken.name} | broken\n`, expect.stringContaining(ending)]);
});

test.each([
  [false, "crash"],
  [true, "never healthy"],
])("prefers a crash to a killed attempt, unless a healthy release came between them (%s)", async (isRepaired, expected) => {
  tasks.services.addTask("/web").write("crash\n").update("TASK_FAILED");
  tasks.services.addTask("/web").update("TASK_RUNNING", { healthy: isRepaired || undefined });
  tasks.services.addTask("/web").write("never healthy\n").update("TASK_KILLED").fields = { health_check: {} };
  expect((await tasks.run("logs", "/web", "--previous", "--raw")).stdout).toBe(`${expected}\n`);
});

test("omits the executor's routine messages, and does not count them for --tail", async () => {
  const logged = (level: string, file: string) => `${level}0101 12:00:00.123456  4711 ${file}.cpp:1154] message\n`;
  const kept = ["own\n", logged("I", "server"), logged("W", "health_checker")];
  const text = ["older\n", ...kept].map((line) => line + logged("I", "checker_process").repeat(400)).join("");
  const { name } = tasks.services.addTask("/web").write(text, "stderr");
  const stdout = kept.map((line) => `${name} | ${line}`).join("");
  expect(await tasks.run("logs", "/web", "--tail", "3")).toEqual({ status: 0, stdout, stderr: "" });
  expect((await tasks.run("logs", "/web", "--raw")).stderr === text).toBe(true);
});

test("explains the status 137 with the task's memory", async () => {
  const task = tasks.services.addTask("/web").write("").update("TASK_FAILED", { message: "Container exited with status 137" });
  task.fields = { resources: [{ name: "mem", scalar: { value: 64 } }] };
  expect((await tasks.run("logs", "/web", "--previous")).stderr).toContain("it probably needed more than its 64 MiB of memory");
});

test("reads the containers of a pod, and fails for a task whose agent has left", async () => {
  const { services } = tasks;
  services.addPodAttempt(1, ["proxy"])[0].write("hello\n");
  const lost = services.addTask("/pod", "S9");
  expect(await tasks.run("logs", "/pod")).toEqual({
    status: 1,
    stdout: expect.stringMatching(/^\w{8}\.proxy\.1 \| hello\n$/),
    stderr: `cannot read the output of ${lost.name}: its agent has left the cluster, or has a new ID; if the machine still exists, look below its work directory with the command shell\n`,
  });
});

test("reads the crashed container of a restarted pod, although the agent no longer lists its executor", async () => {
  const { services } = tasks;
  services.addPodAttempt(1)[0].write("last words\n").update("TASK_FAILED");
  // A healthy second container does not show that the crash belongs to an earlier release.
  const [proxy, main] = services.addPodAttempt(2, ["proxy", "main"]);
  proxy.update("TASK_RUNNING", { healthy: true }).update("TASK_KILLED");
  main.write("rolled back\n").update("TASK_KILLED").fields = { ...main.fields, health_check: {} };
  services.executors.shift();
  expect(await tasks.run("logs", "/pod", "--previous")).toMatchObject({ status: 0, stdout: "1f0c9a2e.main.1 | last words\n" });
});

test("follows a pod to the end of an attempt whose container the master did not know at first", async () => {
  const [first] = tasks.services.addPodAttempt(1);
  delete first.write("1\n").statuses[0].container_status;
  const logs = tasks.start("logs", "/pod", "--follow");
  await logs.waitForOutput("| 1\n");
  tasks.services.addPodAttempt(2)[0].write("3\n");
  first.write("2\n").update("TASK_FAILED");
  await logs.waitForOutput("main.1 | 2\n");
  await logs.waitForOutput("main.2 | 3\n");
  await logs.signal();
});

test.each([
  ["TASK_ERROR", "has no output, because it never started"],
  ["TASK_FAILED", "serves no earlier attempt of a pod after its own restart"],
])("says why a pod's attempt with %s has no output", async (state, reason) => {
  rmSync(tasks.services.addPodAttempt(1)[0].update(state).sandbox, { recursive: true });
  expect(await tasks.run("logs", "/pod", "--previous")).toMatchObject({ status: 1, stderr: expect.stringContaining(reason) });
});

test("follows across a rotation, a restart, a new leader, and a lost connection, and prints each line once", async () => {
  const { services } = tasks;
  services.addTask("/web").write("history\n").update("TASK_FAILED");
  const first = services.addTask("/web").write("skipped\n1\n");
  const logs = tasks.start("logs", "/web", "--follow", "--tail", "1");
  await logs.waitForOutput("| 1\n");
  renameSync(join(first.write("2\n").sandbox, "stdout"), join(first.sandbox, "stdout.1"));
  first.write("3\n");
  await logs.waitForOutput("| 3\n");
  services.leader = `node-3.${DOMAIN}`;
  process.kill(tasks.sessions[0].pid, "SIGKILL");
  first.write("4").update("TASK_KILLED");
  const brief = services.addTask("/web", "S2").write("5\n6\n").update("TASK_FAILED", { message: "Command exited with status 2" });
  await logs.waitForOutput("status 2");
  await logs.waitForOutput("TASK_KILLED");
  const { stdout, stderr } = await logs.signal();
  expect(stdout.trim().split("\n").sort()).toEqual(
    [...[1, 2, 3, 4].map((line) => `${first.name} | ${line}`), `${brief.name} | 5`, `${brief.name} | 6`].sort(),
  );
  expect(stderr).toContain(`${brief.name} started\n`);
  expect(tasks.sessions.map(({ text }) => text)).toEqual(
    ["node-1", "node-2"].map((name) => `ssh ${tasks.cluster.machine(name).address} -T`),
  );
});

test("sends the operator's login to no leader outside the stack", async () => {
  tasks.services.leader = `elsewhere.${DOMAIN}`;
  const { status, stderr } = await tasks.run("logs", "/web");
  expect([status, stderr]).toEqual([1, expect.stringContaining("is not a master of this stack")]);
  expect(tasks.services.received.map(({ host }) => host)).not.toContain(tasks.services.leader);
});

test("prints the log of a service from each machine that answers, and from one machine of a pool", async () => {
  tasks.install("journalctl", '#!/bin/sh\necho "$*"\n');
  tasks.install("systemctl", "#!/bin/sh\nexit 3\n");
  tasks.environment.UNREACHABLE = tasks.cluster.machine("node-2").address;
  const { status, stdout, stderr } = await tasks.run("logs", "mesos-master", "-n", "7");
  expect(stdout.trim().split("\n").sort()).toEqual(
    [1, 3].map((number) => `node-${number} | --no-pager -q -o short-iso -u mesos-master -n 7`),
  );
  expect([status, stderr]).toEqual([1, expect.stringMatching(/^cannot read the log on node-2: .*Connection timed out/)]);
  expect((await tasks.run("logs", "mesos-agent", "--machine", "ip-10-0-1-2")).stdout).toMatch(
    /^ip-10-0-1-2 \| .* -u mesos-agent -n 100\n$/,
  );
  ["journalctl", "systemctl"].forEach((name) => rmSync(join(tasks.folder, name)));
});

test("prints why a service that runs again has crashed", async () => {
  const { instanceId = "" } = tasks.cluster.machine("node-3");
  tasks.install("journalctl", '#!/bin/sh\necho "$*"; echo "Recovery failed"\n');
  tasks.install("systemctl", '#!/bin/sh\n[ "$1" != show ] || echo "ExecMainStartTimestamp=Tue 2026-12-29 00:50:30 UTC"\n');
  expect(await tasks.run("logs", "mesos-master", "--machine", instanceId, "--previous")).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^node-3 \| Recovery failed\nnode-3 \| .* -n 100 -r --until 2026-12-29 00:50:30\n$/),
  });
  ["journalctl", "systemctl"].forEach((name) => rmSync(join(tasks.folder, name)));
});

test.each([
  [["/typo"], "the leading master knows no task of /typo"],
  [["web"], "knows no run of a job with this ID; for an application, write /web"],
  [["mesos-agent", "--machine", "agents-3"], "use one of agents-0001"],
  [["/web|.*"], '"/web|.*" is not the ID of an application or a job'],
  [["marathon", "--raw"], "--raw needs an application or a job"],
  [["/web", "--tail", "-1"], 'Use a number, such as 20, or "all".'],
])("refuses %j", async (args, message) => {
  expect(await tasks.run("logs", ...args)).toEqual({ status: 1, stdout: "", stderr: expect.stringContaining(message) });
});
