import { Construct } from "constructs";
import { checkLater } from "../../core/check-later";
import { checkProperties } from "../../core/check-properties";
import { pythonProgram } from "../../core/program";
import { Size } from "../../core/size";
import { stagesIn } from "../../core/stages";
import { Annotations, ITerraformDependable } from "../../core/terraform";
import { warn } from "../../core/warnings";
import { idleWarning } from "../../machine/keep-alive";
import { IClusterNetwork } from "../../network/cluster-network";
import { ConnectionRule } from "../../network/connection-rule";
import { Connections } from "../../network/connections";
import { checkSameVpc } from "../../network/network-context";
import { Port } from "../../network/port";
import { warnAboutZonesOfOtherClusters } from "../../network/zone-owners";
import { componentConnections, resolveNodes } from "../../nodes/component-nodes";
import { addOutput, ConnectCommands } from "../../nodes/component-outputs";
import { INamedNodes } from "../../nodes/nodes";
import { QuorumGuard } from "../../nodes/updates/quorum-guard";
import { ReadinessProbe } from "../../nodes/updates/readiness-probe";
import { MesosPackages } from "../../packages/mesos-packages";
import { warnAboutDiscontinuedRepository } from "../../packages/package-repository";
import { sticky } from "../../remote/management-host";
import { SettingsCleanup } from "../../remote/settings-cleanup";
import { keepsFlag, resolveKept } from "../../settings/kept-settings";
import { warnAboutFewVoters } from "../../zookeeper/quorum";
import { IZooKeeperEnsemble } from "../../zookeeper/zookeeper-ensemble";
import { AgentPoolDefaults } from "../agents/agent-defaults";
import { closeMasters } from "../closed/closed-masters";
import { AgentPoolRegistry, IMesosMasters, MasterEndpoint } from "../cluster";
import { keepsTls, mastersErrors, registerZkPath, warnAboutKeptUrls } from "../cluster-checks";
import { checkMasterSettings } from "../daemon/daemon-settings";
import { chooseWorkDir } from "../daemon/work-dir";
import { withFiles } from "../files/with-files";
import { LibprocessFlags } from "../flags/libprocess-flags";
import { warnAboutCluster } from "../machine-warnings";
import { AgentRemoval } from "../operator-api/agent-removal";
import { behindBarrier } from "../operator-api/cluster-barrier";
import { resolveSecurity, SecurityModel } from "../security/security-model";
import { protectZnode } from "../znode-assets";
import { ImportedMasters, MesosMastersAttributes } from "./imported-masters";
import { mastersApi } from "./master-endpoint";
import { MASTER_SERVICE, resolveMasters } from "./mesos-master-model";
import { mesosMasterRole } from "./mesos-master-role";
import { MesosMastersProps } from "./mesos-masters-props";

