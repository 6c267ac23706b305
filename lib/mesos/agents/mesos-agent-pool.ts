import { Construct } from "constructs";
import { checkLater } from "../../core/check-later";
import { checkProperties } from "../../core/check-properties";
import { ConfigurationError } from "../../core/errors";
import { addOrigin } from "../../core/file-origins";
import { ITerraformDependable } from "../../core/terraform";
import { warn } from "../../core/warnings";
import { ConnectionRule } from "../../network/connection-rule";
import { Connections } from "../../network/connections";
import { checkSameVpc } from "../../network/network-context";
import { Port } from "../../network/port";
import { uncomparedTypesWarning } from "../../nodes/auto-scaling/capacity";
import { componentConnections } from "../../nodes/component-nodes";
import { MachineContent } from "../../nodes/content/machine-content";
import { INodes } from "../../nodes/nodes";
import { ReadinessProbe } from "../../nodes/updates/readiness-probe";
import { warnAboutDiscontinuedRepository } from "../../packages/package-repository";
import { resolveKept } from "../../settings/kept-settings";
import { checkAgentMachines } from "../closed/closed-machines";
import { IMesosAgentPool, IMesosMasters } from "../cluster";
import {
  checkAgentVersion,
  checkFaultDomain,
  keepsTls,
  roleErrors,
  warnAboutKeptUrls,
  warnAboutOneSidedTls,
} from "../cluster-checks";
import { checkClusterSubnets } from "../containers/cni-feature";
import { daemonTls } from "../daemon/daemon-health";
import { checkAgentSettings } from "../daemon/daemon-settings";
import { chooseWorkDir } from "../daemon/work-dir";
import { withFiles } from "../files/with-files";
import { warnAboutMachines } from "../machine-warnings";
import { drainDuringRollout, graceSeconds, mastersCanDrain } from "../operator-api/agent-draining";
import { watchLeavingAgents } from "../operator-api/leaving-agents";
import { AgentAttribute } from "../resources/agent-attributes";
import { GuardedPort } from "../security/local-firewall";
import { protectAgentDisks } from "./agent-assets";
import { withAgentDefaults } from "./agent-defaults";
import { agentHardware, WORK_VOLUME } from "./agent-hardware";
import { agentLifecycleRole } from "./agent-lifecycle";
import { warnAboutSlowPlans } from "./agent-limit";
import { agentNodes } from "./agent-nodes";
import { AgentOffer } from "./agent-offer";
import { zoneSettings } from "./agent-zones";
import { ecrAccess } from "./ecr-access";
import { ImportedAgentPool, MesosAgentPoolAttributes } from "./imported-agent-pool";
import { inheritPackages } from "./inherited-packages";
import { addInstanceStore, instanceStoreSettings } from "./instance-store";
import { missingPrograms } from "./isolator-programs";
import { resolveAgents } from "./mesos-agent-model";
import { MesosAgentPoolProps } from "./mesos-agent-pool-props";
import { mesosAgentRole } from "./mesos-agent-role";
import { withMountDisks } from "./mount-disks";
import { addVerboseAgents } from "./verbose-agents";

/**
 * Pool of identical Mesos agents. They limit the CPU and memory of tasks. Tasks survive a restart of the agent.
 *
 * `work_dir` is on volumes that persist when you replace an instance. It contains the ID of the agent and persistent volumes.
 * With `instanceStore`, it is on local disks instead, which a stop erases.
 *
 * If you remove or rename the pool, or remove members from its nodes, the masters drain these agents first. If they cannot, the plan says so.
 *
 * With `scaling`, the agents are in an Auto Scaling group instead. It follows the demand and replaces broken machines, which keep no data.
 *
 * @see https://mesos.apache.org/documentation/latest/agent-recovery/
 * @example
 * new MesosAgentPool(stack, "Agents", { masters });
 */
export class MesosAgentPool extends Construct implements IMesosAgentPool {
  /**
   * Imports existing agents.
   *
   * @param scope parent construct
   * @param id ID of the construct
   * @param attributes addresses and settings of the agents
   */
  public static fromMesosAgentPoolAttributes(
    scope: Construct,
    id: string,
    attributes: MesosAgentPoolAttributes,
  ): IMesosAgentPool {
    return new ImportedAgentPool(scope, id, attributes);
  }

