import { TemplateOptions } from "./template-options";

/** Jobs that an agent runs. */
export enum JenkinsAgentMode {
  /** Jobs that request the agent's label, and jobs without a label. Jobs without a label start agents from the first template with this mode. */
  NORMAL = "NORMAL",
  /** Only jobs that request the agent's label. */
  EXCLUSIVE = "EXCLUSIVE",
}

/** Network of an agent's Docker container. */
export enum JenkinsAgentNetworking {
  /** A separate network behind the machine's address. */
  BRIDGE = "BRIDGE",
  /** The machine's network. */
  HOST = "HOST",
}

/** A directory of the machine that an agent's container mounts. */
export interface JenkinsAgentVolume {
  /** Absolute path in the container. */
  readonly containerPath: string;

  /** Absolute path on the machine. */
  readonly hostPath: string;

  /**
   * Whether to mount the directory read-only.
   *
   * @default false
   */
  readonly readOnly?: boolean;
}

/** A file that Mesos fetches before it starts an agent. */
export interface JenkinsAgentUri {
  /** URL of the file, or its path on the machine. */
  readonly value: string;

  /**
   * Whether to make the file executable.
   *
   * @default false
   */
  readonly executable?: boolean;

  /**
   * Whether to unpack the file.
   *
   * @default false
   */
  readonly extract?: boolean;
}

/** A kind of agent. Jenkins starts such agents on Mesos when jobs request their label. */
export interface JenkinsAgentTemplate extends TemplateOptions {
  /** Label that jobs request. It must be a valid DNS label, because the agents' names contain it. */
  readonly label: string;

  /**
   * Attributes that a machine must have, with their values, as in `attributes` of `MesosAgentPool`. Requires plugin 0.16 or later.
   * Values must not be numbers, because the plugin matches only text.
   *
   * @default - agents run on any machine
   */
  readonly attributes?: Record<string, string>;

  /**
   * Jobs that an agent runs.
   *
   * @default JenkinsAgentMode.NORMAL
   */
  readonly mode?: JenkinsAgentMode;

  /**
   * Docker image that agents run in. It must contain a Java version that Jenkins supports. With plugin 2.0, its entry point gets a shell command
   * as one argument. If it cannot run that, later agents start with `/bin/sh` in its place. At least one pool that matches `attributes` needs the
   * Docker containerizer. Synthesis warns about the others.
   *
   * If the entry point cannot run the command, the first agent after each start of Jenkins fails with the status 127. To keep
   * your entry point, end it with `exec sh -c "$1"`. With `tls`, the command has several parts, so `sh -c "exec $1"` fails.
   * Builds run as the image's user. Without `tls`, an image that keeps its entry point must run as root, or with the user ID
   * of `agentUser`.
   *
   * @default - agents run directly on the machine
   */
  readonly dockerImage?: string;

  /**
   * Network of the containers. Requires `dockerImage`.
   *
   * @default JenkinsAgentNetworking.BRIDGE
   */
  readonly networking?: JenkinsAgentNetworking;

  /**
   * Directories of the machine that the containers mount. Requires `dockerImage`.
   *
   * @default - none
   */
  readonly volumes?: JenkinsAgentVolume[];

  /**
   * Files that Mesos fetches for an agent.
   *
   * @default - only the agent's program
   */
  readonly additionalUris?: JenkinsAgentUri[];
}
