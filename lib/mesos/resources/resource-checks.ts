import { resolve } from "node:path/posix";
import { ConfigurationError } from "../../core/errors";
import { MAX_PORT } from "../../core/ports";
import { checkUnique, checkValue, ValueType } from "../../settings/check-value";
import { integer, literal, text } from "../../settings/value-types";
import { roleName } from "../role-name";
import { label, Resource, ResourceValue } from "./resource-model";

type Kind = ResourceValue["kind"];

/** Mesos accepts other types for these names, but then fails later or offers nothing. */
const KINDS: ReadonlyMap<string, Kind> = new Map([
  ["cpus", "scalar"],
  ["mem", "scalar"],
  ["disk", "scalar"],
  ["gpus", "scalar"],
  ["ports", "ranges"],
]);

const KIND_NAMES: Readonly<Record<Kind, string>> = {
  scalar: "a number",
  ranges: "ranges such as [1-3]",
  set: "a set such as {a,b}",
};

const WORD = text(/^[^\s\p{Cc};:,(){}[\]]+$/u, "text without spaces, commas, colons, semicolons, and brackets", "bandwidth");
const ROLE = text(/^[^;:()]*$/, "text without colons, semicolons, and parentheses", "production");

/** Mesos stores thousandths as whole numbers. */
const AMOUNT: ValueType = {
  description: "a number of at least 0 with at most three decimals, for mem and disk in MiB",
  example: 0.5,
  accepts: (value) =>
    typeof value === "number" &&
    value >= 0 &&
    Number.isSafeInteger(Math.round(value * 1000)) &&
    Number(value.toFixed(3)) === value,
};

const ROOT: ValueType = {
  description: "an absolute path without . and .., and without a slash at the end",
  example: "/mnt/data",
  accepts: (value) => typeof value === "string" && resolve("/", value) === value,
};

/** Throws an error for resources that an agent would reject or misinterpret. */
export function checkResources(path: string, resources: readonly Resource[], mesosVersion = "1.3.0"): void {
  for (const resource of resources) {
    const { name, role, value, source } = resource;
    checkValue(path, { "the name of a resource": name }, literal(WORD));
    checkValue(path, { [`the role of ${name}`]: role }, roleName(mesosVersion));
    checkValue(path, { [`the role of ${name}`]: role }, ROLE);
    if (source !== undefined) {
      checkValue(path, { [`the root of a ${source.type} disk`]: source.root }, ROOT);
    }
    const kind = KINDS.get(name) ?? resources.find((other) => other.name === name)?.value.kind ?? value.kind;
    if (value.kind !== kind) {
      throw new ConfigurationError(path, {
        what: `the resource ${label(resource)} must be ${KIND_NAMES[kind]}`,
        got: KIND_NAMES[value.kind],
        fix: "change its value, or rename it",
      });
    }
    checkAmount(path, resource);
  }
  // Mesos would silently add up amounts. A resource without a role usually has the role *.
  const plain = resources.filter(({ source }) => source === undefined);
  checkUnique(path, "the resources of each role", plain, (resource) => label({ ...resource, role: resource.role ?? "*" }));
  checkUnique(
    path,
    "the root of each disk",
    resources.flatMap(({ source }) => source?.root ?? []),
  );
  checkDisjoint(path, resources);
}

function checkAmount(path: string, resource: Resource): void {
  const { name, value } = resource;
  const property = `the resource ${label(resource)}`;
  if (value.kind === "scalar") {
    checkValue(path, { [property]: value.scalar ?? null }, name === "gpus" ? integer({ example: 1 }) : AMOUNT);
  } else if (value.kind === "set") {
    checkValue(path, { [property]: value.items }, WORD);
    checkUnique(path, property, value.items);
  } else {
    const [min, max] = name === "ports" ? [1, MAX_PORT] : [0, Number.MAX_SAFE_INTEGER];
    const isValid = (bound: number) => Number.isInteger(bound) && bound >= min && bound <= max;
    const wrong = value.ranges.find(({ begin, end }) => !isValid(begin) || !isValid(end) || begin > end);
    if (wrong !== undefined) {
      throw new ConfigurationError(path, {
        what: `${property} must have ranges of whole numbers from ${min} to ${max}, with the smaller number first`,
        got: `${wrong.begin}-${wrong.end}`,
        fix: "change the range",
      });
    }
  }
}

/** Two roles cannot have the same port. The same applies to other ranges. */
function checkDisjoint(path: string, resources: readonly Resource[]): void {
  const ranges = resources
    .flatMap((resource) =>
      resource.value.kind === "ranges" ? resource.value.ranges.map((range) => ({ ...range, resource })) : [],
    )
    .sort((a, b) => a.begin - b.begin);
  for (const [i, range] of ranges.entries()) {
    const next = ranges.slice(i + 1).find(({ resource }) => resource.name === range.resource.name);
    if (next !== undefined && next.begin <= range.end) {
      const both = [range, next].map(({ resource, begin, end }) => `${label(resource)}:[${begin}-${end}]`);
      throw new ConfigurationError(path, {
        what: "the ranges of a resource must not overlap, even for different roles",
        got: both,
        fix: "change one of them",
      });
    }
  }
}
