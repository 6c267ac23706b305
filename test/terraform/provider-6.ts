import { execFile } from "child_process";
import { mkdirSync, readFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import { EmbeddedAws } from "../../embedded-aws/embedded-aws";
import { PROJECT } from "../../embedded-aws/folders";
import { providerOf } from "../../embedded-aws/providers";
import { Terraform } from "../support/terraform";
import { withSystemsManager } from "./applied-example";

export const WITH_PROVIDER_6 = ["provider-aws-21", "@cdktf/provider-null"].map(providerOf);

/** Terraform with AWS provider 6, in a new folder with the example `platform`. */
export async function platformWithProvider6(aws: EmbeddedAws, folder: string): Promise<Terraform> {
  mkdirSync(folder);
  // This process has loaded the bindings of provider 5.
  const args = ["--require", "./scripts/provider-21.js", "--require", "tsx/cjs", "examples/platform/main.ts"];
  await promisify(execFile)(process.execPath, args, { cwd: PROJECT, env: { ...process.env, CDKTF_OUTDIR: join(folder, "out") } });
  const terraform = new Terraform(folder, withSystemsManager(aws, folder), undefined, WITH_PROVIDER_6);
  terraform.writeJson(JSON.parse(readFileSync(join(folder, "out/stacks/platform/cdk.tf.json"), "utf8")));
  return terraform;
}
