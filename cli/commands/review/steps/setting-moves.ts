import { DESCRIPTION_KEY } from "../../../../lib/contracts/stack/description-key";
import { parseJson } from "../../../../lib/core/parse-json";
import { changedKeys, Value } from "../reading/values";
import { Consequence } from "./services";
import { AUTOSCALED } from "./setting-fields";
import { ofChange } from "./setting-losses";

/** An application or a pod, alone or in a group. */
export interface Part {
  readonly id: string;
  /** Such as `apps:/shop/db`. */
  readonly name: string;
  /** As JSON. */
  readonly definition: Value;
  readonly isAutoscaled: boolean;
}

/**
 * The applications or the pod in the values of a step. Other settings have none.
 *
 * @param key the key of its removal, such as `group /shop`
 */
export function partsOf(key: string, values: Value): Part[] {
  const [, noun, ownId] = /^(application|pod|group) (\/.*)/.exec(key) ?? [];
  const autoscaled = new Set(parseJson<string[]>(values.get(AUTOSCALED).text));
  const part = (id: string, definition: Value) => ({
    id,
    name: `${noun === "pod" ? "pods" : "apps"}:${id}`,
    definition,
    isAutoscaled: autoscaled.has(id),
  });

  if (noun === "group") {
    return values.keys.filter((id) => id.startsWith("/")).map((id) => part(id, values.get(id)));
  }
  return noun === undefined ? [] : [part(ownId, asDefinition(values))];
}

/** A group has one value for each application, and an application has one for each field. */
function asDefinition(values: Value): Value {
  const keys = values.keys.filter((key) => ![DESCRIPTION_KEY, AUTOSCALED, "secretEnv", "share"].includes(key));
  const fields = keys.map((key) => values.get(key));
  const json = Object.fromEntries(fields.map(({ text }, index) => [keys[index], parseJson(text) ?? text]));

  const isUnknown = values.isUnknown || fields.some((field) => field.isUnknown);
  const isSensitive = fields.some((field) => field.isSensitive);
  return new Value(JSON.stringify(json), isSensitive, isUnknown);
}

/** The names of the parts that other stacks deploy, from the arguments in `lib/marathon/applications/declared-ids.ts`. A plan lacks them. */
export function deployedElsewhere(cleanupBlock: Readonly<Record<string, unknown>> | undefined): Set<string> {
  return new Set(JSON.stringify(cleanupBlock?.provisioner ?? "").match(/(?<=\belsewhere=)\w+:[\w./-]+/g));
}

/** What the new construct of an application takes away from it. */
export function ofMove(before: Part, after: Part): Consequence[] {
  const inGroup = ({ id, definition, isAutoscaled }: Part) =>
    new Value(
      { [id]: definition.raw, [AUTOSCALED]: JSON.stringify(isAutoscaled ? [id] : []) },
      { [id]: definition.isSensitive },
      { [id]: definition.isUnknown },
    );

  const values = { before: inGroup(before), after: inGroup(after) };
  return ofChange({ kind: "groups" }, values, changedKeys(values));
}
