import { Construct } from "constructs";
import { ITerraformDependable } from "../../core/terraform";
import { IClusterNetwork } from "../../network/cluster-network";
import { Connections } from "../../network/security-groups/connections";
import { createSecurityGroup } from "../../nodes/component-nodes";
import { addOutput, ConnectCommands } from "../../nodes/component-outputs";
import { INamedNodes } from "../../nodes/nodes";
import { checkProperties } from "../../properties/check-properties";
import { IZooKeeperEnsemble } from "../../zookeeper/zookeeper-ensemble";
import { secureEnsembleAndMachines } from "../closed/closed-masters";
import { refusePlansThatSkipSteps } from "../closed/hardening-guard";
import { AgentPoolRegistry, IMesosMasters, MasterEndpoint } from "../cluster";
import { checkMasterSettings } from "../daemon/daemon-settings";
import { withFiles } from "../files/with-files";
import { refusePlansThatSwapSecrets } from "../security/security-assets";
import { SecurityModel } from "../security/security-model";
import { ImportedMasters, MesosMastersAttributes } from "./imported-masters";
import { mastersApi } from "./master-endpoint";
import { describeMasters, MastersFacts } from "./masters-facts";
import {
  addStepsForRemovedAgentsAndSettings,
  createMachines,
  followCredentialsAndAcls,
  installMasters,
  openPorts,
  refusePlansThatAbandonZnode,
  resolveSettings,
} from "./masters-setup";
import { warnAboutMasters, warnAboutSettings } from "./masters-warnings";
import { MesosMastersProps } from "./mesos-masters-props";
import { TaskLogGroups } from "./task-log-groups";

/**
 * Masters of a Mesos cluster. Their number determines the quorum.
 *
 * The replicated log is on volumes that persist when you replace an instance. A new cluster becomes available only after every master is
 * running. To change the number of masters, run `mesos-constructs reconfigure`. A plan that could lose the registry is an error. The Parameter Store records the
 * voting masters under `/mesos-constructs/`.
 *
 * @see https://mesos.apache.org/documentation/latest/high-availability/
 * @example
 * new MesosMasters(stack, "Masters", { zooKeeper });
 */
export class MesosMasters extends Construct implements IMesosMasters {
  /**
   * Imports existing masters.
   *
   * @param scope parent construct
   * @param id ID of the construct
   * @param attributes addresses and settings of the masters
   */
  public static fromMesosMastersAttributes(scope: Construct, id: string, attributes: MesosMastersAttributes): IMesosMasters {
    return new ImportedMasters(scope, id, attributes);
  }

  /** ZooKeeper ensemble that elects the leading master. */
  public readonly zooKeeper: IZooKeeperEnsemble;

  /** URL that agents and frameworks use to find the leading master: `zk://zk-1.example.com:2181,.../mesos`. */
  public readonly zkUrl: string;

  /** Port of the HTTP endpoints and the web UI. */
  public readonly port: number;

  /** Network of the masters, if it is known. */
  public readonly network?: IClusterNetwork;

  /** Number of masters that must store a change of the registry. */
  public readonly quorum: number;

  /** Machines of the masters. */
  public readonly nodes: INamedNodes;

  /** Security group of the masters. */
  public readonly connections: Connections;

  /** Commands for a shell and for port forwarding. Undefined on existing hosts, and on machines of a different stack. */
  public readonly commands?: ConnectCommands;

  /** @internal */
  public readonly _facts: MastersFacts;

  /** @internal */
  public readonly _pools = new AgentPoolRegistry();

  /** @internal */
  public readonly _security: SecurityModel;

  /** @internal */
  public readonly _scheme: string;

  /** @internal */
  public readonly _deletionProtection: boolean;

  /** @internal */
  public readonly _api: MasterEndpoint;

  /** @internal */
  public readonly _taskLogs?: TaskLogGroups;

  public constructor(scope: Construct, id: string, props: MesosMastersProps) {
    super(scope, id);
    props = withFiles(this, "master", checkProperties(this, "MesosMastersProps", props, checkMasterSettings));
    this.zooKeeper = props.zooKeeper;
    this._deletionProtection = props.deletionProtection ?? true;
    this.zooKeeper._followMasters?.(this._deletionProtection);

    // Unless `nodes` is set: instances, their A and PTR records, an IAM role, and a bucket if the user data is too large.
    this.nodes = createMachines(this, props);
    this.network = this.nodes._machines.network;

    const { model, security } = resolveSettings(this, this.nodes, props);
    this.zkUrl = model.zkUrl;
    this.port = model.port;
    this.quorum = model.quorum;
    this._security = security;
    this._scheme = model.tls === undefined ? "http" : "https";
    refusePlansThatAbandonZnode(this, this.nodes, this.zooKeeper, model);
    refusePlansThatSwapSecrets(this, this.nodes, security);
    refusePlansThatSkipSteps(this, this.nodes);
    warnAboutSettings(this, this.nodes, model);

    this.connections = createSecurityGroup(this, this.nodes, "Mesos masters", props.securityGroupId);
    openPorts(this, this.connections, model, props);

    // A permission for each pool, and a log group for each application or job, when these are created.
    const taskLogs = props.taskLogs && new TaskLogGroups(this, props.taskLogs, props.cluster);
    this._taskLogs = taskLogs;

    // User data, a data volume for each master, and a guard for the quorum. Steps on the machines exist only with `access`.
    const readiness = installMasters(this, this.nodes, this.connections, taskLogs, model, props);
    followCredentialsAndAcls(this, this.nodes, security, () => this._api);
    const removalSteps = addStepsForRemovedAgentsAndSettings(this, this.nodes);
    if (security.closed !== undefined) {
      secureEnsembleAndMachines(this, this.nodes, this.zooKeeper, security.closed);
    }

    // For agents, frameworks, and operators.
    this._facts = describeMasters(model, props, { readiness, ...removalSteps });
    this._api = mastersApi(model, security, props.flags);
    this.commands = addOutput(this, { nodes: this.nodes, endpoints: this.endpoints, port: this.port });

    warnAboutMasters(this, model);
  }

  /** @internal */
  public get _nodes(): INamedNodes {
    return this.nodes;
  }

  /**
   * Dependency for resources that require the masters. It is complete when all masters have recovered and one of them leads.
   *
   * Requires `access` to the machines. Terraform checks the masters on the first machine after every change of the machines, and waits up to 15
   * minutes, or for the `healthTimeout` of `access`.
   */
  public get ready(): ITerraformDependable {
    return this._facts.readiness.dependable;
  }

  /** HTTP endpoints of the masters: `http://masters-1.example.com:5050`, or `https://...` with TLS. */
  public get endpoints(): string[] {
    return this.nodes.fqdns.map((fqdn) => `${this._scheme}://${fqdn}:${this.port}`);
  }
}
