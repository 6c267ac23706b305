type Json = Record<string, unknown>;

export const dependenciesOf = (job: Json = {}) => ((job.dependencies ?? []) as Json[]).map(({ id }) => id as string);

/** The leader's memory of dependent jobs, with the faults of JobSpecServiceActor and JobSpecDependencyActor in Metronome 0.6.70. */
export class DependencyActors {
  /** A deletion of a job leaves its actor here. */
  private readonly actors = new Map<unknown, { parents: string[]; starts: Json }>();

  /** @param jobs the stored jobs, which a new leader loads */
  public constructor(jobs: readonly Json[] = []) {
    jobs.forEach((job) => this.created(job));
  }

  public created(job: Json): void {
    if (dependenciesOf(job).length > 0 && !this.actors.has(job.id)) {
      this.actors.set(job.id, { parents: dependenciesOf(job), starts: job });
    }
  }

  /** After an update of a job or its schedule, every actor takes that job for its own. */
  public updated(job: Json): void {
    this.actors.delete(job.id);
    this.created(job);
    this.actors.forEach((actor) => (actor.starts = job));
  }

  /** The definitions that start when these jobs have succeeded. */
  public startedAfter(...succeeded: string[]): Json[] {
    return [...this.actors.values()]
      .filter(({ parents }) => parents.every((id) => succeeded.includes(id)))
      .map(({ starts }) => starts);
  }
}
