import { copyFileSync, mkdirSync, writeFileSync } from "fs";
import { join } from "path";
import { EARLY_CHECK_PROGRAM, EARLY_CHECK_VARIABLE } from "../../../lib/contracts/stack/early-check";
import { SECRETS_PROGRAM } from "../../../lib/contracts/stack/secrets-step";
import { shellQuote } from "../../../lib/machine/files/formats";
import { installAwsCli } from "../aws/aws-cli";
import { bundledEarlyCheck, bundledStep } from "../package/bundled-command";
import { Terraform } from "./terraform";

/**
 * Makes the next applies run the real early check and the real step for secrets, with the real AWS CLI. Without this call, the check is off.
 *
 * @param vendors the result of `VendorServers.start()`. Its proxy forwards nothing, so the check cannot reach a real vendor
 */
export function turnOnEarlyCheck(terraform: Terraform, vendors: Readonly<Record<string, string>>): void {
  if (vendors.https_proxy === undefined || vendors.http_proxy === undefined) {
    throw new Error("the early check needs the proxy of simulated vendors");
  }
  const tools = join(terraform.directory, "early-check-tools");
  mkdirSync(tools, { recursive: true });
  installAwsCli(tools);
  copyFileSync(bundledEarlyCheck(), join(terraform.directory, EARLY_CHECK_PROGRAM));
  terraform.secretsProgram = bundledStep(SECRETS_PROGRAM);
  // Only these two get the variables, so that the other steps keep their own AWS CLI. They prefer JSII_NODE to node.
  const variables = Object.entries({ ...vendors, NO_PROXY: vendors.no_proxy }).map(([name, value]) =>
    shellQuote(`${name}=${value}`),
  );
  const script = `#!/bin/sh\nexec env PATH=${shellQuote(tools)}:"$PATH" ${variables.join(" ")} ${shellQuote(process.execPath)} "$@"\n`;
  writeFileSync(join(tools, "node-with-vendors"), script, { mode: 0o755 });
  Object.assign(terraform.variables, { [EARLY_CHECK_VARIABLE]: "on", JSII_NODE: join(tools, "node-with-vendors") });
}

export function turnOffEarlyCheck(terraform: Terraform): void {
  terraform.variables[EARLY_CHECK_VARIABLE] = "off";
}
