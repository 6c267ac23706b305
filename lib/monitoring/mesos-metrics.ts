import { Construct } from "constructs";
import { checkLater } from "../core/check-later";
import { ConfigurationError } from "../core/errors";
import { lastingPath } from "../core/lasting-path";
import { Lazy, TerraformStack } from "../core/terraform";
import { warn } from "../core/warnings";
import { IMesosMasters } from "../mesos/cluster";
import { Connections } from "../network/security-groups/connections";
import { INodes } from "../nodes/nodes";
import { checkProperties } from "../properties/check-properties";
import { IZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";
import { dockerInputRole, registrarInputRole } from "./alarm-inputs";
import { createDashboard } from "./cloudwatch-dashboard";
import { ClusterAlarms } from "./cluster-alarms";
import { Collectors } from "./collectors";
import { MesosDaemon, mesosInputRole, zooKeeperInputRole } from "./input-roles";
import { watchMachines } from "./machine-alarms";
import { AlarmsModel, collectsAllMetrics, DiscoveryModel, MetricsModel, resolveMetrics } from "./mesos-metrics-model";
import { MesosMetricsProps } from "./mesos-metrics-props";
import { checkListedServices, MonitoredServices } from "./monitored-services";
import { PrometheusDiscovery } from "./prometheus-discovery";

/** Masters, or an agent pool. */
interface MesosDaemons {
  readonly _nodes?: INodes;
  readonly _scheme?: string;
  readonly port: number;
  readonly connections: Connections;
}

/**
 * Collects the metrics of a cluster: ZooKeeper, masters, agents, Marathon, and Metronome. Includes pools and services that you define later.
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
  private readonly collectors: Collectors;
  private readonly services: MonitoredServices;

  public constructor(scope: Construct, id: string, props: MesosMetricsProps) {
    super(scope, id);
    props = checkProperties(this, "MesosMetricsProps", props);
    const { path } = this.node;
    const { masters } = props;
    this.masters = masters;

    const model = resolveMetrics(path, { name: lastingPath(masters), security: masters._security }, props);
    const zooKeeper = props.zooKeeper === false ? undefined : this.checkEnsemble(masters.zooKeeper);
    const listed = checkListedServices(path, model, props);

    const alarms = model.alarms && this.createAlarms(model.alarms, zooKeeper?._nodes);
    const discovery = model.discovery && this.createDiscovery(model.discovery, zooKeeper?._nodes);
    this.model = { ...model, cluster: alarms?.cluster ?? model.cluster };
    this.collectors = new Collectors(this, this.model, discovery);
    this.services = new MonitoredServices(this, this.model, this.collectors, alarms);

    // On shared machines, the first component's security group gets Telegraf's rules, so this order must stay.
    this.collectFrom("master", masters);
    this.collectFromEnsemble(zooKeeper);
    this.services.addListed(listed);
    if (collectsAllMetrics(model) || model.alarms?.agentDisks === true) {
      masters._pools.forEach(this, (_, pool) => {
        this.collectFrom("agent", pool);
        this.collectFromDocker(pool, alarms);
      });
    }
    this.services.discover(props);

    this.requireMachines();
    this.warnAboutAlarms(props);
  }

  private warnAboutAlarms({ alarms }: MesosMetricsProps): void {
    if (alarms !== undefined && alarms.alarmActions === undefined) {
      warn(this, "alarms-without-actions", "the alarms notify nobody; set alarmActions to a list with the ARN of an SNS topic");
    }
  }

  private requireMachines(): void {
    const noMachines = {
      what: "this app defines no machine of the cluster, so there are no metrics",
      fix: "create MesosMetrics in the app that defines the masters, the ensemble, or agent pools",
    };
    // Agent pools can follow later.
    checkLater(this, () => ({ errors: this.collectors.isEmpty ? [noMachines] : [] }));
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

  private collectFrom(kind: MesosDaemon["kind"], { _nodes, _scheme: scheme = "http", port, connections }: MesosDaemons): void {
    if (_nodes !== undefined) {
      const daemon = { kind, os: _nodes.operatingSystem, scheme, port };
      const isMaster = kind === "master";
      const inputs = isMaster || collectsAllMetrics(this.model) ? [mesosInputRole(this.node.path, this.model, daemon)] : [];
      if (isMaster) {
        inputs.push(registrarInputRole(this.node.path, this.model));
      }
      const alarmed = isMaster || this.model.alarms?.agentDisks === true;
      this.collectors.require({ nodes: _nodes, connections, inputs, alarmed });
    }
  }

  private collectFromDocker({ _nodes: nodes, connections }: MesosDaemons, alarms?: ClusterAlarms): void {
    const hasDocker = nodes?._machines.builders.every(({ original }) => original.services?.some(({ name }) => name === "docker"));
    if (nodes === undefined || !hasDocker) {
      return;
    }
    const alarmed = this.model.alarms?.agentDisks === true;
    this.collectors.require({ nodes, connections, inputs: [dockerInputRole(this.node.path, this.model)], alarmed });
    if (alarmed) {
      alarms?.watchDocker();
    }
  }

  private collectFromEnsemble(zooKeeper: IZooKeeperEnsemble | undefined): void {
    if (zooKeeper?._nodes !== undefined) {
      const inputs = [zooKeeperInputRole(this.node.path, this.model, zooKeeper.clientPort)];
      this.collectors.require({ nodes: zooKeeper._nodes, connections: zooKeeper.connections, inputs, alarmed: true });
    }
  }

  private createAlarms(alarms: AlarmsModel, members?: INodes): ClusterAlarms {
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

    const created = new ClusterAlarms(this, {
      path: lastingPath(this.masters),
      masters,
      machineAlarms: watchMachines(this, this.masters, members, alarms),
      isOneStack: [masters, members ?? masters].every((nodes) => TerraformStack.of(nodes) === TerraformStack.of(this)),
      alarms,
      zooKeeperMembers: members?.hostnames.length,
      expectedAgents: alarms.expectedAgents ?? Lazy.numberValue({ produce: () => this.countAgents() }),
    });
    if (alarms.dashboard) {
      createDashboard(this, masters, alarms.namespace, alarms.period);
    }
    return created;
  }

  private createDiscovery(model: DiscoveryModel, members?: INodes): PrometheusDiscovery {
    const { _nodes: masters } = this.masters;
    if (masters !== undefined && model.expectedAgents === undefined) {
      this.requireKnownAgents("expectedAgents in MetricsDestination.prometheus()");
    }

    return new PrometheusDiscovery(this, model, masters, () => ({
      masters: masters?.hostnames.length ?? 0,
      zookeeper: members?.hostnames.length ?? 0,
      agents: model.expectedAgents ?? this.countAgents(),
      ...this.services.counts,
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
