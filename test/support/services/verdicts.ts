import { readFileSync } from "node:fs";
import { join } from "node:path";

export interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  readonly body?: Record<string, unknown>;
}

/** A request to a real service, with the status of its response. */
export interface Verdict {
  readonly id: string;
  /** Earlier requests. */
  readonly given?: readonly RecordedRequest[];
  readonly request: RecordedRequest;
  readonly options?: readonly string[];
  readonly status: number;
}

/** Reads a file of test/verdicts. */
export function readVerdicts<T = Verdict>(name: string): T[] {
  return JSON.parse(readFileSync(join(__dirname, "../../verdicts", `${name}.json`), "utf8")) as T[];
}
