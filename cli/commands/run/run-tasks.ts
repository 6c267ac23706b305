import { Mesos } from "../../tasks/mesos";
import { ErrorLog, pause, TaskList } from "../../tasks/polling";
import { Task } from "../../tasks/task";
import { TaskOutput } from "../../tasks/task-output";
import { printError } from "../../terminal/output";
import { sinkFor } from "../../terminal/streams";
import { Run } from "./run";

const LAST_READS = 5;

/** The tasks of a run and their output. It also keeps the tasks that the masters no longer list. */
export class RunTasks {
  private readonly known = new Map<string, Task>();
  private readonly outputs = new Map<string, TaskOutput>();
  /** Whether the last read of each ended task has succeeded. */
  private readonly lastReads = new Map<string, boolean>();
  private readonly reportedAsLost = new Set<string>();
  private readonly errors = new ErrorLog();

  public constructor(
    private readonly run: Run,
    private readonly mesos: Mesos,
    private readonly list: TaskList,
    private readonly interrupt: AbortSignal,
  ) {}

  /** In the order of their last updates. */
  public get all(): Task[] {
    return [...this.known.values()].sort((a, b) => a.updated - b.updated);
  }

  public get shown(): readonly Task[] {
    return this.run.shown(this.all);
  }

  public get hasAllOutput(): boolean {
    const isComplete = ({ id }: Task) => this.lastReads.get(id) === true && this.outputs.get(id)?.hasGaps === false;
    return this.shown.length > 0 && this.shown.every(isComplete);
  }

  /** Asks the masters, and prints the new output. It fails without an answer, and can then be repeated. */
  public async update(list: "current" | "fresh"): Promise<void> {
    const listed = await this.list[list]();
    // A new leader lists a task only after its agent has registered.
    const unlisted = this.all.map((task) => (task.isRunning ? task.asUnknown() : task));
    [...unlisted, ...listed].forEach((task) => this.known.set(task.id, task));
    for (const task of this.shown.filter(({ id }) => !this.lastReads.has(id))) {
      if (!task.isLost) {
        this.reportedAsLost.delete(task.id);
        await this.printOutput(task);
      } else if (!this.reportedAsLost.has(task.id)) {
        this.reportedAsLost.add(task.id);
        printError(task.ending);
      }
    }
  }

  /** Prints the incomplete last lines. */
  public flush(): void {
    this.outputs.forEach((output) => output.flush());
  }

  private async printOutput(task: Task): Promise<void> {
    const output =
      this.outputs.get(task.id) ?? new TaskOutput(this.mesos, task, sinkFor, { interrupt: this.interrupt, hidesExecutor: true });
    this.outputs.set(task.id, output);
    const read = () => this.errors.catchAndPrintOnce(`the output of ${task.name}`, () => output.read(task.hasEnded));
    let exists = await read();
    if (task.hasEnded) {
      for (let left = LAST_READS; exists !== true && left > 0; left--) {
        await pause();
        // Only the agent's failures count. Without a connection, this ends the attempt.
        await this.list.fresh();
        exists = await read();
      }
      output.flush();
      if (exists === false) {
        printError(`${task.name} has no output on its agent`);
      }
      printError(task.ending);
      this.lastReads.set(task.id, exists === true);
    }
  }
}
