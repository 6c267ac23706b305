import { ConfigurationError, problemsOf } from "../../core/errors";

/**
 * Loads all definitions of a file. If some are invalid, one error lists them, so that users need not correct them one synthesis at a time.
 *
 * @param definitions the ID of each one, and a function that loads it
 */
export function loadAll<T>(path: string, file: string, definitions: ReadonlyArray<readonly [string, () => T]>): T[] {
  // For example, the service has no `access`.
  const isAboutAll = (error: ConfigurationError) => error.path === path && error.details.file !== file;
  const failures: Array<readonly [string, ConfigurationError]> = [];
  const loaded = definitions.flatMap(([id, load]) => {
    try {
      return [load()];
    } catch (error) {
      if (!(error instanceof ConfigurationError) || isAboutAll(error)) {
        throw error;
      }
      failures.push([id, error]);
      return [];
    }
  });
  if (failures.length > 1) {
    const lines = failures.flatMap(([id, error]) =>
      problemsOf(error).map((problem) => `\n  ${id}: ${textWithoutFile(problem, file)}`),
    );
    throw new ConfigurationError(path, {
      what: `${file}: ${failures.length} of ${definitions.length} definitions are invalid`,
      fix: `correct or remove them:${lines.join("")}`,
    });
  }
  if (failures.length === 1) {
    throw failures[0][1];
  }
  return loaded;
}

/** The first line of the list names the file. */
function textWithoutFile({ path, details, text }: ConfigurationError, file: string): string {
  return details.file === file ? new ConfigurationError(path, { ...details, file: undefined }).text : text;
}
