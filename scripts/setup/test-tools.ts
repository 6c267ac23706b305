import { execFile, execFileSync, spawnSync } from "child_process";
import { mkdirSync, symlinkSync } from "fs";
import { delimiter, join } from "path";
import { promisify } from "util";
import { pythonNamed, SYSTEM_PYTHON } from "../../test/support/programs/pythons";
import { providerFolder } from "../../test/support/terraform/terraform-providers";
import { announce } from "../embedded-aws/activity";
import { condaPackage } from "../embedded-aws/conda";
import { makeOnce, PROJECT, WORK } from "../embedded-aws/folders";
import { pythonWithMoto } from "../embedded-aws/python";
import { SetupError } from "../embedded-aws/setup-error";
import { terraformProgram } from "../embedded-aws/terraform";
import { terraformEnvironment } from "../embedded-aws/terraform-environment";

interface SetUpOptions {
  /** Whether all suites of the level run. */
  readonly isWhole: boolean;
  /** Whether the run has `--ci` or `--all`, and a level above `quick`. */
  readonly isAboveQuick: boolean;
}

interface Tools {
  /** Waits for the machines' images, which the quick tests do not need. */
  readonly machineImages: () => Promise<void>;
}

/** Installs what most tests need, so that one line reports a failure instead of every test. Tests install the rest on first use. */
export async function setUpTools({ isWhole, isAboveQuick }: SetUpOptions): Promise<Tools> {
  // For a whole run, scripts/test has installed them beside the packages of npm.
  if (isAboveQuick && !isWhole) {
    execFileSync(join(PROJECT, "scripts/setup/debian-packages.sh"), { stdio: "inherit" });
  }
  if (spawnSync("openssl", ["version"]).status !== 0) {
    throw new SetupError("openssl is not installed; install it with your package manager");
  }
  // Synthesis asks this program for its version.
  process.env.TERRAFORM_BINARY_NAME = terraformProgram().command;
  bypassPythonWrapper();
  if (!isAboveQuick) {
    return { machineImages: async () => undefined };
  }

  if (isWhole) {
    announce("Building the library and the machines' file system");
  }
  // Each of these uses one core. Otherwise, the first tests would all wait for them.
  const library = isWhole ? inBackground("node scripts/packaging/prepare.js") : undefined;
  const images = isWhole ? inBackground("node --require tsx/cjs scripts/setup/machine-images.ts") : undefined;
  terraformEnvironment();
  pythonWithMoto();
  // The Python of CentOS 7.
  if (pythonNamed("python2.7") === undefined) {
    process.env.PATH += `${delimiter}${join(condaPackage("python", "2.7"), "bin")}`;
  }
  if (isWhole) {
    providerFolder();
  }
  // The build writes a file of lib, which tests read.
  await library?.();
  return { machineImages: async () => images?.() };
}

/** Starts a script. Returns a function that waits for its end, and throws if it has failed. */
function inBackground(script: string): () => Promise<void> {
  const failure = promisify(execFile)("bash", ["-c", script], { cwd: PROJECT, maxBuffer: 2 ** 28 }).then(
    () => undefined,
    ({ message, stdout }) => new SetupError(`${message}${stdout}`),
  );
  return async () => {
    const error = await failure;
    if (error !== undefined) {
      throw error;
    }
  };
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
