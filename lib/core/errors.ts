import { markAsMistake } from "./error-output";
import { withOrigins } from "./file-origins";
import { ANY_TOKEN, NUMBER_TOKEN } from "./tokens";

/** The parts of an error message. */
export interface ErrorDetails {
  /** The property and its constraint, in lower case and without a period: `port must be from 1 to 65535`. */
  readonly what: string;
  /** The invalid value, if there is one. */
  readonly got?: unknown;
  /** How to fix it, starting with a verb. */
  readonly fix: string;
}

const MAX_VALUE_LENGTH = 200;

/** The error for every invalid input: `[construct path] property and constraint, got value; fix`. */
export class ConfigurationError extends Error {
  /** Path of the construct, or name of the value class, with the invalid input. */
  public readonly path: string;

  /** The message without the path, for validations. cdktf adds the path of their construct. */
  public readonly text: string;

  /** The parts of the message, to repeat it for a different path. */
  public readonly details: ErrorDetails;

  /** The other mistakes in the same call. Each adds a line to the message, and the fields above describe only the first line. */
  public readonly further: readonly ConfigurationError[];

  public constructor(path: string, details: ErrorDetails, further: readonly ConfigurationError[] = []) {
    const { what, got, fix } = details;
    const message = readable(`${withOrigins(path, what)}${got === undefined ? "" : `, got ${show(got)}`}; ${fix}`);
    const text = holdsToken(got) ? `${message}; ${TOKEN_HERE}` : message;
    super([`[${readable(path)}] ${text}`, ...further.map((each) => each.message)].join("\n"));
    this.name = "ConfigurationError";
    this.path = path;
    this.text = text;
    this.details = details;
    this.further = further;
    markAsMistake(this);
  }
}

/** One error for each line of an error. */
export function problemsOf(error: ConfigurationError): ConfigurationError[] {
  return error.further.length === 0 ? [error] : [new ConfigurationError(error.path, error.details), ...error.further];
}

/** Throws one error that lists all given ones, if there are any. */
export function throwAll([first, ...further]: readonly ConfigurationError[]): void {
  if (first !== undefined) {
    throw further.length === 0 ? first : new ConfigurationError(first.path, first.details, further);
  }
}

function show(value: unknown): string {
  if (typeof value === "number" && holdsToken(value)) {
    return A_TOKEN;
  }
  const text =
    typeof value === "string" ? JSON.stringify(value) : Array.isArray(value) ? value.map(show).join(", ") : String(value);
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}...` : text;
}

const A_TOKEN = "<token>";
const TOKEN_HERE = `${A_TOKEN} is known only after apply, so use a literal value`;

/** cdktf represents references to numbers as huge negative numbers, which units can multiply. */
const MAX_NUMBER_TOKEN = -1e290;

function readable(text: string): string {
  return text.replace(ANY_TOKEN, A_TOKEN).replace(NUMBER_TOKEN, A_TOKEN);
}

/** Whether a value is or contains a reference. */
function holdsToken(value: unknown): boolean {
  return Array.isArray(value)
    ? value.some(holdsToken)
    : typeof value === "number"
      ? Number.isFinite(value) && value < MAX_NUMBER_TOKEN
      : typeof value === "string" && readable(value) !== value;
}

// Errors that several folders throw. All others are in the files that throw them.

export const flagOfProperty = (path: string, flag: string, property: string) =>
  new ConfigurationError(path, {
    what: `${flag} cannot be set together with ${property}, which sets it`,
    fix: "remove one of them",
  });

export const unresolvedValue = (path: string, property: string) =>
  new ConfigurationError(path, {
    what: `${property} must be known during synthesis, not a reference`,
    fix: "write the value out",
  });

export const unresolvedList = (path: string, property: string) =>
  new ConfigurationError(path, {
    what: `${property} must be a list with a known number of items, not one reference`,
    fix: "use a reference for each item, such as Fn.element(list, 0)",
  });

export const unresolvedMap = (path: string, property: string) =>
  new ConfigurationError(path, {
    what: `${property} must be a map with literal keys, not one reference`,
    fix: "write the keys out; each value can be a reference",
  });

export const tooLongForSystemsManager = (path: string, property: string, got: string, longest: string) =>
  new ConfigurationError(path, {
    what: `${property} must be at most ${longest}, because Systems Manager stops commands after two days`,
    got,
    fix: "use a shorter time, or MachineAccess.ssh()",
  });
