import { Construct, IConstruct } from "constructs";
import { checkProperties } from "../core/check-properties";
import { Duration } from "../core/duration";
import { ConfigurationError } from "../core/errors";
import { Size } from "../core/size";
import { Annotations, ITerraformDependable } from "../core/terraform";
import { IClusterNetwork } from "../network/cluster-network";
import { ConnectionRule } from "../network/connection-rule";
import { Connections, ConnectionsAttributes, IConnectable } from "../network/connections";
import { checkSameVpc } from "../network/network-context";
import { Port } from "../network/port";
import { checkNoMachineOptions, componentConnections, machineOptions, OWN_NODES, requireNetwork } from "../nodes/component-nodes";
import { hostnamePrefixOf } from "../nodes/host-names";
import { MachineOptions } from "../nodes/machine-options";
import { NodePool } from "../nodes/node-pool";
import { INodes } from "../nodes/nodes";
import { ReadinessProbe } from "../nodes/readiness-probe";
import { warnAboutDiscontinuedRepository } from "../packages/package-repository";
import { AgentOffer } from "./agent-offer";
import { checkAgentMachines } from "./closed/closed-machines";
import { checkAgentVersion, checkFaultDomain, roleErrors, warnAboutOneSidedTls } from "./cluster-checks";
import { checkClusterSubnets } from "./containers/cni-feature";
import { MesosContainersProps } from "./containers/mesos-containers-props";
import { chooseWorkDir } from "./daemon/work-dir";
import { withFiles } from "./files/with-files";
import { MesosAgentFlags } from "./flags/agent-flags";
import { ImportedAgentPool } from "./imported-agent-pool";
import { resolveAgents } from "./mesos-agent-model";
import { mesosAgentRole } from "./mesos-agent-role";
import { MesosDaemonProps } from "./mesos-daemon-props";
import { IMesosMasters } from "./mesos-masters";
import { ContainerLogger } from "./modules/container-logger";
import { Oversubscription } from "./modules/oversubscription";
import { drainDuringRollout, mastersCanDrain } from "./operator-api/agent-draining";
import { AgentAttribute } from "./resources/agent-attributes";
import { MesosResources } from "./resources/mesos-resources";
import { GuardedPort } from "./security/local-firewall";
import { TaskMetadata } from "./security/task-metadata";

const WORK_VOLUME = Size.gibibytes(50);

/** Agents of a Mesos cluster: created by this library, or imported. */
export interface IMesosAgentPool extends IConstruct, IConnectable {
  /** Port of the HTTP endpoints. */
  readonly port: number;

  /** Ports that tasks can use. */
  readonly taskPorts: Port[];

  // Imported agents do not have the following properties.

  /** @internal */
  readonly _nodes?: INodes;

  /**
   * `http` or `https`.
   * @internal
   */
  readonly _scheme?: string;

  /** @internal */
  readonly _containerizers?: readonly string[];

  /** @internal */
  readonly _attributes?: readonly AgentAttribute[];

  /** @internal */
  readonly _offer?: AgentOffer;

  /**
   * Ports that the firewall of a closed cluster keeps from tasks. Refresh the nodes after you add one.
   * @internal
   */
  readonly _guardedPorts?: GuardedPort[];
}

/** Attributes of imported agents. */
export interface MesosAgentPoolAttributes extends ConnectionsAttributes {
  /**
   * Port of the HTTP endpoints.
   *
   * @default 5051
   */
  readonly port?: number;

  /**
   * Masters of the agents. Their frameworks can then connect to the agents.
   *
   * @default - unknown; frameworks cannot connect to the agents
   */
  readonly masters?: IMesosMasters;

  /**
   * Ports that tasks can use.
   *
   * @default [Port.tcpRange(31000, 32000)]
   */
  readonly taskPorts?: Port[];
}

/** Properties of `MesosAgentPool`. */
export interface MesosAgentPoolProps extends MachineOptions, MesosDaemonProps, MesosContainersProps {
  /** Masters of the agents. */
  readonly masters: IMesosMasters;

  /**
   * Machines to run on: a `NodePool`, or a `NodeGroup` if you want to choose names and addresses. Set options such as `instanceType` on these
   * nodes, not here.
   *
   * @default - a pool of dedicated machines
   */
  readonly nodes?: INodes;

