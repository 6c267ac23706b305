import { ConfigurationError } from "../core/errors";

/** Refuses two properties for the same thing, one of which would have no effect. */
export function checkAtMostOne(path: string, properties: Record<string, unknown>): void {
  const given = Object.keys(properties).filter((name) => properties[name] !== undefined);
  if (given.length > 1) {
    throw new ConfigurationError(path, { what: `${given.join(" and ")} cannot be combined`, fix: "remove one of them" });
  }
}
