import { Stage } from "../../core/stages";
import type { HealthCheck } from "../../machine/health-check";
import type { MachineManifest } from "../../nodes/updates/operations-manifest";
import type { Nodes } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { Failure } from "../failure";
import { askOn } from "./programs";

/** A ZooKeeper member or a master. */
export interface Member {
  readonly hostname: string;
  /** The name at which the others reach it. */
  readonly name: string;
  /** ZooKeeper's `myid`. */
  readonly id?: number;
}

/** ZooKeeper's members, or the masters. */
export interface VoterSet {
  readonly old: readonly Member[];
  readonly new: readonly Member[];
  /** The step that has begun. A later run first completes it. */
  readonly stage: Stage;
}

export const VOTER_KINDS = ["zooKeeper", "masters"] as const;

export type VoterKind = (typeof VOTER_KINDS)[number];

/** New machines with voters. A reverted program no longer describes them. */
export interface StoredNodes extends Pick<Nodes, "path" | "kind" | "domainName" | "operatingSystem" | "access"> {
  readonly machines: ReadonlyArray<{ readonly manifest: MachineManifest; readonly resource: string }>;
}

/** How far a move has come. One old host keeps this record, so any computer can continue, even with a reverted program. */
export interface Progress extends Readonly<Partial<Record<VoterKind, VoterSet>>> {
  /** Increases with each change, so that two runs notice each other. */
  readonly serial: number;
  /**
   * - `voters`: ZooKeeper gets its new members, and the masters move. Only this phase can go back
   * - `clients`: the stacks are deployed, and the old agents are drained
   * - `handover`: the old agents and frameworks stop
   * - `leaving`: ZooKeeper's old members leave
   */
  readonly phase: "voters" | "clients" | "handover" | "leaving";
  /** The health checks of the old voters before the move, by host name. */
  readonly oldChecks: Readonly<Record<string, readonly HealthCheck[]>>;
  /** Construct paths of the nodes that the move creates before it changes a voter. */
  readonly held: readonly string[];
  /** Empty until these machines have passed the checks, and after the move has gone back. */
  readonly newNodes: readonly StoredNodes[];
  /** The frameworks whose schedulers ran on old hosts. */
  readonly frameworks: ReadonlyArray<{ readonly id: string; readonly name: string }>;
}

export async function readProgress(keeper: ClusterMachine): Promise<Progress> {
  const progress = await askOn<Partial<Progress>>(keeper, ["progress"], {});
  if (progress.serial === undefined) {
    throw new Failure(
      `${keeper.hostname} has lost the record of the move`,
      "restore its file /var/lib/mesos-constructs/move.json",
    );
  }
  return progress as Progress;
}

/** Throws an error unless the record has the previous `serial`. */
export function writeProgress(keeper: ClusterMachine, next: Progress): Promise<Progress> {
  return askOn(keeper, ["progress"], { next });
}
