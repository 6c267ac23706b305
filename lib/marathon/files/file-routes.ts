import { posix } from "node:path";
import { ConfigurationError } from "../../core/errors";
import { suggest } from "../../core/suggest";
import { lowerCaseKeys } from "../../workloads/definitions/definition-file";
import type { MarathonFileOptions } from "../applications/marathon-deployment";

/** The absolute ID of a definition that has not been checked yet. */
export function idInFile(json: unknown, parent = "/"): string {
  return posix.resolve(parent, String(lowerCaseKeys(json).id ?? ""));
}

/** @param ids of the applications in the file */
export function checkRoutedIds(path: string, { routesById = {} }: MarathonFileOptions, ids: readonly string[]): void {
  const known = new Set(ids);
  const unknown = Object.keys(routesById).find((id) => !known.has(id));
  if (unknown !== undefined) {
    throw new ConfigurationError(path, {
      what: "the keys of routesById must be absolute IDs of applications in the file",
      got: unknown,
      fix:
        ids.length === 0
          ? "remove it, because Traefik serves only applications"
          : `use an ID such as ${suggest(unknown, ids) ?? ids[0]}`,
    });
  }
}
