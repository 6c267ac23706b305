import { Construct, IConstruct } from "constructs";
import { checkAll, ConfigurationError, ErrorDetails, throwAll } from "../core/errors";
import { useOriginsOf } from "../core/file-origins";
import { markAsLibraryConstruct } from "../core/lasting-path";
import { isPlainObject } from "../core/plain-object";
import { suggest } from "../core/suggest";
import { escapeTags } from "../terraform/tags";
import { checkPackages } from "./check-packages";
import { Place } from "./misplaced-properties";
import { howToSet } from "./property-examples";
import { exported, INTERFACES, isInstance, Methods, noun, PRIMITIVES, PropertyTypes } from "./property-types";
import { isReference, isScalarReference, mapItems, mapValues, typedReference, untypedValue } from "./reference-types";
import { valueFromSecondCopy } from "./second-copy";
import { equivalentOf, fixForUnknown } from "./unknown-properties";
import { checkAttribute } from "./wrong-attributes";

/** Its methods create parts, so their errors can name the part. */
const COMPOSITE = "MesosCluster";

/**
 * Finds misspelled and missing properties and wrong types, for programs that no compiler checks: plain JavaScript, and TypeScript that runs without a
 * type check. All users' values pass here, so this also prepares their references, lazy text, and tags.
 *
 * @param type name of the exported interface
 * @param checkSettings checks flags and options, so that the same error lists them. It gets the properties without the values of a wrong type,
 * so even a required property can be missing
 * @returns the properties without those that are `undefined` or `null`, at any depth
 */
export function checkProperties<T extends object>(
  construct: IConstruct,
  type: string,
  properties: T | undefined,
  checkSettings?: (path: string, properties: Partial<T>) => void,
): T {
  checkPackages(construct);
  markAsLibraryConstruct(construct);
  useOriginsOf(construct);
  const checker = new Checker(construct.node.path);
  const checked = checker.check("", type, properties ?? ({} as T));
  checkAll(
    () => throwAll(checker.errors),
    () => checkSettings?.(construct.node.path, checked),
  );
  return checked;
}

/** Makes all public methods of the library's classes check their arguments, as constructors do with `checkProperties()`. */
export function checkArgumentsOf(library: object): void {
  Object.assign(exported, library);
  for (const key of Object.keys(INTERFACES).filter((name) => name.includes("."))) {
    const [owner, name] = key.split(".");
    const methods = [exported[owner], exported[owner]?.prototype].find((each) => each?.[name] !== undefined) ?? {};
    checkArgumentsOfMethod(methods, owner, name);
  }
}

/** Makes a method check its arguments against those of a public class. An internal class can have the same method. */
export function checkArgumentsOfMethod(holder: object, owner: string, name: string): void {
  const key = `${owner}.${name}`;
  const methods = holder as Methods;
  const method = methods[name];
  const parameters = Object.keys(INTERFACES[key] as PropertyTypes).map((parameter) => parameter.replace("?", ""));
  methods[name] = function (this: unknown, ...given) {
    [given[0], this].filter(Construct.isConstruct).forEach(useOriginsOf);
    // Constraints accept numbers for the values of attributes.
    const isText = (index: number) => owner.endsWith("Constraint") && ["value", "expression"].includes(parameters[index]);
    const values = given.map((value, index) =>
      typeof value === "number" && isText(index) ? String(value) : (value ?? undefined),
    );
    const named = Object.fromEntries(
      parameters.map((parameter, index) => [parameter, parameter.startsWith("...") ? values.slice(index) : values[index]]),
    );

    const parent = owner === COMPOSITE && Construct.isConstruct(this) ? this : undefined;
    const path = parent !== undefined && typeof values[0] === "string" ? `${parent.node.path}/${values[0]}` : `${key}()`;
    const checker = new Checker(path);
    const checked = checker.check("", key, named);
    throwAll(checker.errors);

    const result = method.apply(
      this,
      parameters.flatMap((each) => (each.startsWith("...") ? checked[each] : [checked[each]])),
    );

    // An object such as a `TaskRole` belongs to the construct in its `_scope`.
    const construct = [result, values[0], this, (this as { _scope?: unknown } | undefined)?._scope].find(Construct.isConstruct);
    if (construct !== undefined) {
      checkPackages(construct);
    }
    return result;
  };
}

class Checker {
  /** An error for each unknown or missing property, and each wrong type. */
  public readonly errors: ConfigurationError[] = [];

  /** The objects around the current value, with the nearest first. */
  private readonly enclosing: Place[] = [];

  public constructor(private readonly path: string) {}

