import { isDeepStrictEqual } from "node:util";
import { isPlainObject } from "../../../../core/plain-object";

/** An attribute of a resource before or after the apply, with Terraform's marks. The JSON of a plan has sensitive values in plain text. */
export class Value {
  public static readonly ABSENT = new Value(undefined);

  /** The marks are `true` for the whole value, or have its shape. */
  public constructor(
    public readonly raw: unknown,
    private readonly sensitive?: unknown,
    private readonly unknown?: unknown,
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

  public get(key: string): Value {
    const partOf = (whole: unknown) => (isPlainObject(whole) && Object.hasOwn(whole, key) ? whole[key] : undefined);
    const markOf = (mark: unknown) => mark === true || partOf(mark);
    return new Value(partOf(this.raw), markOf(this.sensitive), markOf(this.unknown));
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

export function partOf({ before, after }: Versions, key: string): Versions {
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

/** The arguments of a resource that change. Providers switch between empty and absent values. */
export function changedArguments(resource: Versions): string[] {
  const filled = ({ raw }: Value) =>
    JSON.stringify(raw ?? null, (_, value) => (value === "" || value?.length === 0 || value === null ? undefined : value));
  return changedKeys(resource).filter((key) => {
    const { before, after } = partOf(resource, key);
    return after.hasUnknownPart || filled(before) !== filled(after);
  });
}
