// Generated from catalogue.json by npm run generate: change that, not this.
import { Duration, Size } from "../../core";
import { MetronomeDockerParameter, MetronomeVolumeMode } from "./field-types";

/**
 * Fields of a job that need no code. `MetronomeJobOptions` has them as properties.
 *
 * @internal
 */
export interface JobFields {
  /**
   * Arguments of the image's command. Excludes `cmd`.
   *
   * @default - none
   */
  readonly args?: string[];

  /**
   * Command that a shell runs. Excludes `args`.
   *
   * @default - the command of the image
   */
  readonly cmd?: string;

  /**
   * CPUs of each run.
   *
   * At least 0.01.
   *
   * @default - 1
   */
  readonly cpus?: number;

  /**
   * Description of the job.
   *
   * @default - none
   */
  readonly description?: string;

  /**
   * Disk space of each run.
   *
   * Whole MiB.
   *
   * @default - 0 MiB
   */
  readonly disk?: Size;

  /**
   * Environment variables. Plans and the state contain them, so use `secretEnv` for passwords.
   *
   * @default - only the variables that Mesos and Metronome set
   */
  readonly env?: Record<string, string>;

  /**
   * GPUs of each run. Containers of the Docker engine cannot use GPUs.
   *
   * Since Metronome 0.6.10.
   *
   * @default - 0
   */
  readonly gpus?: number;

  /**
   * Labels of the job.
   *
   * @default - none
   */
  readonly labels?: Record<string, string>;

  /**
   * Longest time before Metronome retries a failed run.
   *
   * Whole seconds, at least 1.
   *
   * @default - 3600 seconds
   */
  readonly maxLaunchDelay?: Duration;

  /**
   * Memory of each run.
   *
   * Whole MiB, at least 32.
   *
   * @default - 128 MiB
   */
  readonly mem?: Size;

  /**
   * Most users want `secretEnv` instead. This property needs a secret store of Mesos, and gives the `source` of each secret a
   * name of your choice. `envSecrets` or `volumes` must use each name.
   *
   * Since Metronome 0.4.2.
   *
   * @default - none
   */
  readonly secrets?: Record<string, string>;

  /**
   * Time between SIGTERM and SIGKILL when Metronome stops a run.
   *
   * Whole seconds. Since Metronome 0.3.2.
   *
   * @default - the agents decide
   */
  readonly taskKillGracePeriod?: Duration;

  /**
   * User that runs the job. The user must exist on the agents.
   *
   * @default - the user in `MetronomeService.options.mesosUser`
   */
  readonly user?: string;
}

/** A file that Mesos downloads into the sandbox before a run starts. */
export interface MetronomeArtifact {
  /**
   * Whether agents cache the file for other runs.
   *
   * @default - false
   */
  readonly cache?: boolean;

  /**
   * Whether to make the file executable.
   *
   * @default - false
   */
  readonly executable?: boolean;

  /**
   * Whether to unpack the file if it is an archive.
   *
   * @default - true
   */
  readonly extract?: boolean;

  /** URI of the file. */
  readonly uri: string;
}

/** An image that the Docker engine runs. */
export interface MetronomeDocker {
  /**
   * Whether to pull the image even if the agent has it.
   *
   * In Metronome 0.3 since 0.3.6, and in 0.4 since 0.4.3, and since 0.5.1.
   *
   * @default - false
   */
  readonly forcePullImage?: boolean;

  /** Name of the image, such as `debian:12`. */
  readonly image: string;

  /**
   * More parameters of `docker run`.
   *
   * In Metronome 0.3 since 0.3.6, and in 0.4 since 0.4.3, and since 0.5.1.
   *
   * @default - none
   */
  readonly parameters?: MetronomeDockerParameter[];

  /**
   * Whether to run the container in privileged mode.
   *
   * In Metronome 0.3 since 0.3.6, and in 0.4 since 0.4.3, and since 0.5.1.
   *
   * @default - false
   */
  readonly privileged?: boolean;
}

/** An image that Mesos runs (universal container runtime). */
export interface MetronomeUcr {
  /**
   * Whether to pull the image even if the agent has it.
   *
   * Since Metronome 0.6.10.
   *
   * @default - false
   */
  readonly forcePull?: boolean;

  /**
   * Name of the Docker image, such as `debian:12`.
   *
   * Since Metronome 0.6.10.
   */
  readonly image: string;

  /**
   * Whether to run the container in privileged mode.
   *
   * Since Metronome 0.6.10.
   *
   * @default - false
   */
  readonly privileged?: boolean;
}

/** A volume of a job: either `hostPath` or `secret`. */
export interface MetronomeVolume {
  /** Path that the run sees. */
  readonly containerPath: string;

  /**
   * Path on the agent's machine.
   *
   * @default - the volume is a secret
   */
  readonly hostPath?: string;

  /**
   * Whether the run can write to `hostPath`.
   *
   * @default - MetronomeVolumeMode.RW
   */
  readonly mode?: MetronomeVolumeMode;

  /**
   * Name of a secret in `secrets`. The run gets it as a file. Requires `ucr`.
   *
   * Since Metronome 0.6.10.
   *
   * @default - the volume is a path on the agent's machine
   */
  readonly secret?: string;
}
