import gte from "semver/functions/gte";
import lt from "semver/functions/lt";
import { Duration } from "../core/duration";
import { checkAll, ConfigurationError } from "../core/errors";
import { checkPort } from "../core/ports";
import {
  checkApiPort,
  checkHost,
  checkTls,
  checkWhole,
  FrameworkCluster,
  GRAPHITE_PORT,
  resolveFramework,
  resolveZooKeeper,
  StatefulModel,
  STATSD_PORT,
  statsdInterval,
} from "../frameworks/framework-model";
import { checkSecret, Secret } from "../machine/secrets/secret";
import { roleName } from "../mesos/role-name";
import { MarathonPackages } from "../packages/marathon-packages";
import { checkValue, checkVersion } from "../settings/check-value";
import { NOTHING_KEPT } from "../settings/kept-settings";
import { checkProcess } from "../settings/pass-through";
import { text } from "../settings/value-types";
import { checkEachOption } from "../settings/versioned-options";
import { MarathonPluginFiles, resolvePlugins } from "./marathon-plugin-files";
import { LogstashProtocol, MarathonGraphite, MarathonServiceProps, MarathonStatsd } from "./marathon-props";
import { marathonNames, marathonOptions } from "./options/option-catalogue";
import { MetricsDatadogProtocol } from "./options/option-enums";
import { checkKeepsSecret } from "./options/option-files";
import { extraOptions, MARATHON_VARIABLES } from "./options/pass-through";
import { MarathonOption, resolveMarathonOptions } from "./options/resolve-options";

/** The variable that contains the user and the password of the API. */
export const HTTP_CREDENTIALS = "MESOSPHERE_HTTP_CREDENTIALS";

export interface SecretVariable {
  readonly name: string;
  /** Text before the secret. */
  readonly prefix?: string;
  readonly secret: Secret;
}

type MarathonSettings = Omit<MarathonServiceProps, "masters"> & { readonly packages: MarathonPackages };

/** A Marathon with all defaults. */
export interface MarathonModel extends StatefulModel {
  readonly packages: MarathonPackages;
  readonly secretVariables: readonly SecretVariable[];
  readonly plugins?: MarathonPluginFiles;
  /** Options that are the same on all machines. */
  readonly options: readonly MarathonOption[];
}

/** The minimum version of Mesos for each version of Marathon. */
const MESOS_VERSIONS = [
  { marathon: "1.7.0", mesos: "1.5.0" },
  { marathon: "1.4.0", mesos: "1.1.0" },
];

/**
 * After this timeout, Marathon begins a release again, and kills old instances. A new leader can need more than the default of 3 seconds. The
 * queue makes up to three requests to the task tracker, and each of them has 10 seconds.
 */
const LAUNCH_QUEUE_TIMEOUT = Duration.seconds(30);

/**
 * A new leading master does not know the tasks of an agent that never returns, so it cannot report their loss. Marathon learns of it only
 * when it next asks, which with its default would take up to 10 minutes more.
 */
const RECONCILIATION_INTERVAL = Duration.minutes(2);

