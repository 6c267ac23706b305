import { mkdirSync } from "fs";
import { join } from "path";
import { PROJECT, WORK } from "../../../scripts/embedded-aws/folders";
import { output } from "../tools";

/** The path of a file that `npm run build` writes. Builds the package first, unless the build is current. */
export function built(file: string): string {
  mkdirSync(WORK, { recursive: true });
  output("flock", [join(WORK, "build.lock"), process.execPath, join(PROJECT, "scripts/packaging/prepare.js")]);
  return join(PROJECT, file);
}
