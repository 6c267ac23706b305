import { existsSync, readdirSync, readFileSync } from "fs";
import { dirname, join } from "path";
import { compilerErrors } from "./support/snippets/compile";
import { run } from "./support/snippets/run";
import { snippets } from "./support/snippets/snippets";

const ROOT = join(__dirname, "..");
const DOCS = readdirSync(join(ROOT, "docs"), { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".md"));
const PAGES = ["README.md", "CONTRIBUTING.md", ...DOCS.map((file) => `docs/${file}`)];

test("the code in the README and in all pages compiles", () => {
  expect(compilerErrors(snippets())).toEqual({});
});

test.each(snippets().map((snippet) => [snippet.name, snippet] as const))(
  "the code of %s synthesizes without warnings",
  (name, snippet) => {
    // No setting removes this warning.
    expect(run(snippet)).toEqual(name.endsWith("Ubuntu 14.04") ? [expect.stringContaining("without a sandbox")] : []);
  },
);

test("the README shows the cluster that the demo deploys", () => {
  const example = readFileSync(join(ROOT, "examples/small-cluster/stack.ts"), "utf8");
  const [, body] = /super\(scope, id\);\n([^]*?)\n {2}\}/.exec(example) ?? [];
  const statements = body.replace(/^ *\/\/.*\n/gm, "").replace(/\bthis\b/g, "stack");
  const [{ code }] = snippets();
  expect(code).toContain(statements.replace(/^ {4}/gm, ""));
});

/** The anchors of a page's headings, as GitHub makes them. */
function anchors(page: string): string[] {
  const text = readFileSync(page, "utf8").replace(/^```[^]*?^```$/gm, "");
  return [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-"),
  );
}

test.each(PAGES)("the links of %s lead to files and headings that exist", (page) => {
  const text = readFileSync(join(ROOT, page), "utf8").replace(/^```[^]*?^```$/gm, "");
  const links = [...text.matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)/g)];
  const broken = links.filter(([, path, anchor]) => {
    const target = path === "" ? join(ROOT, page) : join(ROOT, dirname(page), path);
    return !existsSync(target) || (anchor !== undefined && !anchors(target).includes(anchor));
  });
  expect(broken.map(([link]) => link)).toEqual([]);
});

test("the README links to every page", () => {
  const readme = readFileSync(join(ROOT, "README.md"), "utf8");
  expect(readdirSync(join(ROOT, "docs")).filter((file) => !readme.includes(`(docs/${file})`))).toEqual([]);
});

test("CONTRIBUTING.md describes every folder of the library", () => {
  const text = readFileSync(join(ROOT, "CONTRIBUTING.md"), "utf8");
  const described = [...text.matchAll(/^\| `lib\/([\w-]+)`/gm)].map(([, folder]) => folder);
  const folders = readdirSync(join(ROOT, "lib"), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(described.sort()).toEqual(folders.map(({ name }) => name).sort());
});

test("no printed command can download a package with the library's name, which someone else could publish", () => {
  const sources = ["lib", "examples"].flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".ts"))
      .map((file) => join(folder, file)),
  );
  const downloads = /\b(npx (?!--no-install)|npm (i|install|exec) )(-\S+ )*(mesos-constructs|git\+https:)/;
  expect([...PAGES, ...sources].filter((file) => downloads.test(readFileSync(join(ROOT, file), "utf8")))).toEqual([]);
});
