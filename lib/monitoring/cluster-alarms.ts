import { Construct } from "constructs";
import { quorumOf } from "../contracts/voters/members";
import { CloudwatchMetricAlarm } from "../core/aws";
import { COMMAND } from "../core/command";
import { lastingPath } from "../core/lasting-path";
import { Fn, TerraformStack, Token } from "../core/terraform";
import type { INamedNodes } from "../nodes/nodes";
import { followNetwork } from "../terraform/aws-provider";
import { escapeTemplate } from "../terraform/template-text";
import { TraefikDiscovery } from "../traefik/traefik-discovery";
import { FrameworkMetrics } from "../workloads/framework-api";
import { FrameworkTeams } from "../workloads/framework-teams";
import { AlarmPlace } from "./machine-alarm-resources";
import { MachineAlarms } from "./machine-alarms";
import { ALARM_METRICS, AlarmsModel, healthMeasurement, TEAM_TAG } from "./mesos-metrics-model";

/** A cluster with alarms. */
export interface WatchedCluster {
  /** Construct path of the masters. */
  readonly path: string;
  /** Machines of the masters. */
  readonly masters: INamedNodes;
  /** Whether the alarms and the machines are in the same stack, so that files can refer to an alarm. */
  readonly isOneStack: boolean;
  readonly alarms: AlarmsModel;
  /** Number of ZooKeeper members, if the cluster collects their metrics. */
  readonly zooKeeperMembers?: number;
  readonly expectedAgents: number;
  readonly machineAlarms: MachineAlarms;
}

/** An alarm fires below the threshold, or without metrics. */
interface Threshold {
  readonly metric: string;
  readonly threshold: number;
  /** What is wrong, and what to run. It must agree with the alarm's row in docs/on-call.md. */
  readonly description: string;
  /** Whether it fires above the threshold instead. It then keeps its state without metrics, which a different alarm reports. */
  readonly isLimit?: boolean;
  readonly evaluationPeriods?: number;
  /** The team whose count it watches. */
  readonly team?: string;
}

/** Mesos deletes all old sandboxes at 90%, so this warns earlier. */
const DISK_PERCENT = 85;

const ERROR_PERCENT = 5;

/** A command of the library, as a description shows it. */
function command(words: string): string {
  return `\`${COMMAND} ${words}\``;
}

const STATUS = command("status");

/**
 * Machines and the other alarms refer to the dimension of this alarm. It has no actions, because an action can depend on the machines, such as
 * a function that queries the masters. A second alarm with the same threshold has the actions.
 */
const REFERENCE_ALARM = "no-elected-master";

const NO_LEADER: Threshold = {
  metric: `mesos_${ALARM_METRICS.elected}`,
  threshold: 1,
  description: `No master leads, so no task can start. Run ${STATUS}.`,
};

const TEAMS = "teams";

const DOCKER_ALARM = "docker-down";

const DOCKER_DOWN: Threshold = {
  metric: `${healthMeasurement("docker")}_${ALARM_METRICS.failing}`,
  threshold: 0,
  isLimit: true,
  description: `Docker does not run on an agent, so containers fail there. Run ${command("status --all-agents")}, which names the agent.`,
};

/**
 * The alarms about a cluster's services and disks.
 *
 * Names and the dimension include the VPC and an address, because construct paths are not unique across stacks. Older clusters have only the
 * path. Terraform ignores changes of both, so that deployed alarms keep their history.
 */
export class ClusterAlarms {
  /** The value of the dimension `cluster`. */
  public readonly cluster: string;

  private readonly unique: string;

  public constructor(
    private readonly scope: Construct,
    private readonly watched: WatchedCluster,
  ) {
    const { network } = watched.masters._machines.networkContext;
    followNetwork(scope, network);
    this.unique = `${network?.vpcId} ${watched.masters.addresses[0]}`;

    this.cluster = this.addReference();
    this.addAll(clusterThresholds(watched));
  }

  /** All pools share one alarm. */
  public watchDocker(): void {
    if (this.scope.node.tryFindChild(DOCKER_ALARM) === undefined) {
      this.addAll({ [DOCKER_ALARM]: DOCKER_DOWN });
    }
  }

  public watchFramework(framework: FrameworkMetrics): void {
    // Listed frameworks with the same service name share their alarms.
    this.unwatchFramework(framework);
    this.addAll(frameworkThresholds(framework));
  }

  public unwatchFramework(framework: FrameworkMetrics): void {
    Object.keys(frameworkThresholds(framework)).forEach((name) => this.scope.node.tryRemoveChild(name));
    for (const team of FrameworkTeams.of(framework).all) {
      const [name] = failureThreshold(framework, team);
      this.scope.node.tryFindChild(TEAMS)?.node.tryRemoveChild(name);
    }
  }

