import { execFile } from "child_process";
import { copyFileSync, readFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import { withoutMachines } from "../../../../scripts/embedded-aws/embedded-aws";
import { PROJECT } from "../../../../scripts/embedded-aws/folders";
import { PROVIDER_5, withProvider5 } from "../../../../scripts/embedded-aws/provider-5";
import { providerOf } from "../../../../scripts/embedded-aws/providers";
import { deniedCalls } from "../../../iam/deploy-policy";
import { describeWithAws } from "../../../support/embedded-aws";
import { savedDirectory } from "../../../support/inputs/user-files";
import { COMPOSED } from "../../../support/scenarios/composed";
import { Terraform } from "../../../support/terraform/terraform";
import { synthesized } from "../applied-example";

/** The last test plans with an app for tests, whose placeholder for the version would look like a downgrade. */
const PROGRAM = `const { App, Testing } = require("cdktf");
  const { DedicatedMachines } = require("./test/support/stacks/dedicated-machines.ts");
  const app = Testing.stubVersion(new App());
  new DedicatedMachines(app, "production");
  app.synth();`;

describeWithAws("a hardened cluster with AWS provider 5", (aws) => {
  let folder: string;
  let terraform: Terraform;

  beforeAll(async () => {
    folder = savedDirectory({});
    // This process has loaded the bindings of provider 6.
    const env = { ...process.env, ...withProvider5(), CDKTF_OUTDIR: join(folder, "out") };
    await promisify(execFile)(process.execPath, ["--require", "tsx/cjs", "--eval", PROGRAM], { cwd: PROJECT, env });
    const environment = (base?: NodeJS.ProcessEnv) => withoutMachines(aws().environment(base));
    terraform = new Terraform(folder, { environment }, undefined, [PROVIDER_5, providerOf("@cdktf/provider-null")]);
    terraform.writeJson(JSON.parse(readFileSync(join(folder, "out/stacks/production/cdk.tf.json"), "utf8")));
    await terraform.apply();
  });

  test("creates its machines, and then has an empty plan", async () => {
    expect(aws().machines()).toHaveLength(15);
    // Only provider 6 has this attribute.
    expect(JSON.stringify(await terraform.resources())).not.toContain('"primary_network_interface":');
    expect(await terraform.plannedChanges()).toEqual([]);
  });

  test("has made only calls that the manual's policy allows", async () => {
    expect(await deniedCalls(aws())).toEqual([]);
  });

  test("keeps everything when it moves to provider 6", async () => {
    const upgraded = savedDirectory({});
    copyFileSync(join(folder, "terraform.tfstate"), join(upgraded, "terraform.tfstate"));
    // The provider computes these attributes, which the old state lacks.
    const computed = /^aws_nat_gateway\.\S+: update regional_nat_gateway_address, secondary_allocation_ids$/;
    expect(await synthesized(COMPOSED["composed/dedicated-machines"](), aws(), upgraded).plannedChanges()).toEqual(
      Array(3).fill(expect.stringMatching(computed)),
    );
  });
});
