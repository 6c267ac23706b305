/** `scripts/release`: builds the npm package. `--wheel` adds a wheel with jsii's bindings, the command, and the manual. */
import { spawnSync } from "child_process";
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { jsii, name, version } from "../../package.json";
import { PROJECT } from "../embedded-aws/folders";
import { PYTHON_VERSION, pythonWith } from "../embedded-aws/python";
import { storePackages } from "./store-packages";

const MODULE = jsii.targets.python.module;
const ARCHIVE = `${name}-${version}.tgz`;
const WHEEL = `${MODULE}-${version}-py3-none-any.whl`;

function release(folder: string, draft: string, hasWheel: boolean): void {
  if (!readFileSync(join(PROJECT, "CHANGELOG.md"), "utf8").includes(`\n## ${version}\n`)) {
    throw new Error(`CHANGELOG.md has no heading "## ${version}"; add one, and say what users get and must do`);
  }

  // A missing Python must be reported before the long build.
  const python = hasWheel ? pythonWith(join(__dirname, "requirements.txt")) : undefined;

  process.stderr.write(`Building ${ARCHIVE}\n`);
  // With ignore-scripts in the user's configuration, npm would pack the library without building it.
  run("npm", "pack", "--ignore-scripts=false", "--pack-destination", draft);
  if (python !== undefined) {
    buildWheel(python, draft);
  }

  const files = hasWheel ? [ARCHIVE, WHEEL] : [ARCHIVE];
  const earlier = storePackages(files, draft, folder, join(PROJECT, "dist"));
  files.forEach((file) => process.stdout.write(`${join(folder, file)}\n`));
  if (earlier.length > 0) {
    process.stderr.write(`${folder} also has ${earlier.join(", ")}; move them away before you install with a wildcard\n`);
  }
}

function buildWheel(python: string, draft: string): void {
  process.stderr.write(`Building ${WHEEL}\n`);
  run("node_modules/.bin/jsii-pacmak", "--targets=python", "--code-only", "--no-npmignore", `--outdir=${draft}`);
  addCommandAndManual(join(draft, "python"), join(draft, ARCHIVE));
  requirePython(join(draft, "python/setup.py"));
  run(python, "-m", "build", "--wheel", "--no-isolation", `--outdir=${draft}`, join(draft, "python"));
}

/** Makes the wheel require `PYTHON_VERSION`, because jsii-pacmak allows older Pythons, which no test runs. */
function requirePython(setupFile: string): void {
  const text = readFileSync(setupFile, "utf8").replace(/(?<="python_requires": ")[^"]*/, `>=${PYTHON_VERSION}`);
  writeFileSync(setupFile, text.replaceAll(/^ *"Programming Language :: Python :: 3\.\d+",\n/gm, ""));
}

/** Unpacks the npm package into the generated Python project, and replaces jsii's script with one that runs the command from there. */
function addCommandAndManual(project: string, archive: string): void {
  const sources = join(project, "src", MODULE);
  run("tar", "-xzf", archive, "-C", sources);
  cpSync(join(__dirname, "console-script.py"), join(sources, "_jsii/bin", name));
  appendFileSync(join(project, "MANIFEST.in"), `\ngraft src/${MODULE}/package\n`);
  writeFileSync(join(project, "setup.cfg"), "[options]\ninclude_package_data = True\n");
}

/** Shows a program's output only if it fails. */
function run(command: string, ...args: string[]): void {
  const { status, stdout, stderr, error } = spawnSync(command, args, { cwd: PROJECT, encoding: "utf8", maxBuffer: 2 ** 28 });
  if (status !== 0) {
    throw new Error(`${command} ${args.join(" ")} failed:\n${error?.message ?? stdout + stderr}`);
  }
}

const scratch = mkdtempSync(join(tmpdir(), "release-"));
try {
  release(process.argv[2], scratch, process.argv[3] === "--wheel");
} catch (error) {
  process.stderr.write(`${(error as Error).message}\n`);
  process.exitCode = 1;
} finally {
  rmSync(scratch, { recursive: true });
}
