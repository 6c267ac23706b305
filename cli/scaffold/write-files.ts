import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { LAUNCHER_FILE } from "../launcher";

/** Creates files in a folder. Throws an error instead of overwriting one. */
export function writeFiles(folder: string, files: Iterable<readonly [path: string, content: string | Buffer]>): void {
  for (const [path, content] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content, { flag: "wx", mode: path === LAUNCHER_FILE ? 0o777 : 0o666 });
  }
}
