import { Duration } from "../core/duration";
import { ConfigurationError } from "../core/errors";
import { Secret } from "../machine/secrets/secret";
import { MachineCertificates } from "../mesos/security/machine-certificates";
import { checkCredential, MesosCredential } from "../mesos/security/mesos-credential";
import { MesosTls } from "../mesos/security/mesos-tls";
import { SecurityModel } from "../mesos/security/security-model";
import { TelegrafPackages } from "../packages/telegraf-packages";
import { checkValue } from "../settings/check-value";
import { integer, seconds, text } from "../settings/value-types";
import { MesosMetricsProps, MetricsAlarms } from "./mesos-metrics-props";
import { Destination } from "./metrics-destination";

type Kind<K extends Destination["kind"]> = Extract<Destination, { kind: K }>;

/** Metrics that alarms watch, by the names of the daemons. Telegraf sends them as `mesos`, `zookeeper`, `disk`, and `healthMeasurement()`. */
export const ALARM_METRICS = {
  /** 1 on the leading master, 0 on the others. */
  elected: "master/elected",
  /** Only on a leading master that has recovered the registry. */
  registrySize: "registrar/registry_size_bytes",
  /** Registered and reachable agents. 0 on masters that do not lead. */
  activeAgents: "master/slaves_active",
  /** Only on the leader of ZooKeeper. */
  syncedFollowers: "synced_followers",
  /** On every ZooKeeper member that serves. */
  znodes: "znode_count",
  /** Of each disk. */
  diskUsage: "used_percent",
  /** 1 on each instance of a framework that has a leader. */
  frameworkLeader: "leader",
  /** Applications and pods without a healthy instance, or jobs whose last run failed. For Docker and the registrar, 1 on a machine where it has stopped. */
  failing: "failing",
} as const;

/** Metrics of the leading master that only the CloudWatch dashboard needs. The first two are shares from 0 to 1. */
export const CAPACITY_METRICS = {
  cpus: "master/cpus_percent",
  memory: "master/mem_percent",
  tasks: "master/tasks_running",
} as const;

/** The tag, dimension, or label of a team's `failing`. The platform's own count has none. */
export const TEAM_TAG = "team";

/** The measurement with the metrics `frameworkLeader` and `failing`. */
export function healthMeasurement(serviceName: string): string {
  return `${serviceName}_health`;
}

/** The metrics of a cluster with all defaults applied and all values checked. */
export interface MetricsModel {
  /** Dimension that identifies the cluster. */
  readonly cluster: string;
  /** In seconds. */
  readonly interval: number;
  readonly packages: TelegrafPackages;
  readonly graphites: ReadonlyArray<Kind<"graphite">>;
  readonly prometheus?: Kind<"prometheus">;
  readonly cloudWatch?: Kind<"cloudWatch">;
  readonly credential?: MesosCredential;
  /** The credential for agents, if they do not accept `credential`. */
  readonly agentLogin?: MesosCredential;
  /** Certificate of the CA of a hardened cluster. */
  readonly authority?: Secret;
  /** TLS settings of masters and agents, if the cluster has `tls`. */
  readonly tls?: MesosTls;
  readonly ca?: string;
  readonly alarms?: AlarmsModel;
  readonly discovery?: DiscoveryModel;
}

/** How Prometheus finds and reads the machines of a cluster with `clusterName`. */
export interface DiscoveryModel {
  readonly clusterName: string;
  readonly port: number;
  /** The certificates of a hardened cluster, with which Telegraf serves HTTPS. */
  readonly certificates?: MachineCertificates;
  readonly expectedAgents?: number;
}

/** Alarms with all defaults applied and all values checked. */
export interface AlarmsModel {
  readonly namespace: string;
  readonly alarmActions: string[];
  readonly okActions: string[];
  /** In seconds. */
  readonly period: number;
  readonly evaluationPeriods: number;
  readonly expectedAgents?: number;
  readonly agentDisks: boolean;
  /** Without a choice, the library watches these disks where that is safe. */
  readonly serviceDisks?: boolean;
  readonly dashboard: boolean;
}

const DAY = 86_400;

const CERTIFICATES = text(
  /^-----BEGIN CERTIFICATE-----$[^]*^-----END CERTIFICATE-----$/m,
  "certificates in PEM format",
  "the content of the file, which starts with -----BEGIN CERTIFICATE-----",
);

const ARN = text(
  /^arn:aws[a-z-]*:[a-z0-9-]+:[a-z0-9-]*:\d*:\S+$/,
  "the ARN of an alarm action",
  "arn:aws:sns:eu-west-1:123456789012:operators",
);

/** Masters and agents limit requests for metrics to two per second, which people and other tools share. */
const INTERVAL = seconds(5);

