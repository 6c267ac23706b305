import { Construct, IConstruct } from "constructs";
import { ConfigurationError } from "./errors";
import { useOriginsOf } from "./file-origins";
import { isPlainObject } from "./plain-object";
import PROPERTIES from "./properties.json";
import { isReference, isScalarReference, mapItems, mapValues, typedReference, untypedValue } from "./reference-types";
import { suggest } from "./suggest";
import { escapeTags } from "./tags";
import { WarningDetails } from "./warning-ids";
import { warn } from "./warnings";

type PropertyTypes = Readonly<Record<string, string>>;

/**
 * The types of an interface's properties, or of the parameters of `Class.method`, with a question mark after optional names. An interface of
 * constructs has a list of its members, and an enum has the word `enum`.
 */
const INTERFACES: Readonly<Record<string, PropertyTypes | readonly string[] | string | undefined>> = PROPERTIES;

/** The context key that makes unknown properties an error. */
const STRICT = "mesos-constructs:strictProperties";

type Methods = Record<string, (...values: unknown[]) => unknown>;
type Class = (new () => object) & Methods & { readonly prototype: Methods };

let exported: Readonly<Record<string, Class | undefined>> = {};

/** Values such as `MachineAccess.ssh()` have no construct yet. The construct that gets the value reports its unknown properties. */
const UNKNOWN_IN = new WeakMap<object, readonly WarningDetails[]>();

/**
 * Finds misspelled and missing properties and wrong types, for programs that no compiler checks: plain JavaScript, and TypeScript that runs without a
 * type check. All users' values pass here, so this also prepares their references, lazy text, and tags.
 *
 * @param type name of the exported interface
 * @returns the properties without those that are `undefined` or `null`, at any depth
 */
export function checkProperties<T extends object>(construct: IConstruct, type: string, properties: T | undefined): T {
  useOriginsOf(construct);
  const checker = new Checker(construct.node.path);
  const checked = checker.check("", type, properties ?? ({} as T));
  report(construct, checker.unknown);
  return checked;
}

/** Makes all public methods of the library's classes check their arguments, as constructors do with `checkProperties()`. */
export function checkArgumentsOf(library: object): void {
  exported = library as typeof exported;
  for (const key of Object.keys(INTERFACES).filter((name) => name.includes("."))) {
    const [owner, name] = key.split(".");
    const methods = [exported[owner], exported[owner]?.prototype].find((each) => each?.[name] !== undefined) ?? {};
    const method = methods[name];
    const parameters = Object.keys(INTERFACES[key] as PropertyTypes).map((parameter) => parameter.replace("?", ""));
    methods[name] = function (this: unknown, ...given) {
      [given[0], this].filter(Construct.isConstruct).forEach(useOriginsOf);
      // Constraints have always accepted numbers for the values of attributes.
      const isText = (index: number) => owner.endsWith("Constraint") && ["value", "expression"].includes(parameters[index]);
      const values = given.map((value, index) =>
        typeof value === "number" && isText(index) ? String(value) : (value ?? undefined),
      );
      const named = Object.fromEntries(
        parameters.map((parameter, index) => [parameter, parameter.startsWith("...") ? values.slice(index) : values[index]]),
      );
      const checker = new Checker(`${key}()`);
      const checked = checker.check("", key, named);
      const { unknown } = checker;
      const result = method.apply(
        this,
        parameters.flatMap((parameter) => (parameter.startsWith("...") ? checked[parameter] : [checked[parameter]])),
      );
      const construct = [result, values[0]].find(Construct.isConstruct);
      if (construct !== undefined) {
        report(construct, unknown);
      } else if (unknown.length > 0 && result instanceof Object) {
        UNKNOWN_IN.set(
          result,
          unknown.map(({ id, what, fix }) => ({ id, what: `in ${key}(), ${what}`, fix })),
        );
      }
      return result;
    };
  }
}

/** By default, an unknown property is no error, because several constructs can share an object with options. */
function report(construct: IConstruct, unknown: readonly WarningDetails[]): void {
  if (unknown.length > 0 && String(construct.node.tryGetContext(STRICT)) === "true") {
    throw new ConfigurationError(construct.node.path, unknown[0]);
  }
  unknown.forEach(({ id, what, fix }) => warn(construct, id, `${what}; ${fix}`));
}

