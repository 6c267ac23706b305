import { existsSync } from "node:fs";
import { withTerraformScript } from "./terraform-script";

/**
 * cdktn runs `terraform output` only after a successful apply, so any failure results in a new `init`. Terraform itself refuses a folder
 * that needs one. A module can change without a change of its block, and an option can ask for an upgrade, so both always get an `init`.
 */
const SKIP_UNCHANGED = String.raw`mark=.terraform/mesos-constructs-initialized
inputs() {
  command -v "$TERRAFORM_BINARY_NAME"
  sed -En '/^  "(provider|terraform)": [{]/,/^  [}]/p' cdk.tf.json
  # The type of a resource can name a provider that has no block.
  sed -En '/^  "(data|resource)": [{]/,/^  [}]/s/^    "([^_"]+).*/\1/p' cdk.tf.json | sort -u
  cat .terraform.lock.hcl
  ls -lLR .terraform/providers
  for file in *.tf *.tf.json; do [ "$file" = cdk.tf.json ] || cksum "$file"; done
} 2> /dev/null
case "$* $TF_CLI_ARGS$TF_CLI_ARGS_init$TF_DATA_DIR" in
  "init " | "init -no-color ")
    last=$(cat $mark 2> /dev/null) && rm $mark && [ ! -d .terraform/modules ] && ! grep -q '^  "module":' cdk.tf.json &&
      [ "$last" = "$(inputs | cksum)" ] && exit 0
    ;;
  init*) rm -f $mark ;;
  "output -json ") [ ! -d .terraform ] || inputs | cksum > $mark ;;
esac`;

/** `terraform init` takes seconds even if it has nothing to do, and cdktn has no option to skip it. */
export function withoutUnchangedInit(output: string, deploy: (env: Record<string, string>) => Promise<number>): Promise<number> {
  return existsSync(output) ? withTerraformScript(output, () => SKIP_UNCHANGED, deploy) : deploy({});
}
