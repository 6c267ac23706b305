import { Construct } from "constructs";
import { markAsLibraryConstruct } from "../../core/lasting-path";
import { checkPort } from "../../core/ports";
import { IClusterNetwork } from "../../network/cluster-network";
import { Connections, ConnectionsAttributes } from "../../network/security-groups/connections";
import { MachineDefaultsProps, withDefaults } from "../../nodes/defaults/machine-defaults";
import { IZooKeeperEnsemble } from "../../zookeeper/zookeeper-ensemble";
import { checkZkPath } from "../checks";
import { ClusterSecurity } from "../closed/cluster-security";
import { IMesosMasters, AgentPoolRegistry } from "../cluster";
import { MesosAuthentication } from "../security/mesos-authentication";
import { MesosTls } from "../security/mesos-tls";
import { resolveSecurity, SecurityModel } from "../security/security-model";
import { ZkAuthentication } from "../security/zk-authentication";
import { TaskLogGroups } from "./task-log-groups";
import { TaskLogsOptions } from "./task-logs-options";

/** Attributes of imported masters. */
export interface MesosMastersAttributes extends ConnectionsAttributes {
  /** ZooKeeper ensemble that elects the leading master. */
  readonly zooKeeper: IZooKeeperEnsemble;

  /**
   * Path of the masters in ZooKeeper.
   *
   * @default "/mesos"
   */
  readonly zkPath?: string;

  /**
   * Port of the HTTP endpoints.
   *
   * @default 5050
   */
  readonly port?: number;

  /**
   * Network of the masters.
   *
   * @default - the network of the ensemble, if it is known
   */
  readonly network?: IClusterNetwork;

  /**
   * `security` of the masters, with their `parameters`. Agents of this app follow it. Frameworks need `authentication` with one of the masters' credentials.
   *
   * @default - the cluster is not hardened
   */
  readonly security?: ClusterSecurity;

  /**
   * Authentication that the masters require. Agents of this app use it automatically. Frameworks need credentials.
   *
   * @default - none
   */
  readonly authentication?: MesosAuthentication;

  /**
   * TLS of the masters. Agents and frameworks of this app use it too, with certificates from the same CA.
   *
   * @default - no encryption
   */
  readonly tls?: MesosTls;

  /**
   * Credentials of the masters in ZooKeeper. With them, agents and frameworks of this app cannot create the path of the masters without
   * protection.
   *
   * @default - none; agents and frameworks can find the masters after the masters have created their path
   */
  readonly zkAuthentication?: ZkAuthentication;

  /**
   * `taskUser` of the masters. Agents of this app create the user, and its frameworks run tasks as this user.
   *
   * @default - tasks run as root
   */
  readonly taskUser?: string;

  /**
   * `taskLogs` of the masters, with their `logGroupPrefix`. Applications and jobs of this app get log groups, and its agents can write to them.
   *
   * @default - the applications and jobs of this app send no output, and its agents cannot send that of others
   */
  readonly taskLogs?: TaskLogsOptions;
}

export class ImportedMasters extends Construct implements IMesosMasters {
  public readonly zooKeeper: IZooKeeperEnsemble;
  public readonly zkUrl: string;
  public readonly port: number;
  public readonly network?: IClusterNetwork;
  public readonly connections: Connections;
  public readonly _pools = new AgentPoolRegistry();
  public readonly _security: SecurityModel;
  public readonly _taskLogs?: TaskLogGroups;

  public constructor(scope: Construct, id: string, attributes: MesosMastersAttributes) {
    super(scope, id);
    markAsLibraryConstruct(this);
    const { path } = this.node;
    const defaults = attributes.security?._options && withDefaults<MachineDefaultsProps>(this, {});
    this._security = resolveSecurity(path, attributes, { kmsKeyArn: defaults?.kmsKeyArn });
    this.zooKeeper = attributes.zooKeeper;
    this.zkUrl = `zk://${attributes.zooKeeper.connectString}${checkZkPath(path, attributes.zkPath ?? "/mesos")}`;
    this.port = checkPort(path, "port", attributes.port ?? 5050);
    this.network = attributes.network ?? attributes.zooKeeper.network;
    this.connections = Connections._imported(this, attributes);
    this._taskLogs = attributes.taskLogs && new TaskLogGroups(this, attributes.taskLogs);
  }
}
