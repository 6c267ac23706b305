import { Duration } from "../core/duration";
import { IMarathonService } from "../marathon/marathon-service";
import { IMesosMasters } from "../mesos/cluster";
import { MesosCredential } from "../mesos/security/mesos-credential";
import { IMetronomeService } from "../metronome/metronome-service";
import { TelegrafPackages } from "../packages/telegraf-packages";
import { TraefikDiscovery } from "../traefik/traefik-discovery";
import { MetricsDestination } from "./metrics-destination";

/**
 * CloudWatch alarms for a cluster that failed or cannot tolerate another failure, and for its applications and jobs.
 *
 * `no-leader` notifies you, and `no-elected-master` is a copy without actions. Keep that copy, because the machines and the
 * other alarms read the cluster's dimension from it. If the voters are in a different stack than `MesosMetrics`, only
 * `no-elected-master` exists, and it notifies you.
 *
 * Frameworks on existing hosts get no alarms. The applications and jobs of a removed team count as those of the platform. Adding
 * or removing a team restarts Telegraf on the frameworks' machines.
 *
 * `leader-cannot-write` reads the master's error log. Telegraf cannot see a `logDir` below /home, /root, or /tmp, so that alarm
 * then stays silent.
 *
 * `traefik-down` and `traefik-degraded` read the health checks of the internal load balancer, so a Traefik without one has
 * neither.
 *
 * `backup-missing` counts the snapshots of a whole group or pool, and has the name of its first machine. Only `status` finds a
 * single volume that the policy skips. The alarm fires until the first backup of a new or shorter schedule. `backup-failed`
 * lasts until two hours after the next backup is due.
 *
 * Each group and each fixed pool has one `status-check-failed` for every 10 machines, and one `scheduled-event` for every 80.
 * CloudWatch bills about one alarm metric for each machine. A second failure among the same ten machines sends no notification.
 * If `replace` leaves its update steps to a deployment, nothing watches the new instance until then. Existing hosts and the
 * machines of other CDK apps have no such alarms.
 *
 * Only `status` reports the events that AWS announced before `scheduled-event` existed, and those of autoscaling pools. The
 * `status-check-failed` of such a pool waits 20 minutes, because Auto Scaling replaces the machine.
 */
export interface MetricsAlarms {
  /**
   * ARNs of actions to start when an alarm fires (`alarm_actions`), such as SNS topics. Use `[]` if the alarms should notify nobody.
   *
   * The alarms for backups and for Traefik's health, `scheduled-event`, and `status-check-failed` exist only with actions. Your
   * topic needs no permission for EventBridge.
   *
   * If an action is known only after apply, the alarms about machines in other stacks have no actions, because the stacks could
   * then depend on each other. `machines-of-other-stacks` notifies for them, and `status` names the machine.
   *
   * @default - none; CloudWatch only shows the alarms, and synthesis warns
   */
  readonly alarmActions?: string[];

  /**
   * ARNs of actions to start when an alarm ends (`ok_actions`). `scheduled-event` and `machines-of-other-stacks` do not start them.
   *
   * @default - none
   */
  readonly okActions?: string[];

  /**
   * Length of a period (`period`), in whole minutes. It must be at least twice the collection interval.
   *
   * @default Duration.minutes(1)
   */
  readonly period?: Duration;

  /**
   * Number of consecutive bad periods before an alarm fires (`evaluation_periods`), within a day in total. The election of a new master
   * takes 10 to 30 seconds.
   *
   * @default 3
   */
  readonly evaluationPeriods?: number;

  /**
   * Minimum number of active agents. With fewer agents, an alarm fires.
   *
   * An autoscaling pool that has grown above its minimum can hide the loss of other agents. If all pools can be empty,
   * `agents-lost` expects no agent, and `pool-too-small` watches them instead.
   *
   * @default - the number of agents in all pools of the masters, with the minimum of an autoscaling pool. Required if this app does not
   * define all pools
   */
  readonly expectedAgents?: number;

