import { ConfigurationError } from "../../core/errors";
import { isPlainObject } from "../../core/plain-object";
import { suggest } from "../../core/suggest";
import { jsonText } from "../../machine/files/reference-escapes";
import { isUnresolved } from "../../machine/unresolved";
import { ValueType } from "../../settings/check-value";
import { SettableFlag } from "./flag-catalogue";
import { FLAG_JSON_TYPES, JsonType, Message } from "./flag-json-types";

const LIST: ValueType = { description: "a list", example: "[]", accepts: Array.isArray };
const OBJECT: ValueType = { description: "an object with plain values", example: "{}", accepts: isPlainObject };
/** JSON.stringify would drop or change other values. */
const PLAIN: ValueType = {
  description: "text, a number, true, false, a list, or an object",
  example: "text",
  accepts: (value) => typeof value === "string" || typeof value === "boolean" || Number.isFinite(value),
};

/** The value of a JSON flag as text on one line. Throws an error if Mesos would read something else. */
export function checkJson(path: string, { name, property }: SettableFlag, value: unknown): string {
  checkForm(path, `flags.${property}`, OBJECT, value);
  checkShape(path, `flags.${property}`, FLAG_JSON_TYPES[name] ?? "any", value);
  return jsonText(value);
}

function checkForm(path: string, name: string, type: ValueType, value: unknown): void {
  if (!type.accepts(value)) {
    const fix = `use a value such as ${type.example}`;
    throw new ConfigurationError(path, { what: `${name} must be ${type.description}`, got: value, fix });
  }
}

function checkShape(path: string, name: string, type: JsonType, value: unknown): void {
  if (type === "any") {
    checkShape(path, name, Array.isArray(value) ? { list: type } : isPlainObject(value) ? { map: type } : PLAIN, value);
  } else if ("accepts" in type) {
    checkForm(path, name, type, isUnresolved(value) ? type.example : value);
  } else if ("list" in type) {
    checkForm(path, name, LIST, value);
    (value as unknown[]).forEach((item, i) => checkShape(path, `${name}[${i}]`, type.list, item));
  } else {
    checkForm(path, name, OBJECT, value);
    const fields = Object.entries(value as object).filter(([, inner]) => inner !== undefined);
    const typeOf = "map" in type ? () => type.map : checkFields(path, name, type, Object.fromEntries(fields));
    fields.forEach(([field, inner]) => checkShape(path, `${name}.${field}`, typeOf(field), inner));
  }
}

/** Checks the names of the fields of a message, and returns how to find their types. */
function checkFields(
  path: string,
  name: string,
  { required = {}, optional }: Message,
  value: object,
): (field: string) => JsonType {
  const types: Readonly<Record<string, JsonType>> = { ...required, ...optional };
  const unknown = Object.keys(value).find((field) => !Object.hasOwn(types, field));
  if (unknown !== undefined) {
    const nearest = suggest(unknown, Object.keys(types));
    throw new ConfigurationError(path, {
      what: `${name} has an unknown field, which Mesos would silently drop`,
      got: unknown,
      fix: nearest === undefined ? "remove it" : `did you mean ${nearest}?`,
    });
  }
  const missing = Object.keys(required).find((field) => !Object.hasOwn(value, field));
  if (missing !== undefined) {
    throw new ConfigurationError(path, { what: `${name} requires the field ${missing}`, fix: "add it" });
  }
  return (field) => types[field];
}
