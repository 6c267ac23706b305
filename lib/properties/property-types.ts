/** The types of the public API, for checks at run time and for their errors. */
import { Construct } from "constructs";
import { isPlainObject } from "../core/plain-object";
import PROPERTIES from "./properties.json";

export type PropertyTypes = Readonly<Record<string, string>>;

/**
 * The types of an interface's properties, or of the parameters of `Class.method`, with a question mark after optional names. An interface of
 * constructs has a list of its members, and an enum has the word `enum`.
 */
export const INTERFACES: Readonly<Record<string, PropertyTypes | readonly string[] | string | undefined>> = PROPERTIES;

export type Methods = Record<string, (...values: unknown[]) => unknown>;
type Class = (new () => object) & Methods & { readonly prototype: Methods };

/** The library's classes by name. `checkArgumentsOf()` adds them, because they import this file. */
// eslint-disable-next-line no-restricted-syntax -- It is complete when the library has loaded.
export const exported: Record<string, Class | undefined> = {};

export const PRIMITIVES = ["string", "number", "boolean"];

/** Whether an object is of a class, or has the members of an interface of constructs. Other types accept every object. */
export function isInstance(value: object, type: string): boolean {
  const [members, expected] = [INTERFACES[type], exported[type]];
  if (["Construct", "IConstruct", "TerraformStack"].includes(type)) {
    return Construct.isConstruct(value);
  }
  return Array.isArray(members)
    ? members.every((name) => name in value)
    : typeof expected !== "function" || value instanceof expected;
}

/** A type in words. */
export function noun(type: string): string {
  if (type.endsWith("[]")) {
    return "a list";
  }
  if (type.startsWith("{") || isPlainObject(INTERFACES[type])) {
    return "an object";
  }
  return PRIMITIVES.includes(type) ? `a ${type}` : type === "Secret" ? "a reference to a secret" : classNoun(type);
}

/** The class that users create for a type. JavaScript has no interfaces. */
export function classNoun(type: string): string {
  const name = /^I(Named)?Nodes$/.test(type) ? "NodeGroup" : type.replace(/^I(?=[A-Z][a-z])/, "");
  return `${/^[AEIO]/.test(name) ? "an" : "a"} ${name}`;
}
