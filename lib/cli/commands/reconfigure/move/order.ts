import { Stage } from "../../../../core/stages";
import { quorumOf } from "../../../../zookeeper/members";
import { Member, Progress, VoterKind } from "../../../move/progress";
import { nextStage } from "../steps";

/** A change of ZooKeeper's members or of the masters. The two never change at the same time. */
export interface MoveStep {
  readonly kind: VoterKind;
  readonly stage: Stage;
}

/** A phase of `Progress` that changes voters, or the way back from its first one. */
export type Leg = "voters" | "leaving" | "back";

type Sets = Pick<Progress, VoterKind>;

/** The stage in which these members vote. Clients get their list from a deployment, so it has none. */
export function stageWith(kind: VoterKind, members: readonly Member[]): Stage {
  const machines = members.map(({ hostname }) => hostname);
  const ids = Object.fromEntries(members.map(({ hostname, id }) => [hostname, Number(id)]));
  return kind === "masters" ? { machines, quorum: quorumOf(machines.length) } : { machines, zooKeeper: { ids, listed: [] } };
}

/**
 * ZooKeeper first gets all new members, and loses its old ones last. So old machines can keep their list of members until they stop, and new
 * ones start with the final list.
 */
function goalsOf({ zooKeeper, masters }: Sets, leg: Leg): MoveStep[] {
  const goal = (kind: VoterKind, members?: readonly Member[]) => (members ? [{ kind, stage: stageWith(kind, members) }] : []);
  return {
    voters: [...goal("zooKeeper", zooKeeper && [...zooKeeper.old, ...zooKeeper.new]), ...goal("masters", masters?.new)],
    leaving: goal("zooKeeper", zooKeeper?.new),
    back: [...goal("masters", masters?.old), ...goal("zooKeeper", zooKeeper?.old)],
  }[leg];
}

/** Undefined at the end of the leg. */
export function nextStep(sets: Sets, leg: Leg, leaders: Partial<Record<VoterKind, string[]>> = {}): MoveStep | undefined {
  for (const { kind, stage: goal } of goalsOf(sets, leg)) {
    const stage = nextStage(goal, sets[kind]?.stage ?? goal, leaders[kind]);
    if (stage !== undefined) {
      return { kind, stage: { ...stage, ...(stage.zooKeeper && { zooKeeper: { ...stage.zooKeeper, listed: [] } }) } };
    }
  }
  return undefined;
}

export function after<Current extends Sets>(sets: Current, { kind, stage }: MoveStep): Current {
  return { ...sets, [kind]: { ...sets[kind], stage } };
}
