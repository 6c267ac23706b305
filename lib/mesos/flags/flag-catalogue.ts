import { ConfigurationError } from "../../core/errors";
import * as generic from "../../settings/find-flag";
import { FlagConstraint, FlagOwner, FlagType, PublicSetting, SettingDefinition, settableOf } from "../../settings/flag-entry";
import entries from "./catalogue.json";
import type { Availability } from "./mesos-build";

/** Where a flag is set: on a daemon, or in the environment of both daemons, which libprocess and glog read. */
export type FlagScope = "master" | "agent" | "libprocess";

/** A row of `catalogue.json`: a flag of a daemon, or a variable of its environment. */
export interface MesosFlag extends Omit<SettingDefinition, "type">, Availability {
  readonly scope: FlagScope | "both";
  readonly type: FlagType | "json";
  readonly defaultBefore?: { readonly version: string; readonly default: string };
  /** The name in versions before `until`. */
  readonly formerly?: { readonly name: string; readonly until: string };
  /** The first version of values that early versions do not have. */
  readonly valuesSince?: Readonly<Record<string, string>>;
  /** Built-in implementations. Other values are names of modules. */
  readonly builtIns?: readonly string[];
  /** The flag requires one of these isolators. */
  readonly isolators?: readonly string[];
  /** The flag requires this containerizer. */
  readonly containerizer?: string;
  /** Properties that the flag requires. */
  readonly needs?: readonly string[];
  /** A property that cannot be combined with this one. */
  readonly excludes?: string;
  /** A property that must have a larger value. */
  readonly lessThan?: string;
  /** A property that must have a larger value or the same one. */
  readonly atMost?: string;
  /** A value that would break a cluster, since a version of Mesos. */
  readonly rejected?: { readonly value: string | boolean; readonly since?: string; readonly reason: string };
  readonly constraint?: FlagConstraint & {
    /** Ranges of numbers, such as `[1-10,20-30]`. */
    readonly ranges?: boolean;
  };
}

/** A flag that users can set. */
export type SettableFlag = PublicSetting<MesosFlag>;

/** Every flag since Mesos 0.20, including removed ones, and the environment variables. */
export const CATALOGUE = entries as readonly MesosFlag[];

export function flagsOf(scope: FlagScope): readonly MesosFlag[] {
  return CATALOGUE.filter((entry) => entry.scope === scope || (entry.scope === "both" && scope !== "libprocess"));
}

export function settable(scope: FlagScope): readonly SettableFlag[] {
  return settableOf(flagsOf(scope));
}

/** The owner of the flags in error messages. */
export function mesosFlags(path: string): FlagOwner {
  return { path, program: { name: "Mesos", noun: "flag" } };
}

/** Finds the flag of a property. The error for an unknown name suggests the right one. */
export function findFlag(path: string, scope: FlagScope, property: string): SettableFlag {
  return generic.findFlag(mesosFlags(path), namesIn(path, scope), property);
}

/** The flag with a name in any spelling, including former names. */
export function flagNamed(scope: FlagScope, name: string): MesosFlag | undefined {
  const names = namesIn("", scope);
  return names.flags.find((flag) => generic.isNamed(names, flag, name));
}

export function namesIn(path: string, scope: FlagScope): generic.FlagNames<MesosFlag> {
  return {
    flags: flagsOf(scope),
    prefix: /^(libprocess|mesos)_/,
    passThrough: scope === "libprocess" ? "environment" : "extraFlags",
    namesOf: ({ formerly }) => (formerly === undefined ? [] : [formerly.name]),
    removedError: ({ removed }, given) =>
      new ConfigurationError(path, { what: `Mesos ${removed} removed this flag`, got: given, fix: "remove it" }),
    otherScopeError: (given) => {
      const other = scope === "master" ? "agent" : "master";
      const names = namesIn(path, other);
      return scope !== "libprocess" && names.flags.some((flag) => generic.isNamed(names, flag, given))
        ? new ConfigurationError(path, { what: `this is a flag of the ${other}s`, got: given, fix: `set it on the ${other}s` })
        : undefined;
    },
  };
}