export function resolveMarathon(path: string, props: MarathonSettings, cluster: FrameworkCluster): MarathonModel {
  const { packages, options = {}, tls } = props;
  const { version } = packages;

  const mesos = MESOS_VERSIONS.find(({ marathon }) => gte(version, marathon))?.mesos ?? "1.0.0";
  if (cluster.kept === undefined && cluster.mesosVersion !== undefined && lt(cluster.mesosVersion, mesos)) {
    throw new ConfigurationError(path, {
      what: `Marathon ${version} requires Mesos ${mesos} or later`,
      got: cluster.mesosVersion,
      fix: "upgrade Mesos, or use an older version of Marathon",
    });
  }

  if (options.disableHttp === true && tls === undefined) {
    throw new ConfigurationError(path, {
      what: "options.disableHttp requires tls, or no port would be open",
      fix: "set tls too",
    });
  }
  // Marathon starts with an invalid role, but Mesos refuses its registration.
  checkValue(path, { "options.mesosRole": options.mesosRole }, roleName(cluster.mesosVersion ?? "1.11.0"));

  const framework = resolveFramework(path, props, {
    frameworkName: "marathon",
    product: "Marathon",
    libprocessPort: 9090,
    variables: MARATHON_VARIABLES,
  });
  // On adopted hosts, Marathon already shows the password.
  if (framework.zkAuthentication !== undefined && cluster.kept === undefined) {
    checkKeepsSecret(path, "zkAuthentication.password", packages, "1.3.0");
  }

  const zooKeeper = resolveZooKeeper(path, cluster, props.zkPath ?? framework.defaultZkPath);
  const httpPort = checkApiPort(path, "httpPort", props.httpPort ?? 8080, "Marathon", cluster);
  const httpsPort = checkApiPort(path, "httpsPort", props.httpsPort ?? 8443, "Marathon", cluster);
  const plugins = props.plugins && resolvePlugins(path, framework.serviceName, props.plugins);
  const { launchQueueRequestTimeout = cluster.kept === undefined ? LAUNCH_QUEUE_TIMEOUT : undefined } = options;
  const { reconciliationInterval = cluster.kept === undefined ? RECONCILIATION_INTERVAL : undefined } = options;
  // It is what Marathon does anyway, and some start scripts would expand it as a wildcard.
  const mesosRole = options.mesosRole === "*" ? undefined : options.mesosRole;

  return {
    ...framework,
    ...zooKeeper,
    kept: cluster.kept ?? NOTHING_KEPT,
    packages,
    apiPorts: [
      ...(options.disableHttp === true ? [] : [{ scheme: "http", port: httpPort } as const]),
      ...(tls === undefined ? [] : [{ scheme: "https", port: httpsPort } as const]),
    ],
    tls: tls && checkTls(path, tls),
    secretVariables: secretVariables(path, props),
    plugins,
    options: [
      ...resolveMarathonOptions(
        path,
        { mesosUser: cluster.taskUser ?? "root", ...options, launchQueueRequestTimeout, reconciliationInterval, mesosRole },
        version,
      ),
      ...(framework.zkAuthentication === undefined ? [{ name: "zk", value: zooKeeper.zkUrl }] : []),
      { name: "framework_name", value: framework.frameworkName },
      { name: "http_port", value: String(httpPort) },
      ...(tls === undefined ? [] : [{ name: "https_port", value: String(httpsPort) }]),
      ...(plugins?.options ?? []),
      ...monitoringOptions(path, version, props),
      ...extraOptions(path, props.extraFlags),
    ],
  };
}

