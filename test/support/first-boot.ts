import { TerraformStack } from "cdktf";
import { runcmdScript } from "./cloud-config";
import { bootedConfigs } from "./machine-configs";

/** The scripts that complete the first boot of a stack's machines, as one text. */
export function firstBootScripts(stack: TerraformStack): string {
  return bootedConfigs(stack).map(runcmdScript).join("");
}
