import satisfies from "semver/functions/satisfies";
import { Duration } from "../../core/duration";
import { ConfigurationError, mapChecked, throwAll } from "../../core/errors";
import { Size } from "../../core/size";
import { Secret } from "../../machine/secrets/secret";
import { checkUnique, checkValue, ValueType } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";
import { DefinitionCatalogue, JsonObject, valueTypeOf } from "./definition-catalogue";
import { KEEP_VALUE } from "./kept-values";

/** The framework that reads a definition. */
export interface DefinitionReader {
  readonly name: string;
  readonly version: string;
  readonly catalogue: DefinitionCatalogue;
}

/** Marathon reads whole numbers with 32 bits. */
const MAX_NUMBER = 2 ** 31 - 1;

type Texts = Readonly<Record<string, string>>;

interface Variables {
  readonly env?: Texts;
  readonly envSecrets?: Texts;
  readonly secrets?: Texts;
  readonly secretEnv?: Readonly<Record<string, Secret>>;
}

const VARIABLE = literal(text(/^[\w.-]+$/, "letters, digits, and . _ -", "DB_PASSWORD"));

/** Checks the properties of an application or a job, and writes its JSON. */
export class DefinitionWriter {
  /** @param subject such as `the application /web` */
  public constructor(
    private readonly path: string,
    private readonly subject: string,
    private readonly reader: DefinitionReader,
  ) {}

  /**
   * Writes an object with the fields that the catalogue lists, in its order. Objects and lists inside are written in the same way.
   *
   * @param place place of the object in the catalogue, such as `healthChecks[]`
   * @param properties values by property
   * @param own fields with finished values, which need more than a row of the catalogue
   */
  public write(place: string, properties: object, own: Readonly<Record<string, unknown>> = {}): JsonObject {
    const values = properties as Readonly<Record<string, unknown>>;
    const fields = mapChecked(this.reader.catalogue.namesIn(place), (name) => {
      const field = place === "" ? name : `${place}.${name}`;
      return [name, name in own ? own[name] : this.valueOf(field, name, values)] as const;
    });
    return omitUndefined(Object.fromEntries(fields));
  }

  private valueOf(field: string, name: string, values: Readonly<Record<string, unknown>>): unknown {
    const row = this.reader.catalogue.row(field);
    if (row === undefined) {
      const inner = values[name];
      return Array.isArray(inner)
        ? inner.map((item: object) => this.write(`${field}[]`, item))
        : inner && this.write(field, inner);
    }
    const { property = "", type, written } = row;
    const value = values[property];
    const label = this.reader.catalogue.propertyOf(field);
    if (type === "map") {
      return this.texts(label, value as Texts);
    }
    if (row.nonEmpty === true && Array.isArray(value) && value.length === 0) {
      throw this.error(label, "must not be empty", "add an item, or remove it");
    }
    const valueType = valueTypeOf(row);
    const json = valueType === undefined || value === KEEP_VALUE ? value : this.value(label, value, valueType);
    if (typeof json === "number" && json > MAX_NUMBER && this.reader.name === "Marathon") {
      throw this.error(label, `must be at most ${MAX_NUMBER} in the JSON`, "use a smaller value", json);
    }
    return json ?? written;
  }

  /** Checks a value, and returns it as it stands in JSON: durations in seconds, sizes in MiB. */
  public value(property: string, value: unknown, type: ValueType): unknown {
    // Terraform can insert references into the texts of the JSON only.
    const accepted = typeof value === "number" ? literal(type) : type;
    checkValue(this.path, { [`${property} of ${this.subject}`]: value }, accepted);
    return value instanceof Duration ? value.toSeconds() : value instanceof Size ? value.toMebibytes() : value;
  }

  /** Throws an error if a value occurs twice. */
  public checkUnique(property: string, values: readonly unknown[]): void {
    checkUnique(this.path, `${property} of ${this.subject}`, values);
  }

  /** Checks a map of texts. Returns `undefined` for an empty one. */
  public texts(property: string, map: Texts = {}): Texts | undefined {
    checkTexts(this.path, this.subject, property, map);
    return Object.keys(map).length === 0 ? undefined : map;
  }

  /** Returns the environment variables. Those in `envSecrets` refer to a name in `secrets`. */
  public environment({ env, envSecrets = {}, secrets = {}, secretEnv }: Variables): unknown {
    const plain = this.texts("env", env);
    for (const [variable, secret] of Object.entries(this.texts("envSecrets", envSecrets) ?? {})) {
      if (!(secret in secrets)) {
        throw this.error("envSecrets", "must use the names in secrets", "add this name to secrets", secret);
      }
      if (plain !== undefined && variable in plain) {
        throw this.error("env and envSecrets", `both set the variable ${variable}`, "remove one of them");
      }
    }
    const all = {
      ...plain,
      ...mapValues(envSecrets, (secret) => ({ secret })),
      ...this.secretVariables(secretEnv, { env, envSecrets }),
    };
    return Object.keys(all).length === 0 ? undefined : all;
  }

