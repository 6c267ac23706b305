import { Construct, IConstruct } from "constructs";
import { checkLater } from "../core/check-later";
import { checkProperties } from "../core/check-properties";
import { ConfigurationError } from "../core/errors";
import { ITerraformDependable } from "../core/terraform";
import { warn } from "../core/warnings";
import { FrameworkDeployment } from "../frameworks/framework-deployment";
import { ApiPort, endpointsOf, GRAPHITE_PORT, STATSD_PORT } from "../frameworks/framework-model";
import { FrameworkAttributes } from "../frameworks/framework-props";
import { allowEgressTo, OutsideHost } from "../frameworks/outside-host";
import { IMesosMasters } from "../mesos/cluster";
import { warnAboutReplacements } from "../mesos/operator-api/leaving-agents";
import { IClusterNetwork } from "../network/cluster-network";
import { ConnectionRule } from "../network/connection-rule";
import { Connections, IConnectable } from "../network/connections";
import { Port } from "../network/port";
import { requireBatches } from "../nodes/auto-scaling/replacement-step";
import { addOutput, ConnectCommands } from "../nodes/component-outputs";
import { INodes } from "../nodes/nodes";
import { ReadinessProbe } from "../nodes/updates/readiness-probe";
import { MarathonPackages } from "../packages/marathon-packages";
import { warnAboutDiscontinuedRepository } from "../packages/package-repository";
import { javaOptsWarnings } from "../settings/overridden-options";
import { CLUSTER_FRAMEWORKS } from "../workloads/cluster-frameworks";
import { FrameworkMetrics } from "../workloads/framework-api";
import { FrameworkSecrets } from "../workloads/framework-secrets";
import { warnAboutLaunchTimeout } from "../workloads/launch-timeout";
import { closeMarathon } from "./closed-marathon";
import { ImportedMarathon, marathonApi, MarathonApi } from "./marathon-api";
import { managedOptions } from "./marathon-java-options";
import { marathonLog, secretsInLog } from "./marathon-log";
import { checkMarathonSettings, resolveMarathon } from "./marathon-model";
import { LogstashProtocol, MarathonServiceProps } from "./marathon-props";
import { marathonRole } from "./marathon-role";
import { InternalStoreBackend } from "./options/option-enums";
import { ReadOnlyApi, readOnlyApi } from "./read-only-api";
import { guardReleases } from "./release-guard";

/** A Marathon service that this library defines or imports. */
export interface IMarathonService extends IConstruct, IConnectable {
  /** Masters that the framework registers with. */
  readonly masters: IMesosMasters;

  /** API URL of each instance, such as `http://marathon-1.example.com:8080`. With `options.disableHttp`, it starts with `https://`. */
  readonly endpoints: string[];

  /** Port in `endpoints`. */
  readonly port: number;

  /** Network of the instances, if known. */
  readonly network?: IClusterNetwork;

  /**
   * Machines of the instances, if this app defines them.
   * @internal
   */
  readonly _nodes?: INodes;

  /**
   * Location of the metrics, if this app defines the instances.
   * @internal
   */
  readonly _metrics?: FrameworkMetrics;

  /**
   * Access to the API, if the machines or the import have `access`.
   * @internal
   */
  readonly _api?: MarathonApi;

  /** @internal */
  readonly _version?: string;

  /**
   * The proxy for Traefik, if this app defines the instances.
   * @internal
   */
  readonly _readOnlyApi?: ReadOnlyApi;
}

/** Attributes of an existing Marathon for `MarathonService.fromMarathonServiceAttributes`. */
export interface MarathonServiceAttributes extends FrameworkAttributes {
  /**
   * Port of the API on each instance.
   *
   * @default 8080
   */
  readonly port?: number;
}

/**
 * Runs Marathon, which keeps applications running on a Mesos cluster. One instance leads. The others forward requests to it.
 *
 * @see https://mesosphere.github.io/marathon/
 * @example
 * new MarathonService(stack, "Marathon", { masters });
 */
export class MarathonService extends Construct implements IMarathonService {
  /**
   * Imports an existing Marathon. With `access` and `deploymentTarget`, this app can deploy applications to it.
   *
   * @param scope parent construct
   * @param id ID in `scope`
   * @param attributes hosts and network of the existing Marathon
   */
  public static fromMarathonServiceAttributes(
    scope: Construct,
    id: string,
    attributes: MarathonServiceAttributes,
  ): IMarathonService {
    const imported = new ImportedMarathon(scope, id, attributes);
    CLUSTER_FRAMEWORKS.marathons.add(imported.masters, imported);
    return imported;
  }

  /** Masters that the framework registers with. */
  public readonly masters: IMesosMasters;

  /** Name of the framework. */
  public readonly frameworkName: string;

  /** URL of the state in ZooKeeper, such as `zk://zk-1.example.com:2181,.../marathon`. */
  public readonly zkUrl: string;

  /** Machines of the instances. */
  public readonly nodes: INodes;

  /** Network of the instances. */
  public readonly network?: IClusterNetwork;

  /** Connections of the instances' security group. */
  public readonly connections: Connections;

  /** Commands for a shell and for port forwarding. Undefined on existing hosts, and on machines of a different stack. */
  public readonly commands?: ConnectCommands;

  /** Port in `endpoints`. */
  public readonly port: number;

  /**
   * @internal
   */
  public readonly _metrics: FrameworkMetrics;

  /**
   * @internal
   */
  public readonly _api?: MarathonApi;

  /** @internal */
  public readonly _version: string;

  /** @internal */
  public readonly _readOnlyApi: ReadOnlyApi;

