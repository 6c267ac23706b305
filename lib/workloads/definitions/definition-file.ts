import { Construct } from "constructs";
import { rewordFindings } from "../../core/check-later";
import { ConfigurationError, problemsOf } from "../../core/errors";
import { addOrigin } from "../../core/file-origins";
import { isPlainObject } from "../../core/plain-object";
import { Warning, WarningId } from "../../core/warning-ids";
import { warn } from "../../core/warnings";
import { checkUnique } from "../../settings/check-value";
import { DefinitionCatalogue, Json, JsonObject } from "./definition-catalogue";
import { loadAll } from "./invalid-definitions";
import { inJsonWords, JsonFormat } from "./json-words";
import { unknownFieldAdvice } from "./unknown-fields";

/** JSON of a user's file. `DefinitionFile.tidy()` checks its types against the catalogue. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any
export type FileJson = Record<string, any>;

type Place = ReadonlyArray<string | number>;

/** A field that no catalogue has. */
export interface UnknownField {
  readonly place: Place;
  readonly value: Json;
}

/** A user's file with definitions for a framework. Errors show no values, because files can contain secrets. */
export class DefinitionFile {
  /** Messages about fields that are unknown or have no effect. */
  private readonly warnings: Warning[] = [];

  /** @param name of the file, or of the property with the JSON */
  public constructor(
    private readonly path: string,
    private readonly name: string,
    private readonly format: JsonFormat = "application",
  ) {}

  public error(what: string, fix: string): ConfigurationError {
    return new ConfigurationError(this.path, { file: this.name, what, fix });
  }

  public warn(text: string, id: WarningId = "unused-file-setting"): void {
    this.warnings.push({ id, text: `${this.name}: ${text}` });
  }

  /** Creates the construct of the definition, with errors and warnings that name the file. */
  public create<T extends Construct>(construct: () => T): T {
    const created = this.reportTo(this.check(construct));
    // Placement is checked at the end of the synthesis.
    addOrigin(created, { where: this.name, mentions: /^/ });
    return created;
  }

  /** Runs checks whose errors describe properties. Adds the file to them, and converts their examples to JSON. */
  public check<T>(checks: () => T): T {
    try {
      return checks();
    } catch (error) {
      if (!(error instanceof ConfigurationError)) {
        throw error;
      }
      const [first, ...further] = problemsOf(error).map((problem) => this.inWordsOfJson(problem));
      throw new ConfigurationError(this.path, first.details, further);
    }
  }

  private inWordsOfJson({ details }: ConfigurationError): ConfigurationError {
    const { file = this.name, what, fix } = inJsonWords(details, this.format);
    // A pod's errors already name its property `definition`.
    const inner = file === this.name ? what : `${file}: ${what}`;
    return new ConfigurationError(this.path, { ...details, file: this.name, what: inner, fix, inJson: undefined });
  }

  /** Adds the warnings to the construct that the definition became, and makes its late checks describe JSON. */
  public reportTo<T extends Construct>(construct: T): T {
    this.warnings.forEach(({ id, text }) => warn(construct, id, text));
    rewordFindings(construct, (details) => inJsonWords(details, this.format));
    return construct;
  }

