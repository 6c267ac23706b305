import { readFileSync } from "node:fs";
import { join } from "node:path";
import { savedFile } from "../support/inputs/user-files";
import { SAMPLES } from "./folder";

/** Marathon refuses this example of its own, whose health check has a timeout above its interval. */
export const REFUSED_POD = "pod-all-fields.json";

/** This template has a placeholder for its image, which Docker cannot read. */
export const TEMPLATE = "app-paas-go-fluentd-forward.json";

const CORRECTIONS: Record<string, [string, string]> = {
  [REFUSED_POD]: ['"intervalSeconds": 2,', '"intervalSeconds": 30,'],
  [TEMPLATE]: ["DOCKER_IMAGE_NAME", "example/forwarder:1"],
};

/** The path of a public definition, or of a corrected copy if it could never run. */
export function marathonSample(name: string): string {
  const file = join(SAMPLES, "marathon", name);
  return name in CORRECTIONS ? savedFile(name, readFileSync(file, "utf8").replace(...CORRECTIONS[name])) : file;
}
