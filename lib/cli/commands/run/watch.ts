import { Failure } from "../../failure";
import { handlingInterrupts } from "../../subprocess/subprocess";
import { Mesos } from "../../tasks/mesos";
import { ErrorLog, pause, TaskList } from "../../tasks/polling";
import { Relay } from "../../tasks/relay";
import { Task } from "../../tasks/task";
import { TaskOutput } from "../../tasks/task-output";
import { print, printError } from "../../terminal/output";
import { Run } from "./run";

const INTERRUPTED = 130;
const REMINDER_SECONDS = 30;
/** The longest time without a task, for example while no agent has room for it. */
const IDLE_MINUTES = 10;
const STOP_SECONDS = 120;
const LAST_READS = 5;
/** npx passes on a signal that the command has also got from the terminal. */
const ECHO_MILLISECONDS = 1000;

/** Starts a run, prints its output, and returns its exit status. Afterwards, it removes the run's remains. */
export async function watchToEnd(run: Run, mesos: Mesos): Promise<number> {
  // Start nothing unless the masters answer, because only they know its result.
  await mesos.listAgents("none");
  const watch = new Watch(run, mesos, await run.service.relay());
  return handlingInterrupts(
    () => watch.interrupt(),
    async () => {
      const result = await watch.follow().catch((error: Error) => error);
      await watch.cleanUp().catch(({ message }: Error) => {
        const outcome = result instanceof Error ? result.message : `the run's exit status is ${result}`;
        throw new Failure(
          `${outcome}\nmesos-constructs: cannot confirm the end of ${run.name}: ${message}`,
          `check ${run.service.name} in a few minutes, because its machine also stops the run`,
        );
      });
      if (result instanceof Error) {
        throw result;
      }
      if (result === 0 && watch.lacksOutput) {
        throw new Failure(
          `${run.name} has succeeded, but its output is incomplete`,
          "read it with the command logs, and do not repeat the run",
        );
      }
      return result;
    },
  );
}

class Watch {
  public lacksOutput = false;

  private readonly outputs = new Map<string, TaskOutput>();
  private readonly finished = new Set<string>();
  private readonly errors = new ErrorLog();
  private list?: TaskList;
  private interrupted?: number;

  /** @param relay stops the run when its connection ends */
  public constructor(
    private readonly run: Run,
    private readonly mesos: Mesos,
    private readonly relay: Relay,
  ) {}

  /** Returns false the second time, so that the command exits at once. */
  public interrupt(): boolean {
    if (this.interrupted !== undefined && Date.now() - this.interrupted < ECHO_MILLISECONDS) {
      return true;
    }
    const isFirst = this.interrupted === undefined;
    this.interrupted = Date.now();
    printError(
      isFirst ? `stopping ${this.run.name}` : `${this.relay.machine.hostname} stops ${this.run.name} without this command`,
    );
    return isFirst;
  }

  public async follow(): Promise<number> {
    const { run, errors } = this;
    const list = (this.list = new TaskList(this.mesos, await run.start()));
    printError(`started ${run.name}`);
    for (let busy = Date.now(), reminded = busy; this.interrupted === undefined; await pause()) {
      if (this.relay.failure !== undefined) {
        throw new Error(
          `lost the connection to ${this.relay.failure.message}; this stops ${run.name}, and its result is unknown`,
        );
      }
      const tasks = await errors.catchAndPrintOnce("the list of tasks", () => list.current());
      await this.printOutput(tasks);
      const status = tasks && (await this.resultOf(tasks));
      if (status !== undefined) {
        // The framework can know of a task that was not in the list yet.
        await this.printOutput(await errors.catchAndPrintOnce("the list of tasks", () => list.fresh()));
        return status;
      }
      // A task goes on while the masters have no leader.
      if (tasks === undefined || tasks.some(({ hasEnded }) => !hasEnded)) {
        busy = reminded = Date.now();
      } else if (Date.now() - busy > IDLE_MINUTES * 60_000) {
        if (this.outputs.size > 0) {
          throw new Failure(
            `${run.name} has had a task, but its result is unknown`,
            "check what it has done before you repeat it",
          );
        }
        throw new Failure(
          `${run.name} has had no task for ${IDLE_MINUTES} minutes`,
          "check that an agent has room for it and meets its constraints",
        );
      } else if (Date.now() - reminded > REMINDER_SECONDS * 1000) {
        reminded = Date.now();
        printError(`waiting for ${run.service.name} to start a task (${Math.round((reminded - busy) / 1000)} s)`);
      }
    }
    return INTERRUPTED;
  }

  /** Stops the run, and waits for the end of its tasks. */
  public async cleanUp(): Promise<void> {
    const end = Date.now() + STOP_SECONDS * 1000;
    const stop = async () => {
      await this.run.stop();
      const tasks = await this.list?.fresh();
      await this.printOutput(tasks);
      return tasks?.some(({ hasEnded }) => !hasEnded) === true ? new Error("its task still runs") : undefined;
    };
    for (; ; await pause()) {
      const problem = await stop().catch((error: Error) => error);
      if (problem === undefined) {
        return;
      }
      if (problem instanceof Failure || Date.now() > end) {
        throw problem;
      }
    }
  }

  private async resultOf(tasks: readonly Task[]): Promise<number | undefined> {
    // A framework without a leader will have one again, but a failure is final.
    const result = await this.errors.catchAndPrintOnce(`the state of ${this.run.name}`, () =>
      this.run.result(tasks).catch((error: Error) => (error instanceof Failure ? error : Promise.reject(error))),
    );
    if (result instanceof Error) {
      throw result;
    }
    return result;
  }

  private async printOutput(tasks: readonly Task[] = []): Promise<void> {
    for (const task of this.run.shown(tasks).filter(({ id }) => !this.finished.has(id))) {
      const output =
        this.outputs.get(task.id) ??
        new TaskOutput(this.mesos, task, (line, stream) => (stream === "stdout" ? print : printError)(line));
      this.outputs.set(task.id, output);
      const read = () => this.errors.catchAndPrintOnce(`the output of ${task.name}`, () => output.read());
      let exists = await read();
      if (task.hasEnded) {
        for (let left = LAST_READS; exists === undefined && left > 0; left--) {
          exists = await pause().then(read);
        }
        this.lacksOutput ||= exists === undefined || (!exists && task.exitStatus === 0);
        output.flush();
        printError(task.ending);
        this.finished.add(task.id);
      }
    }
  }
}
