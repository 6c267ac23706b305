import { execFileSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { PROJECT } from "../../../../scripts/embedded-aws/folders";
import { savedDirectory } from "../../../support/inputs/user-files";

/**
 * The stack that a released commit synthesizes. This needs the project's history.
 *
 * @param code JavaScript that fills `stack` with the constructs of `mesos`
 */
export function synthesizedBy(commit: string, code: string): object {
  const folder = savedDirectory({});
  const archive = execFileSync("git", ["archive", commit, "lib", "programs", "package.json", "tsconfig.json"], {
    cwd: PROJECT,
    maxBuffer: 2 ** 28,
  });
  execFileSync("tar", ["x", "-C", folder], { input: archive });
  symlinkSync(join(PROJECT, "node_modules"), join(folder, "node_modules"));

  const script = `const { App, TerraformStack } = require("cdktf");
    const { AwsProvider } = require("@cdktf/provider-aws/lib/provider");
    const mesos = require("./lib");
    const stack = new TerraformStack(new App(), "test");
    new AwsProvider(stack, "aws", { region: "eu-west-1" });
    ${code};
    process.stdout.write(JSON.stringify(stack.toTerraform()));`;
  const options = { cwd: folder, encoding: "utf8", maxBuffer: 2 ** 28 } as const;
  return JSON.parse(execFileSync(process.execPath, ["--require", "tsx/cjs", "--eval", script], options));
}
