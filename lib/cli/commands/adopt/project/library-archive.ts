import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { pack } from "tar-stream";
import { LibraryPackage } from "./scaffold";

/** Packs an installed or built copy of the library as `npm pack` does. npm would run the build script, which an installed copy lacks. */
export async function libraryArchive(root: string, { files }: LibraryPackage): Promise<Buffer> {
  const archive = pack();
  for (const name of new Set(["package.json", ...files.flatMap((pattern) => filesOf(root, pattern))])) {
    const path = join(root, name);
    archive.entry({ name: `package/${name}`, mode: statSync(path).mode & 0o755, mtime: new Date(0) }, readFileSync(path));
  }
  archive.finalize();
  return gzipSync(await buffer(archive as unknown as NodeJS.ReadableStream));
}

/** @param pattern a file, a folder, or a folder with an ending after two stars */
function filesOf(root: string, pattern: string): string[] {
  const [start, ending = ""] = pattern.split("/**/*");
  const stats = statSync(join(root, start), { throwIfNoEntry: false });
  if (stats?.isDirectory() !== true) {
    return stats === undefined ? [] : [start];
  }
  return readdirSync(join(root, start), { recursive: true, encoding: "utf8" })
    .map((name) => posix.join(start, name))
    .filter((name) => name.endsWith(ending) && !name.includes("__pycache__") && statSync(join(root, name)).isFile())
    .sort();
}