  public watchTeam(framework: FrameworkMetrics, team: string): void {
    const [name, threshold] = failureThreshold(framework, team);
    // In a nested scope, they stay off the dashboard, which has room for 100 alarms.
    const teams = this.scope.node.tryFindChild(TEAMS) ?? new Construct(this.scope, TEAMS);
    teams.node.tryRemoveChild(name);
    this.addAll({ [name]: threshold }, teams);
  }

  public watchListedTraefik(traefik: TraefikDiscovery): void {
    this.watchErrors(traefik, { ...this.watched.alarms, scope: this.scope });
  }

  /** A Traefik in a different stack gets its alarm there, because that stack can depend on the stack of the metrics. */
  public watchFoundTraefik(traefik: TraefikDiscovery): void {
    const { network } = traefik.nodes._machines.networkContext;
    if (traefik._publicBalancer === undefined || network === undefined) {
      return;
    }
    if (TerraformStack.of(traefik) === TerraformStack.of(this.scope)) {
      this.watchListedTraefik(traefik);
      return;
    }

    const place = this.watched.machineAlarms.placeFor(traefik, network);
    this.watchErrors(traefik, place).alarmName = place.nameOf("errors", escapeTemplate(lastingPath(traefik)));
  }

  private watchErrors(
    traefik: TraefikDiscovery,
    { scope, alarmActions, okActions }: Omit<AlarmPlace, "heading" | "nameOf">,
  ): CloudwatchMetricAlarm {
    const path = lastingPath(traefik);
    const name = `${path.replace(/[^\w-]/g, "-")}-errors`;
    const description =
      `More than ${ERROR_PERCENT}% of the requests to ${escapeTemplate(path)} fail. Run ${STATUS}. ` +
      `If all applications are healthy, run ${command("logs /APPLICATION")} and ${command("logs traefik")}.`;

    return new CloudwatchMetricAlarm(scope, name, {
      ...this.common(name, description),
      ...errorRate(traefik._publicBalancer?.arnSuffix ?? "", this.watched.alarms.period),
      alarmActions,
      okActions,
      // The relay recognizes an alarm of a different stack by its name, so that name must follow the actions.
      ...(scope === this.scope ? {} : { lifecycle: undefined }),
    });
  }

  /** Returns the value of the dimension `cluster`. */
  private addReference(): string {
    const { path, isOneStack } = this.watched;
    if (!isOneStack) {
      this.add(REFERENCE_ALARM, NO_LEADER, escapeTemplate(path)).lifecycle = { ignoreChanges: ["alarm_name", "dimensions"] };
      return path;
    }

    const description = `A copy of the alarm no-leader without actions. It stores the cluster's dimension, so keep it. If it goes off, run ${STATUS}.`;
    const reference = this.add(REFERENCE_ALARM, { ...NO_LEADER, description }, `${escapeTemplate(path)} ${this.unique}`);
    // Machines depend on this alarm, so a new description must not update a deployed one.
    reference.lifecycle = { ignoreChanges: ["alarm_name", "alarm_description", "dimensions"] };
    reference.resetAlarmActions();
    reference.resetOkActions();
    return Token.asString(Fn.one(Fn.values(reference.dimensions)));
  }

  private addAll(thresholds: Record<string, Threshold>, scope = this.scope): void {
    const cluster = this.watched.isOneStack ? this.cluster : escapeTemplate(this.cluster);
    Object.entries(thresholds).forEach(([name, threshold]) => this.add(name, threshold, cluster, scope));
  }

  private add(
    name: string,
    { metric, threshold, description, isLimit = false, evaluationPeriods, team }: Threshold,
    cluster: string,
    scope = this.scope,
  ): CloudwatchMetricAlarm {
    const { alarms } = this.watched;
    return new CloudwatchMetricAlarm(scope, name, {
      ...this.common(name, description),
      namespace: alarms.namespace,
      metricName: metric,
      dimensions: { cluster, ...(team === undefined ? {} : { [TEAM_TAG]: team }) },
      // Only the value of the leader or of the fullest disk counts, which is the largest.
      statistic: "Maximum",
      comparisonOperator: isLimit ? "GreaterThanThreshold" : "LessThanThreshold",
      threshold,
      period: alarms.period,
      evaluationPeriods: evaluationPeriods ?? alarms.evaluationPeriods,
      treatMissingData: isLimit ? "ignore" : "breaching",
    });
  }

  private common(name: string, description: string) {
    const { path, alarms } = this.watched;
    return {
      alarmName: `${escapeTemplate(lastingPath(this.scope)).replace(/\//g, "-")}-${name} ${this.unique}`,
      alarmDescription: `Mesos cluster ${escapeTemplate(path)}: ${description}`,
      evaluationPeriods: alarms.evaluationPeriods,
      alarmActions: alarms.alarmActions,
      okActions: alarms.okActions,
      lifecycle: { ignoreChanges: ["alarm_name"] },
    };
  }
}

