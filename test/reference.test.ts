import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "fs";
import { join } from "path";
import { referencePages } from "./support/reference/pages";

const DOCS = join(__dirname, "../docs");

describe("the reference", () => {
  test("is up to date (if this fails, run npm run generate)", () => {
    const pages = referencePages();
    if (process.env.UPDATE_REFERENCE === "1") {
      rmSync(join(DOCS, "reference"), { recursive: true, force: true });
      mkdirSync(join(DOCS, "reference"));
      Object.entries(pages).forEach(([path, text]) => writeFileSync(join(DOCS, path), text));
    }
    const files = ["examples.md", ...readdirSync(join(DOCS, "reference")).map((file) => `reference/${file}`)];
    expect(files.sort()).toEqual(Object.keys(pages).sort());
    expect(files.filter((path) => readFileSync(join(DOCS, path), "utf8") !== pages[path])).toEqual([]);
  });
});
