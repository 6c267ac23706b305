// Stores whole machines so that each text appears once.
import { basename, dirname } from "node:path";
import { applyPatch, patchOf } from "./patch";

/** Contents by their paths. */
export type Files = ReadonlyMap<string, string>;

/** The folder with the machines' files that have several lines. */
const TEXTS = "texts";

/** Stands for a machine's own name. */
const OWN_NAME = "<this machine>";

const LONG_FILE = /^( {2}(\/[^\s:]+).*:)\n((?: {4}.*\n|\n(?=\n* {4})){2,})/gm;
const REFERENCE = new RegExp(`^( {2}/.*:) see (${TEXTS}/\\S+)\n`, "gm");
const PATCH_HEADER = /^Like (\S+), except:$/;

/** Moves the machines' long files into `TEXTS`, and then stores whatever resembles an earlier file as a patch. */
export function pack(machines: Files): Files {
  const pathsOfTexts = new Map<string, string>();
  const usedPaths = new Set<string>();
  // A text is named after its file and its first machine, so that an edit does not rename it.
  const pathOf = (text: string, file: string, machine: string) => {
    if (!pathsOfTexts.has(text)) {
      const names = [basename(file), file.slice(1).replaceAll("/", "-")];
      const paths = names.map((name) => `${TEXTS}/${name}/${machine.replaceAll("/", "-")}`);
      const path = paths.find((each) => !usedPaths.has(each)) ?? paths[1];
      usedPaths.add(path);
      pathsOfTexts.set(text, path);
    }
    return pathsOfTexts.get(text);
  };

  const outlines = [...machines.keys()].sort().map((path): [string, string] => {
    const outline = (machines.get(path) as string).replace(
      LONG_FILE,
      (_, head, file, text) => `${head} see ${pathOf(text.replace(/^ {4}/gm, ""), file, path)}\n`,
    );
    return [path, outline.replace(new RegExp(`(?<!see ${TEXTS}/\\S*)${nameOf(path).replaceAll(".", "\\.")}`, "g"), OWN_NAME)];
  });
  return withPatches([...outlines, ...[...pathsOfTexts].map(([text, path]): [string, string] => [path, text])]);
}

/** The whole machines in packed files. */
export function unpack(files: Files): Files {
  const contentOf = (path: string): string => {
    const content = files.get(path);
    if (content === undefined) {
      throw new Error(`the golden file ${path} is missing; restore it from git`);
    }
    const [header, ...patch] = content.split("\n").slice(0, -1);
    const base = PATCH_HEADER.exec(header)?.[1];
    return base === undefined ? content : applyPatch(contentOf(base).split("\n"), patch).join("\n");
  };
  const machineIn = (path: string) =>
    contentOf(path)
      .replaceAll(OWN_NAME, nameOf(path))
      .replace(REFERENCE, (_, head, text) => `${head}\n${contentOf(text).replace(/^(?=.)/gm, "    ")}`);
  return new Map([...files.keys()].filter((path) => !isText(path)).map((path) => [path, machineIn(path)]));
}

const isText = (path: string) => path.startsWith(`${TEXTS}/`);

const nameOf = (path: string) => basename(path, ".txt");

/**
 * A text's base is a whole text of the same name. A machine's base is an earlier machine of its cluster, or a whole machine of the same
 * name.
 */
function withPatches(files: ReadonlyArray<readonly [string, string]>): Files {
  const earlier: Array<{ path: string; lines: string[]; isWhole: boolean }> = [];
  return new Map(
    files.map(([path, content]) => {
      const lines = content.split("\n");
      const bases = earlier.filter((base) => {
        const isInFolder = dirname(base.path) === dirname(path);
        return isText(path) ? isInFolder && base.isWhole : isInFolder || (base.isWhole && nameOf(base.path) === nameOf(path));
      });
      const [shortest] = bases
        .map((base) => [`Like ${base.path}, except:`, ...patchOf(base.lines, lines)])
        .sort((one, other) => one.length - other.length);
      const isWhole = shortest === undefined || shortest.length >= lines.length / 2;
      earlier.push({ path, lines, isWhole });
      return [path, isWhole ? content : `${shortest.join("\n")}\n`];
    }),
  );
}
