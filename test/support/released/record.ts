// The program of scripts/record-release.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PROJECT } from "../../../scripts/embedded-aws/folders";
import { synthesizeExamples } from "./examples";
import { saveRelease } from "./releases";

/** Jenkins' example downloads its plugins during synthesis, and Python's needs the wheel. */
const LEFT_OUT = /^examples\/(jenkins|python)\/|\/(README\.md|cdktf\.json)$/;

const git = (...args: string[]) => execFileSync("git", args, { cwd: PROJECT, maxBuffer: 2 ** 28 });

const [hash, time] = git("log", "-1", "--format=%H %ct", process.argv[2]).toString().trim().split(" ");
const paths = git("ls-tree", "-r", "--name-only", hash, "examples")
  .toString()
  .split("\n")
  .filter((path) => path !== "" && !LEFT_OUT.test(path));

const folder = mkdtempSync(join(tmpdir(), "release-"));
try {
  execFileSync("tar", ["x", "-C", folder], { input: git("archive", hash, "examples", "lib", "programs", "package.json") });
  const read = (path: string) => readFileSync(join(folder, path), "utf8");
  const examples = [...new Set(paths.map((path) => path.split("/")[1]))];
  const source = {
    commit: hash.slice(0, 8),
    version: JSON.parse(read("package.json")).version,
    time: Number(time),
    files: Object.fromEntries(paths.map((path) => [path, read(path)])),
  };
  const file = saveRelease(source, Object.assign({}, ...synthesizeExamples(folder, examples)));
  process.stdout.write(`Wrote test/released/${file}\n`);
} finally {
  rmSync(folder, { recursive: true });
}
