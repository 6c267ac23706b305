import { Construct } from "constructs";
import { ConfigurationError } from "../../core/errors";
import { ITerraformDependable } from "../../core/terraform";
import { Connections } from "../../network/security-groups/connections";
import { Port } from "../../network/security-groups/port";
import { createSecurityGroup } from "../../nodes/component-nodes";
import { INodes } from "../../nodes/nodes";
import { ReadinessProbe } from "../../nodes/updates/readiness-probe";
import { createWildcardPtrRecords } from "../closed/closed-machines";
import { IMesosAgentPool, IMesosMasters } from "../cluster";
import { warnAboutKeptUrls } from "../cluster-checks";
import { daemonTls } from "../daemon/daemon-health";
import { AgentAttribute } from "../resources/agent-attributes";
import { createMachines } from "./agent-nodes";
import { protectAgentDisks } from "./disks/agent-assets";
import { ImportedAgentPool, MesosAgentPoolAttributes } from "./imported-agent-pool";
import { MesosAgentPoolProps } from "./mesos-agent-pool-props";
import { AgentOffer } from "./offers/agent-offer";
import { describePool, PoolFacts } from "./offers/pool-facts";
import { readProperties, resolveSettings, withMachineSettings } from "./pool-settings";
import { addLifecycleService, addMountDisks, installAgents, openPorts } from "./pool-setup";
import { checkAndWarnAboutPool } from "./pool-warnings";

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
  public readonly _facts: PoolFacts;

  /** @internal */
  public readonly _attributes: readonly AgentAttribute[];

  /** @internal */
  public readonly _offer: AgentOffer;

  private readiness?: ReadinessProbe;

  public constructor(scope: Construct, id: string, props: MesosAgentPoolProps) {
    super(scope, id);
    props = readProperties(this, props);
    this.masters = props.masters;

    // Unless `nodes` is set: instances, their A and PTR records, an IAM role, and a bucket if the user data is too large.
    // With `scaling`, an Auto Scaling group takes the place of the instances and their records.
    this.nodes = createMachines(this, props);
    props = withMachineSettings(this, this.nodes, props);

    const settings = resolveSettings(this, this.nodes, props);
    const { model } = settings;
    this.port = model.port;
    this.taskPorts = model.taskPorts.map(({ begin, end }) => Port.tcpRange(begin, end));
    this._scheme = daemonTls(model.libprocess) === undefined ? "http" : "https";
    this._offer = model.offer;
    this._attributes = model.attributes;
    warnAboutKeptUrls(this, model.kept);

    // Only for an autoscaling pool in a hardened cluster.
    createWildcardPtrRecords(this.nodes, this.masters._security.closed);

    // Marathon and Traefik add the rules for the ports of tasks.
    this.connections = createSecurityGroup(this, this.nodes, "Mesos agents", props.securityGroupId);
    openPorts(this, this.connections, model, props);

    // User data, Docker if it is set, and the work volumes of a fixed pool without instance store.
    // With `access`, also the steps that drain agents.
    const { whyReplacementsCannotWait } = installAgents(this, this.nodes, this.connections, settings, props);
    protectAgentDisks(this, this.nodes, this.masters);
    addLifecycleService(this, this.nodes, model, props);
    addMountDisks(this, this.nodes, props);

    // For frameworks and their workloads.
    this._facts = describePool(this, this.nodes, settings, props, whyReplacementsCannotWait);

    checkAndWarnAboutPool(this, settings, props);

    // Last, because existing frameworks configure the pool at once.
    this.masters._pools.add(this, this);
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
    const masters = this.masters._facts?.readiness;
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