class Checker {
  /** A message for each unknown property. */
  public readonly unknown: WarningDetails[] = [];

  public constructor(private readonly path: string) {}

  /** Throws an error for a missing property or a wrong type. Returns the prepared properties. */
  public check<T extends object>(prefix: string, type: string, properties: T): T {
    const types = INTERFACES[type] as PropertyTypes;
    const values = properties as Readonly<Record<string, unknown>>;
    this.checkNames(prefix, types, values);
    const changed: Record<string, unknown> = {};
    for (const [key, expected] of Object.entries(types)) {
      const name = key.replace("?", "");
      const value = this.checkType(`${prefix}${name.replace("...", "")}`, expected, values[name] ?? undefined);
      if (!Object.is(value, values[name])) {
        changed[name] = value;
      }
    }
    if (isPlainObject(values)) {
      const checked = mapValues(properties, (name, value) => (name in changed ? changed[name] : (value ?? undefined)));
      const kept = KEEPS_UNDEFINED[type];
      return kept !== undefined && kept in values ? { [kept]: undefined, ...checked } : checked;
    }
    // A copy of a class instance would lack its getters.
    const all = Object.keys(types).map((key) => key.replace("?", ""));
    return Object.keys(changed).length === 0
      ? properties
      : mapValues(
          { ...properties, ...Object.fromEntries(all.map((name) => [name, values[name]])), ...changed },
          (_, value) => value,
        );
  }

  private checkNames(prefix: string, types: PropertyTypes, values: Readonly<Record<string, unknown>>): void {
    const isSet = (name: string) => values[name] !== undefined && values[name] !== null;
    const known = Object.keys(types).map((key) => key.replace("?", ""));
    const unset = known.filter((name) => !isSet(name));
    const missing = unset.filter((name) => name in types);
    // Class instances can have more properties.
    const unknown = isPlainObject(values) ? Object.keys(values).filter((name) => isSet(name) && !known.includes(name)) : [];
    for (const name of unknown) {
      const meant = unset.find((each) => each.toLowerCase() === name.toLowerCase()) ?? suggest(name, missing);
      if (meant !== undefined) {
        throw new ConfigurationError(this.path, { what: `there is no property ${prefix}${name}`, fix: `use ${prefix}${meant}` });
      }
      const similar =
        unset.find((each) => each === SYNONYMS[name]) ?? suggest(name, unset) ?? unset.find((each) => each.startsWith(name));
      const fix = similar === undefined ? "remove it" : `did you mean ${prefix}${similar}?`;
      this.unknown.push({ id: "unknown-property", what: `the property ${prefix}${name} does not exist and has no effect`, fix });
    }
    if (missing.length > 0) {
      throw new ConfigurationError(this.path, { what: `${prefix}${missing[0]} is required`, fix: example(types[missing[0]]) });
    }
  }

  /** Finds objects in template strings, such as a `Secret`. */
  private checkText(name: string, value: unknown): void {
    if (typeof value === "string" && value.includes("[object Object]")) {
      this.unknown.push({
        id: "object-in-text",
        what: `${name} contains [object Object], because an object was put into text`,
        fix: "remove it; a Secret works only as the whole value of a property for secrets, such as secretEnv",
      });
    }
  }

