import { lstatSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { Failure } from "../../failure";
import { LIBRARY_ROOT, libraryArchive } from "../../scaffold/library-archive";
import { archiveName, LibraryPackage, MACHINES_OUTPUT } from "../../scaffold/scaffold";
import { DEFAULT_OUTPUT } from "../../stacks/stacks";

/** npm, jest, and the project's scripts would change these. */
const WRITTEN_BY_TOOLS = [
  "node_modules",
  "package-lock.json",
  "npm-shrinkwrap.json",
  "__snapshots__",
  DEFAULT_OUTPUT,
  MACHINES_OUTPUT,
];

/** Throws an error if the project would overwrite something. Other files, such as a README, can stay. */
export function checkFolder(folder: string, files: readonly string[]): void {
  const taken = [...files, ...WRITTEN_BY_TOOLS].filter((name) => isTaken(join(folder, name)));
  if (taken.length > 0) {
    throw new Failure(`init wrote nothing, because ${folder} already has ${taken.join(", ")}`, "run it in an empty folder");
  }
}

/** The project's copy of the library, by its file name. Empty if the user has already copied the package into the folder. */
export async function missingArchive(folder: string, library: LibraryPackage): Promise<Record<string, Buffer>> {
  const name = archiveName(library);
  if (!isTaken(join(folder, name))) {
    return { [name]: await libraryArchive(LIBRARY_ROOT, library) };
  }

  if (!hasSameBuild(join(folder, name), library)) {
    throw new Failure(
      `init wrote nothing, because ${name} in this folder is not the build that runs this command`,
      "move that file away",
    );
  }
  return {};
}

/** Unlike `existsSync()`, this also finds a broken link. */
function isTaken(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}

function hasSameBuild(archive: string, { main }: LibraryPackage): boolean {
  const bundle = readFileSync(join(LIBRARY_ROOT, main));
  try {
    // A tar archive stores each file in one piece.
    return gunzipSync(readFileSync(archive)).includes(bundle);
  } catch {
    return false;
  }
}
