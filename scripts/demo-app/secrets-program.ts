import { execFileSync } from "child_process";
import { copyFileSync, existsSync, readdirSync } from "fs";
import { join } from "path";
import { SECRETS_PROGRAM } from "../../lib/contracts/stack/secrets-step";
import { PROJECT } from "../embedded-aws/folders";

/** Synthesis copies the program that creates secrets only from a built library, and a clone can lack a build. */
export function addSecretsProgram(deployment: string): void {
  const [stacks, bundles] = [join(deployment, "cdktf.out", "stacks"), join(deployment, "step-programs")];
  for (const file of readdirSync(stacks).map((stack) => join(stacks, stack, SECRETS_PROGRAM))) {
    if (existsSync(file)) {
      continue;
    }
    if (!existsSync(bundles)) {
      execFileSync(process.execPath, [join(PROJECT, "scripts/packaging/step-programs.js"), bundles]);
    }
    copyFileSync(join(bundles, SECRETS_PROGRAM), file);
  }
}
