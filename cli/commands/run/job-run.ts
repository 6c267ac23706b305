import { Undo } from "../../tasks/relay-messages";
import { documentOf, jsonCall, Service } from "../../tasks/service";
import { Task, taskPattern } from "../../tasks/task";
import { statusOf } from "./result";
import { requestStart, Run } from "./run";

type Runs = ReadonlyArray<{ readonly id: string }>;

interface Job {
  readonly history?: { readonly successfulFinishedRuns: Runs; readonly failedFinishedRuns: Runs };
}

/** One run of a job. Metronome starts further tasks for it if the job's restart policy says so. */
export class JobRun implements Run {
  private id?: string;
  private isFinished = false;

  public constructor(
    public readonly service: Service,
    private readonly job: string,
  ) {}

  public get name(): string {
    return this.id === undefined ? `a run of ${this.job}` : `the run ${this.id} of ${this.job}`;
  }

  public get undo(): Run["undo"] {
    const statePath = `/v1/jobs/${this.job}/runs/${this.id ?? "{id}"}`;
    return { method: "POST", path: `${statePath}/actions/stop`, statePath };
  }

  public async start(undo: Undo): Promise<string> {
    const answer = await requestStart(this, `/v1/jobs/${this.job}/runs`, { ...jsonCall("POST"), undo });
    this.id = documentOf<{ id: string }>("Metronome", answer).id;
    return taskPattern(this.job, this.id);
  }

  public shown(tasks: readonly Task[]): readonly Task[] {
    return tasks;
  }

  public async result(tasks: readonly Task[]): Promise<number | undefined> {
    const { history } = (await this.service.callIfPresent<Job>("GET", `/v1/jobs/${this.job}?embed=history`)) ?? {};
    const isIn = (runs: Runs = []) => runs.some(({ id }) => id === this.id);
    const hasSucceeded = isIn(history?.successfulFinishedRuns);
    this.isFinished = hasSucceeded || isIn(history?.failedFinishedRuns);
    // Metronome also counts a run as failed if its task is only unreachable.
    return !this.isFinished ? undefined : hasSucceeded ? 0 : statusOf(this.name, tasks);
  }

  public async stop(): Promise<void> {
    if (this.id !== undefined && !this.isFinished) {
      await this.service.callIfPresent("POST", this.undo.path);
    }
  }
}
