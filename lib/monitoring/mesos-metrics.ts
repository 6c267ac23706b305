import { Construct, IConstruct } from "constructs";
import { checkLater } from "../core/check-later";
import { checkProperties } from "../core/check-properties";
import { ConfigurationError } from "../core/errors";
import { lastingPath } from "../core/lasting-path";
import { Lazy, TerraformStack } from "../core/terraform";
import { warn } from "../core/warnings";
import { allowEgressTo } from "../frameworks/outside-host";
import { MachineRole } from "../machine/machine-fragment";
import { proxyFor } from "../machine/outbound";
import { IMesosMasters } from "../mesos/cluster";
import { ClusterService, forEachClusterService } from "../mesos/cluster-services";
import { Connections } from "../network/connections";
import { Port } from "../network/port";
import { registerUnique } from "../network/unique-names";
import { INodes } from "../nodes/nodes";
import { TraefikDiscovery } from "../traefik/traefik-discovery";
import { FrameworkMetrics } from "../workloads/framework-api";
import { IZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";
import { diskInputRole, eventsInputRole, healthInputRole } from "./alarm-inputs";
import { createDashboard } from "./cloudwatch-dashboard";
import { createAlarms, WatchedCluster } from "./cluster-alarms";
import { frameworkInputRole, MesosDaemon, mesosInputRole, traefikInputRole, zooKeeperInputRole } from "./input-roles";
import { watchMachines } from "./machine-alarms";
import { AlarmsModel, collectsAllMetrics, DiscoveryModel, MetricsModel, resolveMetrics } from "./mesos-metrics-model";
import { MesosMetricsProps } from "./mesos-metrics-props";
import { PrometheusDiscovery } from "./prometheus-discovery";
import { telegrafRole } from "./telegraf-role";

/** Masters, or an agent pool. */
interface MesosDaemons {
  readonly _nodes?: INodes;
  readonly _scheme?: string;
  readonly port: number;
  readonly connections: Connections;
}

/**
 * Collects the metrics of a cluster: ZooKeeper, masters, agents, Marathon, and Metronome. Includes agent pools that you define later.
 *
 * Telegraf runs on every machine and collects the metrics of its daemons. It sends them to Graphite or CloudWatch, or exposes them for
 * Prometheus.
 *
 * @see https://docs.influxdata.com/telegraf/v1/plugins/
 * @example
 * new MesosMetrics(stack, "Metrics", { masters, destinations: [MetricsDestination.cloudWatch()] });
 */
export class MesosMetrics extends Construct {
  /** Masters of the cluster. */
  public readonly masters: IMesosMasters;

  private readonly model: MetricsModel;
  private readonly discovery?: PrometheusDiscovery;

  /** The machines with Telegraf, and whether alarms watch their metrics. */
  private readonly collectors = new Map<INodes, boolean>();

  /** Number of Traefiks that have metrics. */
  private traefiks = 0;

  public constructor(scope: Construct, id: string, props: MesosMetricsProps) {
    super(scope, id);
    props = checkProperties(this, "MesosMetricsProps", props);
    const { path } = this.node;
    const { masters, marathons = [], metronomes = [] } = props;
    this.masters = masters;
    const model = resolveMetrics(path, { name: lastingPath(masters), security: masters._security }, props);
    const zooKeeper = props.zooKeeper === false ? undefined : this.checkEnsemble(masters.zooKeeper);
    const members = zooKeeper?._nodes;
    const frameworks = [...marathons, ...metronomes].map((framework) => this.checkFramework(model, framework));
    const watched = frameworks.filter((framework) => isWatched(model, framework));
    const { alarms } = model;
    const balancers = this.balancersOf(props.alarms?.traefiks ?? []);
    this.model =
      alarms === undefined
        ? model
        : { ...model, cluster: this.createAlarms(alarms, { frameworks: watched, balancers }, members) };
    this.discovery = model.discovery && this.createDiscovery(model.discovery, frameworks, members);
    this.collectFrom("master", masters);
    if (zooKeeper !== undefined && members !== undefined) {
      this.collect(members, zooKeeper.connections, [zooKeeperInputRole(path, this.model, zooKeeper.clientPort)], true);
    }
    for (const framework of frameworks) {
      const { nodes, connections } = framework;
      const all = collectsAllMetrics(model) ? [frameworkInputRole(path, this.model, framework)] : [];
      const alarmed = watched.includes(framework);
      const needsHealth = alarmed || this.discovery !== undefined;
      const health = needsHealth ? [healthInputRole(path, nodes.operatingSystem, this.model, framework)] : [];
      this.collect(nodes, connections, [...all, ...health], alarmed);
    }
    if (collectsAllMetrics(model) || alarms?.agentDisks === true) {
      masters._pools.forEach(this, (_, pool) => this.collectFrom("agent", pool));
    }
    if (this.discovery !== undefined) {
      forEachClusterService(masters, (service) => this.collectFromService(service));
    }
    const noMachines = {
      what: "this app defines no machine of the cluster, so there are no metrics",
      fix: "create MesosMetrics in the app that defines the masters, the ensemble, or agent pools",
    };
    // Agent pools can follow later.
    checkLater(this, () => ({ errors: this.collectors.size > 0 ? [] : [noMachines] }));
  }

  private checkEnsemble(zooKeeper: IZooKeeperEnsemble): IZooKeeperEnsemble {
    const words = zooKeeper._fourLetterWords;
    if (words !== undefined && !words.includes("mntr")) {
      throw new ConfigurationError(this.node.path, {
        what: "fourLetterWordWhitelist of the ensemble must contain mntr, which returns the metrics of ZooKeeper",
        got: words.join(", "),
        fix: "add mntr, or set `zooKeeper: false`",
      });
    }
    return zooKeeper;
  }

  private checkFramework(
    model: MetricsModel,
    { node, _metrics }: IConstruct & { readonly _metrics?: FrameworkMetrics },
  ): FrameworkMetrics {
    if (_metrics === undefined) {
      throw new ConfigurationError(this.node.path, {
        what: `cannot collect metrics from the imported service ${node.path}`,
        fix: "remove it, or create MesosMetrics in the app that defines it",
      });
    }
    if (!collectsAllMetrics(model) && !isWatched(model, _metrics)) {
      throw new ConfigurationError(this.node.path, {
        what: `no destination receives the metrics of ${node.path}, because CloudWatch gets only the metrics for alarms`,
        fix: "set `metrics` in MetricsDestination.cloudWatch(), add another destination, or remove the service",
      });
    }
    return _metrics;
  }

  private balancersOf(traefiks: readonly TraefikDiscovery[]): Map<string, string> {
    return new Map(
      traefiks.map((traefik) => {
        const { node, _publicBalancer: balancer } = traefik;
        if (balancer === undefined) {
          throw new ConfigurationError(this.node.path, {
            what: "alarms.traefiks must have publicHttps, because only its load balancer counts errors",
            got: node.path,
            fix: "remove it from the list",
          });
        }
        return [lastingPath(traefik), balancer.arnSuffix];
      }),
    );
  }

  private collectFrom(kind: MesosDaemon["kind"], { _nodes, _scheme: scheme = "http", port, connections }: MesosDaemons): void {
    if (_nodes !== undefined) {
      const daemon = { kind, os: _nodes.operatingSystem, scheme, port };
      const isMaster = kind === "master";
      const roles = isMaster || collectsAllMetrics(this.model) ? [mesosInputRole(this.node.path, this.model, daemon)] : [];
      this.collect(_nodes, connections, roles, isMaster || this.model.alarms?.agentDisks === true);
    }
  }

  private collectFromService({ path, nodes, connections, enableMetrics }: ClusterService): void {
    const ports = enableMetrics?.() ?? [];
    this.traefiks += ports.length > 0 ? 1 : 0;
    // A service can share machines with agents, or with a part of a group. Each machine has one file of outputs.
    const { aws, builders } = nodes._machines;
    const neighbor = [...this.collectors].find(([{ _machines }]) => _machines.builders.some((each) => builders.includes(each)));
    const alarmed = neighbor?.[1] ?? (aws !== undefined && this.model.alarms?.agentDisks === true);
    this.collect(
      nodes,
      connections,
      ports.length > 0 ? [traefikInputRole(this.node.path, this.model, path, ports)] : [],
      alarmed,
    );
  }

  /** @param alarmed whether alarms watch the metrics */
  private collect(nodes: INodes, connections: Connections, roles: readonly MachineRole[], alarmed: boolean): void {
    if (!this.collectors.has(nodes)) {
      this.collectors.set(nodes, alarmed);
      this.installCollector(nodes, connections, alarmed);
      this.discovery?.add(nodes);
      if (this.discovery !== undefined || (alarmed && this.model.alarms !== undefined)) {
        nodes._machines.add({ role: diskInputRole(this.node.path, this.model) });
      }
      // Auto Scaling replaces a machine with an event by itself.
      if (this.discovery !== undefined && nodes._machines.aws !== undefined && nodes._machines.scaling === undefined) {
        nodes._machines.add({ role: eventsInputRole(this.node.path, nodes.operatingSystem, this.model) });
      }
    }
    roles.forEach((role) => nodes._machines.add({ role }));
  }

  private installCollector(nodes: INodes, connections: Connections, alarmed: boolean): void {
    const { path } = this.node;
    const { cloudWatch, graphites, packages, prometheus } = this.model;
    const other = registerUnique(this, "collector of metrics", nodes.node.path);
    if (other !== undefined) {
      throw new ConfigurationError(path, {
        what: `the machines ${nodes.node.path} already have the collector of ${other}`,
        fix: "use one MesosMetrics for each cluster; if clusters share an ensemble, set `zooKeeper: false` for all but one",
      });
    }
    const toCloudWatch = cloudWatch !== undefined && (alarmed || cloudWatch.metrics.length > 0);
    const region = toCloudWatch ? nodes._machines.aws?.region : undefined;
    if (toCloudWatch && region === undefined) {
      throw new ConfigurationError(path, {
        what: `CloudWatch and alarms are not supported on the existing hosts ${nodes.node.path}, which have no region and no IAM role`,
        fix: "use Graphite or Prometheus",
      });
    }
    const installed = packages._installOn(path, nodes.operatingSystem, nodes._machines.architecture);
    const proxy = proxyFor(nodes._machines.aws?.outbound, "monitoring");
    // CloudWatch has no resources, only namespaces.
    const condition = { key: "cloudwatch:namespace", value: cloudWatch?.namespace ?? "" };
    nodes._machines.add({
      role: telegrafRole(path, nodes.operatingSystem, { model: this.model, installed, alarmed, region, proxy }),
      permissions: toCloudWatch ? [{ action: "cloudwatch:PutMetricData", resource: "*", condition }] : [],
    });
    graphites.forEach(({ to, port }) =>
      allowEgressTo(nodes._machines.networkContext, connections, to, Port.tcp(port), "metrics to Graphite"),
    );
    if (prometheus !== undefined) {
      const port = Port.tcp(prometheus.port);
      prometheus.cidrBlocks.forEach((cidr) => connections.allowFromCidr(cidr, port, "Prometheus to metrics"));
      prometheus.servers.forEach((server) => connections.allowFrom(server, port, "Prometheus to metrics"));
      // Existing hosts have no security groups.
      if (nodes._machines.aws !== undefined && prometheus.cidrBlocks.length + prometheus.servers.length === 0) {
        const text = `no Prometheus server can reach port ${prometheus.port}; set cidrBlocks or servers in MetricsDestination.prometheus()`;
        warn(this, "no-prometheus-server", text);
      }
    }
  }

  /** Returns the value of the dimension `cluster`. */
  private createAlarms(
    alarms: AlarmsModel,
    services: Pick<WatchedCluster, "frameworks" | "balancers">,
    members?: INodes,
  ): string {
    const { _nodes: masters } = this.masters;
    if (masters === undefined) {
      throw new ConfigurationError(this.node.path, {
        what: "alarms are not supported for the imported masters",
        fix: "remove alarms, or create MesosMetrics in the app that defines the masters",
      });
    }
    if (alarms.expectedAgents === undefined) {
      this.requireKnownAgents("`alarms.expectedAgents`");
    }
    watchMachines(this, this.masters, members, alarms);
    const cluster = createAlarms(this, {
      path: lastingPath(this.masters),
      masters,
      ...services,
      isOneStack: [masters, members ?? masters].every((nodes) => TerraformStack.of(nodes) === TerraformStack.of(this)),
      alarms,
      zooKeeperMembers: members?.hostnames.length,
      expectedAgents: alarms.expectedAgents ?? Lazy.numberValue({ produce: () => this.countAgents() }),
    });
    if (alarms.dashboard) {
      createDashboard(this, masters, alarms.namespace, alarms.period);
    }
    return cluster;
  }

  private createDiscovery(model: DiscoveryModel, frameworks: readonly FrameworkMetrics[], members?: INodes): PrometheusDiscovery {
    const { _nodes: masters } = this.masters;
    if (masters !== undefined && model.expectedAgents === undefined) {
      this.requireKnownAgents("expectedAgents in MetricsDestination.prometheus()");
    }
    const countOf = (kind: FrameworkMetrics["runs"]) => frameworks.filter(({ runs }) => runs === kind).length;
    return new PrometheusDiscovery(this, model, masters, () => ({
      masters: masters?.hostnames.length ?? 0,
      zookeeper: members?.hostnames.length ?? 0,
      agents: model.expectedAgents ?? this.countAgents(),
      marathon: countOf("applications"),
      metronome: countOf("jobs"),
      traefik: this.traefiks,
    }));
  }

  /** The agents that the pools always have. Call it during synthesis, because pools can follow later. */
  private countAgents(): number {
    const { all } = this.masters._pools;
    return all.reduce((sum, { _nodes }) => sum + (_nodes?._machines.scaling?.min ?? _nodes?.fqdns.length ?? 0), 0);
  }

  /** @param property what the user can set instead */
  private requireKnownAgents(property: string): void {
    checkLater(this, () => {
      const { all } = this.masters._pools;
      const unknown = all.filter(({ _nodes }) => _nodes === undefined).map((pool) => pool.node.path);
      const reason =
        unknown.length > 0 ? `${unknown.join(", ")} is imported` : "this app defines no agent pool for these masters";
      const error = { what: `cannot derive the expected number of agents, because ${reason}`, fix: `set ${property}` };
      return { errors: unknown.length > 0 || all.length === 0 ? [error] : [] };
    });
  }
}

/** Existing hosts cannot send metrics to CloudWatch. */
function isWatched({ alarms }: MetricsModel, { nodes }: FrameworkMetrics): boolean {
  return alarms !== undefined && nodes._machines.aws !== undefined;
}
