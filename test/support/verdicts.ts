import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

const FOLDER = join(__dirname, "../../../shared/facts/verdicts");

export const MISSING_VERDICTS = existsSync(FOLDER) ? [] : [FOLDER];

export interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  readonly body?: Record<string, unknown>;
}

/** A request to a real service, with its response. */
export interface Verdict {
  readonly id: string;
  /** Earlier requests. */
  readonly given?: readonly RecordedRequest[];
  readonly request: RecordedRequest;
  readonly options?: readonly string[];
  readonly status: number;
  readonly message: string;
}

export function readVerdicts<T = Verdict>(...names: string[]): T[] {
  return names.flatMap((name) => JSON.parse(readFileSync(join(FOLDER, `${name}.json`), "utf8")) as T[]);
}
