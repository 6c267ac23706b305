import { readFileSync } from "node:fs";
import { join } from "node:path";
import { savedFile } from "../support/inputs/user-files";
import { SAMPLES } from "./folder";

/** Marathon refuses this example of its own, whose health check has a timeout above its interval. */
export const REFUSED_POD = "pod-all-fields.json";

/** The path of a public definition, or of a corrected copy if Marathon would refuse it. */
export function marathonSample(name: string): string {
  const file = join(SAMPLES, "marathon", name);
  if (name !== REFUSED_POD) {
    return file;
  }
  return savedFile(name, readFileSync(file, "utf8").replace('"intervalSeconds": 2,', '"intervalSeconds": 30,'));
}
