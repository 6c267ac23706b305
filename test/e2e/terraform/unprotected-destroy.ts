import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DELETION_PROTECTION_NAME } from "../../../lib/contracts/stack/record-name";
import { Terraform } from "../../support/terraform/terraform";

/** Destroys a stack whose program a test cannot edit, such as an example. Like `deletionProtection: false`, it omits one resource. */
export async function destroyUnprotected(terraform: Terraform, ...flags: string[]): Promise<void> {
  const json = JSON.parse(readFileSync(join(terraform.directory, "cdk.tf.json"), "utf8"));
  json.resource.terraform_data[DELETION_PROTECTION_NAME] = undefined;
  terraform.writeJson(json);
  await terraform.run("destroy", "-auto-approve", ...flags);
}