  private readonly apiPort: ApiPort;
  private readonly readiness: ReadinessProbe;

  public constructor(scope: Construct, id: string, props: MarathonServiceProps) {
    super(scope, id);
    props = checkProperties(this, "MarathonServiceProps", props, checkMarathonSettings);
    const deployment = new FrameworkDeployment(this, props, props.frameworkName ?? "marathon");
    const { masters, packages = MarathonPackages._fromInstaller(deployment.installer) } = props;
    this.masters = masters;
    this.nodes = deployment.nodes;
    this.network = deployment.nodes._machines.networkContext.network;
    const { path } = this.node;
    const { closed } = deployment;
    props = closeMarathon(path, props, closed);
    const model = resolveMarathon(path, { ...props, packages }, deployment.cluster);
    const hasPlugin = Object.values(props.plugins?.plugins ?? {}).some(({ plugin }) => plugin.endsWith(".RunSpecTaskProcessor"));
    const { allowedSecrets } = props;
    const secrets = FrameworkSecrets.of(this).define({ nodes: this.nodes, masters, allowedSecrets, hasPlugin });
    this._readOnlyApi = readOnlyApi(path, { nodes: this.nodes, model, closed, secrets }, props);
    this.frameworkName = model.frameworkName;
    if (props.options?.ha === false && this.nodes.hostnames.length > 1) {
      throw new ConfigurationError(path, {
        what: "options.ha: false requires a single machine, because every instance would lead and overwrite the state of the others",
        got: this.nodes.hostnames.length,
        fix: "remove the option, or set size: 1",
      });
    }
    this._version = packages.version;
    this.zkUrl = model.zkUrl;
    this.apiPort = model.apiPorts[0];
    this.port = this.apiPort.port;
    const isInMemory = props.options?.internalStoreBackend === InternalStoreBackend.MEM;
    this.connections = deployment.connect(model, props.options?.mesosRole, isInMemory);
    masters._pools.forEach(this, (ruleScope, pool) =>
      pool.taskPorts.forEach((port) =>
        ConnectionRule.between(ruleScope, {
          from: this.connections,
          to: pool.connections,
          port,
          description: "Marathon to tasks, for health checks",
        }),
      ),
    );
    const access = deployment.metricsAccess(model, this.connections);
    const hasAuthenticator = Object.values(props.plugins?.plugins ?? {}).some(({ plugin }) => plugin.endsWith(".Authenticator"));
    this._metrics = { ...access, runs: "applications", path: "/metrics", credentials: props.httpCredentials, hasAuthenticator };
    this.allowEgressToServers(props);
    const marathon = packages._installOn(path, this.nodes.operatingSystem, model.serviceName);
    this.readiness = deployment.install(model, this.connections, (software) =>
      marathonRole(path, { ...software, marathon, secrets }, model),
    );
    warnAboutDiscontinuedRepository(this, packages, this.nodes.operatingSystem);
    checkLater(this, () => ({ warnings: secrets.isUsed ? secretsInLog(model) : [] }));
    if (props.sentry !== undefined) {
      warn(
        this,
        "sentry-unused",
        "sentry has no effect, because Marathon never starts its appender for Sentry; remove it, and collect errors with logstash",
      );
    }
    warnAboutReplacements(this, masters);
    const managed = managedOptions(this.nodes._machines.builders[0].outbound);
    javaOptsWarnings(managed, props.javaOpts).forEach(({ id, text }) => warn(this, id, text));
    masters._pools.forEach(this, (_, pool) => requireBatches(pool._nodes));
    warnAboutLaunchTimeout(this, "options.taskLaunchTimeout", props.options?.taskLaunchTimeout);
    marathonLog(model).warnings.forEach(({ id, text }) => warn(this, id, text));
    const deployments = marathonApi(this, model, props, closed !== undefined);
    this._api = deployments;
    guardReleases(this, model, props);
    this.commands = addOutput(this, this, deployments?.deploymentTarget);
    CLUSTER_FRAMEWORKS.marathons.add(masters, this);
  }

  /**
   * A dependency for resources that need Marathon to be running. Use it in their `dependsOn`.
   *
   * It is created on first use. During the apply, it waits until all instances respond and one of them leads, for at most 15 minutes or the
   * `healthTimeout` of `access`. It runs again after each change to the machines. The machines must have `access`.
   */
  public get ready(): ITerraformDependable {
    return this.readiness.dependable;
  }

  /**
   * @internal
   */
  public get _nodes(): INodes {
    return this.nodes;
  }

  /**
   * API URL of each instance, in the order of the machines, such as `http://marathon-1.example.com:8080`. With `options.disableHttp`, it starts
   * with `https://`.
   */
  public get endpoints(): string[] {
    return endpointsOf(this.nodes.fqdns, this.apiPort);
  }

  private allowEgressToServers({ graphite, statsd, logstash }: MarathonServiceProps): void {
    const allow = (to: OutsideHost, port: Port, what: string) =>
      allowEgressTo(this.nodes._machines.networkContext, this.connections, to, port, `Marathon to ${what}`);
    if (graphite !== undefined) {
      allow(graphite, Port.tcp(graphite.port ?? GRAPHITE_PORT), "Graphite");
    }
    if (statsd !== undefined) {
      allow(statsd, Port.udp(statsd.port ?? STATSD_PORT), "StatsD");
    }
    if (logstash !== undefined) {
      const { port, protocol = LogstashProtocol.UDP } = logstash;
      allow(logstash, protocol === LogstashProtocol.UDP ? Port.udp(port) : Port.tcp(port), "Logstash");
    }
  }
}
