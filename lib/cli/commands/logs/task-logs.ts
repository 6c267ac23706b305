import { Failure } from "../../failure";
import { mapConcurrently } from "../../subprocess/subprocess";
import { Mesos } from "../../tasks/mesos";
import { ErrorLog, pause, TaskList } from "../../tasks/polling";
import { Task, taskPattern } from "../../tasks/task";
import { TaskOutput } from "../../tasks/task-output";
import { print, printError } from "../../terminal/output";

/** Requests share one connection, so they mostly wait. */
const CONCURRENT_TASKS = 16;
const MAX_WAITING_LINES = 1000;

function outputOf(mesos: Mesos, task: Task, tail?: number, onLine = print): TaskOutput {
  return new TaskOutput(mesos, task, (line) => onLine(`${task.name} | ${line}`), tail);
}

function unknown(id: string): Failure {
  return new Failure(
    `the leading master knows no task of ${id}`,
    "check the ID with the command status; that of an application starts with a slash",
  );
}

/** Prints the last lines of the running tasks, or else of the task that ended last. */
export async function printLogs(mesos: Mesos, id: string, tail: number): Promise<void> {
  const tasks = await mesos.tasks(taskPattern(id));
  if (tasks.length === 0) {
    throw unknown(id);
  }
  const running = tasks.filter(({ hasEnded }) => !hasEnded);
  await printTasks(mesos, running.length > 0 ? running : tasks.slice(-1), tail);
}

/** Prints the last lines of the task that crashed last. If none has crashed, it takes the one that ended last. */
export async function printPrevious(mesos: Mesos, id: string, tail: number): Promise<void> {
  const tasks = await mesos.tasks(taskPattern(id));
  const ended = tasks.filter(({ hasEnded }) => hasEnded);
  const previous = ended.filter(({ hasCrashed }) => hasCrashed).at(-1) ?? ended.at(-1);
  if (previous === undefined) {
    throw tasks.length === 0 ? unknown(id) : new Failure(`the leading master knows no ended task of ${id}`, "omit --previous");
  }
  await printTasks(mesos, [previous], tail);
}

async function printTasks(mesos: Mesos, tasks: readonly Task[], tail: number): Promise<void> {
  const errors = new ErrorLog();
  // To keep the lines of each task together, only the first of a batch prints at once.
  const size = tail > MAX_WAITING_LINES ? 1 : CONCURRENT_TASKS;
  const read = async (task: Task, index: number) => {
    const waiting: string[] = [];
    const output = outputOf(mesos, task, tail, index === 0 ? print : (line) => waiting.push(line));
    const exists = await errors.catchAndPrintOnce(`the output of ${task.name}`, () => output.read());
    output.flush();
    return { task, waiting, exists };
  };
  for (let start = 0; start < tasks.length; start += size) {
    for (const { task, waiting, exists } of await Promise.all(tasks.slice(start, start + size).map(read))) {
      waiting.forEach((line) => print(line));
      if (exists === false) {
        printError(`${task.name} has no output on its agent${task.hasEnded ? ", which deletes old sandboxes" : " yet"}`);
      }
      if (task.hasEnded) {
        printError(task.ending);
      }
      if (exists === undefined || (!exists && task.hasEnded)) {
        process.exitCode = 1;
      }
    }
  }
}

/** Prints the last lines of the running tasks, and then every new line of them and of later tasks. */
export async function followLogs(mesos: Mesos, id: string, tail: number): Promise<never> {
  const list = new TaskList(mesos, taskPattern(id));
  const errors = new ErrorLog();
  let tasks = await list.current();
  const running = tasks.filter(({ hasEnded }) => !hasEnded);
  const outputs = new Map(running.map((task) => [task.id, outputOf(mesos, task, tail)]));
  const reported = new Set(tasks.flatMap((task) => (task.hasEnded ? task.id : [])));
  if (running.length === 0) {
    printError(`${id} has no running task; waiting for one`);
  }
  const follow = async (task: Task) => {
    // An unreachable task can return.
    if (reported.has(task.id) && task.hasEnded) {
      return;
    }
    reported.delete(task.id);
    if (!outputs.has(task.id)) {
      printError(`${task.name} started`);
    }
    const output = outputs.get(task.id) ?? outputOf(mesos, task);
    outputs.set(task.id, output);
    await errors.catchAndPrintOnce(`the output of ${task.name}`, () => output.read());
    if (task.hasEnded) {
      output.flush();
      printError(task.ending);
      reported.add(task.id);
    }
  };
  for (;;) {
    await mapConcurrently(tasks, follow, CONCURRENT_TASKS);
    await pause();
    tasks = (await errors.catchAndPrintOnce("the list of tasks", () => list.current())) ?? tasks;
  }
}
