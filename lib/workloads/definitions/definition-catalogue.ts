import satisfies from "semver/functions/satisfies";
import { ValueType } from "../../settings/check-value";
import { integer, mebibytes, number, seconds, text } from "../../settings/value-types";

/** A value of JSON. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** An object of JSON. */
export type JsonObject = { readonly [key: string]: Json };

/** A value that is computed when its definition is serialized, at the end of the synthesis. */
export function lazyJson(toJSON: () => Json): Json {
  return { toJSON } as unknown as Json;
}

/** A field of the JSON that a framework reads: a row of a `catalogue.json`. docs/development/extending.md describes the columns. */
export interface DefinitionField {
  /** Its place, such as `healthChecks[].path`. Everything below this place is part of the value. */
  readonly field: string;
  readonly versions?: string;
  /** The value that the framework uses if the field is absent. */
  readonly default?: Json;
  /** Whether the framework chooses a value if the field is absent, and reports it. */
  readonly open?: boolean;
  readonly property?: string;
  readonly type?: string;
  /** Of a size. The default is MiB. */
  readonly unit?: string;
  readonly constraint?: {
    readonly min?: number;
    readonly max?: number;
    readonly pattern?: string;
    readonly form?: string;
    readonly example?: string;
  };
  /** The value that the library writes if the user sets none. */
  readonly written?: Json;
  /** Whether a list must have an item. */
  readonly nonEmpty?: boolean;
}

/** The fields of the JSON that a framework reads, in all of its versions. */
export class DefinitionCatalogue {
  public constructor(private readonly rows: readonly DefinitionField[]) {}

  /** Returns the first row of a field. Further rows have the defaults of some versions. */
  public row(field: string): DefinitionField | undefined {
    return this.rows.find((row) => row.field === field);
  }

  /** Returns the name by which users set a field, such as `healthChecks.interval`. */
  public propertyOf(field: string): string {
    // Properties of a job are beside those of its `run`, and `ucr.image.id` is the property `ucr.image`.
    const names = field.replace(/^run\.|\[\]/g, "").split(".");
    return [...new Set([...names.slice(0, -1), this.row(field)?.property ?? names.at(-1)])].join(".");
  }

  /** Returns the default of a field, unless it depends on the version. */
  public defaultOf(field: string): Json | undefined {
    const rows = this.rows.filter((row) => row.field === field);
    return rows.length === 1 ? rows[0].default : undefined;
  }

  /**
   * Returns this catalogue with more fields, or other types, for reading files.
   *
   * @param enums the enums that rows name as their types
   */
  public with(types: Readonly<Record<string, string>>, enums: Readonly<Record<string, object>> = {}): DefinitionCatalogue {
    const rows = this.rows.map((row) => ({ ...row, type: Object.values(enums[row.type ?? ""] ?? {}).join("|") || row.type }));
    return new DefinitionCatalogue([...Object.entries(types).map(([field, type]) => ({ field, type })), ...rows]);
  }

  /** Returns the names that an object can have, in the order of the catalogue. */
  public namesIn(place: string): string[] {
    const start = place === "" ? "" : `${place}.`;
    const below = this.rows.filter(({ field }) => field.startsWith(start));
    return [...new Set(below.map(({ field }) => field.slice(start.length).split(/[.[]/)[0]))];
  }

  /** Returns a field that the version does not support, and the versions that do. */
  public unsupported(definition: JsonObject, version: string): { readonly field: string; readonly versions: string } | undefined {
    const field = this.fieldsOf(definition, "").find((one) => !this.rows.some((row) => row.field === one && isIn(version, row)));
    return field === undefined ? undefined : { field, versions: this.row(field)?.versions ?? "" };
  }

  /** Returns the absent fields whose values the framework chooses and reports. */
  public decided(definition: JsonObject): string[] {
    const open = this.rows.filter((row) => row.open === true).map(({ field }) => field.split(/[.[]/)[0]);
    return [...new Set(open)].filter((field) => !(field in definition));
  }

  /**
   * Returns the rules that `programs/api/definitions/comparison.py` compares two definitions by: the fields that count, with their defaults. `*` stands for each
   * item of a list, `=` for a default that is a list or an object, and `~` for the range of numbers that the framework assigns in place of 0.
   *
   * @param assigned the first and the last number that the framework assigns to a field
   */
  public comparison(
    version: string,
    assigned: (field: string) => readonly [number, number] | undefined = () => undefined,
  ): JsonObject {
    const root: Record<string, Json> = {};
    for (const { field, default: value = null } of this.rows.filter((row) => isIn(version, row))) {
      const names = field.replaceAll("[]", ".*").split(".");
      const last = names.pop() ?? field;
      const node = names.reduce((above, name) => (above[name] ??= {}) as Record<string, Json>, root);
      const numbers = assigned(field);
      node[last] =
        numbers !== undefined ? { "~": numbers } : typeof value === "object" && value !== null ? { "=": value } : value;
    }
    return root;
  }

  /** Returns the fields in a value, by their names in the catalogue. */
  private fieldsOf(value: Json, place: string): string[] {
    if (this.row(place) !== undefined) {
      return [place];
    }
    if (Array.isArray(value)) {
      return value.flatMap((item) => this.fieldsOf(item, `${place}[]`));
    }
    const items = Object.entries(value as JsonObject);
    return items.flatMap(([name, item]) => this.fieldsOf(item, place === "" ? name : `${place}.${name}`));
  }
}

function isIn(version: string, { versions = "*" }: DefinitionField): boolean {
  return satisfies(version, versions);
}

/** Returns the values that a field accepts. Types without a rule accept every value of their TypeScript type. */
export function valueTypeOf({ type, constraint = {} }: DefinitionField): ValueType | undefined {
  const { min, max, pattern, form = "", example = "" } = constraint;
  switch (type) {
    case "bytes":
      return mebibytes(min);
    case "double":
      return number({ min, max });
    case "duration":
      return seconds(min, max);
    case "int":
      return integer({ min, max });
    case "string":
      return pattern === undefined ? undefined : text(new RegExp(pattern), form, example);
    default:
      return undefined;
  }
}
