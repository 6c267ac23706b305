import { documentOf, Service } from "../../tasks/service";
import { Task, taskPattern } from "../../tasks/task";
import { Run } from "./run";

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

  public async start(): Promise<string> {
    const undo = { method: "POST", endpoints: this.service.endpoints, path: this.stopPath("{id}") };
    const answer = await this.service.call("POST", `/v1/jobs/${this.job}/runs`, undefined, undo).catch((error: Error) => {
      throw new Error(`${error.message}; Metronome can still have started ${this.name}, so check its logs`, { cause: error });
    });
    this.id = documentOf<{ id: string }>("Metronome", answer).id;
    return taskPattern(this.job, this.id);
  }

  public shown(tasks: readonly Task[]): readonly Task[] {
    return tasks;
  }

  public async result(tasks: readonly Task[]): Promise<number | undefined> {
    if (tasks.some(({ hasEnded }) => !hasEnded)) {
      return undefined;
    }
    const { history } = (await this.service.callIfPresent<Job>("GET", `/v1/jobs/${this.job}?embed=history`)) ?? {};
    const isIn = (runs: Runs = []) => runs.some(({ id }) => id === this.id);
    const hasSucceeded = isIn(history?.successfulFinishedRuns);
    this.isFinished = hasSucceeded || isIn(history?.failedFinishedRuns);
    return !this.isFinished ? undefined : hasSucceeded ? 0 : tasks.at(-1)?.exitStatus || 1;
  }

  public async stop(): Promise<void> {
    if (this.id !== undefined && !this.isFinished) {
      await this.service.callIfPresent("POST", this.stopPath(this.id));
    }
  }

  private stopPath(id: string): string {
    return `/v1/jobs/${this.job}/runs/${id}/actions/stop`;
  }
}