  /** Returns the known fields of a definition with the catalogue's spelling and types, without those that are `null`. */
  public tidy(catalogue: DefinitionCatalogue, definition: unknown): { json: FileJson; unknown: UnknownField[] } {
    const unknown: UnknownField[] = [];
    const visit = (field: string, place: Place, value: unknown): unknown => {
      if (catalogue.namesIn(`${field}[]`).length > 0) {
        return (this.typed(place, "array", value) as unknown[]).map((item, index) =>
          visit(`${field}[]`, [...place, index], item),
        );
      }
      const [row, names] = [catalogue.row(field), catalogue.namesIn(field)];
      // `unreachableStrategy` is an object or a word.
      if (names.length === 0 || (row?.type === "string" && !isPlainObject(value))) {
        return this.typed(place, row?.type, value);
      }
      const known: FileJson = {};
      for (const [key, item] of Object.entries(this.typed(place, "object", value) as JsonObject).filter(
        ([, each]) => each !== null && each !== undefined,
      )) {
        const name = names.find((each) => each.toLowerCase() === key.toLowerCase());
        if (name === undefined) {
          const advice = unknownFieldAdvice(catalogue, this.format, field, key);
          unknown.push({ place: [...place, key], value: item });
          this.warn(`the field ${show([...place, key])} is unknown and sent unchanged; ${advice}`, "unknown-file-field");
        } else if (name in known) {
          throw this.error(`${show([...place, name])} occurs in two spellings`, "remove one of them");
        } else {
          known[name] = visit(field === "" ? name : `${field}.${name}`, [...place, name], item);
        }
      }
      return known;
    };
    return { json: visit("", [], definition) as FileJson, unknown };
  }

  /** Converts numbers and booleans that are written as text, and the other way round. A type such as `RO|RW` lists choices. */
  private typed(place: Place, type = "any", value: unknown): unknown {
    const expect = (isValid: boolean, noun: string) => {
      if (!isValid) {
        throw this.error(`${show(place) || "a definition"} must be ${noun}`, "correct its value");
      }
      return value;
    };

    const word = typeof value === "object" ? "" : String(value).trim().toLowerCase();
    const items = (item: string) =>
      (expect(Array.isArray(value), "a list") as unknown[]).map((each, index) => this.typed([...place, index], item, each));

    if (type.endsWith("[]")) {
      return items(type.slice(0, -2));
    }
    if (type.includes("|")) {
      const choice = type.split("|").find((each) => each.toLowerCase() === word);
      expect(choice !== undefined, type.replaceAll("|", " or "));
      return choice;
    }

    switch (type) {
      case "any":
        return value;
      case "array":
        return items("any");
      case "list":
        return items("string");
      case "quoted":
        return expect(typeof value === "string", "text in quotes");
      case "limit":
        return word === "unlimited" ? word : this.typed(place, "double", value);
      case "object":
        return expect(isPlainObject(value), "an object");
      case "map":
        // Variables and secrets can be objects with one key: `secret` or `source`.
        return Object.fromEntries(
          Object.entries(this.typed(place, "object", value) as object).map(([key, each]) => [
            key,
            ["secret", "source"].some((name) => name in lowerCaseKeys(each))
              ? lowerCaseKeys(each)
              : this.typed([...place, key], "string", each),
          ]),
        );
      case "bool":
        expect(word === "true" || word === "false", "true or false");
        return word === "true";
      case "number":
      case "int":
      case "double":
      case "bytes":
      case "duration":
        return Number(expect(/^\d+(\.\d+)?(e[+-]?\d+)?$/.test(word), "a number without a sign or a unit"));
      default:
        return String(expect(typeof value !== "object", "text"));
    }
  }
}

/** The fields of an object by their names in lower case. Other values have none. */
export function lowerCaseKeys(value: unknown): FileJson {
  return Object.fromEntries(Object.entries(isPlainObject(value) ? value : {}).map(([key, each]) => [key.toLowerCase(), each]));
}

function show(place: Place): string {
  return place.map((part, index) => (typeof part === "number" ? `[${part}]` : index === 0 ? part : `.${part}`)).join("");
}

/** Creates the constructs of an export. Each gets its construct ID from its own ID, so that their order in the file does not matter. */
export function loadExport<T>(
  parent: Construct,
  file: string,
  definitions: readonly unknown[],
  create: (id: string, json: unknown) => T,
): T[] {
  const { path } = parent.node;
  const given = definitions.map((definition, index) => String(lowerCaseKeys(definition).id || index));
  const ids = given.map((id) => id.replace(/^\/(?=.)/, ""));
  checkUnique(path, `the IDs in ${file}`, ids);
  return loadAll(
    path,
    file,
    ids.map((id, index) => [given[index], () => create(id.replaceAll("/", "_"), definitions[index])]),
  );
}
