import { existsSync, readdirSync, readFileSync, statSync } from "fs";
import { join, posix } from "path";

export const ROOT = join(__dirname, "../..");

const NOT_SOURCES = ["node_modules", "build", "dist", "coverage", "cdktf.out", "__pycache__"];

export const read = (path: string, root = ROOT) => readFileSync(join(root, path), "utf8");

/** The project's files below a folder, as paths relative to the project root. */
export function filesIn(folder: string, root = ROOT): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith(".") && !NOT_SOURCES.includes(name))
    .flatMap((entry) => (entry.isDirectory() ? filesIn(posix.join(folder, entry.name), root) : posix.join(folder, entry.name)));
}

export const markdownFiles = (root = ROOT) => filesIn("", root).filter((path) => path.endsWith(".md"));

export const withoutCode = (text: string) => text.replace(/^ *```[^]*?^ *```$/gm, "");

/** The targets of a page's links, including those to the web. */
export function linksOf(page: string, root = ROOT): string[] {
  const text = withoutCode(read(page, root)).replace(/`[^`\n]*`/g, "");
  return [...text.matchAll(/\]\(([^)\s]+)\)/g)].map(([, target]) => target);
}

/** Resolves a relative link to a path from the project root, and keeps its anchor. */
export function resolve(page: string, link: string): string {
  return link.startsWith("#") ? `${page}${link}` : posix.join(posix.dirname(page), link);
}

/** The anchors that GitHub generates for a page's headings. */
function anchorsOf(page: string, root: string): string[] {
  const names = [...withoutCode(read(page, root)).matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );
  return names.map((name, index) => {
    const earlier = names.slice(0, index).filter((each) => each === name).length;
    return earlier === 0 ? name : `${name}-${earlier}`;
  });
}

/** Whether a file or folder exists, and has the heading after `#`. */
export function exists(target: string, root = ROOT): boolean {
  const [path, ...anchors] = target.split("#");
  const file = join(root, path);
  return existsSync(file) && anchors.every((anchor) => statSync(file).isFile() && anchorsOf(path, root).includes(anchor));
}

/** The files and headings of the project that a page links to. */
export function targetsOf(page: string, root = ROOT): string[] {
  return linksOf(page, root)
    .filter((link) => !/^https?:/.test(link))
    .map((link) => resolve(page, link));
}

/** The links of all pages that lead to no file or no heading. */
export function brokenLinks(root = ROOT): string[] {
  return markdownFiles(root).flatMap((page) =>
    [...new Set(targetsOf(page, root))].flatMap((to) => (exists(to, root) ? [] : `${page}: ${to}`)),
  );
}