function clusterThresholds({ isOneStack, zooKeeperMembers, expectedAgents }: WatchedCluster): Record<string, Threshold> {
  return {
    ...(zooKeeperMembers === undefined ? {} : { "zookeeper-members": zooKeeperThreshold(zooKeeperMembers) }),
    ...(isOneStack ? { "no-leader": NO_LEADER } : {}),
    "leader-not-recovered": {
      metric: `mesos_${ALARM_METRICS.registrySize}`,
      threshold: 1,
      description: `No leading master has recovered the registry, usually because too few masters run. Do not deploy. Run ${STATUS}, which prints the steps that recover the quorum.`,
    },
    "leader-cannot-write": {
      metric: `${healthMeasurement("registrar")}_${ALARM_METRICS.failing}`,
      threshold: 0,
      isLimit: true,
      description: `The leading master cannot write its registry, so it refuses changes. Run ${STATUS}, which names the master to restart.`,
    },
    "agents-lost": {
      metric: `mesos_${ALARM_METRICS.activeAgents}`,
      threshold: expectedAgents,
      description: `Fewer agents are active than expected. Run ${STATUS}, which names the agents.`,
    },
    "disk-full": {
      metric: `disk_${ALARM_METRICS.diskUsage}`,
      threshold: DISK_PERCENT,
      isLimit: true,
      description: `A disk is over ${DISK_PERCENT}% full. Run ${command("status --all-agents")}, which names the disk.`,
    },
  };
}

/** The alarm fires if the loss of another member would lose the quorum. The leader is not one of the followers. */
function zooKeeperThreshold(members: number): Threshold {
  return members === 1
    ? {
        metric: `zookeeper_${ALARM_METRICS.znodes}`,
        threshold: 1,
        description: `The only ZooKeeper member does not serve requests. Run ${STATUS}.`,
      }
    : {
        metric: `zookeeper_${ALARM_METRICS.syncedFollowers}`,
        threshold: quorumOf(members),
        description: `ZooKeeper has no leader, or would lose its quorum with the next failure. Run ${STATUS}, which names the missing member. Stop no other voter meanwhile.`,
      };
}

function frameworkThresholds(framework: FrameworkMetrics): Record<string, Threshold> {
  const { serviceName } = framework;
  const [name, failing] = failureThreshold(framework);
  return {
    [`${serviceName}-no-leader`]: {
      metric: `${healthMeasurement(serviceName)}_${ALARM_METRICS.frameworkLeader}`,
      threshold: 1,
      description: `No instance of ${serviceName} leads, so it starts no tasks. Run ${STATUS}. Repair ZooKeeper and the masters first, and then run ${command(`logs ${serviceName}`)}.`,
    },
    [name]: failing,
  };
}

/** The alarm about the failing applications or jobs of a team, or else of the platform. */
function failureThreshold({ serviceName, runs }: FrameworkMetrics, team?: string): [name: string, threshold: Threshold] {
  const [owner, suffix] = team === undefined ? [serviceName, ""] : [`the team ${team} in ${serviceName}`, `-${team}`];
  const failing = { metric: `${healthMeasurement(serviceName)}_${ALARM_METRICS.failing}`, threshold: 0, isLimit: true, team };

  if (runs === "applications") {
    const description = `An application or a pod of ${owner} has no healthy instance. Run ${STATUS}, which names it, and then ${command("logs /APPLICATION --previous")}.`;
    return [`${serviceName}-application-down${suffix}`, { ...failing, description }];
  }

  const description = `The last run of a job of ${owner} has failed. Run ${STATUS}, which names the job and the cause. Correct the cause, and repeat the job with ${command("run JOB")}.`;
  // The next run of a frequent job can succeed within a few periods.
  return [`${serviceName}-job-failed${suffix}`, { ...failing, description, evaluationPeriods: 1 }];
}

/** A load balancer has metrics only while it has requests or errors. Its count of requests lacks those for which it had no target. */
function errorRate(balancer: string, period: number) {
  const sum = (id: string, metricName: string) => ({
    id,
    metric: { namespace: "AWS/ApplicationELB", metricName, dimensions: { LoadBalancer: balancer }, period, stat: "Sum" },
  });
  const expression = "100 * (FILL(own, 0) + FILL(targets, 0)) / (FILL(own, 0) + FILL(requests, 0))";
  return {
    metricQuery: [
      { id: "percent", expression, label: "Failed requests in percent", returnData: true },
      sum("own", "HTTPCode_ELB_5XX_Count"),
      sum("targets", "HTTPCode_Target_5XX_Count"),
      sum("requests", "RequestCount"),
    ],
    comparisonOperator: "GreaterThanThreshold",
    threshold: ERROR_PERCENT,
    treatMissingData: "notBreaching",
  };
}
