/** The copy of the project that has the mutants. The working tree is only read. */
const { execFileSync } = require("node:child_process");
const { cpSync, existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { PROJECT, WORK } = require("../embedded-aws/folders");

const COPY = join(WORK, "mutants/project");

/** What `scripts/test` has installed. */
const TOOLS = ["node_modules", ".work/conda", ".work/providers", ".work/terraform-providers", ".work/venv"];

/** @type {(path: string) => string[]} Includes files that are not committed yet. */
function projectFiles(path) {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", path];
  const names = execFileSync("git", args, { cwd: PROJECT, encoding: "utf8" }).split("\0");
  return names.filter((name) => name !== "" && existsSync(join(PROJECT, name)));
}

/** @param {import("./mutants").Source[]} instrumented */
function writeCopy(instrumented) {
  rmSync(COPY, { recursive: true, force: true });
  mkdirSync(join(COPY, ".work"), { recursive: true });

  for (const name of projectFiles(".")) {
    cpSync(join(PROJECT, name), join(COPY, name), { verbatimSymlinks: true });
  }
  for (const name of TOOLS.filter((tool) => existsSync(join(PROJECT, tool)))) {
    symlinkSync(join(PROJECT, name), join(COPY, name));
  }

  for (const { name, content } of instrumented) {
    writeFileSync(join(COPY, name), content);
  }
}

module.exports = { COPY, projectFiles, writeCopy };