  /** Masters of the agents. */
  public readonly masters: IMesosMasters;

  /** Machines of the agents. */
  public readonly nodes: INodes;

  /** Port of the HTTP endpoints. */
  public readonly port: number;

  /** Security group of the agents. */
  public readonly connections: Connections;

  /**
   * Ports that tasks can use. By default, only Marathon and Traefik can connect to them. To allow other clients:
   * `pool.taskPorts.forEach((port) => pool.connections.allowFrom(loadBalancer, port, "web tasks"))`.
   */
  public readonly taskPorts: Port[];

  /** @internal */
  public readonly _scheme: string;

  /** @internal */
  public readonly _containerizers: readonly string[];

  /** @internal */
  public readonly _hasSecretResolver: boolean;

  /** @internal */
  public readonly _attributes: readonly AgentAttribute[];

  /** @internal */
  public readonly _offer: AgentOffer;

  /** @internal */
  public readonly _guardedPorts: GuardedPort[];

  /** @internal */
  public readonly _whyNoWaiting?: string;

  private readiness?: ReadinessProbe;

  public constructor(scope: Construct, id: string, props: MesosAgentPoolProps) {
    super(scope, id);
    props = withFiles(this, "agent", checkProperties(this, "MesosAgentPoolProps", props, checkAgentSettings));
    props = withAgentDefaults(this, props);
    const { path } = this.node;
    props.cniNetworks?.forEach(({ _origin }) => _origin && addOrigin(this, _origin));
    const { masters } = props;
    this.masters = masters;
    this.nodes = agentNodes(this, props);
    props = { ...props, ...zoneSettings(path, this.nodes, props) };
    props = { ...props, ...instanceStoreSettings(path, this.nodes, props) };
    const { networkContext, aws, scaling } = this.nodes._machines;
    checkSameVpc(path, "agents", networkContext.network, "masters", masters.network);
    checkSameVpc(path, "agents", networkContext.network, "ensemble", masters.zooKeeper.network);
    checkClusterSubnets(path, props.cniNetworks, networkContext.cidrBlocks);
    checkAgentMachines(this, this.nodes, masters._security.closed);
    this._guardedPorts = [
      { port: masters.zooKeeper.clientPort, addresses: masters.zooKeeper._nodes?.addresses },
      { port: masters.port, addresses: masters._nodes?.addresses },
    ];
    const inherited = props.packages === undefined ? inheritPackages(masters, this.nodes) : undefined;
    const ecr = ecrAccess(path, props.ecrRepositories, aws?.instanceProfile.partition);
    const { mountDisks = [] } = props;
    const hardware = agentHardware(path, this.nodes, props);
    const model = resolveAgents(
      path,
      {
        os: this.nodes.operatingSystem,
        zkUrl: masters.zkUrl,
        masterUrls: (masters._api?.hosts ?? []).map((fqdn) => `${masters._scheme}://${fqdn}:${masters.port}`),
        security: masters._security,
        servers: this._guardedPorts,
        mastersDrain: mastersCanDrain(this, masters, this.nodes),
        kept: resolveKept(path, this.nodes, props, ["javaOpts", "secretJavaOpts"]),
        hardware,
      },
      {
        ...props,
        ecrRegistries: ecr.registries,
        packages: props.packages ?? inherited?.packages,
        resources:
          mountDisks.length === 0 ? props.resources : withMountDisks(path, mountDisks, hardware?.workVolume, props.resources),
        workDir: chooseWorkDir(this, this.nodes, "/var/lib/mesos-agent", props.workDir),
      },
    );
    if (!this.nodes.operatingSystem._isAdopted) {
      checkAgentVersion(path, model.packages, masters._packages);
    }
    warnAboutKeptUrls(this, model.kept);
    this.port = model.port;
    this._scheme = daemonTls(model.libprocess) === undefined ? "http" : "https";
    this._containerizers = model.containerizers;
    this._hasSecretResolver = model.flags.some(({ name }) => name === "secret_resolver");
    this._attributes = model.attributes;
    this._offer = model.offer;
    this.taskPorts = model.taskPorts.map(({ begin, end }) => Port.tcpRange(begin, end));
    this.connections = componentConnections(this, this.nodes, "Mesos agents", props.securityGroupId);
    const { connections } = this;
    const { zooKeeper } = masters;
    const allow = (from: Connections, to: Connections, port: number, description: string) =>
      ConnectionRule.between(this, { from, to, port: Port.tcp(port), description });
    allow(connections, masters.connections, masters.port, "Mesos agents to masters");
    allow(masters.connections, connections, this.port, "Mesos masters to agents");
    allow(connections, zooKeeper.connections, zooKeeper.clientPort, "Mesos agents to ZooKeeper");
    props.operatorCidrs?.forEach((cidr) => connections.allowFromCidr(cidr, Port.tcp(this.port), "operators to the Mesos agents"));
    const roleName = model.packages.agentServiceName;
    const drained = { masters, nodes: this.nodes, model, maxGracePeriod: props.maxGracePeriod };
    this.nodes._machines.add({
      role: mesosAgentRole(path, this.nodes.operatingSystem, model),
      connections,
      permissions: ecr.permissions,
      connectsTo: [masters._nodes, zooKeeper._nodes],
      hooks: drainDuringRollout(this, drained),
      volumes:
        scaling === undefined && !model.offer.hasInstanceStore
          ? [{ name: "mesos-agent", roleName, props: props.workDirVolume ?? {}, defaultSize: WORK_VOLUME }]
          : [],
    });
    if (model.offer.hasInstanceStore) {
      addInstanceStore(this, this.nodes, model);
    }
    this._whyNoWaiting = watchLeavingAgents(this, drained);
    protectAgentDisks(this, this.nodes, masters);
    if (scaling !== undefined) {
      const grace = graceSeconds(path, props.maxGracePeriod);
      this.nodes._machines.add({
        role: agentLifecycleRole(path, { os: this.nodes.operatingSystem, model, group: scaling, graceSeconds: grace }),
      });
      // A machine that cannot register is replaced, and one that is destroyed must still reach the masters.
      this.nodes._machines.startAfter(ConnectionRule.resourcesIn(this));
    }
    if (mountDisks.length > 0) {
      const volumes = mountDisks.map(({ role: _, ...volume }) => volume);
      volumes.forEach(({ deviceName }) => aws?.volumes.ofAgents.add(deviceName.slice("/dev/".length)));
      new MachineContent(this, "MountDisks", { nodes: this.nodes, before: [this], volumes });
    }
    [...model.warnings, ...(inherited?.warnings ?? [])].forEach(({ id, text }) => warn(this, id, text));
    warnAboutMachines(this, this.nodes, masters);
    warnAboutSlowPlans(this, this.nodes);
    warnAboutDiscontinuedRepository(this, model.packages, this.nodes.operatingSystem);
    checkLater(this, () => ({
      errors: roleErrors(model.roles, masters._security),
      warnings: [uncomparedTypesWarning(props.capacity), ...missingPrograms(this.nodes, model)],
    }));
    checkFaultDomain(this, this.nodes, masters, props.flags?.domain !== undefined);
    if (!keepsTls(model.kept)) {
      warnAboutOneSidedTls(this, masters, props.libprocess);
    }
    if ((props.libprocess?.glogV ?? 0) !== 0) {
      addVerboseAgents(masters, `libprocess.glogV of ${path}`);
    }
    masters._pools.add(this, this);
  }

  /** @internal */
  public get _nodes(): INodes {
    return this.nodes;
  }

  /**
   * Dependency for resources that require the agents. It is complete when the leading master reports all agents as active.
   *
   * Requires `access` to the machines of the masters. Terraform checks the agents on a healthy master after every change of the masters' or the
   * agents' machines, and waits up to 15 minutes, or for the `healthTimeout` of `access`.
   *
   * With `scaling`, it needs no `access`. It is complete when the minimum number of agents have registered with the current configuration.
   */
  public get ready(): ITerraformDependable {
    const { scaling, lastSteps } = this.nodes._machines;
    if (scaling !== undefined) {
      return lastSteps[0];
    }
    const { _readiness: masters } = this.masters;
    if (masters === undefined) {
      throw new ConfigurationError(this.node.path, {
        what: "ready is not available for agents of imported masters",
        fix: "use it in the app that defines the masters",
      });
    }
    this.readiness ??= new ReadinessProbe(this, { ...masters.component, agents: this.nodes });
    return this.readiness.dependable;
  }
}
