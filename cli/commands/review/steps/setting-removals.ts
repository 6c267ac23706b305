import { Value } from "../reading/values";
import { Consequence } from "./services";
import { hasVolumes, ofRemoval, Removal, SOME_TASKS_END, volumesGo } from "./setting-losses";
import { ofMove, Part, partsOf } from "./setting-moves";
import { Phrase, say } from "./step";

/** What the code deploys to the service of a removed setting. */
export interface Wanted {
  /** The parts in this stack, by name. */
  readonly here: ReadonlyMap<string, Part>;
  /** The names of the parts in other stacks. */
  readonly elsewhere: ReadonlySet<string>;
  /** The IDs of the groups that this apply deploys. */
  readonly groups: ReadonlySet<string>;
}

/** A setting whose key leaves the state. */
export interface RemovedSetting {
  readonly key: string;
  readonly removal?: Removal;
  /** The deployed values, if the state says which step has them. */
  readonly values?: Value;
  /** Whether its removal changes nothing in the cluster. */
  readonly isForgotten: boolean;
  /** Whether the plan destroys the stack. */
  readonly isDestroy: boolean;
}

export interface Outcome {
  readonly action: "remove" | "forget";
  readonly text: Phrase;
  readonly consequences: readonly Consequence[];
}

const VOLUMES_STAY: Consequence = {
  text: say`A destroy leaves applications and pods with persistent volumes in Marathon, unless you accept their loss. Other tasks end.`,
  risk: "ends tasks",
};

/** Decides as `programs/api/remove_application.py` does. */
export function outcomeOf({ key, removal, values, isForgotten, isDestroy }: RemovedSetting, wanted: Wanted): Outcome {
  const parts = partsOf(key, values ?? Value.ABSENT);
  const leaving = parts.filter(({ name }) => !wanted.here.has(name) && !wanted.elsewhere.has(name));
  const ofMoves = parts.flatMap((part) => {
    const moved = wanted.here.get(part.name);
    return moved === undefined ? [] : values === undefined ? UNKNOWN_MOVE : ofMove(part, moved);
  });

  if (isForgotten) {
    const dropped = leaving.filter(({ id }) =>
      [...id.matchAll(/\//g)].some(({ index }) => wanted.groups.has(id.slice(0, index))),
    );
    const consequences = [...ofMoves, ...ofLeaving(dropped)];
    return dropped.length === 0
      ? { action: "forget", text: say`Forget ${key}, without removing it from the cluster.`, consequences }
      : { action: "remove", text: say`Remove ${idsOf(dropped)}, which the new group lacks.`, consequences };
  }

  if (leaving.length < parts.length) {
    const consequences = [...ofMoves, ...ofLeaving(leaving, removal)];
    return leaving.length === 0
      ? { action: "forget", text: say`Keep ${idsOf(parts)}, which a different construct now deploys.`, consequences }
      : { action: "remove", text: say`Remove ${idsOf(leaving)}, and keep the rest of ${key}.`, consequences };
  }

  const keepsVolumes = isDestroy && removal?.destroys !== true && haveVolumes(parts);
  return {
    action: "remove",
    text: say`Remove ${key}.`,
    consequences: keepsVolumes ? [VOLUMES_STAY] : ofRemoval(removal, values),
  };
}

const UNKNOWN_MOVE: Consequence = { text: say`The state does not say whether its definition changes.`, risk: "unknown" };

function ofLeaving(parts: readonly Part[], removal?: Removal): Consequence[] {
  return [...(parts.length > 0 ? [SOME_TASKS_END] : []), ...(haveVolumes(parts) ? [volumesGo(removal)] : [])];
}

function haveVolumes(parts: readonly Part[]): boolean {
  return parts.some(({ definition }) => hasVolumes(definition));
}

function idsOf(parts: readonly Part[]): string {
  return parts.map(({ id }) => id).join(", ");
}
