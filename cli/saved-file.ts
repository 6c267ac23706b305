import { existsSync, readFileSync } from "node:fs";
import { decodeText } from "../lib/core/decode-text";
import { parseJson } from "../lib/core/parse-json";

/** Reads a text file that the user saves. */
export function readSavedText(file: string): string {
  return decodeText(readFileSync(file));
}

/** Reads JSON that the user saves, such as `cdktf.json`. Returns `undefined` if the file is missing or not valid JSON. */
export function readSavedJson<Json>(file: string): Json | undefined {
  return existsSync(file) ? parseJson<Json>(readSavedText(file)) : undefined;
}