const USER = text(/^[^\s:"\\$`]+$/, "a user name without spaces, colons, quotes, backslashes, and $", "platform");

function secretVariables(path: string, props: MarathonSettings): SecretVariable[] {
  const { packages, httpCredentials, sentry, metricsDatadogApiKey, options = {} } = props;
  const variables: SecretVariable[] = [];
  if (httpCredentials !== undefined) {
    const { user, password } = httpCredentials;
    checkValue(path, { "httpCredentials.user": user }, USER);
    const secret = checkSecret(path, "httpCredentials.password", password);
    // The unit checks fetched secrets. A colon at the very end is harmless.
    if (secret._reference.kind === "plainText" && /:./.test(secret._reference.text)) {
      throw new ConfigurationError(path, {
        what: "httpCredentials.password must not contain a colon, because Marathon would reject every client",
        fix: "use a password without colons",
      });
    }
    variables.push({ name: HTTP_CREDENTIALS, prefix: `${user}:`, secret });
  }
  const optional = [
    { name: "MARATHON_METRICS_DATADOG_API_KEY", property: "metricsDatadogApiKey", since: "1.7.50", secret: metricsDatadogApiKey },
    { name: "MARATHON_SENTRY", property: "sentry", since: "1.3.1", secret: sentry },
  ];
  for (const { name, property, since, secret } of optional) {
    if (secret !== undefined) {
      checkVersion(path, { [property]: secret }, "Marathon", packages.version, `>=${since}`);
      checkKeepsSecret(path, property, packages, since);
      variables.push({ name, secret: checkSecret(path, property, secret) });
    }
  }
  if (options.metricsDatadogProtocol === MetricsDatadogProtocol.API && metricsDatadogApiKey === undefined) {
    throw new ConfigurationError(path, {
      what: "the protocol API in options.metricsDatadogProtocol requires metricsDatadogApiKey",
      fix: "set it too, or use the protocol UDP",
    });
  }
  if (options.sentryTags !== undefined && sentry === undefined) {
    throw new ConfigurationError(path, { what: "options.sentryTags requires sentry", fix: "set it too" });
  }
  return variables;
}

function monitoringOptions(path: string, version: string, { graphite, statsd, logstash }: MarathonSettings): MarathonOption[] {
  checkVersion(path, { graphite }, "Marathon", version, "<1.5.0", "use statsd or Prometheus");
  checkVersion(path, { statsd }, "Marathon", version, ">=1.5.0", "use graphite");
  const options: MarathonOption[] = [];
  if (graphite !== undefined) {
    options.push({ name: "reporter_graphite", value: graphiteUrl(path, graphite) });
  }
  if (statsd !== undefined) {
    options.push(...statsdOptions(path, version, statsd));
  }
  if (logstash !== undefined) {
    const { host, port, protocol = LogstashProtocol.UDP } = logstash;
    const address = `${checkHost(path, "logstash.host", host)}:${checkPort(path, "logstash.port", port)}`;
    options.push({ name: "logstash", value: `${protocol}://${address}` });
  }
  return options;
}

function graphiteUrl(path: string, { host, port = GRAPHITE_PORT, prefix, interval }: MarathonGraphite): string {
  const parameters = [
    ...(prefix === undefined ? [] : [`prefix=${encodeURIComponent(prefix)}`]),
    ...(interval === undefined ? [] : [`interval=${checkWhole(path, "graphite.interval", interval.toSeconds(), "seconds")}`]),
  ];
  const query = parameters.length === 0 ? "" : `?${parameters.join("&")}`;
  return `tcp://${checkHost(path, "graphite.host", host)}:${checkPort(path, "graphite.port", port)}${query}`;
}

function statsdOptions(path: string, version: string, statsd: MarathonStatsd): MarathonOption[] {
  const { port = STATSD_PORT, transmissionInterval } = statsd;
  const host = checkHost(path, "statsd.host", statsd.host);
  checkPort(path, "statsd.port", port);
  checkVersion(path, { "statsd.transmissionInterval": transmissionInterval }, "Marathon", version, ">=1.7.50");
  if (lt(version, "1.7.50")) {
    // These versions send to StatsD, but have only the option for Graphite.
    return [{ name: "reporter_graphite", value: `udp://${host}:${port}` }];
  }
  const options = [
    { name: "metrics_statsd" },
    { name: "metrics_statsd_host", value: host },
    { name: "metrics_statsd_port", value: String(port) },
  ];
  const interval = statsdInterval(path, transmissionInterval);
  return interval === undefined ? options : [...options, { name: "metrics_statsd_transmission_interval_ms", value: interval }];
}

/** Lists all options that are wrong whatever the other properties are. */
export function checkMarathonSettings(path: string, props: Partial<MarathonServiceProps>): void {
  // A hardened cluster replaces this option.
  const replaced = props.masters?._security.closed === undefined ? {} : { disableHttp: undefined };
  checkAll(
    () => checkEachOption(marathonOptions(path), marathonNames(path), { ...props.options, ...replaced }),
    () => extraOptions(path, props.extraFlags),
    () => checkProcess(path, props),
  );
}
