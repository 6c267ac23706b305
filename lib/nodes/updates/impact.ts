import { serviceRestarts } from "../../in-place-update/restarts";
import { MachineConfig } from "../../machine/merge";
import { changeDigest } from "../../terraform/change-digest";
import { renderTemplate } from "../../terraform/template";

/**
 * What an apply can disturb: sentences, each with a value that changes with the sentence's cause.
 *
 * An expression cannot read the values of the last apply, but a plan compares triggers with them. With these sentences as the names of triggers,
 * it prints those that apply, and hides the others. A new wording runs the steps again, and they change nothing.
 */
export type Impact = Readonly<Record<string, string>>;

/** The sentences as triggers. Users search large plans for their first word. */
export function impactTriggers(impact: Impact): Record<string, string> {
  return Object.fromEntries(Object.entries(impact).map(([sentence, value]) => [`IMPACT: ${renderTemplate(sentence)}`, value]));
}

/** Synthesis reads the triggers of a step several times. */
const digestsCache = new WeakMap<MachineConfig, ReadonlyArray<readonly [action: string, digest: string]>>();

/**
 * The restarts of a rolling update. A plan also prints new triggers, as for a new machine, so the sentences name their condition.
 *
 * @param machines a host name, or the pattern of those in a pool
 */
export function restartImpact(machine: MachineConfig, machines: string): Impact {
  const known =
    digestsCache.get(machine) ?? serviceRestarts(machine).map(({ action, causes }) => [action, changeDigest(causes)] as const);
  digestsCache.set(machine, known);
  return Object.fromEntries(known.map(([action, digest]) => [`a change ${action} on ${machines}`, digest]));
}
