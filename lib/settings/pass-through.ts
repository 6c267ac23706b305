import { checkAll, ConfigurationError, ErrorDetails, mapChecked, unresolvedMap } from "../core/errors";
import { isMapToken } from "../core/tokens";
import { environmentAssignments } from "../machine/files/formats";
import { MachineFragment } from "../machine/machine-fragment";
import { serviceDropIn } from "../machine/services/setup-unit";
import { checkValue, ValueType } from "./check-value";
import { FlagNames, isNamed } from "./find-flag";
import { NamedFlag } from "./flag-entry";
import { DaemonProcessProps } from "./process-props";
import { integer, literal, text } from "./value-types";

/** Text names the property to use instead, as in `use clientPort`. An object has the reason why no property can set the name. */
export type Advice = string | { readonly leaveOut: string };

/** Returns the advice for a name that users cannot pass through. */
export type Reserved = (name: string) => Advice | undefined;

export type Entry = readonly [name: string, value: string];

/** Reserves the names that match a pattern. */
export function reserve(...rows: ReadonlyArray<readonly [pattern: RegExp, advice: Advice]>): Reserved {
  return (name) => rows.find(([pattern]) => pattern.test(name))?.[1];
}

/** Reserves all spellings of the flags in a catalogue, whose properties are in `group`. */
export function reserveCatalogue<E extends NamedFlag>(group: string, names: FlagNames<E>): Reserved {
  return (name) => {
    const { property, derived } = names.flags.find((flag) => isNamed(names, flag, name)) ?? {};
    if (property !== undefined) {
      return `use ${group}.${property}`;
    }
    return derived === undefined ? undefined : { leaveOut: derived };
  };
}

/** Only for daemons that get the machines' proxy. */
export const PROXY_VARIABLES = reserve([/^(https?|no)_proxy$/i, "use `proxy` of the machines"]);

/** The fix for a name, if it is reserved. */
export function fixOf(name: string, reserved: readonly Reserved[]): Pick<ErrorDetails, "fix" | "remedy"> | undefined {
  const advice = reserved.map((adviceFor) => adviceFor(name)).find((each) => each !== undefined);
  if (advice === undefined) {
    return undefined;
  }
  return typeof advice === "string" ? { fix: advice, remedy: { kind: "spelling" } } : { fix: `leave it out: ${advice.leaveOut}` };
}

/** Throws an error for a reserved name. */
export function checkNotReserved(path: string, property: string, name: string, reserved: readonly Reserved[]): void {
  const fix = fixOf(name, reserved);
  if (fix !== undefined) {
    throw new ConfigurationError(path, {
      what: `${property} must not contain a setting that the library manages`,
      got: name,
      ...fix,
    });
  }
}

const ONE_LINE = text(/^\P{Cc}*$/u, "one line of text", '"100"');

interface EntryRules {
  readonly name: ValueType;
  readonly value?: ValueType;
  readonly reserved: readonly Reserved[];
}

/** Checks one map of settings, and returns them sorted by name. */
export function passThrough(
  path: string,
  given: Readonly<Record<string, Readonly<Record<string, string>> | undefined>>,
  { name: nameType, value: valueType = ONE_LINE, reserved }: EntryRules,
): Entry[] {
  const [[property, settings]] = Object.entries(given);
  return mapChecked(entriesOf(path, property, settings), ([name, value]): Entry => {
    checkNotReserved(path, property, name, reserved);
    checkValue(path, { [`each name in ${property}`]: name }, literal(nameType));
    // JavaScript users write numbers and booleans without quotes.
    const written = ["number", "boolean"].includes(typeof value) ? String(value) : value;
    checkValue(path, { [`${property}.${name}`]: Array.isArray(written) ? null : written }, valueType);
    return [name, written];
  });
}

/** The entries of a map with literal keys, sorted by name. */
export function entriesOf<Value>(
  path: string,
  property: string,
  map: Readonly<Record<string, Value>> = {},
): Array<[string, Value]> {
  if (typeof map !== "object" || isMapToken(map) || typeof map.resolve === "function") {
    throw unresolvedMap(path, property);
  }
  return Object.entries(map)
    .filter(([, value]) => value !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

export const VARIABLE = text(/^[A-Za-z_]\w*$/, "letters, digits, and _, not starting with a digit", "MALLOC_ARENA_MAX");

const LIMITS = "as core cpu data fsize locks memlock msgqueue nice nofile nproc rss rtprio rttime sigpending stack".split(" ");
const LIMIT_NAME = literal(text(new RegExp(`^(${LIMITS.join("|")})$`), `one of ${LIMITS.join(", ")}`, "nofile"));
const LIMIT = literal(integer({ min: -1, max: Number.MAX_SAFE_INTEGER, example: 4096 }));

/** Older kernels and systems refuse more (fs.nr_open). */
const OPEN_FILES = literal(integer({ min: 1024, max: 1_048_576, example: 65_536 }));

/** The user's checked variables and limits. */
export interface ProcessSettings {
  /** Content of a file of variables. */
  readonly environment?: string;
  readonly limits: Readonly<Partial<Record<string, number>>>;
}

export function resolveProcess(path: string, props: DaemonProcessProps, reserved: readonly Reserved[]): ProcessSettings {
  const variables = passThrough(path, { environment: props.environment }, { name: VARIABLE, reserved });
  const limits = checkLimits(path, props.limits);
  return {
    environment: variables.length === 0 ? undefined : environmentAssignments(path, variables),
    limits: Object.fromEntries(limits),
  };
}

/** Checks the form of each variable and limit. Which names are reserved depends on other properties, so `resolveProcess()` checks that. */
export function checkProcess(path: string, { environment, limits }: DaemonProcessProps): void {
  checkAll(
    () => passThrough(path, { environment }, { name: VARIABLE, reserved: [] }),
    () => checkLimits(path, limits),
  );
}

function checkLimits(path: string, limits: DaemonProcessProps["limits"]): Array<[string, number]> {
  return mapChecked(entriesOf(path, "limits", limits), ([name, value]) => {
    checkValue(path, { "each name in limits": name }, LIMIT_NAME);
    checkValue(path, { [`limits.${name}`]: value }, name === "nofile" ? OPEN_FILES : LIMIT);
    return [name, value];
  });
}

/** The files that apply the settings to a service. */
export function processFragment(service: string, { environment, limits }: ProcessSettings): MachineFragment {
  const file = `/etc/default/${service}.environment`;
  const settings = [
    ...(environment === undefined ? [] : [["EnvironmentFile", file]]),
    ...Object.entries(limits).map(([name, value]) => [`Limit${name.toUpperCase()}`, value === -1 ? "infinity" : value]),
  ];
  return {
    files: environment === undefined ? [] : [{ path: file, content: environment }],
    dropIns: settings.length === 0 ? [] : [serviceDropIn(service, "process", { Service: Object.fromEntries(settings) })],
  };
}