/** @param cluster construct path and security settings of the masters */
export function resolveMetrics(
  path: string,
  cluster: { readonly name: string; readonly security: SecurityModel },
  props: Omit<MesosMetricsProps, "masters">,
): MetricsModel {
  const { alarms, ca, interval = Duration.seconds(30), packages = TelegrafPackages.repository() } = props;
  const destinations = props.destinations.map(({ _destination }) => _destination);
  if (destinations.length === 0) {
    throw new ConfigurationError(path, {
      what: "destinations must not be empty",
      fix: "use for example MetricsDestination.graphite() or MetricsDestination.prometheus()",
    });
  }

  checkValue(path, { interval }, INTERVAL);
  checkValue(path, { ca }, CERTIFICATES);

  const { authentication, closed } = cluster.security;
  const cloudWatch = atMostOne(path, "cloudWatch", destinations);
  const prometheus = atMostOne(path, "prometheus", destinations);
  return {
    cluster: cluster.name,
    interval: interval.toSeconds(),
    packages,
    graphites: destinations.filter((to) => to.kind === "graphite"),
    prometheus,
    cloudWatch,
    credential: checkLogin(path, cluster.security, props.credential ?? closed?.credentials.metrics),
    agentLogin: authentication.agentLogin,
    authority: closed?.authority,
    tls: cluster.security.tls,
    ca: ca?.replace(/\n?$/, "\n"),
    alarms: alarms && resolveAlarms(path, alarms, interval.toSeconds(), cloudWatch),
    discovery:
      prometheus?.clusterName === undefined
        ? undefined
        : {
            clusterName: prometheus.clusterName,
            port: prometheus.port,
            certificates: closed && cluster.security.tls?._certificates,
            expectedAgents: prometheus.expectedAgents ?? alarms?.expectedAgents,
          },
  };
}

/** Returns whether a destination gets more than the metrics for alarms. */
export function collectsAllMetrics({ graphites, prometheus, cloudWatch }: MetricsModel): boolean {
  return graphites.length > 0 || prometheus !== undefined || (cloudWatch?.metrics.length ?? 0) > 0;
}

function atMostOne<K extends Destination["kind"]>(path: string, kind: K, all: readonly Destination[]): Kind<K> | undefined {
  const found = all.filter((to): to is Kind<K> => to.kind === kind);
  if (found.length > 1) {
    throw new ConfigurationError(path, {
      what: `destinations must contain at most one MetricsDestination.${kind}()`,
      got: found.length,
      fix: "remove the others",
    });
  }
  return found[0];
}

/** If masters and agents require authentication, they would reject collectors without a valid credential. */
function checkLogin(path: string, { authentication }: SecurityModel, given?: MesosCredential): MesosCredential | undefined {
  const credential = given && checkCredential(path, "credential", given);
  const known = authentication.http?.map(({ principal }) => principal);
  if (known !== undefined && !known.some((principal) => principal === credential?.principal)) {
    throw new ConfigurationError(path, {
      what: "credential must be in the masters' authentication.credentials, because their HTTP endpoints require authentication",
      got: credential?.principal,
      fix: `use the credential of ${known.join(", ")}`,
    });
  }
  return credential;
}

function resolveAlarms(path: string, alarms: MetricsAlarms, interval: number, cloudWatch?: Kind<"cloudWatch">): AlarmsModel {
  if (cloudWatch === undefined) {
    throw new ConfigurationError(path, {
      what: "alarms require metrics in CloudWatch",
      fix: "add MetricsDestination.cloudWatch() to destinations, or remove alarms",
    });
  }
  const {
    alarmActions = [],
    okActions = [],
    evaluationPeriods = 3,
    expectedAgents,
    agentDisks = false,
    serviceDisks,
    dashboard = false,
  } = alarms;
  const period = (alarms.period ?? Duration.minutes(1)).toSeconds();
  // A period without metrics counts as a failure, and collections are not in step with CloudWatch's clock.
  if (period % 60 !== 0 || period < 2 * interval || period > DAY) {
    throw new ConfigurationError(path, {
      what: `alarms.period must be in whole minutes, from twice the interval (${interval} seconds) to one day`,
      got: `${period} seconds`,
      fix: `use for example Duration.minutes(${Math.ceil((2 * interval) / 60)})`,
    });
  }
  checkValue(path, { "alarms.evaluationPeriods": evaluationPeriods }, integer({ min: 1, max: Math.floor(DAY / period) }));
  checkValue(path, { "alarms.expectedAgents": expectedAgents }, integer({ min: 1 }));
  checkValue(path, { "alarms.alarmActions": alarmActions, "alarms.okActions": okActions }, ARN);
  const { namespace } = cloudWatch;
  return { namespace, alarmActions, okActions, period, evaluationPeriods, expectedAgents, agentDisks, serviceDisks, dashboard };
}
