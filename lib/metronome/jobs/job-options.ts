import { Duration } from "../../core/duration";
import type { IMesosAgentPool } from "../../mesos/cluster";
import { MetronomeConstraint } from "./constraint";
import { JobFields, MetronomeArtifact, MetronomeDocker, MetronomeUcr, MetronomeVolume } from "./job-fields";
import { MetronomeNetwork } from "./network";

/**
 * Definition of a job, by Metronome's names. The fields of `run` are properties of the job. All versions since 0.1.9 support the properties, unless
 * stated otherwise. A property that the version does not support is an error.
 *
 * @see https://dcos.github.io/metronome/docs/generated/api.html
 */
export interface MetronomeJobOptions extends MetronomeJobSettings {
  /**
   * Name of the job: lowercase letters, digits, and dashes, in parts with dots between them. Changing the ID replaces the job.
   */
  readonly id: string;
}

/** The definition of a job, without its ID. */
export interface MetronomeJobSettings extends JobFields {
  /**
   * When the job runs. Metronome supports one schedule for each job.
   *
   * @default - none; the job runs on request
   */
  readonly schedule?: MetronomeSchedule;

  /**
   * Most users want `secretEnv` instead. This property needs a secret store of Mesos, and names an entry of `secrets` for each variable.
   * Since Metronome 0.4.2.
   *
   * @default - none
   */
  readonly envSecrets?: Record<string, string>;

  /**
   * Image that the Docker engine of the agent runs, like `container.docker` of an application. Excludes `ucr`.
   *
   * @default - none; without `ucr`, the job uses the file system of the machine
   */
  readonly docker?: MetronomeDocker;

  /**
   * Image that Mesos runs (universal container runtime). Most users want `docker` instead, because Mesos cannot read many current images.
   * Excludes `docker`. Since Metronome 0.6.10.
   *
   * @default - none; without `docker`, the job uses the file system of the machine
   */
  readonly ucr?: MetronomeUcr;

  /**
   * Networks: the network of the machine, a bridge, or named networks. Since Metronome 0.6.42.
   *
   * @default - the network of the machine. With `docker` in a hardened cluster, a bridge
   */
  readonly networks?: MetronomeNetwork[];

  /**
   * Files that Mesos downloads before a run starts. Applications call them `fetch`.
   *
   * @default - none
   */
  readonly artifacts?: MetronomeArtifact[];

  /**
   * Volumes.
   *
   * @default - none
   */
  readonly volumes?: MetronomeVolume[];

  /**
   * The only agent pool that runs the job. It must be defined in this app.
   *
   * If it is an autoscaling pool that is not `dedicated`, it gets the attribute `agent_pool`, which replaces its machines once.
   *
   * @default - every pool that fits, except for dedicated ones
   */
  readonly pool?: IMesosAgentPool;

  /**
   * Rules for the agents that can run the job (`placement.constraints`). Since Metronome 0.2.0.
   *
   * @default - every agent can
   */
  readonly constraints?: MetronomeConstraint[];

  /**
   * What Metronome does after a failed run.
   *
   * @default - it does not retry the run
   */
  readonly restart?: MetronomeRestart;
}

/** Whether Metronome retries a failed run. */
export enum MetronomeRestartPolicy {
  /** No retry. */
  NEVER = "NEVER",
  /** Retries until `activeDeadline`. */
  ON_FAILURE = "ON_FAILURE",
}

/** What Metronome does after a failed run. */
export interface MetronomeRestart {
  /** Whether to retry the run. */
  readonly policy: MetronomeRestartPolicy;

  /**
   * How long Metronome retries the run, in whole seconds.
   *
   * @default - without a limit
   */
  readonly activeDeadline?: Duration;
}

/** What happens if the previous run has not ended at the next time of a schedule. */
export enum MetronomeConcurrencyPolicy {
  /** Starts the next run too. */
  ALLOW = "ALLOW",
  /** Skips the next run. Since Metronome 0.4.0. */
  FORBID = "FORBID",
}

/** When a job runs. */
export interface MetronomeSchedule {
  /**
   * Name of the schedule: at least two lowercase letters, digits, and dashes. Changing the ID replaces the schedule.
   *
   * @default "default"
   */
  readonly id?: string;

  /**
   * Cron expression: minute, hour, day of the month, month, day of the week, and optionally the year. If both days are set, both must match. `L`, `W`,
   * and `#` are supported: `0 4 L * *` means 4:00 on the last day of each month. A run can start up to a minute late, because Metronome waits at
   * least 60 seconds after a change, a new leader, or the previous run.
   */
  readonly cron: string;

  /**
   * Time zone of `cron`, by its name in the IANA database, such as `Europe/Berlin`.
   *
   * Metronome does not know `EST` and `PST`.
   *
   * @default "UTC"
   */
  readonly timeZone?: string;

  /**
   * The same as `timeZone`, in the spelling of Metronome's API. Set only one of them.
   *
   * @default - `timeZone`
   */
  readonly timezone?: string;

  /**
   * Maximum delay of a run, in whole seconds, and at most 248 days. Metronome skips a run that cannot start in this time.
   *
   * @default Duration.minutes(15)
   */
  readonly startingDeadline?: Duration;

  /**
   * What happens if the previous run has not ended.
   *
   * @default MetronomeConcurrencyPolicy.ALLOW
   */
  readonly concurrencyPolicy?: MetronomeConcurrencyPolicy;

  /**
   * Whether the schedule is active.
   *
   * @default true
   */
  readonly enabled?: boolean;
}
