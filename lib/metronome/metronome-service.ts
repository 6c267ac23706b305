import { Construct, IConstruct } from "constructs";
import { checkProperties } from "../core/check-properties";
import { lastingPath } from "../core/lasting-path";
import { ITerraformDependable } from "../core/terraform";
import { warn } from "../core/warnings";
import { FrameworkDeployment } from "../frameworks/framework-deployment";
import { ApiPort, endpointsOf, STATSD_PORT } from "../frameworks/framework-model";
import { FrameworkAttributes } from "../frameworks/framework-props";
import { allowEgressTo } from "../frameworks/outside-host";
import { IMesosMasters } from "../mesos/cluster";
import { IClusterNetwork } from "../network/cluster-network";
import { Connections, IConnectable } from "../network/connections";
import { Port } from "../network/port";
import { addOutput, ConnectCommands } from "../nodes/component-outputs";
import { INodes } from "../nodes/nodes";
import { ReadinessProbe } from "../nodes/updates/readiness-probe";
import { unpackedArchive } from "../packages/software";
import { javaOptsWarnings } from "../settings/overridden-options";
import { CLUSTER_FRAMEWORKS } from "../workloads/cluster-frameworks";
import { FrameworkMetrics } from "../workloads/framework-api";
import { FrameworkSecrets } from "../workloads/framework-secrets";
import { warnAboutLaunchTimeout } from "../workloads/launch-timeout";
import { closeMetronome } from "./closed-metronome";
import { ImportedMetronome, metronomeApi, MetronomeApi } from "./metronome-api";
import { managedOptions } from "./metronome-java-options";
import { patternWarning } from "./metronome-log";
import { resolveMetronome } from "./metronome-model";
import { MetronomeServiceProps } from "./metronome-props";
import { metronomeRole } from "./metronome-role";
import { checkMetronomeSettings } from "./options/resolve-options";

/** A Metronome service that this library defines or imports. */
export interface IMetronomeService extends IConstruct, IConnectable {
  /** Masters that the framework registers with. */
  readonly masters: IMesosMasters;

  /** API URL of each instance, such as `http://metronome-1.example.com:9000`. With TLS, it starts with `https://`. */
  readonly endpoints: string[];

  /** Port in `endpoints`. */
  readonly port: number;

  /** Network of the instances, if known. */
  readonly network?: IClusterNetwork;

  /**
   * Location of the metrics, if this app defines the instances.
   * @internal
   */
  readonly _metrics?: FrameworkMetrics;

  /**
   * Access to the API, if the machines or the import have `access`.
   * @internal
   */
  readonly _api?: MetronomeApi;
}

/** Attributes of an existing Metronome for `MetronomeService.fromMetronomeServiceAttributes`. */
export interface MetronomeServiceAttributes extends FrameworkAttributes {
  /**
   * Port of the API on each instance.
   *
   * @default 9000
   */
  readonly port?: number;
}

/**
 * Runs Metronome, which runs jobs on a Mesos cluster, immediately or on a schedule. One instance leads. The others forward requests to it.
 *
 * @see https://dcos.github.io/metronome/
 * @example
 * new MetronomeService(stack, "Metronome", { masters });
 */
export class MetronomeService extends Construct implements IMetronomeService {
  /**
   * Imports an existing Metronome. With `access` and `deploymentTarget`, this app can deploy jobs to it.
   *
   * @param scope parent construct
   * @param id ID in `scope`
   * @param attributes hosts and network of the existing Metronome
   */
  public static fromMetronomeServiceAttributes(
    scope: Construct,
    id: string,
    attributes: MetronomeServiceAttributes,
  ): IMetronomeService {
    const imported = new ImportedMetronome(scope, id, attributes);
    CLUSTER_FRAMEWORKS.metronomes.add(imported.masters, imported);
    return imported;
  }

  /** Masters that the framework registers with. */
  public readonly masters: IMesosMasters;