  /**
   * Whether the alarm for full disks includes the agents, and an alarm watches their Docker engines.
   * All pools then get Telegraf, and their roles may write metrics. They must run on AWS.
   *
   * `MesosCluster` sets it. Only `status` finds a Docker engine that runs but hangs.
   *
   * @default false
   */
  readonly agentDisks?: boolean;

  /**
   * Whether the alarm for full disks includes Jenkins, Traefik, and your own frameworks on AWS, even those that you create later. Their
   * machines then get Telegraf, and their roles may write metrics. The alarm always includes masters, ZooKeeper, `marathons`, and `metronomes`.
   *
   * @default - true, but synthesis skips machines that may not suit Telegraf, such as those with your instance profile, and warns
   */
  readonly serviceDisks?: boolean;

  /**
   * Traefiks with `publicHttps`. An alarm fires if more than 5% of the requests to one of their load balancers fail with a 5xx status.
   * That includes the routes of teams, because a load balancer counts all hosts together.
   *
   * @default - every Traefik of the masters that has `publicHttps`, including later ones
   */
  readonly traefiks?: TraefikDiscovery[];

  /**
   * Whether to create a CloudWatch dashboard. It shows the alarms about services and disks with their metrics, the allocated CPUs and memory, and
   * the running tasks. CloudWatch bills the dashboard and three more metrics. Turning it on or off restarts Telegraf.
   *
   * @default false
   */
  readonly dashboard?: boolean;
}

/** Properties of the metrics of a cluster. */
export interface MesosMetricsProps extends MesosMetricsOptions {
  /** Masters of the cluster. The library installs Telegraf on their machines, on their ensemble, and on all agent pools that this app defines. */
  readonly masters: IMesosMasters;

  /** Destinations of the metrics. At most one can be Prometheus, and at most one CloudWatch. */
  readonly destinations: MetricsDestination[];
}

/** Options of metrics, without their masters and destinations. */
export interface MesosMetricsOptions {
  /**
   * Marathon services of the cluster to collect metrics from (/metrics). With `alarms`, an alarm fires without a leader, and another if an
   * application or a pod has no healthy instance.
   *
   * @default - every Marathon of the masters, including later ones. Synthesis warns about any that it cannot monitor
   */
  readonly marathons?: IMarathonService[];

  /**
   * Metronome services of the cluster to collect metrics from (/v1/metrics). With `alarms`, an alarm fires without a leader, and another
   * while the last run of a job has failed.
   *
   * @default - every Metronome of the masters, including later ones. Synthesis warns about any that it cannot monitor
   */
  readonly metronomes?: IMetronomeService[];

  /**
   * Whether to collect metrics from the masters' ensemble. If several clusters share an ensemble, set it to `false` for all but one.
   *
   * @default true
   */
  readonly zooKeeper?: boolean;

  /**
   * Time between collections (`interval`), in whole seconds, at least 5 seconds.
   *
   * @default Duration.seconds(30)
   */
  readonly interval?: Duration;

  /**
   * Source of the Telegraf packages.
   *
   * @default TelegrafPackages.repository()
   */
  readonly packages?: TelegrafPackages;

  /**
   * Credential for the HTTP endpoints of masters and agents, from the masters' `authentication.credentials`. With ACLs, its principal needs
   * `get_endpoints` for /metrics/snapshot.
   *
   * @default - none. Required if the masters have `authentication.http`
   */
  readonly credential?: MesosCredential;

  /**
   * CA certificates in PEM format, if Marathon or Metronome have your certificates, or masters and agents through `libprocess`. The library
   * adds the CA certificate of the masters' `tls`.
   *
   * @default - the CA certificates of the operating system
   */
  readonly ca?: string;

  /**
   * CloudWatch alarms for too few ZooKeeper members, no leading master, a leading master that has not recovered, lost agents, full disks, and the
   * services in `marathons` and `metronomes`. Requires
   * `MetricsDestination.cloudWatch()` in `destinations`. Missing metrics count as a failure, so alarms are on until the new cluster is up.
   *
   * @default - none
   */
  readonly alarms?: MetricsAlarms;
}
