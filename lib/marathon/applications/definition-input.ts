import satisfies from "semver/functions/satisfies";
import { Json, JsonObject } from "../../workloads/definitions/definition-catalogue";
import { comparingAllFields } from "../../workloads/definitions/file-properties";
import { POD_CATALOGUE } from "../pods/pod-catalogue";
import { CATALOGUE } from "./application-catalogue";

/** The kinds of definitions as Marathon's API names them, with the nouns in the keys of Terraform's state. A different noun would remove running applications. */
export const NOUNS = { apps: "application", groups: "group", pods: "pod" };

export type DefinitionKind = keyof typeof NOUNS;

/**
 * The part of the input of `programs/api/deploy.py` that follows from a definition. A deployment and `drift` both use it.
 *
 * @param rules the rules that applications or pods are compared by
 */
export function definitionInput(kind: DefinitionKind, definition: JsonObject, rules: JsonObject, version: string): JsonObject {
  const parts = kind === "groups" ? applicationsIn(definition) : [definition];
  const catalogue = kind === "pods" ? POD_CATALOGUE : CATALOGUE;
  return {
    // Before 1.4, absent fields keep their values.
    merges: satisfies(version, "<1.4.0"),
    definition,
    decided: Object.fromEntries(parts.map((part) => [part.id, catalogue.decided(part)])),
    comparison: parts.reduce(comparingAllFields, rules),
  };
}

/** The applications of a group and its inner groups. */
export function applicationsIn({ apps, groups }: JsonObject): JsonObject[] {
  return [...(apps as JsonObject[]), ...(groups as JsonObject[]).flatMap(applicationsIn)];
}

/** A group with sorted applications and inner groups. Their order means nothing, so a new one must not run the group's step again. */
export function inOrderOfIds(group: JsonObject): JsonObject {
  const sorted = (parts: Json) => [...(parts as JsonObject[])].sort((a, b) => (String(a.id) < String(b.id) ? -1 : 1));
  return { ...group, apps: sorted(group.apps), groups: sorted(group.groups).map(inOrderOfIds) };
}
