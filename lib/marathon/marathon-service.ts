import { Construct, IConstruct } from "constructs";
import { ITerraformDependable } from "../core/terraform";
import { FrameworkDeployment } from "../frameworks/framework-deployment";
import { ApiPort, endpointsOf } from "../frameworks/framework-model";
import { FrameworkAttributes } from "../frameworks/framework-props";
import { IMesosMasters } from "../mesos/cluster";
import { guardResilience } from "../migrations/application-defaults";
import { IClusterNetwork } from "../network/cluster-network";
import { Connections, IConnectable } from "../network/security-groups/connections";
import { createSecurityGroup } from "../nodes/component-nodes";
import { addOutput, ConnectCommands } from "../nodes/component-outputs";
import { INodes } from "../nodes/nodes";
import { ReadinessProbe } from "../nodes/updates/readiness-probe";
import { checkProperties } from "../properties/check-properties";
import { ClusterFrameworks } from "../workloads/cluster-frameworks";
import { FrameworkMetrics } from "../workloads/framework-api";
import { ImportedMarathon, MarathonApi, describeMarathonApi } from "./marathon-api";
import { checkMarathonSettings } from "./marathon-model";
import { MarathonServiceProps } from "./marathon-props";
import {
  describeMetrics,
  installMarathon,
  keepsStateInMemory,
  makeRollingUpdatesWaitForApplications,
  openPorts,
  resolveSettings,
} from "./marathon-setup";
import { warnAboutMarathon } from "./marathon-warnings";
import { ReadOnlyApi } from "./read-only-api";

/** A Marathon service that this library defines or imports. */
export interface IMarathonService extends IConstruct, IConnectable {
  /** Masters that the framework registers with. */
  readonly masters: IMesosMasters;

  /** API URL of each instance, such as `http://marathon-1.example.com:8080`. With `tls`, it starts with `https://`. */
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
   * For a service that this library did not create, set `version` instead of `deploymentTarget`, and use SSH. Systems Manager
   * uses the credentials of `access`, or else those of this stack's AWS provider.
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
    ClusterFrameworks.of(imported.masters).marathons.add(imported);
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
    this.masters = props.masters;

    // Unless `nodes` is set, the service shares the machines of the masters. With `size` or imported masters, it gets instances,
    // their A and PTR records, an IAM role, and a bucket if the user data is too large.
    const deployment = new FrameworkDeployment(this, props, props.frameworkName ?? "marathon");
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
    deployment.refusePlansThatAbandonZnode(model, { isInMemory: keepsStateInMemory(settings) });
    openPorts(this, deployment, this.connections, settings);

    // User data, which also installs Java and libmesos.
    this.readiness = installMarathon(this, deployment, this.connections, settings);
    makeRollingUpdatesWaitForApplications(this, this.nodes, settings, () => this._api);

    // For applications, Traefik, metrics, and operators.
    const api = describeMarathonApi(this, this.nodes, model, settings.props, deployment.closed !== undefined);
    this._api = api;
    if (props.resilientApplications === undefined) {
      guardResilience(this);
    }
    this._version = model.packages.version;
    this._readOnlyApi = settings.readOnlyApi;
    this._metrics = describeMetrics(deployment, this.connections, settings);
    const address = { nodes: this.nodes, endpoints: this.endpoints, port: this.port };
    this.commands = addOutput(this, address, api?.deploymentTarget);

    warnAboutMarathon(this, settings);

    // Last, because existing constructs use the service at once.
    ClusterFrameworks.of(this.masters).marathons.add(this);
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
   * API URL of each instance, in the order of the machines, such as `http://marathon-1.example.com:8080`. With `tls`, it starts
   * with `https://`.
   */
  public get endpoints(): string[] {
    return endpointsOf(this.nodes.fqdns, this.apiPort);
  }
}
