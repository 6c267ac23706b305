import { ConfigurationError } from "../../core/errors";
import { Variable } from "../../frameworks/framework-role";
import { FlagNames } from "../../settings/find-flag";
import { FlagOwner } from "../../settings/flag-entry";
import { reserve, reserveCatalogue, Reserved } from "../../settings/pass-through";
import { renderOptions, VersionedOption } from "../../settings/versioned-options";
import entries from "./catalogue.json";
import { MetronomeOptions } from "./metronome-options";

/** All variables of Metronome and its start script since 0.1.9. Variables that users cannot set and the library does not derive have no effect. */
export const CATALOGUE = entries as readonly VersionedOption[];

function metronomeNames(path: string): FlagNames<VersionedOption> {
  return {
    flags: CATALOGUE,
    prefix: /^metronome_/,
    passThrough: "environment",
    removedError: (_, given) =>
      new ConfigurationError(path, { what: "Metronome ignores this option", got: given, fix: "remove it" }),
  };
}

export const METRONOME_VARIABLES: readonly Reserved[] = [
  (name) =>
    name.startsWith("METRONOME_") || CATALOGUE.some((option) => option.name === name)
      ? reserveCatalogue("options", metronomeNames(""))(name)
      : undefined,
  reserve([/^TLS_TRUSTSTORE$/, "use tls"]),
];

/** Checks options, and returns them as variables. */
export function resolveMetronomeOptions(path: string, options: MetronomeOptions, version: string): readonly Variable[] {
  const owner: FlagOwner = { path, program: { name: "Metronome", noun: "option" } };
  if (options.histogramReservoirResetChucks === 1) {
    throw new ConfigurationError(path, {
      what: "options.histogramReservoirResetChucks must not be 1",
      fix: "use 0, or at least 2",
    });
  }
  return renderOptions(owner, metronomeNames(path), options, version).map(([{ name }, text]) => [name, text]);
}
