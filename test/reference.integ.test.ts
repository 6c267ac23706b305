import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "fs";
import { join } from "path";
import { examplePages } from "./support/reference/examples";
import { referencePages } from "./support/reference/pages";

const ROOT = join(__dirname, "..");
const REFERENCE = "docs/reference";
const UPDATE = process.env.UPDATE_REFERENCE === "1";

function outdated(pages: Record<string, string>): string[] {
  if (UPDATE) {
    Object.entries(pages).forEach(([path, text]) => writeFileSync(join(ROOT, path), text));
  }
  return Object.keys(pages).filter((path) => readFileSync(join(ROOT, path), "utf8") !== pages[path]);
}

describe("generated pages (if one is outdated, run npm run generate)", () => {
  let reference: Record<string, string>;
  beforeAll(() => {
    reference = referencePages();
  });

  test("the reference is up to date, and has no other files", () => {
    if (UPDATE) {
      rmSync(join(ROOT, REFERENCE), { recursive: true, force: true });
      mkdirSync(join(ROOT, REFERENCE));
    }
    expect(outdated(reference)).toEqual([]);
    const files = readdirSync(join(ROOT, REFERENCE)).map((file) => `${REFERENCE}/${file}`);
    expect(files.sort()).toEqual(Object.keys(reference).sort());
  });

  test.each([
    ["an option of machines", "| `httpTokens` |", "machines"],
    ["a type of one construct", "## JenkinsAgentTemplate\n", "JenkinsMesos"],
    ["a type of several constructs", "## Secret\n", "security"],
    ["a flag of agents", "| `executorRegistrationTimeout` |", "MesosAgentFlags"],
    ["an option of a command", "\n  --allow-expired-indexes", "commands"],
  ])("%s is on one page", (_, text, page) => {
    expect(Object.keys(reference).filter((path) => reference[path].includes(text))).toEqual([`${REFERENCE}/${page}.md`]);
  });

  test("a construct's properties and methods come before the files that its example creates", () => {
    const headings = reference[`${REFERENCE}/MesosCluster.md`].match(/(?<=^## ).*/gm);
    expect(headings?.slice(0, 3)).toEqual(["Properties", "Attributes and methods", "What the example creates"]);
  });

  test("the diagrams and costs of the examples are up to date", () => {
    expect(outdated(examplePages())).toEqual([]);
  });
});
