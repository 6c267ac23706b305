import { Duration } from "../core/duration";
import { FrameworkOptions, FrameworkProps, KeyAndCertificate } from "../frameworks/framework-props";
import { OutsideHost } from "../frameworks/outside-host";
import { ZkAuthentication } from "../mesos/security/zk-authentication";
import { AllowedSecrets } from "../workloads/secrets/allowed-secrets";
import { IZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";
import { MetronomeOptions } from "./options/metronome-options";

/** An archive with Metronome for all operating systems. */
export interface MetronomeArchive {
  /** Version of Metronome in the archive, from `0.1.9` to `0.6.70`. It determines the available options. */
  readonly version: string;

  /** URL of the archive (`.tgz` or `.zip`). It must contain one top-level directory with `bin`, `conf`, and `lib`. */
  readonly url: string;

  /**
   * SHA-256 checksum of the archive, as printed by `sha256sum`. On a mismatch, the boot or update stops before it starts any service.
   *
   * @default - required, unless `url` names a directory on adopted hosts that already has the software, such as `file:///opt/software`
   */
  readonly sha256?: string;
}

/** A StatsD server that Metronome 0.6.21 and later send metrics to over UDP. All versions also serve metrics at /v1/metrics. */
export interface MetronomeStatsd extends OutsideHost {
  /**
   * Port of the server.
   *
   * @default 8125
   */
  readonly port?: number;

  /**
   * Prefix of all metric names.
   *
   * @default - Metronome decides: `metronome`
   */
  readonly prefix?: string;

  /**
   * Time between reports, in whole milliseconds.
   *
   * @default - Metronome decides: 10 seconds
   */
  readonly transmissionInterval?: Duration;
}

/** Minimum severity of log messages. */
export enum MetronomeLogLevel {
  /** Detailed debugging information and all of the below. */
  TRACE = "TRACE",
  /** Debugging information and all of the below. */
  DEBUG = "DEBUG",
  /** Information, warnings, and errors. */
  INFO = "INFO",
  /** Warnings and errors. */
  WARN = "WARN",
  /** Errors. */
  ERROR = "ERROR",
}

/** Format of Metronome's log (`logback.xml`), which goes to the journal. */
export interface MetronomeLogback {
  /**
   * Minimum severity of messages from Metronome and from the Marathon code that it contains. The web framework always logs information, and other
   * libraries log warnings.
   *
   * @default MetronomeLogLevel.INFO
   */
  readonly level?: MetronomeLogLevel;

  /**
   * Format of a message, as a pattern for Logback's PatternLayout. It can also contain Play's `%coloredLevel`.
   *
   * @default - `%level %logger{15} - %message%n%xException{20}`, with up to 20 lines of a stack trace
   */
  readonly pattern?: string;
}

/** Properties of a Metronome service. */
export interface MetronomeServiceProps extends MetronomeServiceOptions, FrameworkProps {}

/** Options of a Metronome service, without its masters. */
export interface MetronomeServiceOptions extends FrameworkOptions {
  /**
   * Secrets that jobs can use in `secretEnv` without a change of this stack. They need this in other stacks and apps.
   *
   * @default - the machines can read each secret that this stack uses in `secretEnv`
   */
  readonly allowedSecrets?: AllowedSecrets;

  /**
   * Whether plans refuse to remove this service. Jobs that you remove together with it stay in ZooKeeper, and run again if the service
   * returns. To remove it, first deploy it without its jobs and without this property. A destroy of the stack is not affected.
   *
   * @default - only while it has jobs; see `protectJobs`
   */
  readonly deletionProtection?: boolean;

  /**
   * Whether the service has `deletionProtection` for as long as this app gives it jobs. Plans can guard only a service in AWS, with a
   * literal domain and `zkPath`.
   *
   * @default - true, unless `deletionProtection` is false
   */
  readonly protectJobs?: boolean;

  /**
   * Archive with Metronome.
   *
   * @default - Metronome 0.6.70 from the DC/OS installer
   */
  readonly archive?: MetronomeArchive;

  /**
   * Name of the framework in Mesos. It must be unique in the cluster. It determines the defaults of `serviceName` and `zkPath`.
   *
   * @default "metronome"
   */
  readonly frameworkName?: string;

  /**
   * ZooKeeper ensemble that stores Metronome's state and elects the leading instance.
   *
   * @default - the masters' ensemble
   */
  readonly zooKeeper?: IZooKeeperEnsemble;

  /**
   * Path of Metronome's state in ZooKeeper. It must be unique in the ensemble.
   *
   * @default - `/metronome`; with a different `frameworkName`, the name of the service, such as `/metronome-batch`
   */
  readonly zkPath?: string;

  /**
   * Credential for ZooKeeper (`METRONOME_ZK_URL`, as `zk://username:password@...`). Only this user can change or read Metronome's state below
   * `zkPath`, such as jobs, their runs, and the framework ID. Everyone can read who leads. It also protects missing parents of the path.
   *
   * @default - none; any client that can reach ZooKeeper, including tasks in the agents' network, can change what Metronome starts
   * @see https://github.com/dcos/metronome/blob/v0.6.44/src/main/scala/dcos/metronome/MetronomeConfig.scala
   */
  readonly zkAuthentication?: ZkAuthentication;

  /**
   * Port of the API without TLS. Cannot be combined with `tls`.
   *
   * @default - 9000 without `tls`, otherwise none
   */
  readonly httpPort?: number;

  /**
   * Port of the API with TLS.
   *
   * @default - 9942 with `tls`. Without it, Metronome still opens a random free port, which serves nothing
   */
  readonly httpsPort?: number;

  /**
   * Certificate of the instances. The API then accepts only HTTPS, because instances forward requests to a single port of the leader. They trust only
   * this certificate when they forward requests.
   *
   * @default - no TLS
   */
  readonly tls?: KeyAndCertificate;

  /**
   * StatsD server for metrics of Metronome 0.6.21 and later.
   *
   * @default - none
   */
  readonly statsd?: MetronomeStatsd;

  /**
   * Format of the log.
   *
   * @default - messages of at least INFO go to the journal: `journalctl -u metronome`
   */
  readonly logback?: MetronomeLogback;

  /**
   * Other options of Metronome.
   *
   * @default - Metronome's defaults, except that tasks run as root (`METRONOME_MESOS_USER`), because every agent has this user
   */
  readonly options?: MetronomeOptions;
}
