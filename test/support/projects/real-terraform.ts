import { join } from "path";
import { EmbeddedAws } from "../../../scripts/embedded-aws/embedded-aws";
import { terraformEnvironment } from "../../../scripts/embedded-aws/terraform-environment";
import { FASTER_TERRAFORM, Terraform } from "../terraform/terraform";
import { providerFolder } from "../terraform/terraform-providers";
import { Project } from "./project";

/** Lets the project's command run the real Terraform and AWS CLI against the emulated AWS. Returns Terraform for its stack. */
export function useRealTerraform(project: Project, aws: EmbeddedAws): Terraform {
  const { TERRAFORM_BINARY_NAME, TF_CLI_CONFIG_FILE } = terraformEnvironment();
  project.useAws(aws);
  Object.assign(project.environment, FASTER_TERRAFORM, {
    TERRAFORM_BINARY_NAME,
    TF_CLI_CONFIG_FILE,
    TF_DATA_DIR: join(providerFolder(), ".terraform"),
    CHECKPOINT_DISABLE: "1",
  });
  return new Terraform(join(project.folder, "cdktf.out/stacks/mesos"), aws);
}
