import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { shellQuote } from "../../lib/machine/files/formats";

/**
 * Gives the CDK a script in place of Terraform, which runs some shell code before each call.
 *
 * @param output the folder of the synthesized stacks, which must exist
 * @param code returns that shell code, which can write to the script's folder
 * @param use runs the CDK with the given variables
 */
export async function withTerraformScript<Result>(
  output: string,
  code: (folder: string) => string,
  use: (env: Record<string, string>, folder: string) => Promise<Result>,
): Promise<Result> {
  // Terraform runs its providers below this folder, whereas the system's temporary folder can forbid programs.
  const folder = mkdtempSync(resolve(output, ".mesos-constructs-"));
  try {
    const script = join(folder, "terraform");
    const lines = [
      "#!/bin/sh",
      `export TERRAFORM_BINARY_NAME=${shellQuote(process.env.TERRAFORM_BINARY_NAME || "terraform")}`,
      code(folder),
      'exec "$TERRAFORM_BINARY_NAME" "$@"',
    ];
    writeFileSync(script, `${lines.join("\n")}\n`, { mode: 0o700 });
    return await use({ TERRAFORM_BINARY_NAME: script }, folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