  private checkType(name: string, type: string, value: unknown): unknown {
    if (value === undefined || value === null) {
      return value;
    }
    this.checkText(name, value);
    if (isAnything(type)) {
      return untypedValue(this.path, name, value);
    }
    // A whole list or map is never valid in place of text or a number.
    if (PRIMITIVES.includes(type) ? isScalarReference(value) : isReference(value)) {
      return typedReference(this.path, name, type, value);
    }
    const item = /^(.*)\[\]$/.exec(type)?.[1];
    const entry = /^\{(.*)\}$/.exec(type)?.[1];
    const isObject = typeof value === "object" && !Array.isArray(value);
    const isValid =
      item !== undefined
        ? Array.isArray(value)
        : PRIMITIVES.includes(type)
          ? typeof value === type
          : isObject && isInstance(value, type);
    if (!isValid) {
      // Where an object belongs, somebody can have written a password.
      const isShown = SHOWN.includes(type.replace("[]", "")) ? !isPlainObject(value) : Construct.isConstruct(value);
      const got = isShown && typeof value !== "function" ? value : undefined;
      const fix = /\.mode$/.test(name) && type === "string" ? 'use octal digits in quotes, such as "0640"' : example(type);
      throw new ConfigurationError(this.path, { what: `${name} must be ${noun(type)}`, got, fix });
    }
    if (item !== undefined) {
      return mapItems(value as unknown[], (each, index) => {
        if (each === undefined || each === null) {
          throw new ConfigurationError(this.path, {
            what: `${name}[${index}] must be ${noun(item)}, not ${each}`,
            fix: "remove it from the list",
          });
        }
        return this.checkType(`${name}[${index}]`, item, each);
      });
    }
    if (entry !== undefined) {
      // Terraform converts numbers in maps of text, such as tags.
      Object.entries(value).forEach(([key, each]) => entry === "string" && this.checkText(`${name}.${key}`, each));
      const map = mapValues(value as object, (key, each) =>
        PRIMITIVES.includes(entry) && !isScalarReference(each) ? each : this.checkType(`${name}.${key}`, entry, each),
      );
      return /(^|\.)tags$/.test(name) ? escapeTags(map) : map;
    }
    if (isPlainObject(INTERFACES[type])) {
      return this.check(`${name}.`, type, value as object);
    }
    this.unknown.push(...(UNKNOWN_IN.get(value) ?? []));
    // Constructs pass values on to their children.
    UNKNOWN_IN.delete(value);
    return isPlainObject(value) && INTERFACES[type] === undefined ? untypedValue(this.path, name, value) : value;
  }
}

/** Whether an object is of a class, or has the members of an interface of constructs. Other types accept every object. */
function isInstance(value: object, type: string): boolean {
  const [members, expected] = [INTERFACES[type], exported[type]];
  if (type === "Construct" || type === "TerraformStack") {
    return Construct.isConstruct(value);
  }
  return Array.isArray(members)
    ? members.every((name) => name in value)
    : typeof expected !== "function" || value instanceof expected;
}

/** The properties whose owners reject an explicit `undefined`, because their default would disrupt a running cluster. */
const KEEPS_UNDEFINED: Readonly<Record<string, string | undefined>> = { ClosedClusterOptions: "step" };

/** Names that other tools have for our properties. */
const SYNONYMS: Readonly<Record<string, string>> = {
  count: "size",
  memory: "mem",
  command: "cmd",
  ami: "image",
  spot: "capacity",
};

const PRIMITIVES = ["string", "number", "boolean"];
const SHOWN = [...PRIMITIVES, "Duration", "Size"];

function isAnything(type: string): boolean {
  return type === "any" || INTERFACES[type] === "enum";
}

/** A type in words. */
function noun(type: string): string {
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

function example(type: string): string {
  if (type.endsWith("[]")) {
    return "use a list, such as [value]";
  }
  const members = INTERFACES[type];
  if (isPlainObject(members)) {
    const names = Object.keys(members);
    const required = names.filter((name) => !name.endsWith("?")).join(", ");
    return `use an object with ${required || `properties such as ${names.slice(0, 3).join(", ").replaceAll("?", "")}`}`;
  }
  if (type.startsWith("{")) {
    return 'use an object, such as { name: "value" }';
  }
  return `use ${EXAMPLES[type] ?? (factories(type).join(" or ") || classNoun(type))}`;
}

/** The first static methods that result in values of a type. */
function factories(type: string): string[] {
  const owner = (exported[type] ?? {}) as Methods;
  const names = Object.getOwnPropertyNames(owner).filter((name) => !/^(_|(length|name|prototype)$)/.test(name));
  return names.slice(0, 3).map((name) => `${type}.${name}${typeof owner[name] === "function" ? "()" : ""}`);
}

/** The class that users create for a type. JavaScript has no interfaces. */
function classNoun(type: string): string {
  const name = /^I(Named)?Nodes$/.test(type) ? "NodeGroup" : type.replace(/^I(?=[A-Z][a-z])/, "");
  return `${/^[AEIO]/.test(name) ? "an" : "a"} ${name}`;
}