  /**
   * Returns the variables of `secretEnv` with their references, which programs/api/definitions/secret_env.py replaces with values.
   *
   * @param others the other variables, by their property
   */
  public secretVariables(
    secretEnv: Variables["secretEnv"] = {},
    others: Readonly<Record<string, object | undefined>>,
  ): JsonObject {
    const entries = Object.entries(secretEnv).map(([variable, secret]) => {
      this.value("a name in secretEnv", variable, VARIABLE);
      const other = Object.keys(others).find((property) => Object.hasOwn(others[property] ?? {}, variable));
      if (other !== undefined) {
        throw this.error(`${other} and secretEnv`, `both set the variable ${variable}`, "remove one of them");
      }
      return [variable, referenceTo(secret)];
    });
    return Object.fromEntries(entries);
  }

  /** Returns `secrets` as they stand in JSON. */
  public secrets(secrets?: Texts): unknown {
    const checked = this.texts("secrets", secrets);
    this.value("the sources in secrets", Object.values(checked ?? {}), text(/./, "the name of a secret", "/db/password"));
    return checked && mapValues(checked, (source) => ({ source }));
  }

  public supports(versions: string): boolean {
    return satisfies(this.reader.version, versions);
  }

  /** Throws an error if the framework's version does not support something. */
  public checkVersion(what: string, versions: string): void {
    if (!this.supports(versions)) {
      throw this.unsupported(what, versions);
    }
  }

  /** Throws an error if the framework's version would ignore or refuse a field. */
  public checkFields(definition: JsonObject): void {
    const { version, catalogue } = this.reader;
    const unsupported = catalogue.unsupported(definition, version);
    if (unsupported !== undefined) {
      throw this.unsupported(`the field ${unsupported.field}`, unsupported.versions);
    }
  }

  private unsupported(what: string, versions: string): Error {
    const { name, version } = this.reader;
    return this.error(what, `requires ${name} ${versions}`, `remove it, or upgrade ${name}`, version);
  }

  /** Returns the error for two properties that exclude each other, such as `cmd and args`. */
  public conflict(properties: string): Error {
    return this.error(properties, "exclude each other", "remove one of them");
  }

  /** Returns an error about properties of the application or job: `<properties> of <subject> <problem>, got <value>; <fix>`. */
  public error(properties: string, problem: string, fix: string, got?: unknown): Error {
    return new ConfigurationError(this.path, { what: `${properties} of ${this.subject} ${problem}`, got, fix });
  }
}

/** The maps of an application or a job whose values must be strings. */
export interface TextMaps extends Omit<Variables, "secretEnv"> {
  readonly labels?: Texts;
}

/**
 * Lists all values of the wrong type in the maps of a definition. `checkProperties()` cannot, because other maps of text accept numbers.
 *
 * @param subject such as `the application /web`
 */
export function checkTextMaps(path: string, subject: string, { env, envSecrets, labels, secrets }: TextMaps): void {
  mapChecked(Object.entries({ env, envSecrets, labels, secrets }), ([property, map]) => checkTexts(path, subject, property, map));
}

function checkTexts(path: string, subject: string, property: string, map: Texts = {}): void {
  const wrong = Object.entries<unknown>(map).filter(([name, value]) => name === "" || typeof value !== "string");
  const errors = wrong.map(([name, value]) => {
    // Objects have no readable text, and the advice for other values would put a password into the stack.
    const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
    const forObject =
      property === "env"
        ? "move a Secret to secretEnv, or use stringValue of a variable"
        : "use stringValue of a variable; a Secret works only in secretEnv";
    return new ConfigurationError(path, {
      what: `${property} of ${subject} must have a string for each name`,
      got: `${name}: ${isObject ? "an object" : String(value)}`,
      fix: isObject ? forObject : "write the value as a string",
    });
  });
  throwAll(errors);
}

/** Plans show it, so it has the names of the methods of `Secret`. */
function referenceTo({ _reference: secret }: Secret): JsonObject {
  switch (secret.kind) {
    case "parameter":
      return { fromParameter: secret.name };
    case "secretsManager":
      return omitUndefined({ fromSecretsManager: secret.secretArn, jsonField: secret.jsonField });
    case "file":
      return omitUndefined({ fromFile: secret.path, pattern: secret.pattern });
    case "plainText":
      return { unsafePlainText: secret.text };
  }
}

function mapValues<V>(map: Texts, change: (value: string) => V): Record<string, V> {
  return Object.fromEntries(Object.entries(map).map(([name, value]) => [name, change(value)]));
}

/** Returns an object without its undefined fields. */
export function omitUndefined(fields: object): JsonObject {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
