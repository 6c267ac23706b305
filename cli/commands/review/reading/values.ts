import { isDeepStrictEqual } from "node:util";
import { isPlainObject } from "../../../../lib/core/plain-object";

/** An attribute of a resource before or after the apply, with Terraform's marks. The JSON of a plan has sensitive values in plain text. */
export class Value {
  public static readonly ABSENT = new Value(undefined);

  /** The marks are `true` for the whole value, or have its shape. */
  public constructor(
    public readonly raw: unknown,
    private readonly sensitive?: unknown,
    private readonly unknown?: unknown,
    private readonly local: unknown = true,
  ) {}

  /** Whether Terraform knows it only after the apply. */
  public get isUnknown(): boolean {
    return this.unknown === true;
  }

  public get hasUnknownPart(): boolean {
    return hasMark(this.unknown);
  }

  public get exists(): boolean {
    return this.isUnknown || (this.raw !== undefined && this.raw !== null);
  }

  /** Whether it has a part that Terraform does not print. */
  public get isSensitive(): boolean {
    return hasMark(this.sensitive);
  }

  /** Whether it can contain an output of a different stack, which can be sensitive without a mark. */
  public get isForeign(): boolean {
    return this.exists && this.local !== true;
  }

  /** Whether Terraform does not even print its keys. */
  public get isOpaque(): boolean {
    return this.isUnknown || this.sensitive === true;
  }

  /** Text for decisions, which must not be printed. Empty for other types. */
  public get text(): string {
    return typeof this.raw === "string" ? this.raw : "";
  }

  /** Text that can be printed. */
  public get publicText(): string | undefined {
    return typeof this.raw === "string" && !this.isSensitive ? this.raw : undefined;
  }

  public get keys(): string[] {
    return [...new Set([this.raw, this.unknown].flatMap((each) => (isPlainObject(each) ? Object.keys(each) : [])))];
  }

  /** The items of a list or a set. */
  public get items(): Value[] {
    const length = Math.max(...[this.raw, this.unknown].map((each) => (Array.isArray(each) ? each.length : 0)));
    return Array.from({ length }, (_, index) => this.get(index));
  }

  /** @param key a name in an object, or an index in a list */
  public get(key: string | number): Value {
    const partOf = (whole: unknown): unknown => {
      if (typeof key === "number") {
        return Array.isArray(whole) ? whole[key] : undefined;
      }
      return isPlainObject(whole) && Object.hasOwn(whole, key) ? whole[key] : undefined;
    };
    const markOf = (mark: unknown) => mark === true || partOf(mark);
    return new Value(partOf(this.raw), markOf(this.sensitive), markOf(this.unknown), markOf(this.local) ?? false);
  }

  /** A different form of this value, with its marks. */
  public as(raw: unknown): Value {
    return new Value(raw, this.isSensitive, this.isUnknown, !this.isForeign);
  }

  /** The same object with new values for some of its fields. Each field keeps its marks. */
  public with(fields: Readonly<Record<string, unknown>>): Value {
    return new Value({ ...(this.raw as object), ...fields }, this.sensitive, this.unknown, this.local);
  }

  /** A value that is known after apply can differ, so it counts. */
  public differsFrom(before: Value): boolean {
    return this.hasUnknownPart || !isDeepStrictEqual(this.raw ?? null, before.raw ?? null);
  }
}

function hasMark(mark: unknown): boolean {
  return mark === true || (typeof mark === "object" && mark !== null && Object.values(mark).some(hasMark));
}

/** A value before and after the apply. */
export interface Versions {
  readonly before: Value;
  readonly after: Value;
}

export function partOf({ before, after }: Versions, key: string | number): Versions {
  return { before: before.get(key), after: after.get(key) };
}

export function keysOf({ before, after }: Versions): string[] {
  return [...new Set([...before.keys, ...after.keys])].sort();
}

export function isChanged({ before, after }: Versions): boolean {
  return after.differsFrom(before);
}

export function changedKeys(versions: Versions): string[] {
  return keysOf(versions).filter((key) => isChanged(partOf(versions, key)));
}

/** The arguments of a resource that change. Those of nested blocks have paths without indexes, such as `root_block_device.iops`. */
export function changedPaths(resource: Versions): string[] {
  const paths = keysOf(resource).flatMap((key) => {
    const argument = partOf(resource, key);
    if (!argument.after.hasUnknownPart && filled(argument.before) === filled(argument.after)) {
      return [];
    }
    const inner = blocksOf(argument).flatMap(changedPaths);
    return inner.length === 0 ? key : inner.map((path) => `${key}.${path}`);
  });
  return [...new Set(paths)];
}

/** Providers switch between empty and absent values. */
function filled({ raw }: Value): string | undefined {
  const isEmpty = (value: unknown) => value === "" || (typeof value === "object" && Object.keys(value ?? {}).length === 0);
  return JSON.stringify(raw ?? null, (_, value) => (isEmpty(value) ? undefined : value));
}

/** The nested blocks of an argument, by their position. The keys of a map can be secret, so it has none. */
function blocksOf(argument: Versions): Versions[] {
  const sides = [argument.before, argument.after];
  const hasBlocks = sides.every(
    (side) => !side.isOpaque && side.items.every((item) => !item.isOpaque && isPlainObject(item.raw)),
  );
  const length = hasBlocks ? Math.max(...sides.map(({ items }) => items.length)) : 0;
  return Array.from({ length }, (_, index) => partOf(argument, index));
}
