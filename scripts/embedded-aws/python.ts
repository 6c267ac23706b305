import { spawnSync } from "child_process";
import { createHash } from "crypto";
import { readdirSync, readFileSync, writeFileSync } from "fs";
import { join, relative } from "path";
import { announce } from "./activity";
import { EMULATED_AWS, makeOnce, PROJECT, WORK } from "./folders";
import { lastLine, SetupError } from "./setup-error";

/** The oldest supported Python. Checkov needs packages that have no wheel for Python 3.15. */
export const PYTHON_VERSION = readFileSync(join(PROJECT, ".python-version"), "utf8").trim();

/** The path of a Python for the project's tools. */
export function findPython(): string {
  const script = `import sys, venv, ensurepip; print(sys.executable); sys.exit(sys.version_info < (${PYTHON_VERSION.replace(".", ", ")}))`;
  // pyenv chooses by the current folder, which differs between callers.
  const ask = (command: string) => spawnSync(command, ["-c", script], { cwd: PROJECT, encoding: "utf8" });
  const found = [`python${PYTHON_VERSION}`, "python3", "python"]
    .values()
    .map(ask)
    .find(({ status }) => status === 0);
  if (found === undefined) {
    throw new SetupError(`Python ${PYTHON_VERSION} or later with venv is not installed`);
  }
  return found.stdout.trim();
}

/** A Python with moto. */
export function pythonWithMoto(): string {
  return pythonWith(join(EMULATED_AWS, "requirements.txt"));
}

/** A Python with the packages of a requirements file. Its virtual environment is created on first use. */
export function pythonWith(requirements: string): string {
  const version = createHash("sha256").update(PYTHON_VERSION).update(readFileSync(requirements)).digest("hex").slice(0, 8);
  const environment = join(WORK, "venv", version);
  makeOnce(environment, (draft) => install(draft, requirements));
  return join(environment, "bin", "python");
}

/** Upgrades pip, because a current version installs in a third of the time. Python compiles modules later, on first use. */
function install(environment: string, requirements: string): void {
  const python = findPython();
  announce(`Installing the Python packages of ${relative(PROJECT, requirements)}`);
  const pip = join(WORK, "venv", "pip");
  makeOnce(pip, (draft) => run(python, "-m", "venv", "--upgrade-deps", draft));
  run(python, "-m", "venv", "--without-pip", environment);
  const installed = ["--python", join(environment, "bin", "python"), "install", "--quiet", "--no-compile"];
  run(join(pip, "bin", "python"), "-m", "pip", "--disable-pip-version-check", ...installed, "--requirement", requirements);
  // If PYTHONDONTWRITEBYTECODE is set, each start would compile everything again, which takes 3 s for moto.
  const [version] = readdirSync(join(environment, "lib"));
  const startupFile = join(environment, "lib", version, "site-packages", "write-bytecode.pth");
  writeFileSync(startupFile, "import sys; sys.dont_write_bytecode = False\n");
}

function run(command: string, ...args: string[]): void {
  const { status, stderr, error } = spawnSync(command, args, { encoding: "utf8" });
  if (status !== 0) {
    throw new SetupError(`pip cannot install Python packages (${error?.message ?? lastLine(stderr)}); check its access to PyPI`);
  }
}
