import { readdirSync, readFileSync } from "fs";
import { join } from "path";
import { Choices } from "../cli/commands/init/choices";
import { initCommand } from "../cli/commands/init/command";
import { projectFiles } from "../cli/commands/init/project";
import { SynthesizedCluster } from "../lib";
import { markdownFiles, read } from "./support/manual";
import { compilerErrors } from "./support/snippets/compile";
import { run, stackOf } from "./support/snippets/run";
import { Snippet, snippets, withoutApp } from "./support/snippets/snippets";

const ROOT = join(__dirname, "..");

test("the code in the README and in all pages compiles", () => {
  expect(compilerErrors(snippets())).toEqual({});
});

/** Warnings that a snippet cannot remove, by its heading. The second concerns the cluster that it is given. */
const UNAVOIDABLE = { "Ubuntu 14.04": "without a sandbox", MesosTeam: "set taskLogs of the cluster" };

test.each(snippets().map((snippet) => [snippet.name, snippet] as const))(
  "the code of %s synthesizes without warnings",
  (name, snippet) => {
    const expected = Object.entries(UNAVOIDABLE).filter(([heading]) => name.endsWith(heading));
    expect(run(snippet)).toEqual(expected.map(([, text]) => expect.stringContaining(text)));
  },
);

describe("the README", () => {
  const [full, additions, composed] = snippets().filter(({ name }) => name.startsWith("README.md"));
  const synthesized = (snippet: Snippet) => SynthesizedCluster.fromStack(stackOf(withoutApp(snippet)));
  const block = (opening: string) =>
    read("README.md")
      .split(`${opening}\n`)[1]
      .split(/\n *```/)[0];

  test("has a production stack of at most 20 lines, including the mirror and the backend", () => {
    const code = full.code + additions.code;

    expect(
      code
        .replace(/^import .*\n/gm, "")
        .trim()
        .split("\n").length,
    ).toBeLessThanOrEqual(20);
  });

  test("has a first stack without warnings", () => {
    expect(synthesized(full).warnings).toEqual([]);
  });

  test("shows the real connections of its composed stack", () => {
    expect(synthesized(composed).edges).toEqual(expect.arrayContaining(block("```text").split("\n")));
  });

  test("shows the whole difference that one flag makes in the snapshot", () => {
    const [, property] = /`(masters: .*?)`/.exec(read("README.md")) ?? [];
    const changed = { ...full, code: full.code.replace('name: "prod",', `$& ${property},`) };

    const diff = block("```diff");
    const [before, after] = [diff.replace(/^\+.*\n/gm, ""), diff].map((text) => text.replace(/^./gm, ""));
    expect(synthesized(changed).compactText).toBe(synthesized(full).compactText.replace(before, after));
  });
});

test("getting started uses the names of the project that init writes", () => {
  const { name, region } = initCommand().opts<Choices>();
  const files = projectFiles({ name, region, trial: true }, JSON.parse(read("package.json")), process.version);
  const guide = read("docs/getting-started.md");

  const scripts = [...guide.matchAll(/npm run (\w+)/g)].map(([, script]) => script);
  expect(Object.keys(JSON.parse(files["package.json"]).scripts)).toEqual(expect.arrayContaining(scripts));

  const [, application] = /addApplication\("(\w+)"/.exec(files["main.ts"]) ?? [];
  expect(guide).toContain(`mesos-constructs logs /${application.toLowerCase()} `);
  expect(guide).toContain(`mesos-constructs shell ${name}-master-1`);
});

test("the architecture describes every folder of the library", () => {
  const text = readFileSync(join(ROOT, "docs/development/architecture.md"), "utf8");
  const described = [...text.matchAll(/^\| `lib\/([\w-]+)`/gm)].map(([, folder]) => folder);
  const folders = readdirSync(join(ROOT, "lib"), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(described.sort()).toEqual(folders.map(({ name }) => name).sort());
});

test("no printed command can download a package with the library's name, which someone else could publish", () => {
  const sources = ["lib", "cli", "examples"].flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
      .filter((file) => file.endsWith(".ts"))
      .map((file) => join(folder, file)),
  );
  const downloads =
    /\b(npx (?!--no-install|--yes --package=\/\S+\.tgz )|npm (i|install|exec) )(-\S+ )*(mesos-constructs|git\+https:)/;
  expect([...markdownFiles(), ...sources].filter((file) => downloads.test(readFileSync(join(ROOT, file), "utf8")))).toEqual([]);
});
