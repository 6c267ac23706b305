import { ConfigurationError } from "../../core/errors";
import { jsonText } from "../../machine/files/reference-escapes";
import type { MesosRange } from "./mesos-resources";
import { label, Resource, ResourceValue } from "./resource-model";

const ITEM = /^([^:()]*)(?:\(([^:()]*)\)\s*)?:([^:]*)$/;
const NUMBER = /^-?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;
const RANGE = /^(\d+)\s*-\s*(\d+)$/;

/** Reads Mesos' text format, `name(role):value;...`. The syntax of a value determines its type. */
export function parseResources(path: string, text: string): Resource[] {
  return splitList(text, ";").map((item) => {
    const [, name, role, valueText] = ITEM.exec(item) ?? [];
    const value = valueText === undefined ? undefined : parseValue(valueText.trim());
    if (name === undefined || value === undefined) {
      throw new ConfigurationError(path, {
        what: "resources must have the form name:value or name(role):value",
        got: item,
        fix:
          "use a number without a unit, ranges, or a set, with semicolons between resources: cpus:2;mem:2048;ports:[31000-32000];zones:{a,b}. " +
          "For disks of type PATH and MOUNT, use MesosResources.of()",
      });
    }
    return { name: name.trim(), ...(role === undefined ? {} : { role: role.trim() }), value };
  });
}

/** Reads ranges such as `[1-3,7-9]`. Returns `undefined` for other text. */
export function parseRanges(text: string): MesosRange[] | undefined {
  const pairs = inner(text, "[", "]")?.map((part) => RANGE.exec(part));
  return pairs?.every((pair) => pair !== null) === true
    ? pairs.map(([, begin, end]) => ({ begin: Number(begin), end: Number(end) }))
    : undefined;
}

/** Mesos' text format. Disks with a source require its JSON format, with one resource per line. */
export function renderResources(resources: readonly Resource[]): string {
  return resources.some((resource) => resource.source !== undefined)
    ? `[\n${resources.map((resource) => jsonText(resourceJson(resource))).join(",\n")}\n]`
    : resources.map((resource) => `${label(resource)}:${valueText(resource.value)}`).join(";");
}

function parseValue(text: string): ResourceValue | undefined {
  if (NUMBER.test(text)) {
    return { kind: "scalar", scalar: Number(text) };
  }
  const ranges = parseRanges(text);
  if (ranges !== undefined) {
    return { kind: "ranges", ranges };
  }
  const items = inner(text, "{", "}");
  return items === undefined ? undefined : { kind: "set", items };
}

function inner(text: string, open: string, close: string): string[] | undefined {
  return text.startsWith(open) && text.endsWith(close) ? splitList(text.slice(1, -1), ",") : undefined;
}

/** Splits a list. Like Mesos, it ignores empty items. */
export function splitList(text: string, separator: string | RegExp): string[] {
  return text
    .split(separator)
    .map((part) => part.trim())
    .filter((part) => part !== "");
}

function valueText(value: ResourceValue): string {
  return value.kind === "scalar"
    ? String(value.scalar)
    : value.kind === "ranges"
      ? `[${value.ranges.map(({ begin, end }) => `${begin}-${end}`).join(",")}]`
      : `{${value.items.join(",")}}`;
}

/** A `Resource` message as JSON. All versions read `role`, but only newer ones read `reservations`. */
export function resourceJson({ name, role, value, source }: Resource): object {
  return {
    name,
    type: value.kind.toUpperCase(),
    ...(role === undefined ? {} : { role }),
    ...valueJson(value),
    ...(source === undefined
      ? {}
      : { disk: { source: { type: source.type, [source.type.toLowerCase()]: { root: source.root } } } }),
  };
}

function valueJson(value: ResourceValue): object {
  return value.kind === "scalar"
    ? { scalar: { value: value.scalar } }
    : value.kind === "ranges"
      ? { ranges: { range: value.ranges } }
      : { set: { item: value.items } };
}
