import { spawnSync } from "child_process";
import { delimiter, join } from "path";
import { condaPackage } from "../embedded-aws/conda";
import { pythonWithMoto } from "../embedded-aws/python";
import { SetupError } from "../embedded-aws/setup-error";
import { terraformEnvironment } from "../embedded-aws/terraform-environment";
import { pythonNamed } from "../test/support/pythons";

/** Installs what most tests need, so that one line reports a failure instead of every test. Tests install the rest on first use. */
export function setUpQuickRun(): void {
  if (spawnSync("openssl", ["version"]).status !== 0) {
    throw new SetupError("openssl is not installed; install it with your package manager");
  }
  // Synthesis asks this program for its version.
  process.env.TERRAFORM_BINARY_NAME = terraformEnvironment().TERRAFORM_BINARY_NAME;
  pythonWithMoto();
}

export function setUpFullRun(): void {
  setUpQuickRun();
  // The Python of CentOS 7.
  if (pythonNamed("python2.7") === undefined) {
    process.env.PATH += `${delimiter}${join(condaPackage("python", "2.7"), "bin")}`;
  }
}
