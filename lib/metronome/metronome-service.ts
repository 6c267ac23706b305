import { Construct, IConstruct } from "constructs";
import { ITerraformDependable } from "../core/terraform";
import { FrameworkDeployment } from "../frameworks/framework-deployment";
import { ApiPort, endpointsOf } from "../frameworks/framework-model";
import { FrameworkAttributes } from "../frameworks/framework-props";
import { IMesosMasters } from "../mesos/cluster";
import { IClusterNetwork } from "../network/cluster-network";
import { Connections, IConnectable } from "../network/security-groups/connections";
import { createSecurityGroup } from "../nodes/component-nodes";
import { addOutput, ConnectCommands } from "../nodes/component-outputs";
import { INodes } from "../nodes/nodes";
import { ReadinessProbe } from "../nodes/updates/readiness-probe";
import { checkProperties } from "../properties/check-properties";
import { ClusterFrameworks } from "../workloads/cluster-frameworks";
import { FrameworkMetrics } from "../workloads/framework-api";
import { ImportedMetronome, MetronomeApi, describeMetronomeApi } from "./metronome-api";
import { MetronomeServiceProps } from "./metronome-props";
import { installMetronome, lossByRemoval, openPorts, resolveSettings } from "./metronome-setup";
import { warnAboutMetronome } from "./metronome-warnings";
import { checkMetronomeSettings } from "./options/resolve-options";

/** Metronome has no command-line flags. */
const UNSUPPORTED_ADOPTED_SETTINGS = ["flags", "secretFlags"] as const;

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
    ClusterFrameworks.of(imported.masters).metronomes.add(imported);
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
    this.masters = props.masters;

    // Unless `nodes` is set, the service shares the machines of the masters. With `size` or imported masters, it gets instances,
    // their A and PTR records, an IAM role, and a bucket if the user data is too large.
    const deployment = new FrameworkDeployment(this, props, props.frameworkName ?? "metronome", UNSUPPORTED_ADOPTED_SETTINGS);
    this.nodes = deployment.nodes;
    this.network = this.nodes._machines.network;

    const settings = resolveSettings(this, deployment, props);
    const { model } = settings;
    this.frameworkName = model.frameworkName;
    this.zkUrl = model.zkUrl;
    this.apiPort = model.apiPorts[0];
    this.port = this.apiPort.port;

    this.connections = createSecurityGroup(this, this.nodes, model.product, props.securityGroupId);
    deployment.registerAndConnectToCluster(model, this.connections, settings.props.options?.mesosRole);
    deployment.refusePlansThatAbandonZnode(model, { lossByRemoval: () => lossByRemoval(this, this._api, props) });
    openPorts(deployment, this.connections, settings);

    // User data, which also installs Java and libmesos.
    this.readiness = installMetronome(this, deployment, this.connections, settings);

    // For jobs, metrics, and operators.
    const api = describeMetronomeApi(this, this.nodes, model, settings.props);
    this._api = api;
    this._metrics = { ...deployment.metricsAccess(model, this.connections), runs: "jobs", path: "/v1/metrics" };
    const address = { nodes: this.nodes, endpoints: this.endpoints, port: this.port };
    this.commands = addOutput(this, address, api?.deploymentTarget);

    warnAboutMetronome(this, settings);

    // Last, because existing constructs use the service at once.
    ClusterFrameworks.of(this.masters).metronomes.add(this);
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
