import { Duration } from "../core/duration";
import { FrameworkOptions, FrameworkProps, KeyAndCertificate } from "../frameworks/framework-props";
import { OutsideHost } from "../frameworks/outside-host";
import { Secret } from "../machine/secrets/secret";
import { ZkAuthentication } from "../mesos/security/zk-authentication";
import { MarathonPackages } from "../packages/marathon-packages";
import { AllowedSecrets } from "../workloads/secrets/allowed-secrets";
import { IZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";
import { MarathonOptions } from "./options/marathon-options";

/** Basic authentication for Marathon's API. */
export interface MarathonHttpCredentials {
  /** User name, without a colon. */
  readonly user: string;

  /** Password of the user. It must not be empty or contain a colon. Machines check a fetched password before they start Marathon. */
  readonly password: Secret;
}

/** A Graphite server that Marathon 1.3 and 1.4 send metrics to over TCP (`reporter_graphite`). Use `MarathonStatsd` for later versions. */
export interface MarathonGraphite extends OutsideHost {
  /**
   * Port of the server.
   *
   * @default 2003
   */
  readonly port?: number;

  /**
   * Prefix of all metric names.
   *
   * @default - no prefix
   */
  readonly prefix?: string;

  /**
   * Time between reports, in whole seconds.
   *
   * @default Duration.seconds(10)
   */
  readonly interval?: Duration;
}

/** A StatsD server that Marathon 1.5 and later send metrics to over UDP. */
export interface MarathonStatsd extends OutsideHost {
  /**
   * Port of the server.
   *
   * @default 8125
   */
  readonly port?: number;

  /**
   * Time between reports, in whole milliseconds (`metrics_statsd_transmission_interval_ms`). Requires Marathon 1.7.50 or later.
   *
   * @default - Marathon decides: 10 seconds
   */
  readonly transmissionInterval?: Duration;
}

/** Protocols for sending logs to Logstash. */
export enum LogstashProtocol {
  /** UDP. Messages are lost silently if the server is down. */
  UDP = "udp",
  /** TCP without encryption. */
  TCP = "tcp",
  /** TCP with TLS. */
  SSL = "ssl",
}

/** A Logstash server that Marathon sends its log to as JSON (`logstash`). */
export interface MarathonLogstash extends OutsideHost {
  /** Port of the server. */
  readonly port: number;

  /**
   * Protocol of the connection.
   *
   * @default LogstashProtocol.UDP
   */
  readonly protocol?: LogstashProtocol;
}

/** A jar file with plugins, or with a dependency of a plugin. */
export interface MarathonPluginJar {
  /** URL of the jar. It must end with the name of the file. */
  readonly url: string;

  /** SHA-256 checksum of the jar, as printed by `sha256sum`. On a mismatch, the boot or update stops before it starts any service. */
  readonly sha256: string;
}

/** A plugin, as in Marathon's plugin configuration. */
export interface MarathonPlugin {
  /** Interface that the plugin implements, such as `mesosphere.marathon.plugin.auth.Authenticator`. */
  readonly plugin: string;

  /** Class that implements the interface. */
  readonly implementation: string;

  /**
   * Configuration of the plugin. It can contain `Secret` objects. Then, only Marathon can read the file.
   *
   * @default - none
   */
  readonly configuration?: Record<string, any>; // eslint-disable-line @typescript-eslint/no-explicit-any

  /**
   * Whether Marathon loads the plugin.
   *
   * @default - Marathon decides: true
   */
  readonly enabled?: boolean;

  /**
   * Tags that /v2/plugins shows.
   *
   * @default - none
   */
  readonly tags?: string[];

  /**
   * Additional information that /v2/plugins shows.
   *
   * @default - none
   */
  readonly info?: Record<string, string>;
}

/**
 * Plugins of Marathon (`plugin_dir`, `plugin_conf`). Use jars that were built for the same minor version of Marathon. Otherwise, Marathon exits with
 * status 102.
 *
 * @see https://mesosphere.github.io/marathon/docs/plugin.html
 */
export interface MarathonPlugins {
  /** Jars with the plugins and all of their dependencies. */
  readonly jars: MarathonPluginJar[];

  /** Plugins by a name of your choice. */
  readonly plugins: Record<string, MarathonPlugin>;
}

/** Properties of a Marathon service. */
export interface MarathonServiceProps extends MarathonServiceOptions, FrameworkProps {}

/** Options of a Marathon service, without its masters. */
export interface MarathonServiceOptions extends FrameworkOptions {
  /**
   * Secrets that applications can use in `secretEnv` without a change of this stack. They need this in other stacks and apps.
   *
   * @default - the machines can read each secret that this stack uses in `secretEnv`
   */
  readonly allowedSecrets?: AllowedSecrets;

  /**
   * Whether applications get defaults for high availability, including those in groups, files, other stacks, and other apps. Pods get none.
   * An application's own value takes precedence, and a change of this property restarts all applications. With false, they have Marathon's
   * own defaults, for example to keep the definitions of an adopted cluster.
   *
   * Instances spread over the zones of agents with `zoneAware`, so that the other zones can take those of a lost one. A constraint on `zone`
   * replaces this rule. A release adds one instance at a time, or a tenth of a large application, and rolls back if it fails. Tasks have 10
   * seconds to stop. An application without `healthChecks` gets a TCP check if it has a route or a port mapping, or if `cmd` contains `$PORT0`.
   *
   * An application with an HTTP health check or an HTTP route, and without volumes, has two instances. An image with the tag `latest` is pulled at
   * each start, unless the application has a volume. HTTP and TCP checks run every 10 seconds. Files keep Marathon's values for these three.
   *
   * A zone gets at most half of `instances`. So a new number is a release, scaling by hand stops at that limit, and half of the instances wait
   * while only one zone has room. An application with `autoscaled`, or whose `instances` is known only after apply, does not spread.
   *
   * An application with data neither spreads nor rolls back. It has a minute to stop, failed health checks do not kill it, and its persistent
   * volumes avoid agents that lose their disks. It gets no default route unless it has an HTTP check or labels for a proxy.
   * A writable `hostPath` counts as data if a constraint selects the `hostname`. Without that constraint, an official image of a database, or a
   * server whose `routes` have none for HTTP, gets only two of these defaults: no rollback, and no default route.
   *
   * @default true
   */
  readonly resilientApplications?: boolean;

  /**
   * Whether `resilientApplications` spreads instances over zones. Deploy `false` before you shrink the agents to one zone, because the
   * constraint would keep their drain from finishing. A change is a release of each application that spreads.
   *
   * @default true
   */
  readonly spreadOverZones?: boolean;

  /**
   * Packages that install Marathon.
   *
   * @default - Marathon 1.11.24 from the DC/OS installer
   */
  readonly packages?: MarathonPackages;

  /**
   * Name of the framework in Mesos (`framework_name`). It must be unique in the cluster. It determines the defaults of `serviceName` and
   * `zkPath`.
   *
   * @default "marathon"
   */
  readonly frameworkName?: string;

  /**
   * ZooKeeper ensemble that stores Marathon's state and elects the leading instance.
   *
   * @default - the masters' ensemble
   */
  readonly zooKeeper?: IZooKeeperEnsemble;

  /**
   * Path of Marathon's state in ZooKeeper. It must be unique in the ensemble.
   *
   * @default - `/marathon`; with a different `frameworkName`, the name of the service, such as `/marathon-batch`
   */
  readonly zkPath?: string;

  /**
   * Credential for ZooKeeper (`zk`, as `zk://username:password@...`). Only this user can change or read Marathon's state below `zkPath`, such as
   * applications and the framework ID. It also protects missing parents of the path. Before 1.8, everyone can read who leads. Marathon 1.4.0 to 1.4.8
   * can leave the path itself unprotected, but not its content.
   *
   * Requires Marathon 1.9.114 or later, or Mesosphere's package from 1.3.7 to 1.4. Other versions show the password in the list of processes or in
   * their log.
   *
   * @default - none; any client that can reach ZooKeeper, including tasks in the agents' network, can change what Marathon starts
   * @see https://github.com/mesosphere/marathon/blob/v1.10.26/src/main/scala/mesosphere/marathon/ZookeeperConf.scala
   */
  readonly zkAuthentication?: ZkAuthentication;

  /**
   * Port of the API and the web UI (`http_port`). With `tls`, it requires `options.disableHttp: false`.
   *
   * @default 8080
   */
  readonly httpPort?: number;

  /**
   * TLS port of the API and the web UI (`https_port`).
   *
   * @default - 8443 if `tls` is set, otherwise none
   */
  readonly httpsPort?: number;

  /**
   * Port of the read-only API that Traefik uses, at least 1024.
   *
   * It passes on only IDs, labels, constraints, ports, addresses, versions, and health, even for a custom `template`. In an open
   * cluster, it has no authentication, and Traefik must not share machines, an IAM role, or a security group with Marathon.
   *
   * @default 8444
   */
  readonly readOnlyPort?: number;

  /**
   * Certificate of the instances. It closes the port without TLS, unless you set `options.disableHttp: false`.
   *
   * @default - no TLS
   */
  readonly tls?: KeyAndCertificate;

  /**
   * User and password that all requests require, including /ping and /metrics (`http_credentials`). Use them with `tls`, because the port without TLS
   * transmits them unencrypted.
   *
   * @default - none; any client that can reach the port has full access
   */
  readonly httpCredentials?: MarathonHttpCredentials;

  /**
   * URL of a Sentry server for errors, including its key (`sentry`). It has no effect, because Marathon never starts its appender for Sentry.
   * Synthesis warns about it. To collect errors, use `logstash`.
   *
   * Requires Marathon 1.9.114 or later, or Mesosphere's package from 1.3.7 to 1.4. Other versions show the URL in the list of processes or in their
   * log.
   *
   * @default - none
   */
  readonly sentry?: Secret;

  /**
   * API key of Datadog (`metrics_datadog_api_key`), for the protocol API in `options.metricsDatadogProtocol`.
   *
   * Requires Marathon 1.9.114 or later. Earlier versions since 1.7.50 show the key in their log.
   *
   * @default - none
   */
  readonly metricsDatadogApiKey?: Secret;

  /**
   * Graphite server for metrics of Marathon 1.3 and 1.4.
   *
   * @default - none
   */
  readonly graphite?: MarathonGraphite;

  /**
   * StatsD server for metrics of Marathon 1.5 and later. See also `options.metricsNamePrefix`, and `options.metricsPrometheus` for Prometheus.
   *
   * @default - none
   */
  readonly statsd?: MarathonStatsd;

  /**
   * Logstash server for the log.
   *
   * @default - the log stays on the machine: `journalctl -u marathon`
   */
  readonly logstash?: MarathonLogstash;

  /**
   * Plugins, for example for authentication.
   *
   * @default - none
   */
  readonly plugins?: MarathonPlugins;

  /**
   * Other options of Marathon.
   *
   * @default - Marathon's defaults, except for `disableHttp`, `enableFeatures`, `launchQueueRequestTimeout`, `mesosRole`, `mesosUser`, and
   * `reconciliationInterval`
   */
  readonly options?: MarathonOptions;

  /**
   * Command-line options that `options` lacks, by their names in Marathon, such as `{ new_option: "10" }`. Empty text passes only the name. The
   * library does not check their values. An option that has a typed property, or that the library sets, is an error.
   *
   * @default - none
   */
  readonly extraFlags?: Record<string, string>;
}
