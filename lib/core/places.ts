import { ConfigurationError } from "./errors";
import { isPlainObject } from "./plain-object";

/** A property, an item of a list, or an entry of a map, at any depth of a user's values. */
export interface Place {
  readonly keys: ReadonlyArray<string | number>;
  /** As errors write it, such as `healthChecks[0].path`. */
  readonly label: string;
  /** The last key that is not an index. */
  readonly name: string;
  readonly value: unknown;
}

/** All places in a value, which can contain itself. Inner places come before the place around them. */
function placesIn(value: unknown, keys: Place["keys"] = [], parents: readonly unknown[] = []): Place[] {
  const entries: Array<[string | number, unknown]> = Array.isArray(value)
    ? [...value.entries()]
    : Object.entries(isPlainObject(value) ? value : {}).filter(([, each]) => each !== undefined);
  return parents.includes(value)
    ? []
    : entries.flatMap(([key, each]) => [...placesIn(each, [...keys, key], [...parents, value]), placeAt([...keys, key], each)]);
}

function placeAt(keys: Place["keys"], value: unknown): Place {
  const label = keys.map((key, index) => (typeof key === "number" ? `[${key}]` : index === 0 ? key : `.${key}`)).join("");
  return { keys, label, name: keys.filter((key) => typeof key === "string").at(-1) ?? "", value };
}

/** The places that an error can be about, because it has their name or their value. The most likely ones come first. */
export function suspectsOf(error: ConfigurationError, values: object): Place[] {
  const { what, got } = error.details;
  const missing = /^([\w.[\]]+) is required$/.exec(what)?.[1].match(/\[\d+\]|\w+/g);
  const keys = missing?.map((key) => (key.startsWith("[") ? Number(key.slice(1, -1)) : key));
  const scoreOf = ({ label, name, value }: Place) =>
    Number(mentions(what, label)) +
    Number(mentions(what, name)) +
    2 * Number(got !== undefined && (Object.is(got, value) || got === name));
  const scored = placesIn(values).map((place) => ({ place, score: scoreOf(place) }));
  const named = scored.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score);
  return [...(keys === undefined ? [] : [placeAt(keys, undefined)]), ...named.map(({ place }) => place)];
}

/** Whether a text has a name as a whole word. */
export function mentions(text: string, name: string): boolean {
  return name !== "" && text.includes(name) && new RegExp(`(?<![\\w/-])${name.replace(/\W/g, "\\$&")}(?![\\w/-])`).test(text);
}

/** A copy with a different value in one place. `undefined` removes the place. */
export function replaceAt<Values>(values: Values, [key, ...rest]: Place["keys"], value: unknown): Values {
  const inner = rest.length === 0 ? value : replaceAt((values as Record<string | number, unknown>)[key], rest, value);
  if (Array.isArray(values)) {
    return [...values.slice(0, Number(key)), ...(inner === undefined ? [] : [inner]), ...values.slice(Number(key) + 1)] as Values;
  }
  return { ...values, [key]: inner };
}
