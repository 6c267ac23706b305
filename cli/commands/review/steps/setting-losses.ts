import { DESCRIPTION_KEY } from "../../../../lib/contracts/stack/description-key";
import { parseJson } from "../../../../lib/core/parse-json";
import { partOf, Value, Versions } from "../reading/values";
import { Consequence } from "./services";
import { AUTOSCALED, keepsVolumes, unjudgedFields } from "./setting-fields";
import { say } from "./step";

/** The input of the program that removes a setting. */
export interface Removal {
  /** Jobs have none. */
  readonly kind?: string;
  readonly retain?: boolean;
  readonly stopCurrentJobRuns?: boolean;
  /** Whether the code consents to the loss of its persistent volumes. */
  readonly destroys?: boolean;
}

/** The kind of a setting, if this version knows it. A logging level has no removal. */
export function kindOf(removal: Removal | undefined, values?: Value): string | undefined {
  if (removal === undefined) {
    return ["level", "duration", "machines"].every((key) => values?.get(key).exists) ? "logging_level" : undefined;
  }
  return removal.kind ?? (removal.stopCurrentJobRuns === undefined ? undefined : "job");
}

const TASKS_END: Consequence = { text: say`Its tasks end.`, risk: "ends tasks" };
const VOLUMES_GO: Consequence = { text: say`Persistent volumes are destroyed.`, risk: "loses data" };
const VOLUMES_NEED_CONSENT: Consequence = {
  text: say`Persistent volumes are destroyed if you accept their loss. Otherwise, the apply fails.`,
  risk: "loses data",
};
export const SOME_TASKS_END: Consequence = { text: say`The tasks of removed applications end.`, risk: "ends tasks" };

/** The fate of the volumes of a removed application or pod. */
export function volumesGo(removal: Removal | undefined): Consequence {
  return removal?.destroys === true ? VOLUMES_GO : VOLUMES_NEED_CONSENT;
}

/** @param values the deployed values, if they are known */
export function ofRemoval(removal: Removal | undefined, values: Value | undefined): Consequence[] {
  switch (kindOf(removal)) {
    case "apps":
    case "pods":
    case "groups":
      return values === undefined
        ? [TASKS_END, { text: say`If it has persistent volumes, they are destroyed.`, risk: "unknown" }]
        : [TASKS_END, ...(values.keys.some((key) => hasVolumes(values.get(key))) ? [volumesGo(removal)] : [])];
    case "reservation":
      return removal?.destroys === true ? [VOLUMES_GO] : [];
    case "weight":
    case "quota":
    case "maintenance":
      return [];
    case "job":
      return removal?.stopCurrentJobRuns === true ? [{ text: say`Its current runs end.`, risk: "ends tasks" }] : [];
    default:
      return [{ text: say`This version cannot judge its removal.`, risk: "unknown" }];
  }
}

export function hasVolumes({ text }: Value): boolean {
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
  const kind = kindOf(removal, values.after);
  if (kind === "maintenance" && changed.some(({ after }) => after.isUnknown)) {
    return [{ text: say`The plan does not show whether machines go down.`, risk: "unknown" }];
  }
  if (!values.before.exists) {
    return [];
  }
  const unjudged = unjudgedFields(kind, values, keys);
  return [
    ...(kind === "reservation" ? ofReservation(values, keys, removal?.destroys === true) : []),
    ...(kind === "apps" || kind === "pods" || kind === "groups" ? ofWorkload(kind, values, keys, removal) : []),
    ...(unjudged.length > 0 ? [{ text: say`This version cannot judge ${unjudged.join(", ")}.`, risk: "unknown" } as const] : []),
  ];
}

function ofReservation(values: Versions, keys: readonly string[], destroys: boolean): Consequence[] {
  const volumes = keys.filter((key) => key.startsWith("volume ") && values.before.get(key).exists);
  const isLost = (key: string) => (values.after.get(key).exists ? !grows(values, key.slice(7)) : destroys);
  return volumes.some(isLost) ? [{ text: say`A persistent volume shrinks or is destroyed.`, risk: "loses data" }] : [];
}

function ofWorkload(
  kind: "apps" | "pods" | "groups",
  values: Versions,
  keys: readonly string[],
  removal?: Removal,
): Consequence[] {
  const [wasScaled, scaled] = [values.before, values.after].map((side) => parseJson<string[]>(side.get(AUTOSCALED).text) ?? []);
  const changed = keys.map((key) => ({ key, ...partOf(values, key) })).filter(({ before }) => before.exists);
  const applications = kind === "groups" ? changed.filter(({ key }) => key.startsWith("/")) : [];
  const removed = applications.filter(({ after }) => !after.exists);
  const isStaying = (id: string) => removed.every(({ key }) => key !== id);
  const ofOne = kind === "pods" ? ofCount(partOf(values, "scaling"), instancesIn) : ofCount(partOf(values, "instances"), Number);
  const consequences = [
    ...(removed.length > 0 ? [SOME_TASKS_END] : []),
    ...(removed.some(({ before }) => hasVolumes(before)) ? [volumesGo(removal)] : []),
    ...applications.filter(({ key }) => isStaying(key) && !scaled.includes(key)).flatMap((each) => ofCount(each, instancesIn)),
    ...(kind === "groups" || scaled.length > 0 ? [] : ofOne),
    ...(wasScaled.some((id) => isStaying(id) && !scaled.includes(id)) ? [LOSES_AUTOSCALER] : []),
    ...(changed.some((each) => isStaying(each.key) && !keepsVolumes(each)) ? [OTHER_VOLUMES] : []),
  ];
  return [...new Set(consequences)];
}

const UNKNOWN: Consequence = { text: say`The plan does not show whether it loses instances.`, risk: "unknown" };
const FEWER: Consequence = { text: say`It gets fewer instances.`, risk: "ends tasks" };
const LOSES_AUTOSCALER: Consequence = {
  text: say`It is no longer autoscaled, and the plan does not show whether it has more instances now.`,
  risk: "unknown",
};
const OTHER_VOLUMES: Consequence = { text: say`The plan does not show whether its volumes keep their data.`, risk: "unknown" };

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
