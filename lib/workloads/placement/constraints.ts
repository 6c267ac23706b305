import { isUnresolved } from "../../machine/unresolved";
import { ValueType } from "../../settings/check-value";
import { integer, text } from "../../settings/value-types";
import { DefinitionWriter } from "../definitions/definition-writer";

/** A constraint of Marathon or Metronome. Both evaluate it with Marathon's code. */
export interface Constraint {
  readonly _field: string;
  readonly _operator: string;
  readonly _value?: string | number;
}

/** Syntax that JavaScript lacks or reads differently: flags, possessive quantifiers, nested classes, and most escapes. */
const JAVA_ONLY = /\(\?[a-zA-Z>-]|[*+?}]\+|&&|\[[^\]]*\[|\[\^?\].*\]|\\[^\WdDsSwWbB]|\{\d[\d,]*\}\{|\\[dsw]-|[$^][*+?]/;

/** Returns `undefined` for expressions that only Java can evaluate. Throws an error for invalid ones. */
function compile(expression: string): RegExp | undefined {
  if (JAVA_ONLY.test(expression)) {
    return undefined;
  }
  // JavaScript accepts an empty class, and a brace without a count.
  if (/\[\]|\{(?!\d)/.test(expression.replace(/\\./g, "x").replace(/\[[^\]]+\]/g, "x"))) {
    throw new SyntaxError(expression);
  }
  return new RegExp(`^(?:${new RegExp(expression).source})$`);
}

export const JAVA_EXPRESSION: ValueType = {
  description: "a regular expression of Java",
  example: "rack-[1-3] or rack-.*",
  accepts: (value) => {
    try {
      compile(String(value));
      return true;
    } catch {
      return false;
    }
  },
};

const FIELD = text(/^\S+$/, "hostname, @region, @zone, or an attribute", "hostname");

/** Rejects constraints that no agent can satisfy, or that break the framework. */
export function checkConstraint(writer: DefinitionWriter, { _field, _operator, _value }: Constraint): void {
  writer.value("the field in constraints", _field, FIELD);
  if (["LIKE", "IS"].includes(_operator)) {
    writer.value("the value in constraints", _value ?? "", text(/./, "at least one character", "rack-1"));
  }
  if (_operator.endsWith("LIKE")) {
    writer.value("the value in constraints", _value, JAVA_EXPRESSION);
  }
  if (["GROUP_BY", "MAX_PER"].includes(_operator)) {
    writer.value("the number in constraints", _value, integer({ min: 1 }));
  }
}

export function isHostname(field: string): boolean {
  return field === "hostname" || field === "@hostname";
}

/** Mesos reads attributes such as `007` as numbers, and Marathon compares them with three decimals. */
export function attributeText(value: string): string {
  return /^\d+(\.\d+)?$/.test(value) ? String(Number(Number(value).toFixed(3))) : value;
}

/**
 * Whether an agent can satisfy a constraint. In doubt, it can.
 *
 * @param found the agent's value of the field
 */
export function canSatisfy(constraint: Constraint, found: string | undefined): boolean {
  if (found === undefined) {
    return constraint._operator === "UNLIKE" || isUnresolved(constraint._field);
  }
  // Mesos also rewrites ranges, and numbers such as 1e3.
  const isRewritten = found.startsWith("[") || (!Number.isNaN(Number(found)) && String(Number(found)) !== found);
  return isUnresolved(found) || isRewritten || literalTest(constraint)(found);
}

/** The same as a fast test, for many values that are plain text. */
export function literalTest({ _operator, _value = "" }: Constraint): (found: string) => boolean {
  const wanted = String(_value);
  if (isUnresolved(wanted)) {
    return () => true;
  }
  const expression = _operator.endsWith("LIKE") ? compile(wanted) : undefined;
  const asAttribute = attributeText(wanted);
  switch (_operator) {
    case "LIKE":
      return (found) => expression?.test(found) !== false;
    case "UNLIKE":
      return (found) => expression?.test(found) !== true;
    case "CLUSTER":
      return (found) => wanted === "" || wanted === found;
    case "IS":
      return (found) => wanted === found || asAttribute === found;
    default:
      return () => true;
  }
}
