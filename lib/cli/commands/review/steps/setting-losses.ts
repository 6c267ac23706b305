import { DESCRIPTION_KEY } from "../../../../core/description-key";
import { parseJson } from "../../../parse-json";
import { partOf, Value, Versions } from "../reading/values";
import { Consequence } from "./services";
import { say } from "./step";

/** The input of the program that removes a setting. */
export interface Removal {
  /** Jobs have none. */
  readonly kind?: string;
  readonly retain?: boolean;
  readonly stopCurrentJobRuns?: boolean;
  /** Whether a reservation destroys the volumes that leave it. */
  readonly destroys?: boolean;
}

const TASKS_END: Consequence = { text: say`Its tasks end.`, risk: "ends tasks" };
const VOLUMES_GO: Consequence = { text: say`Persistent volumes are destroyed.`, risk: "loses data" };

/** @param values the deployed values, if they are known */
export function ofRemoval(removal: Removal | undefined, values: Value | undefined): Consequence[] {
  switch (removal?.kind) {
    case "apps":
    case "pods":
    case "groups":
      return values === undefined
        ? [TASKS_END, { text: say`If it has persistent volumes, they are destroyed.`, risk: "unknown" }]
        : [TASKS_END, ...(values.keys.some((key) => hasVolumes(values.get(key))) ? [VOLUMES_GO] : [])];
    case "reservation":
      return removal.destroys === true ? [VOLUMES_GO] : [];
    case "weight":
    case "quota":
    case "maintenance":
      return [];
    default:
      return removal?.stopCurrentJobRuns === undefined
        ? [{ text: say`This version cannot judge its removal.`, risk: "unknown" }]
        : removal.stopCurrentJobRuns
          ? [{ text: say`Its current runs end.`, risk: "ends tasks" }]
          : [];
  }
}

function hasVolumes({ text }: Value): boolean {
  return text.includes('"persistent":');
}

/**
 * What a deployment takes away. It also replaces instances, but Marathon starts as many new ones.
 *
 * @param keys the changed values
 */
export function ofChange(removal: Removal | undefined, values: Versions, keys: readonly string[]): Consequence[] {
  const changed = keys.map((key) => ({ key, ...partOf(values, key) }));
  // The values of a maintenance are its windows, which a first deployment can already close.
  if (changed.some(({ after }) => /^from .* down$/.test(after.text))) {
    return [{ text: say`Machines go down, and their tasks end.`, risk: "ends tasks" }];
  }
  if (!values.before.exists) {
    return [];
  }
  if (removal === undefined) {
    return changed.some(({ after }) => after.isUnknown) || values.after.get("id").exists ? [UNKNOWN] : [];
  }
  if (removal.kind === "reservation") {
    const volumes = changed.filter(({ key, before }) => key.startsWith("volume ") && before.exists);
    const isLost = ({ key, after }: (typeof changed)[number]) => (after.exists ? !grows(values, key.slice(7)) : removal.destroys);
    return volumes.some(isLost) ? [{ text: say`A persistent volume shrinks or is destroyed.`, risk: "loses data" }] : [];
  }
  const scaled = parseJson<string[]>(values.after.get("autoscaled instances").text) ?? [];
  if (removal.kind === "groups") {
    const applications = changed.filter(({ key, before }) => key.startsWith("/") && before.exists);
    const removed = applications.filter(({ after }) => !after.exists);
    const counts = applications.filter(({ key, after }) => after.exists && !scaled.includes(key));
    return [
      ...(removed.length > 0 ? [{ text: say`The tasks of removed applications end.`, risk: "ends tasks" } as const] : []),
      ...(removed.some(({ before }) => hasVolumes(before)) ? [VOLUMES_GO] : []),
      ...new Set(counts.flatMap((each) => ofCount(each, instancesIn))),
    ];
  }
  if (scaled.length > 0) {
    return [];
  }
  return removal.kind === "pods" ? ofCount(partOf(values, "scaling"), instancesIn) : ofCount(partOf(values, "instances"), Number);
}

const UNKNOWN: Consequence = { text: say`The plan does not show whether it loses instances.`, risk: "unknown" };
const FEWER: Consequence = { text: say`It gets fewer instances.`, risk: "ends tasks" };

function instancesIn(json: string): number {
  return parseJson<{ instances?: number }>(json)?.instances ?? 1;
}

function ofCount({ before, after }: Versions, count: (text: string) => number): Consequence[] {
  const [old, wanted] = [before, after].map(({ exists, text }) => (exists ? count(text) : 1));
  return after.isUnknown ? [UNKNOWN] : wanted < old ? [FEWER] : [];
}

/** The description has the size as a number. Without it, a volume can shrink. */
function grows({ before, after }: Versions, id: string): boolean {
  const [old, wanted] = [before, after].map((side) => {
    const description = parseJson<{ input?: { volumes?: Array<{ id: string; size: number }> } }>(side.get(DESCRIPTION_KEY).text);
    return Number(description?.input?.volumes?.find((volume) => volume.id === id)?.size);
  });
  return wanted >= old;
}
