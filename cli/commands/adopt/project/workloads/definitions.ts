import { isDeepStrictEqual } from "node:util";
import { isPlainObject } from "../../../../../lib/core/plain-object";
import { DefinitionCatalogue } from "../../../../../lib/workloads/definitions/definition-catalogue";
import { KEEP_VALUE } from "../../../../../lib/workloads/definitions/kept-values";
import { Json, JsonObject } from "../../inventory";
import { whyNotLiteral } from "../text";

/** The times that frameworks add to a definition. An inventory has no other status, because `programs/cli/adopt/frameworks.py` removes it. */
const TIMESTAMPS = /^(version|versionInfo|schedules\[\]\.nextRunAt)$/;

/** Fields that people write even with their default, and empty lists that differ from absent ones. */
const ALWAYS =
  /^(cpus|mem|instances|portDefinitions|scaling\..*)$|\.(cpus|mem|portMappings|containerPort|port|portName)$|healthChecks\[\]\.protocol/;

/** Empty lists of fields that no catalogue has. */
const LEGACY = ["uris", "storeUrls", "args"];

/** Their defaults differ for definitions with volumes or with the label for a single instance. */
const STRATEGIES = /^(scheduling\.)?(upgrade|unreachable)/;

/** Returns a definition without its timestamps, and without the defaults that its framework has added. */
export function withoutDefaults(definition: JsonObject, catalogue: DefinitionCatalogue, version: string): JsonObject {
  const hasOwnStrategies = /"(persistent|external|MARATHON_SINGLE_INSTANCE_APP)":/.test(JSON.stringify(definition));
  const visit = (value: Json | undefined, field: string, rule: Json | undefined): Json | undefined => {
    if (value === null || value === undefined || TIMESTAMPS.test(field)) {
      return undefined;
    }

    const inner = isPlainObject(rule) ? (rule as JsonObject) : undefined;
    const isKept = ALWAYS.test(field) || (hasOwnStrategies && STRATEGIES.test(field));
    if (inner === undefined ? !field.startsWith("schedules") || !(typeof value === "object") : "=" in inner) {
      const isDefault =
        isDeepStrictEqual(value, inner?.["="] ?? rule) || (LEGACY.includes(field) && isDeepStrictEqual(value, []));
      return isDefault && !isKept ? undefined : value;
    }

    if (Array.isArray(value)) {
      const items = (value as Json[]).map((item) => visit(item, `${field}[]`, inner?.["*"]) ?? {});
      return items.length === 0 && !isKept && field !== "schedules" ? undefined : items;
    }
    if (!isPlainObject(value)) {
      return value;
    }

    const fields = Object.entries(value as JsonObject).flatMap(([name, item]) => {
      const kept = visit(
        item,
        field === "" ? name : `${field}.${name}`,
        inner && Object.hasOwn(inner, name) ? inner[name] : undefined,
      );
      return kept === undefined ? [] : [[name, kept] as const];
    });
    return (fields.length === 0 && field.startsWith("scheduling")) || (fields.length === 0 && field === "run.placement")
      ? undefined
      : Object.fromEntries(fields);
  };

  const { id, ports, uris, executorResources, ...json } = visit(
    definition,
    "",
    catalogue.comparison(version) as Json,
  ) as JsonObject;
  const isUsualExecutor = json.containers !== undefined && isDeepStrictEqual(executorResources, { cpus: 0.1, mem: 32 });
  return {
    id,
    ...json,
    executorResources: isUsualExecutor ? undefined : executorResources,
    // Old versions of Marathon report these fields in their old form too.
    ports: json.portDefinitions || json.ipAddress ? undefined : ports,
    uris: json.fetch ? undefined : uris,
  };
}

/** Replaces each text that cannot be in the project with the marker that keeps its running value. Returns their places too. */
export function withKeptValues(definition: JsonObject): { readonly json: JsonObject; readonly kept: readonly string[] } {
  const kept: string[] = [];
  const visit = (value: Json | undefined, place: string): Json | undefined => {
    if (typeof value === "string" && place !== "id" && whyNotLiteral(value) !== undefined) {
      kept.push(place);
      return KEEP_VALUE;
    }
    if (Array.isArray(value)) {
      return (value as Json[]).map((item, index) => visit(item, `${place}[${index}]`) as Json);
    }
    return isPlainObject(value)
      ? Object.fromEntries(
          Object.entries(value as JsonObject).map(([name, item]) => [
            name,
            visit(item, place === "" ? name : `${place}.${name}`),
          ]),
        )
      : value;
  };
  return { json: visit(definition, "") as JsonObject, kept };
}
