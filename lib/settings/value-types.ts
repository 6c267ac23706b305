import { Duration, Size } from "../core";
import { checkValue, ValueType } from "./check-value";

interface Range {
  /** 0 if it is omitted. */
  readonly min?: number;
  readonly max?: number;
  readonly example?: number;
}

/** A whole number in a range. */
export function integer(range: Range): ValueType {
  const type = number(range);
  return {
    ...type,
    description: type.description.replace("a number", "a whole number"),
    accepts: (value) => Number.isInteger(value) && type.accepts(value),
  };
}

/** A number in a range. */
export function number({ min = 0, max = Infinity, example = Math.min(Math.max(min, 1), max) }: Range): ValueType {
  return {
    description: max === Infinity ? `a number of at least ${min}` : `a number from ${min} to ${max}`,
    example,
    accepts: (value) => Number.isFinite(value) && (value as number) >= min && (value as number) <= max,
  };
}

/** A `Size` of whole MiB. */
export function mebibytes(min = 0): ValueType {
  const amount = `whole MiB${min === 0 ? "" : `, at least ${min}`}`;
  const example = Math.max(min, 64);
  return {
    description: `a Size of ${amount}`,
    example: `Size.mebibytes(${example})`,
    inJson: { description: `a number of ${amount}`, example },
    accepts: (value) => value instanceof Size && Number.isInteger(value.toMebibytes()) && value.toMebibytes() >= min,
  };
}

/** A `Duration` of whole seconds. */
export function seconds(min = 0, max = Infinity): ValueType {
  const range = max === Infinity ? `, at least ${min}` : `, from ${min} to ${max}`;
  const amount = `whole seconds${min === 0 && max === Infinity ? "" : range}`;
  const example = Math.max(min, 30);
  return {
    description: `a Duration of ${amount}`,
    example: `Duration.seconds(${example})`,
    inJson: { description: `a number of ${amount}`, example },
    accepts: (value) =>
      value instanceof Duration && Number.isInteger(value.toSeconds()) && value.toSeconds() >= min && value.toSeconds() <= max,
  };
}

/**
 * Text that matches a pattern.
 *
 * @param description the pattern in words, such as `the name of a user`
 */
export function text(pattern: RegExp, description: string, example: string): ValueType {
  return { description, example, accepts: (value) => typeof value === "string" && pattern.test(value) };
}

/** The values of a type. Terraform references must match it too, as the library itself reads the text. */
export function literal(type: ValueType): ValueType {
  return { ...type, isLiteral: true };
}

export const HTTP_URL = text(
  /^https?:\/\/[^\s/]+\/\S+$/,
  "an http or https URL of a file",
  "https://mirror.example.com/file.tar.gz",
);

export const POSITIVE_DURATION: ValueType = {
  description: "longer than 0",
  example: "Duration.minutes(15)",
  accepts: (value) => value instanceof Duration && value.toMilliseconds() > 0,
};

export const SHA256 = text(
  /^[0-9a-f]{64}$/i,
  "a checksum of 64 hexadecimal digits",
  "the first word of the output of `sha256sum`",
);

export const SHARED_LIBRARY = text(
  /^(?!.*\.\.)(\/[\w.+-]+)+\.so[\w.]*$/,
  "the absolute path of a shared library",
  "/usr/local/lib/libmesos.so",
);

/** Returns a timeout in seconds. Throws an error unless it is a whole number of at least 1. */
export function wholeSeconds(path: string, property: string, duration?: Duration): number | undefined {
  checkValue(path, { [property]: duration }, seconds(1));
  return duration?.toSeconds();
}
