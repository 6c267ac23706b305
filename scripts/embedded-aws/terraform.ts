import { spawnSync } from "child_process";
import { join } from "path";
import { gte } from "semver";
import { condaPackage } from "./conda";
import { missingFor, SetupError } from "./setup-error";

const OLDEST_VERSION = "1.7.0";
const CONDA_VERSION = "1.14.9";

/** Terraform, or OpenTofu in its place. */
export interface TerraformProgram {
  readonly command: string;
  /** Such as `linux_amd64`. */
  readonly platform: string;
  /** The registry that a source such as `hashicorp/aws` refers to. */
  readonly registry: string;
}

/** Variables that keep Terraform from prompting, and from checking for updates. */
export const UNATTENDED = { TF_IN_AUTOMATION: "1", TF_INPUT: "0", CHECKPOINT_DISABLE: "1" };

let found: TerraformProgram | undefined;

/** The computer's Terraform, otherwise conda-forge's. As in cdktf, `TERRAFORM_BINARY_NAME` selects a different program. */
export function terraformProgram(): TerraformProgram {
  const selected = process.env.TERRAFORM_BINARY_NAME;
  found ??= inspect(selected ?? "terraform") ?? (selected === undefined ? inspect(fromConda()) : undefined);
  if (found === undefined) {
    throw new SetupError(
      `${selected ?? "terraform"} does not run, or is older than ${OLDEST_VERSION}; install a current version`,
    );
  }
  return found;
}

function fromConda(): string {
  const install = (): string => join(condaPackage("terraform", CONDA_VERSION), "bin", "terraform");
  const [reason] = missingFor(install);
  if (reason !== undefined) {
    throw new SetupError(`Terraform ${OLDEST_VERSION} or later is not installed, and ${reason}; install Terraform or micromamba`);
  }
  return install();
}

/** Returns `undefined` if the program is missing or too old. */
function inspect(command: string): TerraformProgram | undefined {
  const env = { ...process.env, ...UNATTENDED, TF_CLI_CONFIG_FILE: "/dev/null" };
  const { status, stdout } = spawnSync(command, ["version"], { env, encoding: "utf8" });
  const [, name, version, platform] = (status === 0 && /^(\w+) v(\S+)\non (\w+)/.exec(stdout)) || [];
  if (version === undefined || !gte(version, OLDEST_VERSION)) {
    return undefined;
  }
  const registry = name === "OpenTofu" ? "registry.opentofu.org" : "registry.terraform.io";
  return { command, platform, registry };
}
