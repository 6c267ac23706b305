import { isDeepStrictEqual } from "node:util";
import { Duration } from "../../core/duration";
import { isPlainObject } from "../../core/plain-object";
import { Size } from "../../core/size";
import { DefinitionCatalogue, Json, JsonObject } from "./definition-catalogue";
import { DefinitionFile, FileJson, UnknownField } from "./definition-file";

/** The key for the parts of a file that no property can hold. A symbol survives copies of the properties, and is not part of the API. */
export const FROM_FILE = Symbol("from a file");

interface FileParts {
  /** The file, if the construct reads its JSON itself. */
  readonly source?: DefinitionFile;
  /** Files of jobs often lack their schedule, because Metronome has a separate request for it. */
  readonly keepsSchedule?: boolean;
  readonly unknown?: readonly UnknownField[];
  /** IDs of what must be deployed first. */
  readonly dependencies?: readonly string[];
}

export function filePartsOf(properties: object): FileParts {
  return (properties as { [FROM_FILE]?: FileParts })[FROM_FILE] ?? {};
}

/**
 * The reverse of `DefinitionWriter.write()`: returns the properties for the fields of an object. Fields without a property keep their names.
 * Defaults are omitted, because exports also list them where they do not apply.
 */
export function propertiesOf(catalogue: DefinitionCatalogue, place: string, json: FileJson): FileJson {
  const entries = Object.entries(json).flatMap(([name, value]): Array<[string, unknown]> => {
    const field = place === "" ? name : `${place}.${name}`;
    const row = catalogue.row(field);
    if (
      value === undefined ||
      (Array.isArray(value) && value.length === 0) ||
      (row?.property !== undefined && isDeepStrictEqual(value, catalogue.defaultOf(field)))
    ) {
      return [];
    }
    if (row === undefined) {
      const inner = (at: string, item: unknown) => (isPlainObject(item) ? propertiesOf(catalogue, at, item) : item);
      return [[name, Array.isArray(value) ? value.map((item) => inner(`${field}[]`, item)) : inner(field, value)]];
    }
    const size = () => (row.unit === "GiB" ? Size.gibibytes(value) : Size.bytes(Math.round(value * 2 ** 20)));
    return [[row.property ?? name, row.type === "bytes" ? size() : row.type === "duration" ? Duration.seconds(value) : value]];
  });
  return Object.fromEntries(entries);
}

/** Returns the properties `env`, `envSecrets`, and `secrets`. */
export function environmentOf({ env = {}, secrets = {} }: FileJson): FileJson {
  const variables = Object.entries(env as FileJson);
  return {
    env: Object.fromEntries(variables.filter(([, value]) => typeof value === "string")),
    envSecrets: Object.fromEntries(
      variables.filter(([, value]) => typeof value !== "string").map(([name, { secret }]) => [name, secret]),
    ),
    secrets: Object.fromEntries(Object.entries(secrets as FileJson).map(([name, { source }]) => [name, source])),
  };
}

/** Returns the networks as objects of a class such as `MarathonNetwork`. */
export function networksOf<Network>(
  file: DefinitionFile,
  type: { host(): Network; bridge(): Network; container(name: string, labels?: Record<string, string>): Network },
  networks: FileJson[] | undefined,
  defaultName?: string,
): Network[] | undefined {
  return networks?.map(({ mode = "container", name = defaultName, labels = {} }) => {
    const hasLabels = Object.keys(labels).length > 0;
    if (mode === "container" && name !== undefined) {
      return type.container(name, hasLabels ? labels : undefined);
    }
    if (mode !== "host" && mode !== "container/bridge") {
      throw file.error(
        "each network must have the mode host or container/bridge, or the mode container and a name",
        "correct the mode, or add the name",
      );
    }
    return Object.assign(
      (mode === "host" ? type.host() : type.bridge()) as object,
      hasLabels ? { _labels: labels } : {},
    ) as Network;
  });
}

/** Puts the unknown fields of a file back into the definition that its properties resulted in. */
export function withUnknownFields(definition: JsonObject, properties: object): JsonObject {
  const put = (into: Json | undefined, [key, ...rest]: UnknownField["place"], value: Json): Json => {
    if (key === undefined) {
      return value;
    }
    return typeof key === "number"
      ? ((into ?? []) as Json[]).map((item, index) => (index === key ? put(item, rest, value) : item))
      : { ...(into as JsonObject), [key]: put((into as JsonObject | undefined)?.[key], rest, value) };
  };
  return (filePartsOf(properties).unknown ?? []).reduce(
    (all, { place, value }) => put(all, place, value) as JsonObject,
    definition,
  );
}

/** Adds the unknown fields of a definition to the rules of `DefinitionCatalogue.comparison()`, so that a change of them is deployed. */
export function comparingAllFields(rules: JsonObject, { id: _, ...definition }: JsonObject): JsonObject {
  const extend = (rule: Json = null, value: Json): Json => {
    if (!isPlainObject(rule) || "=" in rule || "~" in rule) {
      return rule;
    }
    const known = rule as JsonObject;
    return Array.isArray(value)
      ? { "*": value.reduce(extend, known["*"]) }
      : { ...known, ...Object.fromEntries(Object.entries(value ?? {}).map(([name, item]) => [name, extend(known[name], item)])) };
  };
  return extend(rules, definition) as JsonObject;
}
