import { mkdirSync, writeFileSync } from "fs";
import { join } from "path";
import { SECRETS_PROGRAM } from "../../../lib/contracts/stack/secrets-step";
import { shellQuote } from "../../../lib/machine/files/formats";
import { installAwsCli } from "../aws/aws-cli";
import { bundledStep } from "../package/bundled-command";
import { Terraform } from "./terraform";

/** Makes the next applies create the stack's secrets, with the real program and the real AWS CLI. Without this call, the step does nothing. */
export function turnOnSecretsStep(terraform: Terraform): void {
  const tools = join(terraform.directory, "secrets-step-tools");
  mkdirSync(tools, { recursive: true });
  installAwsCli(tools);
  // Only this step gets the real AWS CLI, so that the other steps keep their own.
  const script = `#!/bin/sh\nexec env PATH=${shellQuote(tools)}:"$PATH" ${shellQuote(process.execPath)} "$@"\n`;
  writeFileSync(join(tools, "node"), script, { mode: 0o755 });
  terraform.variables.JSII_NODE = join(tools, "node");
  terraform.secretsProgram = bundledStep(SECRETS_PROGRAM);
}