  /** Name of the framework. */
  public readonly frameworkName: string;

  /** URL of the state in ZooKeeper, such as `zk://zk-1.example.com:2181,.../metronome`. */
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
  public readonly _api?: MetronomeApi;

  private readonly apiPort: ApiPort;
  private readonly readiness: ReadinessProbe;

  public constructor(scope: Construct, id: string, props: MetronomeServiceProps) {
    super(scope, id);
    props = checkProperties(this, "MetronomeServiceProps", props, checkMetronomeSettings);
    const lossByRemoval = props.deletionProtection === true ? abandonedJobs(this) : undefined;
    const deployment = new FrameworkDeployment(this, { ...props, lossByRemoval }, props.frameworkName ?? "metronome", [
      "flags",
      "secretFlags",
    ]);
    this.masters = props.masters;
    this.nodes = deployment.nodes;
    this.network = deployment.nodes._machines.networkContext.network;
    const { path } = this.node;
    const { closed } = deployment;
    props = closed === undefined ? props : closeMetronome(this, this.nodes, props, closed);
    const model = resolveMetronome(path, props, deployment.cluster);
    this.frameworkName = model.frameworkName;
    this.zkUrl = model.zkUrl;
    this.apiPort = model.apiPorts[0];
    this.port = this.apiPort.port;
    this.connections = deployment.connect(model, props.options?.mesosRole);
    this._metrics = { ...deployment.metricsAccess(model, this.connections), runs: "jobs", path: "/v1/metrics" };
    const { statsd } = props;
    if (statsd !== undefined) {
      const port = Port.udp(statsd.port ?? STATSD_PORT);
      allowEgressTo(this.nodes._machines.networkContext, this.connections, statsd, port, "Metronome to StatsD");
    }
    const { masters, allowedSecrets } = props;
    const hasPlugin = props.options?.pluginConf !== undefined;
    const secrets = FrameworkSecrets.of(this).define({ nodes: this.nodes, masters, allowedSecrets, hasPlugin });
    const { archive, directory } = model;
    const metronome = archive === undefined ? deployment.installer.metronome(directory) : unpackedArchive(archive, directory);
    this.readiness = deployment.install(model, this.connections, (software) =>
      metronomeRole(path, { ...software, metronome, secrets }, model),
    );
    warnAboutLaunchTimeout(this, "options.schedulerTaskLaunchTimeout", props.options?.schedulerTaskLaunchTimeout);
    const managed = managedOptions(model, this.nodes._machines.builders[0].outbound);
    javaOptsWarnings(managed, props.javaOpts).forEach(({ id, text }) => warn(this, id, text));
    const warning = patternWarning(model.logback.pattern);
    if (warning !== undefined) {
      warn(this, "damaged-log-pattern", warning);
    }
    const deployments = metronomeApi(this, model, props);
    this._api = deployments;
    this.commands = addOutput(this, this, deployments?.deploymentTarget);
    CLUSTER_FRAMEWORKS.metronomes.add(masters, this);
  }

  /**
   * A dependency for resources that need Metronome to be running. Use it in their `dependsOn`.
   *
   * It is created on first use. During the apply, it waits until all instances respond and one of them leads, for at most 15 minutes or the
   * `healthTimeout` of `access`. It runs again after each change to the machines. The machines must have `access`.
   */
  public get ready(): ITerraformDependable {
    return this.readiness.dependable;
  }

  /** API URL of each instance, in the order of the machines, such as `http://metronome-1.example.com:9000`. With TLS, it starts with `https://`. */
  public get endpoints(): string[] {
    return endpointsOf(this.nodes.fqdns, this.apiPort);
  }
}

function abandonedJobs(service: Construct): string {
  const fix = "first deploy it without jobs and deletionProtection, which in a MesosCluster means `metronome: {}`";
  return `abandon the jobs of ${lastingPath(service)} in ZooKeeper, where a later Metronome would run them again (${fix})`;
}
