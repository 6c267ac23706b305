// Applies the table of what a team can set. programs/team/rules.py applies the same table on the machines.
import { isUnresolved } from "../../machine/unresolved";
import { Json } from "../../workloads/definitions/definition-catalogue";
import { KEEP_VALUE } from "../../workloads/definitions/kept-values";
import table from "./table.json";

/** What a value in a request can be. In `pattern` and `form`, `<team>` stands for the team's name. */
interface Rule {
  /** The field is not available, but can have this value, which is its default. */
  readonly only?: Json;
  readonly oneOf?: readonly string[];
  readonly type?: "bool" | "int" | "double" | "string" | "list" | "map" | "object";
  /** Of a number, or of the length of a list. */
  readonly min?: number;
  readonly max?: number;
  /** For the whole string. It must mean the same in JavaScript and in Python. */
  readonly pattern?: string;
  readonly form?: string;
  /** For the items of a list, and the values of a map. */
  readonly item?: Rule;
  readonly names?: Rule;
  readonly fields?: Readonly<Record<string, Rule>>;
  readonly required?: boolean;
  /** Replaces this rule if the value is a string. */
  readonly ifString?: Rule;
}

interface Table {
  readonly actions: Readonly<Record<string, Rule>>;
  readonly reservedLabels: string;
  readonly stickyLabels: string;
  readonly memLimitFactor: number;
}

export const TABLE = table as Table;

const MOST_NAMES = 1000;

/** A value that the machine would refuse. */
export interface Violation {
  /** Such as `definition.healthChecks[].path`. */
  readonly field: string;
  /** Completes "must". Undefined if the field is not available to a team. */
  readonly must?: string;
  readonly got?: unknown;
}

/** Only the machine can check a value that is known after apply. */
export function violationsOf(request: { readonly action: string }, team: string): Violation[] {
  const check = (given: Rule, value: unknown, field: string): Violation[] => {
    const rule = typeof value === "string" ? (given.ifString ?? given) : given;
    if (rule.only !== undefined) {
      return JSON.stringify(value) === JSON.stringify(rule.only) ? [] : [{ field }];
    }
    const must = unmetExpectation(rule, value, team);
    if (must !== undefined) {
      return [{ field, must, got: typeof value === "object" ? undefined : value }];
    }

    const { item = {}, names = {}, fields = {} } = rule;
    const entries = Object.entries(value as object);
    const below = (name: string) => (field === "" ? name : `${field}.${name}`);
    switch (rule.type) {
      case "list":
        return entries.flatMap(([, each]) => check(item, each, `${field}[]`));
      case "map":
        return entries.flatMap(([name, each]) => [...check(names, name, field), ...check(item, each, below(name))]);
      case "object":
        return [
          ...entries.flatMap(([name, each]) =>
            Object.hasOwn(fields, name) ? check(fields[name], each, below(name)) : [{ field: below(name) }],
          ),
          ...Object.keys(fields)
            .filter((name) => fields[name].required === true && !Object.hasOwn(value as object, name))
            .map((name) => ({ field: below(name), must: "be set" })),
        ];
      default:
        return [];
    }
  };
  return check(TABLE.actions[request.action], JSON.parse(JSON.stringify(request)), "");
}

/** What a value lacks, apart from the values inside it. */
function unmetExpectation({ oneOf, type, min = 0, max = 0, pattern, form = "" }: Rule, value: unknown, team: string) {
  const unless = (isMet: boolean, expectation: string) => (isMet ? undefined : expectation);
  const isInRange = (number: unknown) => typeof number === "number" && number >= min && number <= max;
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);

  switch (type) {
    case undefined:
      return unless(oneOf?.includes(value as string) === true, `be ${oneOf?.join(" or ")}`);
    case "bool":
      return unless(typeof value === "boolean", "be true or false");
    case "int":
      return unless(Number.isInteger(value) && isInRange(value), `be a whole number from ${min} to ${max}`);
    case "double":
      return unless(isInRange(value), `be a number from ${min} to ${max}`);
    case "list":
      return unless(Array.isArray(value) && isInRange(value.length), `have ${min} to ${max} items`);
    case "map":
      return unless(isObject && Object.keys(value).length <= MOST_NAMES, `have at most ${MOST_NAMES} names`);
    case "object":
      return unless(isObject, "be an object");
    case "string":
      if (typeof value !== "string" || value.includes("\0") || value.includes(KEEP_VALUE)) {
        return `be a string without null characters and ${KEEP_VALUE}`;
      }
      return unless(
        pattern === undefined || isUnresolved(value) || isWholeMatch(pattern.replaceAll("<team>", team), value),
        `be ${form.replaceAll("<team>", team)}`,
      );
  }
}

export function isWholeMatch(pattern: string, text: string): boolean {
  return new RegExp(`^(?:${pattern})$`).test(text);
}
