import { createHash } from "crypto";
import { writeFileSync } from "fs";
import { join } from "path";
import { makeOnce, WORK } from "./folders";
import { awsProvider } from "./provider-5";
import { mirrorsOf, Provider, providerOf, sourceOf } from "./providers";
import { terraformProgram, UNATTENDED } from "./terraform";

/** The providers of the examples and tests. */
export function defaultProviders(): Provider[] {
  return [awsProvider(), providerOf("@cdktf/provider-null")];
}

/**
 * Sets up Terraform and the providers. In the returned environment, Terraform and cdktf use them, and write nothing to the home folder.
 *
 * @throws SetupError if one of them is unavailable
 */
export function terraformEnvironment(providers: readonly Provider[] = defaultProviders()): NodeJS.ProcessEnv {
  return {
    ...process.env,
    ...UNATTENDED,
    TERRAFORM_BINARY_NAME: terraformProgram().command,
    TF_CLI_CONFIG_FILE: cliConfiguration(providers),
    TF_PLUGIN_CACHE_DIR: undefined,
    // The early check would ask the real vendors.
    MESOS_CONSTRUCTS_EARLY_CHECK: "off",
  };
}

/** Writes a CLI configuration that takes these providers from their mirrors, and all others from their registries. Returns its path. */
function cliConfiguration(providers: readonly Provider[]): string {
  const mirrors = providers.flatMap((provider) =>
    mirrorsOf(provider).flatMap((mirror) => [
      "  filesystem_mirror {",
      `    path    = ${JSON.stringify(mirror)}`,
      `    include = ["${sourceOf(provider)}"]`,
      "  }",
    ]),
  );
  const direct = ["  direct {", `    exclude = ${JSON.stringify(providers.map(sourceOf))}`, "  }"];
  const text = ["provider_installation {", ...mirrors, ...direct, "}", ""].join("\n");
  const path = join(WORK, "providers", `${createHash("sha256").update(text).digest("hex").slice(0, 8)}.tfrc`);
  makeOnce(path, (draft) => writeFileSync(draft, text));
  return path;
}
