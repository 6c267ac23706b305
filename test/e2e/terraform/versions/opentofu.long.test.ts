import { execFile } from "child_process";
import { cpSync, writeFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import { condaPackage } from "../../../../scripts/embedded-aws/conda";
import { withoutMachines } from "../../../../scripts/embedded-aws/embedded-aws";
import { terraformEnvironment } from "../../../../scripts/embedded-aws/terraform-environment";
import { Synthesized } from "../../../support/cluster";
import { describeWithAws } from "../../../support/embedded-aws";
import { savedDirectory } from "../../../support/inputs/user-files";
import { EXAMPLES } from "../../../support/scenarios/examples";
import { FASTER_TERRAFORM } from "../../../support/terraform/terraform";
import { LOCK_FILE, providerFolder, removeChecksums } from "../../../support/terraform/terraform-providers";
import { missingTools } from "../../../support/tools";

describeWithAws("OpenTofu", (aws) => {
  test("validates all services, and applies the small cluster", async () => {
    const program = missingTools("tofu").length === 0 ? "tofu" : join(condaPackage("opentofu", "1.11.5"), "bin/tofu");
    const folder = savedDirectory({});
    const env = withoutMachines(aws().environment({ ...terraformEnvironment(), ...FASTER_TERRAFORM }));
    const tofu = async (...args: string[]) =>
      (await promisify(execFile)(program, [...args, "-no-color"], { cwd: folder, env, maxBuffer: 2 ** 26 })).stdout;
    const write = (example: string) => {
      const { terraform, ...json } = Synthesized.of(EXAMPLES[example]()).json;
      writeFileSync(join(folder, "cdk.tf.json"), JSON.stringify({ ...json, terraform: { ...terraform, backend: undefined } }));
    };
    // The providers that Terraform has installed, under the name of OpenTofu's registry.
    cpSync(join(providerFolder(), ".terraform/providers/registry.terraform.io"), join(folder, "plugins/registry.opentofu.org"), {
      recursive: true,
      dereference: true,
    });
    write("platform");
    await tofu("init", "-plugin-dir=plugins");
    removeChecksums(join(folder, LOCK_FILE));
    expect(await tofu("validate")).toContain("Success!");
    write("small-cluster");
    await tofu("apply", "-auto-approve", "-parallelism=50");
    expect(aws().machines("eu-west-1")).toHaveLength(3);
    expect(await tofu("plan", "-parallelism=50")).toContain("No changes.");
  });
});
