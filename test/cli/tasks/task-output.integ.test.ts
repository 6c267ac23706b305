import { execFile } from "child_process";
import { randomBytes } from "crypto";
import { readFileSync, renameSync, truncateSync, writeFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import { gzipSync } from "zlib";
import { FakeTask } from "../../fakes/tasks/fake-tasks";
import { TaskCluster } from "../../fakes/tasks/task-cluster";
import { deployed } from "../deployed-stack";

const LONG_LINE = `${JSON.stringify({ text: "é\u2028".repeat(40_000) })}\r\n`;
const BYTES = Buffer.concat([
  Buffer.alloc(70_000),
  Buffer.from(LONG_LINE),
  gzipSync(randomBytes(100_000)),
  Buffer.of(0x1b, 0xc3),
]);
const TITLE = String.raw`printf '\033]0;title\007'`;

let tasks: TaskCluster;

beforeAll(async () => {
  tasks = await TaskCluster.start(deployed());
  writeFileSync(join(tasks.folder, "bytes"), BYTES);
});
beforeEach(() => {
  tasks.reset();
  tasks.services.applications.set("/web", { id: "/web" });
});
afterAll(() => tasks.stop());

describe("run", () => {
  /** @param redirection of the shell that starts the command */
  function redirected(redirection: string): Promise<{ code?: number; stderr: string }> {
    const words = [process.execPath, tasks.cluster.project.program, "run", "/web", "--", "cat", join(tasks.folder, "bytes")];
    const options = { cwd: tasks.folder, env: tasks.environment };
    return promisify(execFile)("sh", ["-c", `"$@" ${redirection}`, "sh", ...words], options).catch((error) => error);
  }

  test("passes every byte to a pipe and to a file", async () => {
    const started = tasks.start("run", "/web", "--", "cat", join(tasks.folder, "bytes"));
    expect([(await started.ended).status, started.bytes.equals(BYTES)]).toEqual([0, true]);
    expect([(await redirected("> copy")).code, readFileSync(join(tasks.folder, "copy")).equals(BYTES)]).toEqual([
      undefined,
      true,
    ]);
  });

  test("does not exit with 0 if the disk is full", async () => {
    expect(await redirected("> /dev/full")).toMatchObject({
      code: 123,
      stderr: expect.stringMatching(/cannot write to stdout \(ENOSPC\)[^]*its output is incomplete/),
    });
  });

  test.each([
    ["stdout", "\\x1b]0;title\\x07\n", "\x1b]0;title\x07\n"],
    ["stderr", "\x1b]0;title\x07", "\\x1b]0;title\\x07\n"],
  ])("escapes only %s if that is the terminal", async (terminal, stdout, stderr) => {
    tasks.environment.TERMINALS = terminal;
    const ended = await tasks.run("run", "/web", "--", "sh", "-c", `${TITLE}; ${TITLE} >&2`);
    expect(ended).toEqual({
      status: 0,
      stdout,
      stderr: expect.stringContaining(`\n${stderr}${tasks.services.tasks[0].name} ended`),
    });
  });

  test.each<[string, (task: FakeTask) => unknown, string]>([
    [
      "was rotated, and has grown again",
      (task) => {
        renameSync(join(task.write("rest\n").sandbox, "stdout"), join(task.sandbox, "stdout.1"));
        task.write("a longer new file\n");
      },
      "begun\nrest\na longer new file\n",
    ],
    ["was shortened", (task) => writeFileSync(join(task.sandbox, "stdout"), "new\n"), "begun\nnew\n"],
    [
      "looks the same after a rotation",
      (task) => task.write("logrotate state -- version 2\n", "stdout.logrotate.state"),
      "begun\n",
    ],
  ])("says that output can be missing if the file %s", async (_, change, stdout) => {
    const started = tasks.start("run", "/web", "--", "sh", "-c", "echo begun; until [ -e end ]; do sleep 0.2; done");
    await started.waitForOutput("begun\n");
    change(tasks.services.tasks[0]);
    tasks.services.tasks[0].write("", "end");
    expect(await started.ended).toEqual({
      status: 123,
      stdout,
      stderr: expect.stringMatching(
        /can be missing: stdout was rotated or shortened\n[^]*has succeeded, but its output is incomplete/,
      ),
    });
  });
});

describe("logs", () => {
  test("changes no byte of a redirected line", async () => {
    const { name } = tasks.services
      .addTask("/web")
      .write(LONG_LINE)
      .write(Buffer.of(0x1b, 0xff, 10));
    const started = tasks.start("logs", "/web");
    const expected = Buffer.concat([Buffer.from(`${name} | ${LONG_LINE}${name} | `), Buffer.of(0x1b, 0xff, 10)]);
    expect([(await started.ended).status, started.bytes.equals(expected)]).toEqual([0, true]);
  });

  test("passes on all streams of one task with --raw", async () => {
    const { name } = tasks.services.addTask("/web").write(BYTES).write("problem", "stderr");
    tasks.services.addTask("/web").write("other\n");
    expect(await tasks.run("logs", "/web", "--raw")).toMatchObject({
      status: 1,
      stdout: "",
      stderr: expect.stringContaining("add --task"),
    });
    const started = tasks.start("logs", "/web", "--raw", "--task", name);
    expect([await started.ended, started.bytes.equals(BYTES)]).toMatchObject([{ status: 0, stderr: "problem" }, true]);
  });

  test.each<[string, (task: FakeTask) => unknown, string]>([
    ["are too long; use --tail all", (task) => task.write(LONG_LINE), "2"],
    ["stdout was rotated", (task) => task.write("old\n", "stdout.1").write("new\n"), "2"],
    ["has dropped the start of stdout", (task) => truncateSync(join(task.sandbox, "stdout"), 2 ** 30), "all"],
    ["can still run", (task) => task.update("TASK_UNREACHABLE"), "2"],
  ])("fails and says: %s", async (message, change, tail) => {
    change(tasks.services.addTask("/web"));
    expect(await tasks.run("logs", "/web", "--tail", tail)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(message),
    });
  });
});

test("a shell that reads a script cannot control the terminal", async () => {
  tasks.environment.TERMINALS = "stdout";
  const started = tasks.start("shell", "node-1");
  started.child.stdin.end(TITLE);
  expect(await started.ended).toMatchObject({ status: 0, stdout: "\\x1b]0;title\\x07\n" });
});
