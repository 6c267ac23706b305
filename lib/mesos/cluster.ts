import { Construct, IConstruct } from "constructs";
import { HealthTls } from "../machine/health-check";
import { isUnresolved } from "../machine/unresolved";
import { IClusterNetwork } from "../network/cluster-network";
import { blockedPorts } from "../network/security-groups/blocked-ports";
import { IConnectable } from "../network/security-groups/connections";
import { Port } from "../network/security-groups/port";
import { INamedNodes, INodes } from "../nodes/nodes";
import { IZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";
import { AgentOffer } from "./agents/offers/agent-offer";
import { possibleZones, ZONE } from "./agents/offers/agent-zones";
import type { PoolFacts } from "./agents/offers/pool-facts";
import { Reservation } from "./agents/offers/reserved-resources";
import type { MastersFacts } from "./masters/masters-facts";
import type { TaskLogGroups } from "./masters/task-log-groups";
import { AgentAttribute } from "./resources/agent-attributes";
import { SecurityModel } from "./security/security-model";

/** Masters of a Mesos cluster: created by this library, or imported. */
export interface IMesosMasters extends IConstruct, IConnectable {
  /** ZooKeeper ensemble that elects the leading master. */
  readonly zooKeeper: IZooKeeperEnsemble;

  /** URL that agents and frameworks use to find the leading master: `zk://zk-1.example.com:2181,.../mesos`. */
  readonly zkUrl: string;

  /** Port of the HTTP endpoints. */
  readonly port: number;

  /** Network of the masters, if it is known. */
  readonly network?: IClusterNetwork;

  /** @internal */
  readonly _pools: AgentPoolRegistry;

  /** @internal */
  readonly _security: SecurityModel;

  /** @internal */
  readonly _taskLogs?: TaskLogGroups;

  // Imported masters do not have the following properties.

  /** @internal */
  readonly _nodes?: INamedNodes;

  /**
   * `http` or `https`.
   * @internal
   */
  readonly _scheme?: string;

  /** @internal */
  readonly _deletionProtection?: boolean;

  /** @internal */
  readonly _facts?: MastersFacts;

  /** @internal */
  readonly _api?: MasterEndpoint;
}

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
  readonly _facts?: PoolFacts;

  /** @internal */
  readonly _attributes?: readonly AgentAttribute[];

  /** @internal */
  readonly _offer?: AgentOffer;
}

/** HTTP endpoints of masters, for programs on their machines. */
export interface MasterEndpoint {
  /** Host names of the masters. Programs run on the first one. */
  readonly hosts: readonly string[];
  readonly port: number;
  /** Certificates on the machines. Only with TLS. */
  readonly tls?: HealthTls;
  readonly requiresLogin: boolean;
  /** Roles that the masters accept in addition to `*`, or `undefined` if they accept all roles. */
  readonly roles?: readonly string[];
}

/** Runs once for each pool. `scope` is the construct that was created last, so stacks do not depend on each other in a cycle. */
type PoolVisitor = (scope: Construct, pool: IMesosAgentPool) => void;

/** Agent pools of a cluster. Frameworks and other constructs configure all pools, in any order of creation. */
export class AgentPoolRegistry {
  /** The dynamic reservations of this app. They add themselves. */
  public readonly reservations: Reservation[] = [];

  /** For each construct of this app with persistent volumes, whether they can be on a pool. Call them during synthesis. */
  public readonly volumePlacements: Array<(pool: IMesosAgentPool) => boolean> = [];

  /** The settings that make agents log the variables of their containers. */
  public readonly verboseSettings: string[] = [];

  private readonly pools: IMesosAgentPool[] = [];
  private readonly visits: PoolVisitor[] = [];
  private findBlocked?: ReturnType<typeof blockedPorts>;

  public add(scope: Construct, pool: IMesosAgentPool): void {
    this.pools.push(pool);
    this.visits.forEach((visit) => visit(scope, pool));
  }

  /** Visits existing pools now, and later ones when they are created. */
  public forEach(scope: Construct, visit: PoolVisitor): void {
    this.visits.push(visit);
    this.pools.forEach((pool) => visit(scope, pool));
  }

  /** Whether a pool lacks an outbound rule for a TCP port. Call it during synthesis, because it reads the app's rules only once. */
  public isBlocked(pool: IMesosAgentPool, port: number): boolean {
    this.findBlocked ??= blockedPorts(pool);
    return this.findBlocked(pool, port);
  }

  /** The existing pools. The list is complete at the end of the synthesis. */
  public get all(): readonly IMesosAgentPool[] {
    return this.pools;
  }
}

/** Whether a pool can have agents with an attribute. Imported pools can have any. */
export function canHaveAttribute({ _attributes: known, _nodes: nodes }: IMesosAgentPool, name: string, value?: string): boolean {
  const fits = (found: string): boolean =>
    found === ZONE ? possibleZones(nodes).some(fits) : value === undefined || found === value || isUnresolved(found);
  return known === undefined || known.some((attribute) => attribute.name === name && fits(attribute.value));
}

/** Whether the agents of a pool have no Docker containerizer. */
export function lacksDocker({ _facts: known }: IMesosAgentPool): boolean {
  return known?.containerizers.includes("docker") === false;
}