  /** Returns the prepared properties, which are valid only if there are no `errors`. */
  public check<T extends object>(prefix: string, type: string, properties: T): T {
    const types = INTERFACES[type] as PropertyTypes;
    const values = properties as Readonly<Record<string, unknown>>;
    this.checkNames(prefix, type, values);
    const changed: Record<string, unknown> = {};

    this.enclosing.unshift({ prefix, type });
    for (const [key, expected] of Object.entries(types)) {
      const name = key.replace("?", "");
      const value = this.checkType(`${prefix}${name.replace("...", "")}`, expected, values[name] ?? undefined, `${type}.${name}`);
      if (!Object.is(value, values[name])) {
        changed[name] = value;
      }
    }
    this.enclosing.shift();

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

  private checkNames(prefix: string, type: string, values: Readonly<Record<string, unknown>>): void {
    const types = INTERFACES[type] as PropertyTypes;
    const isSet = (name: string) => values[name] !== undefined && values[name] !== null;
    const known = Object.keys(types).map((key) => key.replace("?", ""));
    const unset = known.filter((name) => !isSet(name));
    const missing = unset.filter((name) => name in types);
    // Class instances can have more properties.
    const unknown = isPlainObject(values) ? Object.keys(values).filter((name) => isSet(name) && !known.includes(name)) : [];
    const misspelled: string[] = [];
    for (const name of unknown) {
      const meant =
        unset.find((each) => each.toLowerCase() === name.toLowerCase()) ??
        missing.find((each) => each === equivalentOf(type, name)?.path) ??
        suggest(name, missing);
      if (meant !== undefined) {
        this.refuse({ what: `there is no property ${prefix}${name}`, fix: `use ${prefix}${meant}` });
        misspelled.push(meant);
        continue;
      }
      const fix = fixForUnknown(prefix, type, name, unset, this.enclosing);
      this.refuse({ what: `the property ${prefix}${name} does not exist and has no effect`, fix });
    }
    // An instance of the wrong class is one mistake.
    missing
      .slice(0, isPlainObject(values) ? undefined : 1)
      .filter((name) => !misspelled.includes(name))
      .forEach((name) => this.refuse({ what: `${prefix}${name} is required`, fix: howToSet(`${type}.${name}`, types[name]) }));
  }

  private refuse(details: ErrorDetails): void {
    this.errors.push(new ConfigurationError(this.path, details));
  }

  /** Finds objects in template strings, such as a `Secret`. */
  private checkText(name: string, value: unknown): void {
    if (typeof value === "string" && value.includes("[object Object]")) {
      this.refuse({
        what: `${name} contains [object Object], because an object was put into text`,
        fix: "remove it; a Secret works only as the whole value of a property for secrets, such as secretEnv",
      });
    }
  }

  /** @param declaration the interface and the property, such as `NodeGroupProps.size` */
  private checkType(name: string, type: string, value: unknown, declaration: string): unknown {
    try {
      return this.prepare(name, type, value, declaration);
    } catch (error) {
      if (!(error instanceof ConfigurationError)) {
        throw error;
      }
      this.errors.push(error);
      return undefined;
    }
  }

  private prepare(name: string, type: string, value: unknown, declaration: string): unknown {
    if (value === undefined || value === null) {
      return value;
    }

    this.checkText(name, value);
    if (isAnything(type)) {
      return untypedValue(this.path, name, value);
    }
    // A whole list or map is never valid in place of text or a number.
    if (PRIMITIVES.includes(type) ? isScalarReference(value) : isReference(value)) {
      checkAttribute(this.path, name, declaration, value);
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
      const fix = howToSet(declaration, type, value);
      throw new ConfigurationError(
        this.path,
        valueFromSecondCopy(name, value) ?? { what: `${name} must be ${noun(type)}`, got, fix },
      );
    }

    if (item !== undefined) {
      return mapItems(value as unknown[], (each, index) => {
        if (each === undefined || each === null) {
          this.refuse({ what: `${name}[${index}] must be ${noun(item)}, not ${each}`, fix: "remove it from the list" });
        }
        return this.checkType(`${name}[${index}]`, item, each, declaration);
      });
    }

    if (entry !== undefined) {
      // Terraform converts numbers in maps of text, such as tags.
      Object.entries(value).forEach(([key, each]) => entry === "string" && this.checkText(`${name}.${key}`, each));
      const map = mapValues(value as object, (key, each) =>
        PRIMITIVES.includes(entry) && !isScalarReference(each)
          ? each
          : this.checkType(`${name}.${key}`, entry, each, declaration),
      );
      return /(^|\.)tags$/.test(name) ? escapeTags(map) : map;
    }

    if (isPlainObject(INTERFACES[type])) {
      return this.check(`${name}.`, type, value as object);
    }
    return isPlainObject(value) && INTERFACES[type] === undefined ? untypedValue(this.path, name, value) : value;
  }
}

/** The properties whose owners reject an explicit `undefined`, because their default would disrupt a running cluster. */
const KEEPS_UNDEFINED: Readonly<Record<string, string | undefined>> = { ClosedClusterOptions: "step" };

const SHOWN = [...PRIMITIVES, "Duration", "Size"];

function isAnything(type: string): boolean {
  return type === "any" || INTERFACES[type] === "enum";
}
