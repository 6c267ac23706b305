import { Construct, IConstruct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { TerraformStack } from "../core/terraform";
import { registerUnique } from "../core/unique-keys";
import { warn } from "../core/warnings";
import { allowEgressTo } from "../frameworks/outside-host";
import { MachineFragment, MachineRole } from "../machine/machine-fragment";
import { proxyFor } from "../machine/outbound";
import { Connections } from "../network/security-groups/connections";
import { Port } from "../network/security-groups/port";
import { INodes } from "../nodes/nodes";
import { diskInputRole, eventsInputRole } from "./alarm-inputs";
import { MetricsModel } from "./mesos-metrics-model";
import { PrometheusDiscovery } from "./prometheus-discovery";
import { SERVICE, telegrafRole } from "./telegraf-role";

/** What Telegraf collects from one component. */
export interface Source {
  readonly nodes: INodes;
  readonly connections: Connections;
  readonly inputs: readonly MachineRole[];
  /** Whether alarms watch the metrics. */
  readonly alarmed: boolean;
}

/** Why the library does not collect from a service that it has found by itself. */
export interface Obstacle {
  readonly reason: string;
  /** What the user must do before asking for the metrics. */
  readonly remedy: string;
}

interface Installation {
  alarmed: boolean;
  /** Whether the user has asked for it. Otherwise, it gives way to a different Telegraf. */
  isRequired: boolean;
  readonly onRemoval: Array<(obstacle: Obstacle) => void>;
}

const OCCUPIED: Obstacle = {
  reason: "a different construct uses Telegraf or its port on the same machines",
  remedy: "move the service to dedicated machines",
};

/** Installs one Telegraf on each machine of a cluster, however many components share the machine. */
export class Collectors {
  private readonly installations = new Map<INodes, Installation>();
  /** By name, because several sets of nodes can share a machine. */
  private readonly machinesWithTeams = new Set<string>();

  public constructor(
    private readonly metrics: Construct,
    private readonly model: MetricsModel,
    private readonly discovery?: PrometheusDiscovery,
  ) {}

  public get isEmpty(): boolean {
    return this.installations.size === 0;
  }

  /** Collects metrics that the user has asked for. Throws an error if that is impossible. */
  public require(source: Source): void {
    if (this.installations.get(source.nodes)?.isRequired !== true) {
      this.claim(source.nodes);
    }

    this.collect(source).isRequired = true;
  }

  /**
   * Collects the metrics of a service that the user has not listed, if that cannot break the synthesis or the deployment.
   *
   * @param onObstacle called now, or when a later construct needs the machines for a different Telegraf
   */
  public offer(service: IConstruct, source: Source, onObstacle: (obstacle: Obstacle) => void): void {
    const obstacle = this.obstacleTo(service, source);
    if (obstacle === undefined) {
      this.collect(source).onRemoval.push(onObstacle);
    } else {
      onObstacle(obstacle);
    }
  }

  /** Call it after each new team of a framework on these machines. */
  public countTeamsOn(nodes: INodes): void {
    nodes.fqdns.forEach((fqdn) => this.machinesWithTeams.add(fqdn));
    nodes._machines.builders.forEach((builder) => builder.refresh());
  }

  private obstacleTo(service: IConstruct, { nodes, alarmed }: Source): Obstacle | undefined {
    const { aws, builders } = nodes._machines;
    const installation = this.installations.get(nodes);
    const hasPermission = installation !== undefined && this.usesCloudWatch(installation.alarmed);
    if (nodes._machines.userInstanceProfile !== undefined && this.usesCloudWatch(alarmed) && !hasPermission) {
      return { reason: "its machines have your instance profile", remedy: "allow cloudwatch:PutMetricData in its role" };
    }

    const others = [...this.installations.keys()];
    if (builders.every((builder) => others.some(({ _machines }) => _machines.builders.includes(builder)))) {
      return undefined;
    }
    if (builders.some(({ original }) => this.conflictsWith(original))) {
      return OCCUPIED;
    }
    if (aws === undefined) {
      return { reason: "it runs on existing hosts without Telegraf", remedy: "check that the library may install it there" };
    }
    if (!others.some((other) => platformOf(other) === platformOf(nodes))) {
      return {
        reason: `no other machine with Telegraf runs ${platformOf(nodes)}`,
        remedy: "check that `packages` and any mirror have Telegraf for that platform",
      };
    }
    if (![service, ...others].some((other) => TerraformStack.of(other) === TerraformStack.of(nodes))) {
      return { reason: "its machines are in a third stack", remedy: "check that this stack can be deployed after the metrics" };
    }
    return undefined;
  }

  private conflictsWith({ services = [], packages = [], files = [], ports = [] }: MachineFragment): boolean {
    return (
      [...services, ...packages].some(({ name }) => name === SERVICE) ||
      files.some(({ path }) => path.endsWith("/telegraf.conf")) ||
      ports.some(({ port }) => port === this.model.prometheus?.port)
    );
  }

  private claim(nodes: INodes): void {
    const other = registerUnique(this.metrics, "collector of metrics", nodes.node.path);
    if (other !== undefined) {
      throw new ConfigurationError(this.metrics.node.path, {
        what: `the machines ${nodes.node.path} already have the collector of ${other}`,
        fix: "use one MesosMetrics for each cluster; if clusters share an ensemble, set `zooKeeper: false` for all but one",
      });
    }
  }

  private collect(source: Source): Installation {
    const { nodes, inputs, alarmed } = source;
    this.checkCloudWatch(source);
    const installation = this.installations.get(nodes) ?? this.install(source);

    if (alarmed && !installation.alarmed) {
      installation.alarmed = true;
      const needsPermission = !this.usesCloudWatch(false);
      this.addRole(nodes, diskInputRole(this.metrics.node.path, this.model), needsPermission && this.usesCloudWatch(true));
    }

    inputs.forEach((role) => this.addRole(nodes, role));
    return installation;
  }

  private install({ nodes, connections, alarmed }: Source): Installation {
    const { model, discovery } = this;
    const { path } = this.metrics.node;
    const installation: Installation = { alarmed, isRequired: false, onRemoval: [] };
    this.installations.set(nodes, installation);

    this.addRole(nodes, this.telegrafOn(nodes, installation), this.usesCloudWatch(alarmed));
    this.connect(nodes, connections);
    discovery?.add(nodes);

    if (discovery !== undefined || (alarmed && model.alarms !== undefined)) {
      this.addRole(nodes, diskInputRole(path, model));
    }
    // Auto Scaling replaces a machine with an event by itself.
    if (discovery !== undefined && nodes._machines.isInAws && nodes._machines.scaling === undefined) {
      this.addRole(nodes, eventsInputRole(path, nodes.operatingSystem, model));
    }

    this.giveWayLater(nodes, installation);
    return installation;
  }

  /** The role reads `alarmed` at each merge, because a later service on the same machines can set it. */
  private telegrafOn({ operatingSystem, _machines }: INodes, installation: Installation): MachineRole {
    const { model } = this;
    const { path } = this.metrics.node;
    const installed = model.packages._installOn(path, operatingSystem, _machines.architecture);
    const proxy = proxyFor(_machines.aws?.outbound, "monitoring");

    return {
      name: path,
      configure: (machine) => {
        const { alarmed } = installation;
        const region = this.usesCloudWatch(alarmed) ? _machines.aws?.region : undefined;
        const hasTeams = this.machinesWithTeams.has(machine.fqdn);
        return telegrafRole(path, operatingSystem, { model, installed, alarmed, region, proxy, hasTeams }).configure(machine);
      },
    };
  }

  private giveWayLater(nodes: INodes, installation: Installation): void {
    const { path } = this.metrics.node;
    const { builders } = nodes._machines;

    builders[0].beforeEachRole((name, fragment) => {
      const mayLeave = !installation.isRequired && this.installations.get(nodes) === installation;
      if (mayLeave && name !== path && this.conflictsWith(fragment())) {
        this.installations.delete(nodes);
        builders.forEach((builder) => builder.removeRoles(path));
        installation.onRemoval.forEach((notify) => notify(OCCUPIED));
      }
    });
  }

  private addRole(nodes: INodes, role: MachineRole, allowCloudWatch = false): void {
    // CloudWatch has no resources, only namespaces.
    const condition = { key: "cloudwatch:namespace", value: this.model.cloudWatch?.namespace ?? "" };
    const permissions = allowCloudWatch ? [{ action: "cloudwatch:PutMetricData", resource: "*", condition }] : [];
    nodes._machines.add({ role, permissions });
  }

  private usesCloudWatch(alarmed: boolean): boolean {
    const { cloudWatch } = this.model;
    return cloudWatch !== undefined && (alarmed || cloudWatch.metrics.length > 0);
  }

  private checkCloudWatch({ nodes, alarmed }: Source): void {
    if (this.usesCloudWatch(alarmed) && !nodes._machines.isInAws) {
      throw new ConfigurationError(this.metrics.node.path, {
        what: `CloudWatch and alarms are not supported on the existing hosts ${nodes.node.path}, which have no region and no IAM role`,
        fix: "use Graphite or Prometheus",
      });
    }
  }

  private connect({ _machines }: INodes, connections: Connections): void {
    const { graphites, prometheus } = this.model;
    graphites.forEach(({ to, port }) =>
      allowEgressTo(_machines.networkContext, connections, to, Port.tcp(port), "metrics to Graphite"),
    );
    if (prometheus === undefined) {
      return;
    }

    const port = Port.tcp(prometheus.port);
    prometheus.cidrBlocks.forEach((cidr) => connections.allowFromCidr(cidr, port, "Prometheus to metrics"));
    prometheus.servers.forEach((server) => connections.allowFrom(server, port, "Prometheus to metrics"));

    // Existing hosts have no security groups.
    if (_machines.isInAws && prometheus.cidrBlocks.length + prometheus.servers.length === 0) {
      const text = `no Prometheus server can reach port ${prometheus.port}; set cidrBlocks or servers in MetricsDestination.prometheus()`;
      warn(this.metrics, "no-prometheus-server", text);
    }
  }
}

function platformOf({ operatingSystem, _machines }: INodes): string {
  return `${operatingSystem.toString()} on ${_machines.architecture}`;
}
