import { ConfigurationError } from "../../core/errors";
import { Size } from "../../core/size";
import { checkValue, ValueType } from "../../settings/check-value";
import { integer, text } from "../../settings/value-types";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import { isAtLeast, mesosVersion } from "../flags/mesos-build";
import { logrotateText } from "./logrotate-options";
import { LoadedModule, MesosModule, shippedModule } from "./mesos-module";

/** How to rotate the output of tasks. */
export interface LogrotateContainerLoggerProps {
  /**
   * Maximum size of a container's file `stdout` (`max_stdout_size`), at least 4 KiB.
   *
   * @default - 10 MiB, Mesos' default
   */
  readonly maxStdoutSize?: Size;

  /**
   * Lines of logrotate's configuration for `stdout` (`logrotate_stdout_options`), such as `["rotate 9", "compress"]`. Put each line of a script
   * into a separate item, including `endscript`. Unknown directives are an error, and so is `size`, which Mesos overrides.
   *
   * If you set this property, include `rotate`. Without it, logrotate keeps no old files.
   *
   * @default ["rotate 4"]
   */
  readonly logrotateStdoutOptions?: string[];

  /**
   * Maximum size of a container's file `stderr` (`max_stderr_size`), at least 4 KiB.
   *
   * @default - 10 MiB, Mesos' default
   */
  readonly maxStderrSize?: Size;

  /**
   * Lines of logrotate's configuration for `stderr` (`logrotate_stderr_options`), as for `stdout`.
   *
   * @default ["rotate 4"]
   */
  readonly logrotateStderrOptions?: string[];

  /**
   * Prefix of environment variables with which a task overrides these settings for its container (`environment_variable_prefix`). The names end
   * with MAX_STDOUT_SIZE, LOGROTATE_STDOUT_OPTIONS, MAX_STDERR_SIZE, and LOGROTATE_STDERR_OPTIONS. Mesos does not start a container that has
   * any other variable with this prefix.
   *
   * Letters, digits, and _. Requires Mesos 1.1.0.
   *
   * @default - CONTAINER_LOGGER_, Mesos' default
   */
  readonly environmentVariablePrefix?: string;

  /**
   * Threads of each of the two processes that handle a container's output (`libprocess_num_worker_threads`), at least 1.
   *
   * Requires Mesos 1.1.0.
   *
   * @default - 8, Mesos' default
   */
  readonly libprocessNumWorkerThreads?: number;
}

/**
 * Handles the output of tasks (flag `container_logger`). Without a logger, the output goes to the files `stdout` and `stderr` in the sandbox,
 * which keep their last 50 MB while the disk is over 70% full.
 *
 * @see https://mesos.apache.org/documentation/latest/logging/
 */
export class ContainerLogger {
  /**
   * Rotates the files `stdout` and `stderr` in the sandbox with logrotate (`org_apache_mesos_LogrotateContainerLogger`). The library installs
   * logrotate on the machines.
   *
   * Since Mesos 1.1.0, tasks can override the options. Scripts in them run outside the container, as the user of the task. Before Mesos 1.7.3,
   * tasks could use logrotate to run commands as the agent's user (MESOS-9564).
   *
   * @param props sizes and options
   */
  public static logrotate(props: LogrotateContainerLoggerProps = {}): ContainerLogger {
    const { maxStdoutSize, maxStderrSize, environmentVariablePrefix, libprocessNumWorkerThreads } = props;
    checkValue(PATH, { maxStdoutSize, maxStderrSize }, LOG_SIZE);
    checkValue(PATH, { environmentVariablePrefix }, text(/^[A-Za-z_]\w*$/, "letters, digits, and _", "CONTAINER_LOGGER_"));
    checkValue(PATH, { libprocessNumWorkerThreads }, integer({ min: 1, example: 8 }));
    // Without options, logrotate would delete the rotated files. Distributions keep four by default.
    const options = (property: "logrotateStdoutOptions" | "logrotateStderrOptions") =>
      logrotateText(PATH, property, props[property] ?? ["rotate 4"]) || undefined;
    const parameters = {
      max_stdout_size: maxStdoutSize?.toMesos(),
      logrotate_stdout_options: options("logrotateStdoutOptions"),
      max_stderr_size: maxStderrSize?.toMesos(),
      logrotate_stderr_options: options("logrotateStderrOptions"),
      environment_variable_prefix: environmentVariablePrefix,
      libprocess_num_worker_threads: libprocessNumWorkerThreads?.toString(),
    };
    return new ContainerLogger(
      ({ path, packages }, launcherDir) => {
        if ((environmentVariablePrefix ?? libprocessNumWorkerThreads) !== undefined && !isAtLeast(packages._build, "1.1.0")) {
          throw new ConfigurationError(path, {
            what: "environmentVariablePrefix and libprocessNumWorkerThreads of the container logger require Mesos 1.1.0",
            got: `Mesos ${mesosVersion(packages._build)}`,
            fix: "omit them, or use newer packages",
          });
        }
        const all = { ...parameters, launcher_dir: launcherDir };
        return shippedModule(packages, "logrotate_container_logger", "org_apache_mesos_LogrotateContainerLogger", all);
      },
      ["logrotate"],
    );
  }

  /**
   * A custom module of the kind `ContainerLogger`.
   *
   * @param module the module; do not add it to `modules`
   */
  public static of(module: MesosModule): ContainerLogger {
    return new ContainerLogger(() => module._module, []);
  }

  private constructor(
    /** @internal */
    public readonly _module: (context: FeatureContext, launcherDir: string | undefined) => LoadedModule,
    /** @internal */
    public readonly _packages: readonly string[],
  ) {}
}

/**
 * @param launcherDir the agent's flag launcher_dir, where the module also finds its helper program
 */
export function containerLoggerFeature(
  context: FeatureContext,
  logger: ContainerLogger,
  launcherDir: string | undefined,
): AgentFeature {
  const module = logger._module(context, launcherDir);
  return {
    property: "containerLogger",
    modules: [module],
    ownFlags: [{ name: "container_logger", value: module.name }],
    configure: () => ({ packages: logger._packages.map((name) => ({ name })) }),
  };
}

const PATH = "ContainerLogger";

/** With less than a page of memory, the agent does not start. */
const LOG_SIZE: ValueType = {
  description: "at least 4 KiB",
  example: "Size.mebibytes(10)",
  accepts: (size) => (size as Size).toBytes() >= 4096,
};
