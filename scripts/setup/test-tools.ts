import { execFile, spawnSync } from "child_process";
import { mkdirSync, symlinkSync } from "fs";
import { delimiter, join } from "path";
import { promisify } from "util";
import { NEWEST_NODE, OLDEST_NODE, README_NODE } from "../../test/support/package/node-versions";
import { pythonNamed } from "../../test/support/programs/pythons";
import { providerFolder } from "../../test/support/terraform/terraform-providers";
import { announce } from "../embedded-aws/activity";
import { condaPackage } from "../embedded-aws/conda";
import { makeOnce, PROJECT, WORK } from "../embedded-aws/folders";
import { pythonWithMoto, SYSTEM_PYTHON } from "../embedded-aws/python";
import { SetupError } from "../embedded-aws/setup-error";
import { terraformProgram } from "../embedded-aws/terraform";
import { terraformEnvironment } from "../embedded-aws/terraform-environment";

interface SetUpOptions {
  /** Whether all suites of the level run. */
  readonly isWhole: boolean;
  /** Whether the user has allowed changes outside of the clone. */
  readonly installsPackages: boolean;
}

const run = (script: string) => promisify(execFile)("bash", ["-c", script], { cwd: PROJECT, maxBuffer: 2 ** 28 });

let hasPackages = false;

/** Installs what most tests of a level need, so that one line reports a failure instead of every test. Tests install the rest on first use. */
export async function setUpLevel(level: string, { isWhole, installsPackages }: SetUpOptions): Promise<void> {
  if (spawnSync("openssl", ["version"]).status !== 0) {
    throw new SetupError("openssl is not installed; install it with your package manager");
  }
  // Synthesis asks this program for its version.
  process.env.TERRAFORM_BINARY_NAME = terraformProgram().command;
  bypassPythonWrapper();
  if (level === "quick" || !installsPackages || hasPackages) {
    return;
  }
  hasPackages = true;
  announce(`Installing Debian packages${isWhole ? ", and building the library and the machines' file system" : ""}`);
  // Each of these uses one core. Otherwise, the first tests would all wait for them.
  const machines = `scripts/setup/debian-packages.sh${isWhole ? " && node --require tsx/cjs scripts/setup/machine-images.ts" : ""}`;
  const inBackground = Promise.all([run(machines), ...(isWhole ? [run("node scripts/packaging/prepare.js")] : [])]);
  terraformEnvironment();
  pythonWithMoto();
  // The Python of CentOS 7.
  if (pythonNamed("python2.7") === undefined) {
    process.env.PATH += `${delimiter}${join(condaPackage("python", "2.7"), "bin")}`;
  }
  // Install these now, because building the file system leaves one core idle.
  if (isWhole) {
    [OLDEST_NODE, README_NODE, NEWEST_NODE].forEach((version) => condaPackage("nodejs", version));
    providerFolder();
  }
  await inBackground.catch(({ message, stdout }) => {
    throw new SetupError(`${message}${stdout}`);
  });
}

/** Scripts under test start `python3` from the `PATH`, where a wrapper of pyenv would cost more than most programs do. */
function bypassPythonWrapper(): void {
  if (pythonNamed("python3") !== SYSTEM_PYTHON) {
    return;
  }
  const folder = join(WORK, "system-python");
  makeOnce(folder, (draft) => {
    mkdirSync(draft, { recursive: true });
    symlinkSync(SYSTEM_PYTHON, join(draft, "python3"));
  });
  process.env.PATH = `${folder}${delimiter}${process.env.PATH}`;
}
