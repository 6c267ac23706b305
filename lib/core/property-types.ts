/** The types of the public API, for checks at run time and for their errors. */
import { Construct } from "constructs";
import { isPlainObject } from "./plain-object";
import PROPERTIES from "./properties.json";

export type PropertyTypes = Readonly<Record<string, string>>;

/**
 * The types of an interface's properties, or of the parameters of `Class.method`, with a question mark after optional names. An interface of
 * constructs has a list of its members, and an enum has the word `enum`.
 */
export const INTERFACES: Readonly<Record<string, PropertyTypes | readonly string[] | string | undefined>> = PROPERTIES;

type Methods = Record<string, (...values: unknown[]) => unknown>;
type Class = (new () => object) & Methods & { readonly prototype: Methods };

/** The library's classes by name. `checkArgumentsOf()` adds them, because they import this file. */
export const exported: Record<string, Class | undefined> = {};

export const PRIMITIVES = ["string", "number", "boolean"];

/** Whether an object is of a class, or has the members of an interface of constructs. Other types accept every object. */
export function isInstance(value: object, type: string): boolean {
  const [members, expected] = [INTERFACES[type], exported[type]];
  if (type === "Construct" || type === "TerraformStack") {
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

const EXAMPLES: Readonly<Record<string, string>> = {
  string: 'text in quotes, such as "name"',
  number: "a number without quotes, such as 3",
  boolean: "true or false",
  Duration: "Duration.seconds(30), for example",
  any: "any value",
  IConnectable: "a construct with `connections`, such as a MesosAgentPool, or Connections.fromSecurityGroupId()",
  INodes: "a NodeGroup, a NodePool, ExistingHosts, or the `nodes` of a component",
  MachineAccess: "MachineAccess.ssh(), for example",
  MesosResources: 'MesosResources.parse("cpus:2;mem:2048"), for example',
  OperatingSystem: "OperatingSystem.UBUNTU_24_04, for example",
  Secret: 'Secret.fromParameter("/mesos/secret"), for example',
  TerraformProvider: "an AwsProvider",
  Size: "Size.mebibytes(512), for example",
};

/** The fix for a missing or mistyped value. */
export function example(type: string): string {
  if (type.endsWith("[]")) {
    const items = factories(type.slice(0, -"[]".length));
    return `use a list, such as [${items.join("] or [") || "value"}]`;
  }
  const members = INTERFACES[type];
  if (isPlainObject(members)) {
    const names = Object.keys(members);
    const required = names.filter((name) => !name.endsWith("?")).join(", ");
    return `use an object with ${required || `properties such as ${names.slice(0, 3).join(", ").replaceAll("?", "")}`}`;
  }
  if (type.startsWith("{")) {
    const [entry = '"value"'] = factories(type.slice(1, -1));
    return `use an object, such as { name: ${entry} }`;
  }
  return `use ${EXAMPLES[type] ?? (factories(type).join(" or ") || classNoun(type))}`;
}

/** The first static methods that result in values of a type. */
function factories(type: string): string[] {
  // Users create constructs with `new`.
  const owner = (exported[type]?.prototype instanceof Construct ? {} : (exported[type] ?? {})) as Methods;
  const names = Object.getOwnPropertyNames(owner).filter((name) => !/^(_|(length|name|prototype)$)/.test(name));
  return names.slice(0, 3).map((name) => `${type}.${name}${typeof owner[name] === "function" ? "()" : ""}`);
}

/** The class that users create for a type. JavaScript has no interfaces. */
function classNoun(type: string): string {
  const name = /^I(Named)?Nodes$/.test(type) ? "NodeGroup" : type.replace(/^I(?=[A-Z][a-z])/, "");
  return `${/^[AEIO]/.test(name) ? "an" : "a"} ${name}`;
}
