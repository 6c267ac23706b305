import { ConfigurationError } from "./errors";
import { mentions, Place, suspectsOf } from "./places";

/** A value that a trial has in place of the user's. */
export interface Replacement {
  readonly place: Place;
  /** `undefined` if the trial has removed the user's value. */
  readonly value: unknown;
  /** The error of the user's value. */
  readonly problem: ConfigurationError;
}

/** Properties that decide what others allow, with the errors that can depend on them without naming them. */
const DECIDES: ReadonlyArray<readonly [property: RegExp, errors: RegExp]> = [
  [/^(operatingSystem|adopted|nodes|security|plugins|containers|flagFiles|\w+File)$/, /./],
  [/^(packages|archive|version|image|binary)$/, /\d\.\d|version|requires/],
  [/^(networks|portMappings|portDefinitions)$/, /network|port/i],
  [/^(size|members|hostnamePrefix|leaving|joining|observers)$/, /member|quorum|machine|masters|host name/],
  [/^(instanceType|capacity|heapSize|rootVolumeSize|workDirVolume|resources)$/, /heap|memory|architecture|offer|GPU/],
  [/^(isolators|isolation|imageProviders|containerizers|docker|modules)$/, /isolat|containerizer|module/],
  [/^(scaling|access|ignoreDefaults)$/, /access|has no effect/],
  [/^(id|groups)$/, /IDs|group must/],
  [/^(type|protocol)$/, /Docker|protocol|MESOS|HTTP/],
  [/^units$/, /unit/],
];

/** Objects whose properties are independent settings. */
const SETTINGS = ["flags", "options", "libprocess"];

/** Whether an error of a trial can be the result of a replacement, and not of a further mistake in the user's values. */
export function canCause(replacement: Replacement, error: ConfigurationError, values: object): boolean {
  const { place, problem } = replacement;
  const { what, fix } = error.details;
  const meant = /(?:^use|did you mean) (?:\S*\.)?(\w+)(?:\?|$)/.exec(problem.details.fix)?.[1];
  const names = meant === undefined ? [place.name] : [place.name, meant];
  const outer = place.keys.map(String).filter((key) => !SETTINGS.includes(key) && !/^\d+$/.test(key));
  const isNamed =
    names.some((name) => mentions(`${what} ${fix}`, name)) ||
    // An error about a whole list or object, as in "plugins must contain", depends on all its parts.
    what.split(" ").some((word) => outer.includes(word.slice(word.lastIndexOf(".") + 1)));
  return (
    quotesStandIn(replacement, error) ||
    DECIDES.some(([property, errors]) => errors.test(what) && [...names, ...outer].some((name) => property.test(name))) ||
    (isNamed && !isAboutSibling(replacement, error, values))
  );
}

function quotesStandIn({ place, value }: Replacement, { details: { what, got } }: ConfigurationError): boolean {
  // Many errors say whose property is wrong, as in "mem of the application /web".
  const quoted = ["id", "name", "label"].includes(place.name) ? [got] : [got, what];
  return [value]
    .flat()
    .some((standIn) =>
      quoted
        .flat()
        .some(
          (each) =>
            standIn !== undefined && (each === standIn || (typeof standIn === "string" && mentions(String(each), standIn))),
        ),
    );
}

/** Whether an error has the value of the same property in a different item of a list. */
function isAboutSibling({ place, value }: Replacement, error: ConfigurationError, values: object): boolean {
  if (value === undefined && typeof place.keys.at(-1) === "number") {
    // Without the item, errors have the wrong indexes.
    return false;
  }
  const withoutIndexes = (label: string) => label.replace(/\[\d+\]/g, "");
  return suspectsOf(error, values).some(
    ({ label, value: given }) =>
      given === error.details.got && label !== place.label && withoutIndexes(label) === withoutIndexes(place.label),
  );
}