  /**
   * Network of dedicated machines.
   *
   * @default - the network of the masters
   */
  readonly network?: IClusterNetwork;

  /**
   * Number of dedicated machines, from 1 to 9999.
   *
   * @default 1
   */
  readonly size?: number;

  /**
   * Prefix for the host names of dedicated machines. `agent` results in agent-0001, agent-0002, and so on.
   *
   * @default - the ID of the construct in lower case
   */
  readonly hostnamePrefix?: string;

  /**
   * Number of dedicated machines in each batch of a rolling update. A batch starts when the agents of the previous one are active again.
   * Requires `access`.
   *
   * @default - a round number that results in at most ten batches
   */
  readonly batchSize?: number;

  /**
   * Time that tasks have to end before a change that gives agents new IDs. Examples are a new port, domain, default role, attributes, or
   * resources, depending on `flags.reconfigurationPolicy`. Whole seconds, at least one.
   *
   * Masters with Mesos 1.9 or later drain the agents (`max_grace_period` of `DRAIN_AGENT`). Tasks get SIGTERM at once, and SIGKILL after this
   * time or after their own kill policy, whichever is shorter. Start shell commands with `exec`, or they end with their shell at once.
   *
   * Commands get this time only with `flags.httpCommandExecutor`. The pool sets that flag, except with `supportDowngrade`, a `ClosingStep`,
   * `libprocess.sslEnabled`, or an archive without `tls`. Commands that started without the flag have their kill policy, or 3 seconds.
   *
   * Earlier masters start a maintenance. Tasks that are still running afterwards are lost. Masters also drain agents if the effect of a change
   * is unknown: if `authentication.operator` of the masters cannot read /flags of the agents, or if you remove `flags.reconfigurationPolicy`.
   *
   * Requires `access` to the agents and to the masters, which must be in the same stack.
   *
   * @default Duration.minutes(10)
   */
  readonly maxGracePeriod?: Duration;

  /**
   * Port of the HTTP endpoints. After a change, the agents register with new IDs.
   *
   * @default 5051
   */
  readonly port?: number;

  /**
   * Attributes of the agents, such as `{ disk: "ssd" }`. Frameworks use them to select agents. Values are text, ranges such as `[1-3]`, or
   * numbers. Mesos converts text that looks like a number: `007` becomes 7.
   *
   * After a change, the agents register with new IDs and lose their tasks, unless `flags.reconfigurationPolicy` allows the change.
   *
   * @default - none
   */
  readonly attributes?: Record<string, string>;

  /**
   * Resources that the agents offer, and their roles.
   *
   * @default - detected: all cores, the memory minus 1 GiB, the disk of `workDir` minus 5 GiB, and the ports 31000 to 32000
   */
  readonly resources?: MesosResources;

  /**
   * Logger for the output of tasks, for example to rotate log files.
   *
   * @default - files stdout and stderr in the sandbox, without a size limit
   */
  readonly containerLogger?: ContainerLogger;

  /**
   * Offers unused resources again, as revocable resources.
   *
   * @default - no oversubscription
   */
  readonly oversubscription?: Oversubscription;

  /**
   * Whether tasks can reach the instance metadata service and use the machine's role. Put tasks that need AWS credentials into a separate pool
   * with `ALLOWED`. A change restarts the agents, and their tasks keep running.
   *
   * `BLOCKED` applies to containers behind bridges, and to all users of the machines except root and `telegraf`. It requires `taskUser` of the
   * masters, and Debian 12 or Ubuntu 22.04 or later. Synthesis warns about settings that let tasks bypass the firewall, such as `docker`.
   *
   * @default - `BLOCKED` if the masters enforce `ClusterSecurity.closed()`, otherwise `ALLOWED`
   */
  readonly taskMetadata?: TaskMetadata;

  /**
   * Further flags of the agents.
   *
   * @default - Mesos' own defaults, and flags that limit tasks: isolation `cgroups/cpu,cgroups/mem` and `cgroups_enable_cfs`. On cgroup
   * version 2, `systemd_enable_support` is off. Agents that masters drain get `http_command_executor`, see `maxGracePeriod`.
   */
  readonly flags?: MesosAgentFlags;
}

