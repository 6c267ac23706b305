import { MarathonServiceOptions } from "../marathon";
import { MesosAgentPoolOptions, MesosMastersOptions, TaskLogsOptions } from "../mesos";
import { MetronomeServiceOptions } from "../metronome";
import { MesosMetricsOptions, MetricsDestination } from "../monitoring";
import { IClusterNetwork } from "../network";
import { MachineDefaultsProps, NodeGroupOptions } from "../nodes";
import { TraefikDiscoveryOptions } from "../traefik";
import { ZooKeeperEnsembleOptions } from "../zookeeper";

/** Options of the metrics of a `MesosCluster`. */
export interface ClusterMetricsOptions extends MesosMetricsOptions {
  /**
   * Where the metrics go. If you set this, the cluster has alarms only with `alarmActions` or `alarms`, which need CloudWatch in this list.
   *
   * @default [MetricsDestination.cloudWatch()]
   */
  readonly destinations?: MetricsDestination[];
}

/** Properties of `MesosCluster`. In the options of a part, each value that you set replaces only its own default. */
export interface MesosClusterProps {
  /**
   * Name of the cluster, such as `prod`. It must be unique in the account and region, and cannot change after the first deployment.
   *
   * Machines are named like `prod-master-1.prod.mesos.internal`, and private routes like `shop.prod.apps.internal`. The passwords and
   * certificates are parameters under `/mesos/prod`.
   */
  readonly name: string;

  /**
   * ARNs that CloudWatch notifies when an alarm fires, such as an SNS topic.
   *
   * @default - nobody is notified, and synthesis warns unless this is a `trial`
   */
  readonly alarmActions?: string[];

  /**
   * Whether to save money instead of surviving a failure: `t3` instances, one agent, one Traefik without a load balancer, and one NAT gateway.
   *
   * The three voters, the security, and the backups are those of production. To grow with all data, follow "Grow a trial" in the manual. Existing
   * machines get their larger instance type when you run `mesos-constructs replace`. The way back takes two deployments, which the plan explains.
   *
   * @default false
   */
  readonly trial?: boolean;

  /**
   * Whether plans refuse to delete the cluster's stack: by a destroy, by a targeted destroy of a machine, or by the removal of its code.
   *
   * With `false`, a destroy works at once, and removing the code works after one deployment.
   *
   * @default - true, unless this is a `trial`
   */
  readonly deletionProtection?: boolean;

  /**
   * Sends the output of applications and jobs in the Docker engine to CloudWatch Logs, with a log group for each. `{}` keeps it for 30 days.
   * Setting it restarts these applications, but no agent. Synthesis warns about tasks without Docker. Terraform never deletes the groups.
   *
   * @default - the output exists only on its agent, and is lost with it
   */
  readonly taskLogs?: TaskLogsOptions;

  /**
   * Your own network, such as `ClusterNetwork.fromAttributes()`. List the clients of private routes in `traefik.clientCidrs`.
   *
   * @default - a new VPC, in which every address can reach the private routes
   */
  readonly network?: IClusterNetwork;

  /**
   * IPv4 block of the new VPC. It cannot change later, so choose one that overlaps no network that you may want to connect.
   *
   * @default "10.20.0.0/16"
   */
  readonly cidrBlock?: string;

  /**
   * Availability zones of the new VPC.
   *
   * @default - three zones in the `region` of the stack's AWS provider, usually a, b, and c
   */
  readonly availabilityZones?: string[];

  /**
   * Zones whose NAT gateways carry all outbound traffic of the new VPC. Deploy this before an edit that removes a gateway, such as `trial: true`.
   *
   * @default - all zones, or the first one in a trial
   */
  readonly egressZones?: string[];

  /**
   * Defaults of all machines, including pools and frameworks that join `masters` from outside. They override an outer `MachineDefaults`.
   *
   * @default - those of outer scopes; otherwise Systems Manager, and daily backups. Backups include the agents unless you set `includeAgents`
   */
  readonly machineDefaults?: MachineDefaultsProps;

  /**
   * Options of the machines that run ZooKeeper, the masters, Marathon, and Metronome.
   *
   * @default - three `m6i.large`
   */
  readonly nodes?: NodeGroupOptions;

  /**
   * Options of ZooKeeper.
   *
   * @default - the defaults of `ZooKeeperEnsemble`
   */
  readonly zooKeeper?: ZooKeeperEnsembleOptions;

  /**
   * Options of the masters.
   *
   * @default - a hardened cluster, whose `agentDefaults` are `m6i.large`, `zoneAware`, and the distribution's Docker
   */
  readonly masters?: MesosMastersOptions;

  /**
   * Options of the first agent pool.
   *
   * @default - three fixed agents
   */
  readonly agents?: MesosAgentPoolOptions;

  /**
   * Options of Marathon.
   *
   * @default - those of `MarathonService`. The role is `marathon`, even without a principal
   */
  readonly marathon?: MarathonServiceOptions;

  /**
   * Options of Metronome. Set this, even to `{}`, when you remove the last job. Plans refuse to remove both at once.
   *
   * @default - the first job adds Metronome
   */
  readonly metronome?: MetronomeServiceOptions;

  /**
   * Options of Traefik, such as `publicHttps`. If the cluster creates its VPC, `clientCidrs` defaults to that whole VPC.
   *
   * @default - Traefik 2.11 on two machines, behind an internal load balancer
   */
  readonly traefik?: TraefikDiscoveryOptions;

  /**
   * Options of the metrics and alarms.
   *
   * @default - CloudWatch alarms for all services, machines, disks, applications, and jobs
   */
  readonly metrics?: ClusterMetricsOptions;
}
