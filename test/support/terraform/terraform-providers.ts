import { spawnSync } from "child_process";
import { createHash } from "crypto";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { makeOnce, WORK } from "../../../scripts/embedded-aws/folders";
import { Provider, sourceOf } from "../../../scripts/embedded-aws/providers";
import { terraformProgram } from "../../../scripts/embedded-aws/terraform";
import { defaultProviders, terraformEnvironment } from "../../../scripts/embedded-aws/terraform-environment";

export const LOCK_FILE = ".terraform.lock.hcl";

/** Returns a folder in which `terraform init` has installed the providers. It runs only once, because it takes 5 s of CPU time. */
export function providerFolder(providers: readonly Provider[] = defaultProviders()): string {
  const environment = terraformEnvironment(providers);
  const required = providers.map((provider) => [provider.type, { source: sourceOf(provider), version: provider.version }]);
  const configuration = JSON.stringify({ terraform: { required_providers: Object.fromEntries(required) } });
  // The name of the CLI configuration changes with the mirrors.
  const version = createHash("sha256").update(`${configuration}${environment.TF_CLI_CONFIG_FILE}`).digest("hex").slice(0, 8);
  const folder = join(WORK, "terraform-providers", version);
  makeOnce(folder, (draft) => {
    mkdirSync(draft, { recursive: true });
    writeFileSync(join(draft, "main.tf.json"), configuration);
    const { status, stdout, stderr } = spawnSync(terraformProgram().command, ["init", "-no-color"], {
      cwd: draft,
      env: environment,
      encoding: "utf8",
    });
    if (status !== 0) {
      throw new Error(`terraform init failed:\n${stdout}\n${stderr}`);
    }
    removeChecksums(join(draft, LOCK_FILE));
  });
  return folder;
}

/** The path of the AWS provider's executable in this folder. */
export function awsProviderProgram(folder: string, provider: Provider): string {
  const versions = join(folder, ".terraform", "providers", sourceOf(provider), provider.version);
  const [platform] = readdirSync(versions);
  const [program] = readdirSync(join(versions, platform)).filter((file) => file.startsWith("terraform-provider-"));
  return join(versions, platform, program);
}

/** With checksums, every Terraform command reads the 700 MB AWS provider, which takes another 5 s. */
export function removeChecksums(lockFile: string): void {
  writeFileSync(lockFile, readFileSync(lockFile, "utf8").replace(/^ *hashes = \[[^\]]*\]\n/gm, ""));
}
