// What only `status` asks about applications and jobs. Times are in seconds since 1970.

/** A task of an application that ended by itself, or a task of a job that did not succeed. */
export interface Crash {
  /** The ID of its application, pod, or job. */
  readonly id: string;
  /** The ID of its framework. */
  readonly framework: string;
  readonly time: number;
  /** The host name of its agent, with the domain. Null if the agent has left. */
  readonly host: string | null;
  readonly state: string;
  readonly message: string;
  readonly wasUnhealthy: boolean;
  /** Its limit in MiB, if it has one. */
  readonly memory: number | null;
  /** Whether the same instance runs again. A release would have replaced the instance. */
  readonly isRestarted: boolean;
  /** Whether its instance has crashed several times in a row, and has not recovered. */
  readonly isLooping: boolean;
  /** The running and starting tasks of all instances. */
  readonly liveTasks: number;
}

export interface CrashesReport {
  /** At most one for each application, pod, or job. */
  readonly crashes: readonly Crash[];
}

/** A job whose last run has failed. */
export interface FailingJob {
  readonly id: string;
  readonly failedAt: number;
  readonly succeededAt: number | null;
  readonly isScheduled: boolean;
}

export interface MetronomeReport {
  readonly jobs: number;
  readonly failingCount: number;
  /** The first of them. Those of teams come last, and otherwise those with a schedule come first. */
  readonly failing: readonly FailingJob[];
}