/**
 * Masters of a Mesos cluster. Their number determines the quorum.
 *
 * The replicated log is on volumes that persist when you replace an instance. A new cluster becomes available only after every master is
 * running. To change the number of masters, run `mesos-constructs reconfigure`. A plan that could lose the registry is an error. The Parameter Store records the
 * voting masters below `/mesos-constructs/`.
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
  public readonly _packages: MesosPackages;

  /** @internal */
  public readonly _pools = new AgentPoolRegistry();

  /** @internal */
  public readonly _security: SecurityModel;

  /** @internal */
  public readonly _faultDomain: { readonly region?: { readonly name: string } };

  /** @internal */
  public readonly _filtersGpus: boolean;

  /** @internal */
  public readonly _agentDefaults?: AgentPoolDefaults;

  /** @internal */
  public readonly _libprocess?: LibprocessFlags;

  /** @internal */
  public readonly _scheme: string;

  /** @internal */
  public readonly _readiness: ReadinessProbe;

  /** @internal */
  public readonly _api: MasterEndpoint;

  /** @internal */
  public readonly _settings?: SettingsCleanup;

  /** @internal */
  public readonly _agentRemoval?: AgentRemoval;

  public constructor(scope: Construct, id: string, props: MesosMastersProps) {
    super(scope, id);
    props = withFiles(this, "master", checkProperties(this, "MesosMastersProps", props, checkMasterSettings));
    const { path } = this.node;
    this.zooKeeper = props.zooKeeper;
    this.nodes = resolveNodes(this, props, props.network ?? props.zooKeeper.network);
    this.network = this.nodes._machines.networkContext.network;
    checkSameVpc(path, "masters", this.network, "ensemble", props.zooKeeper.network);
    const security = resolveSecurity(path, props, this.nodes._machines.aws?.spec.options.kmsKeyArn);
    const quorum = stagesIn(this)?.groups[this.nodes.node.path]?.quorum ?? props.quorum;
    const model = resolveMasters(
      path,
      {
        os: this.nodes.operatingSystem,
        hostnames: this.nodes.hostnames,
        fqdns: this.nodes.fqdns,
        connectString: props.zooKeeper.connectString,
        security,
        kept: resolveKept(path, this.nodes, props, ["javaOpts", "secretJavaOpts"]),
      },
      { ...props, quorum, workDir: chooseWorkDir(this, this.nodes, "/var/lib/mesos-master", props.workDir) },
    );
    if (this.network !== undefined && this.nodes.hostnames.length > 1) {
      const effect = "the leading master can fail over after 5 days without a new agent";
      checkLater(this, () => ({ warnings: [idleWarning(this.nodes.operatingSystem, effect, "use a newer operatingSystem")] }));
    }
    registerZkPath(this, props.zooKeeper, model.zkUrl, model.zkPath);
    protectZnode(this, { product: "Mesos", nodes: this.nodes, zooKeeper: props.zooKeeper, zkPath: model.zkPath });
    this._packages = model.packages;
    this._security = {
      ...security,
      hasFrameworkFlag: props.flags?.authenticateFrameworks,
      acls: {
        get acls() {
          return security.frameworkRoles.extend(model.acls) ?? model.acls ?? {};
        },
        build: model.packages._build,
        authorizer: props.flags?.authorizers,
      },
    };
    if ((props.security ?? props.authentication) === undefined && props.flags?.authenticateFrameworks !== true) {
      Annotations.of(this).addInfo(
        "without `security` or `authentication`, every task and every client that reaches the ports of Mesos can run programs as root on the agents",
      );
    }
    warnAboutKeptUrls(this, model.kept);
    this.zkUrl = model.zkUrl;
    this.port = model.port;
    this.quorum = model.quorum;
    this._libprocess = keepsTls(model.kept) ? undefined : (props.libprocess ?? {});
    this._filtersGpus = (props.flags?.filterGpuResources ?? true) === true && !keepsFlag(model.kept, "filter_gpu_resources");
    this._agentDefaults = props.agentDefaults;
    this._faultDomain = { region: props.flags?.domain?.fault_domain?.region };
    this._scheme = model.tls === undefined ? "http" : "https";
    this.connections = componentConnections(this, this.nodes, "Mesos masters", props.securityGroupId);
    ConnectionRule.withinGroup(this, this.connections, Port.tcp(this.port), "Mesos masters among themselves");
    ConnectionRule.between(this, {
      from: this.connections,
      to: props.zooKeeper.connections,
      port: Port.tcp(props.zooKeeper.clientPort),
      description: "Mesos masters to ZooKeeper",
    });
    props.operatorCidrs?.forEach((cidr) =>
      this.connections.allowFromCidr(cidr, Port.tcp(this.port), "operators to the Mesos masters"),
    );
    const { nodes } = this;
    const role = mesosMasterRole(path, nodes.operatingSystem, model);
    this._readiness = new ReadinessProbe(this, { nodes, role, service: MASTER_SERVICE });
    new QuorumGuard(this, { nodes, role, service: MASTER_SERVICE, members: nodes.hostnames, quorum: model.quorum });
    nodes._machines.add({
      role,
      serialUpdates: "Mesos masters",
      leaderLast: true,
      connections: this.connections,
      volumes: [{ name: "mesos-master", props: props.workDirVolume ?? {}, defaultSize: Size.gibibytes(10) }],
      connectsTo: [props.zooKeeper._nodes],
    });
    nodes._machines.services.push({ kind: "masters", zooKeeper: props.zooKeeper._nodes?._machines.manifestPath });
    this._api = mastersApi(model, security, props.flags);
    const needsOperator = nodes._machines.access !== undefined && this._api.requiresLogin;
    checkLater(this, () => ({ errors: mastersErrors(this._security, needsOperator) }));
    this._security.authentication.onCredentialAdded(() => nodes._machines.refresh());
    this._security.frameworkRoles.onAclAdded(() => nodes._machines.refresh());
    const host = nodes._machines.managementHost;
    this._settings =
      host &&
      new SettingsCleanup(this, "settings", behindBarrier(this, sticky(host), this), () => ({
        program: pythonProgram("api.remove_setting"),
        args: nodes.operatingSystem._isAdopted ? ["adopted"] : [],
      }));
    this._agentRemoval = host && new AgentRemoval(this, sticky(host));
    if (security.closed !== undefined) {
      closeMasters(this, nodes, security.closed);
    }
    warnAboutZonesOfOtherClusters(this, nodes._machines.networkContext.network);
    warnAboutCluster(this);
    warnAboutFewVoters(this, "Mesos master", this);
    this.commands = addOutput(this, this);
    model.features.flatMap(({ warnings = [] }) => warnings).forEach(({ id, text }) => warn(this, id, text));
    warnAboutDiscontinuedRepository(this, model.packages, nodes.operatingSystem);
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
    return this._readiness.dependable;
  }

  /** HTTP endpoints of the masters: `http://masters-1.example.com:5050`, or `https://...` with TLS. */
  public get endpoints(): string[] {
    return this.nodes.fqdns.map((fqdn) => `${this._scheme}://${fqdn}:${this.port}`);
  }
}