/**
 * Pool of identical Mesos agents. They limit the CPU and memory of tasks. Tasks survive a restart of the agent.
 *
 * `work_dir` is on volumes that persist when you replace an instance. It contains the ID of the agent and persistent volumes.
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
  public readonly _attributes: readonly AgentAttribute[];

  /** @internal */
  public readonly _offer: AgentOffer;

  /** @internal */
  public readonly _guardedPorts: GuardedPort[];

  private readiness?: ReadinessProbe;

  public constructor(scope: Construct, id: string, props: MesosAgentPoolProps) {
    super(scope, id);
    props = withFiles(this, "agent", checkProperties(this, "MesosAgentPoolProps", props));
    const { path } = this.node;
    const { masters } = props;
    this.masters = masters;
    this.nodes = this.chooseNodes(props);
    const { _networkContext: networkContext, _spec: spec } = this.nodes;
    checkSameVpc(path, "agents", networkContext.network, "masters", masters.network);
    checkSameVpc(path, "agents", networkContext.network, "ensemble", masters.zooKeeper.network);
    checkClusterSubnets(path, props.cniNetworks, networkContext.cidrBlocks);
    checkAgentMachines(this, this.nodes, masters._security.closed);
    this._guardedPorts = [
      { port: masters.zooKeeper.clientPort, addresses: masters.zooKeeper._nodes?.addresses },
      { port: masters.port, addresses: masters._nodes?.addresses },
    ];
    const ownBuild = masters._packages?._archive && masters._packages;
    const model = resolveAgents(
      path,
      {
        os: this.nodes.operatingSystem,
        zkUrl: masters.zkUrl,
        masterUrls: (masters._nodes?.fqdns ?? []).map((fqdn) => `${masters._scheme}://${fqdn}:${masters.port}`),
        security: masters._security,
        servers: this._guardedPorts,
        mastersDrain: mastersCanDrain(this, masters, this.nodes),
        hardware: spec && {
          cpus: spec.cpus,
          memory: spec.memory,
          workVolume: props.workDirVolume?.size ?? WORK_VOLUME,
          hasDefaultImage: spec.options.image === undefined,
        },
      },
      {
        ...props,
        packages: props.packages ?? ownBuild,
        workDir: chooseWorkDir(this, this.nodes, "/var/lib/mesos-agent", props.workDir),
      },
    );
    checkAgentVersion(path, model.packages, masters._packages);
    this.port = model.port;
    this._scheme = masters._security.tls !== undefined || props.libprocess?.sslEnabled === true ? "https" : "http";
    this._containerizers = model.containerizers;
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
    this.nodes._addComponent({
      role: mesosAgentRole(path, this.nodes.operatingSystem, model),
      connections,
      connectsTo: [masters._nodes, zooKeeper._nodes],
      hooks: drainDuringRollout(this, { masters, nodes: this.nodes, model, maxGracePeriod: props.maxGracePeriod }),
      volumes: [
        {
          name: "mesos-agent",
          roleName: model.packages.agentServiceName,
          props: props.workDirVolume ?? {},
          defaultSize: WORK_VOLUME,
        },
      ],
    });
    model.warnings.forEach((warning) => Annotations.of(this).addWarning(warning));
    warnAboutDiscontinuedRepository(this, model.packages);
    this.node.addValidation({ validate: () => roleErrors(path, model.roles, masters._security) });
    checkFaultDomain(this, masters, props.flags?.domain !== undefined);
    warnAboutOneSidedTls(this, masters, props.libprocess);
    masters._pools.add(this, this);
  }

  /** @internal */
  public get _nodes(): INodes {
    return this.nodes;
  }

  /**
   * Dependency for resources that require the agents. It is complete when the leading master reports all agents as active.
   *
   * Requires `access` to the machines of the masters. Terraform checks the agents on the first master after every change of the masters' or the
   * agents' machines, and waits up to 15 minutes, or for the `healthTimeout` of `access`.
   */
  public get ready(): ITerraformDependable {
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

  private chooseNodes(props: MesosAgentPoolProps): INodes {
    if (props.nodes !== undefined) {
      checkNoMachineOptions(this.node.path, props);
      return props.nodes;
    }
    const network = requireNetwork(this.node.path, props.network ?? props.masters.network);
    return new NodePool(this, OWN_NODES, {
      ...machineOptions(props),
      network,
      size: props.size ?? 1,
      hostnamePrefix: props.hostnamePrefix ?? hostnamePrefixOf(this),
      batchSize: props.batchSize,
    });
  }
}
