import { Secret } from "../machine/secrets/secret";

/**
 * Settings that a daemon on adopted hosts keeps, although no other property can describe them. `mesos-constructs adopt` writes them.
 *
 * They replace the library's own values, and the library checks only their form. Move each one to its typed property when you can. Machines that
 * are not adopted cannot have them.
 */
export interface AdoptedSettings {
  /**
   * Host names of the machines that have these settings.
   *
   * @default - all machines of the component
   */
  readonly hostnames?: string[];

  /**
   * Flags of Mesos, options of Marathon, or keys of zoo.cfg, by their own names. For Marathon, empty text is an option without a value.
   *
   * @default - none
   */
  readonly flags?: Record<string, string>;

  /**
   * Like `flags`, for values with a password. Each secret is the whole value.
   *
   * @default - none
   */
  readonly secretFlags?: Record<string, Secret>;

  /**
   * Environment variables, which include the settings of Metronome.
   *
   * @default - none
   */
  readonly environment?: Record<string, string>;

  /**
   * Like `environment`, for values with a password. Each secret is the whole value.
   *
   * @default - none
   */
  readonly secretEnvironment?: Record<string, Secret>;

  /**
   * Options of Java. Each replaces the library's option with the same name, such as `-Xms`.
   *
   * @default - none
   */
  readonly javaOpts?: string[];

  /**
   * Like `javaOpts`, for options with a password. Each secret is a whole option, such as `-Dzookeeper.superDigest=...`.
   *
   * @default - none
   */
  readonly secretJavaOpts?: Secret[];

  /**
   * Names of flags and Java options that the library must not set, such as `ip` or `-Xmx`. For Metronome, names of variables too.
   *
   * @default - none
   */
  readonly unset?: string[];

  /**
   * Lines of a systemd drop-in for the service, such as `["[Service]", "OOMScoreAdjust=-900"]`.
   *
   * @default - none
   */
  readonly dropIn?: string[];

  /**
   * The existing user that runs the service and owns its data. The service then has no sandbox.
   *
   * @default - root for Mesos; otherwise `zookeeper`, `marathon`, or `metronome`, in a sandbox
   */
  readonly user?: string;

  /**
   * Services that the library would stop, and leaves alone, such as an imported `zookeeper` beside Mesos.
   *
   * @default - none
   */
  readonly otherServices?: string[];
}

/** Properties of a daemon that can run on adopted hosts. */
export interface AdoptedDaemonProps {
  /**
   * Settings that the daemon had before its adoption, and that no other property can describe. Later entries win. A typed property is an error
   * if these entries replace its value on every machine.
   *
   * @default - none
   */
  readonly adoptedSettings?: AdoptedSettings[];
}
