// Generated from catalogue.json by npm run generate: change that, not this.
import { Duration, Size } from "../../core";

/**
 * Options of Jenkins agents, which `JenkinsAgentTemplate` inherits.
 *
 * @internal
 */
export interface TemplateOptions {
  /**
   * CPUs of an agent.
   *
   * A number from 0.01 to 1024.
   *
   * @default - 0.1
   */
  readonly cpus?: number;

  /**
   * Disk space of an agent, in whole MiB.
   *
   * Since plugin 0.15.0.
   *
   * @default - 0 MiB
   */
  readonly disk?: Size;

  /**
   * Additional CPUs of an agent for each executor.
   *
   * A number from 0.01 to 1024.
   *
   * Removed in plugin 2.0.0.
   *
   * @default - 0.1
   */
  readonly executorCpus?: number;

  /**
   * Additional memory of an agent for each executor, in whole MiB.
   *
   * A size of at least 1 MiB.
   *
   * Removed in plugin 2.0.0.
   *
   * @default - 128 MiB
   */
  readonly executorMem?: Size;

  /**
   * Whether to pull the image even if the machine already has it.
   *
   * Requires `dockerImage`.
   *
   * @default - false
   */
  readonly forcePullImage?: boolean;

  /**
   * Idle time after which Jenkins stops an agent, in whole minutes. With plugin 2.0, an agent takes one build and ends with it,
   * so this is the time that it has to start and to get that build. Raise it if a `dockerImage` takes long to pull.
   *
   * @default - 3 minutes
   */
  readonly idleTermination?: Duration;

  /**
   * Options of the program that connects an agent to Jenkins.
   *
   * Items: text that starts with - and has no spaces or quotes.
   *
   * @default - -noReconnect
   */
  readonly jnlpArgs?: string[];

  /**
   * JVM options of agents. The heap size follows from `mem`. The default omits an option of the plugin's default, which selects
   * a garbage collector that Java 14 removed.
   *
   * Items: text that starts with - but not with -Xmx, and has no spaces or quotes.
   *
   * Removed in plugin 2.0.0.
   *
   * @default - -Xms16m, -Djava.net.preferIPv4Stack=true
   */
  readonly jvmArgs?: string[];

  /**
   * Maximum number of jobs that an agent can run at the same time. Must be at least `minExecutors`. Plugin 2.0 ignores it.
   *
   * A whole number of at least 1.
   *
   * @default - the value of `minExecutors`
   */
  readonly maxExecutors?: number;

  /**
   * Memory of an agent, in whole MiB. With plugin 2.0, builds share it with the agent's JVM, whose heap is a quarter of it and
   * at least 32 MiB.
   *
   * A size of at least 1 MiB.
   *
   * @default - 512 MiB
   */
  readonly mem?: Size;

  /**
   * Minimum number of jobs that an agent can run at the same time. Plugin 2.0 ignores it and runs one job on each agent.
   *
   * A whole number of at least 1.
   *
   * @default - 1
   */
  readonly minExecutors?: number;

  /**
   * Whether containers are privileged, for example to run Docker in Docker.
   *
   * Requires `dockerImage`.
   *
   * @default - false
   */
  readonly privileged?: boolean;
}
