import { execFile } from "child_process";
import { cpSync, writeFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import { TerraformStack } from "cdktf";
import { condaPackage } from "../../../../scripts/embedded-aws/conda";
import { terraformEnvironment } from "../../../../scripts/embedded-aws/terraform-environment";
import { Synthesized } from "../../../support/cluster";
import { savedDirectory } from "../../../support/inputs/user-files";
import { FASTER_TERRAFORM } from "../../../support/terraform/terraform";
import { LOCK_FILE, providerFolder, removeChecksums } from "../../../support/terraform/terraform-providers";
import { missingTools } from "../../../support/tools";

/** Returns a function that runs OpenTofu in a folder. */
export function openTofuIn(folder: string, withAws = (base: NodeJS.ProcessEnv) => base) {
  const program = missingTools("tofu").length === 0 ? "tofu" : join(condaPackage("opentofu", "1.11.5"), "bin/tofu");
  const env = withAws({ ...terraformEnvironment(), ...FASTER_TERRAFORM });
  return async (...args: string[]) =>
    (await promisify(execFile)(program, [...args, "-no-color"], { cwd: folder, env, maxBuffer: 2 ** 26 })).stdout;
}

/** Writes a stack into a new folder, and initializes it. Returns a function that runs OpenTofu there. */
export async function openTofuFor(stack: TerraformStack, withAws?: (base: NodeJS.ProcessEnv) => NodeJS.ProcessEnv) {
  const folder = savedDirectory({});
  const tofu = openTofuIn(folder, withAws);

  const { terraform, ...json } = Synthesized.of(stack).json;
  writeFileSync(join(folder, "cdk.tf.json"), JSON.stringify({ ...json, terraform: { ...terraform, backend: undefined } }));
  // The providers that Terraform has installed, under the name of OpenTofu's registry.
  cpSync(join(providerFolder(), ".terraform/providers/registry.terraform.io"), join(folder, "plugins/registry.opentofu.org"), {
    recursive: true,
    dereference: true,
  });
  await tofu("init", "-plugin-dir=plugins");
  removeChecksums(join(folder, LOCK_FILE));
  return tofu;
}
