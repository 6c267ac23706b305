import { isDeepStrictEqual } from "node:util";
import { parseJson } from "../../../../lib/core/parse-json";
import { isPlainObject } from "../../../../lib/core/plain-object";
import { changedKeys, partOf, Value, Versions } from "../reading/values";

/** The value with the IDs of the applications that keep their current number of instances. */
export const AUTOSCALED = "autoscaled instances";

const anyOf = (...names: readonly string[]) => new RegExp(`^(${names.join("|")})$`);

/** Marathon replaces the instances for a new value, or keeps them. `setting-losses.ts` judges the counts and the volumes. */
const APPLICATION = anyOf(
  "instances|container|cpus|mem|disk|gpus|resourceLimits|executorResources|cmd|args|user|env|secrets|executor|tty|fetch|labels",
  "ipAddress|networks|portDefinitions|requirePorts|healthChecks|check|readinessChecks|constraints|acceptedResourceRoles|role",
  "dependencies|backoffSeconds|backoffFactor|maxLaunchDelaySeconds|taskKillGracePeriodSeconds|upgradeStrategy|killSelection",
  "unreachableStrategy|taskRole",
);

const POD = anyOf(
  "scaling|volumes|containers|labels|user|environment|secrets|role|networks|scheduling|executorResources|linuxInfo",
  "legacySharedCgroups",
);

/** The values whose change is judged, by the kind of the setting. */
const JUDGED = new Map([
  ["apps", APPLICATION],
  ["pods", POD],
  ["groups", anyOf("/.*|dependencies")],
  // A change of a job reaches only its later runs.
  ["job", anyOf(".*")],
  // Mesos takes no resources away from running tasks.
  ["weight", anyOf("weight")],
  ["quota", anyOf("limit .+|guarantee .+|force")],
  ["reservation", anyOf("resources|principal|volume .+|volumesOnRemoval")],
  ["logging_level", anyOf("level|duration|machines")],
  // Each value is the window of a machine.
  ["maintenance", anyOf(".*")],
]);

/** The changed values of a deployed setting that this version has no judgement for. In a group, these include the applications' fields. */
export function unjudgedFields(kind: string | undefined, values: Versions, keys: readonly string[]): string[] {
  const judged = JUDGED.get(kind ?? "");
  const own = keys.filter((key) => judged === undefined || (key !== AUTOSCALED && !judged.test(key)));
  const applications = kind === "groups" ? keys.filter((key) => key.startsWith("/")) : [];
  const inner = applications.flatMap((id) => {
    const fields = { before: definitionIn(values.before.get(id)), after: definitionIn(values.after.get(id)) };
    const changed = fields.before.exists && fields.after.exists ? changedKeys(fields) : [];
    return changed
      .filter((field) => !APPLICATION.test(field))
      .map((field) => (isSecret(partOf(values, id)) ? id : `${id}.${field}`));
  });
  return [...new Set([...own, ...inner])];
}

function definitionIn({ text }: Value): Value {
  return new Value(parseJson(text));
}

function isSecret({ before, after }: Versions): boolean {
  return before.isSensitive || after.isSensitive;
}

/** Whether a value keeps each of its persistent and external volumes as it is. */
export function keepsVolumes({ before, after }: Versions): boolean {
  const wanted = volumesIn(parseJson(after.text));
  return volumesIn(parseJson(before.text)).every((volume) => wanted.some((other) => isDeepStrictEqual(other, volume)));
}

function volumesIn(json: unknown): object[] {
  if (isPlainObject(json) && (isPlainObject(json.persistent) || isPlainObject(json.external))) {
    return [json];
  }
  return typeof json === "object" && json !== null ? Object.values(json).flatMap(volumesIn) : [];
}
