import { existsSync, realpathSync, rmSync } from "fs";
import { join } from "path";
import { TaskCluster } from "../../fakes/tasks/task-cluster";
import { eventually } from "../../support/eventually";
import { PYTHONS } from "../../support/programs/pythons";
import { closedPlatform } from "./task-stacks";

let tasks: TaskCluster;

beforeAll(async () => {
  tasks = await TaskCluster.start(closedPlatform);
});
beforeEach(() => tasks.reset());
afterAll(() => tasks.stop());

function shell(input: string, ...args: readonly string[]) {
  const started = tasks.start("shell", ...args);
  started.child.stdin.on("error", () => undefined).end(input);
  return started.ended;
}

test("opens a shell on a fixed machine or on one of a pool, and exits with its status", async () => {
  expect(await shell("echo hello; exit 4", "agents-0002")).toMatchObject({ status: 4, stdout: "hello\n" });
  await shell("", String(tasks.cluster.group.members[2].instanceId));
  await shell("", String(tasks.cluster.machine("node-2").instanceId));
  expect(tasks.sessions.map(({ text }) => text)).toEqual([
    `ssh ${tasks.cluster.machine("agents-0002").address} -T`,
    "ssh 10.0.1.3 -T",
    `ssh ${tasks.cluster.machine("node-2").address} -T`,
  ]);
  expect((await shell("", "typo")).stderr).toContain("no deployed machine is named typo; use one of node-1");
});

(existsSync("/proc/self/ns") ? test : test.skip).each(PYTHONS)(
  "opens a shell with the sandbox and variables of the chosen task (%s)",
  async (python) => {
    tasks.reset(python);
    const [, task] = ["S0", "S2"].map((agent) =>
      tasks.services.addTask("/web", agent).run("touch begun; sleep 600", { AGENT: agent }),
    );
    await eventually(30, async () => expect(existsSync(join(task.sandbox, "begun"))).toBe(true));
    const { status, stdout, stderr } = await shell(
      'echo "$AGENT $PWD ${PYTHONPATH:-}"; exit 5',
      "/web",
      "--task",
      task.name.slice(0, 6),
    );
    expect(stderr).toContain(`opening a shell in ${task.name} on ip-10-0-1-2\n`);
    expect([status, stdout]).toEqual([5, `S2 ${realpathSync(task.sandbox)} \n`]);
  },
);

(existsSync("/proc/self/ns") ? test : test.skip)(
  "enters a task that has cleared its variables, but no process of a different user",
  async () => {
    const task = tasks.services.addTask("/web").run("exec env -i /bin/sh -c ': > begun; exec /bin/sleep 600'", { NAME: "web" });
    await eventually(30, async () => expect(existsSync(join(task.sandbox, "begun"))).toBe(true));
    expect(await shell("echo $NAME", "/web")).toMatchObject({ status: 0, stdout: "web\n" });
    task.fields = { user: "nobody" };
    expect(await shell("id", "/web")).toEqual({
      status: 1,
      stdout: "",
      stderr: expect.stringContaining("has no process of its user nobody"),
    });
  },
);

test("enters the container of a Docker task", async () => {
  tasks.install("docker", '#!/bin/sh\necho "$1 $2 $3 $4"\n');
  const task = tasks.services.addTask("/web").update("TASK_RUNNING", { container_status: { container_id: { value: "c-1" } } });
  task.fields = { container: { type: "DOCKER" } };
  expect((await shell("", "/web")).stdout).toBe("exec -i mesos-c-1 /bin/sh\n");
  rmSync(join(tasks.folder, "docker"));
  task.update("TASK_FAILED");
  expect(await shell("", "/web")).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("/web has no running task; see why"),
  });
});
