import { execFileSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import * as mesos from "../../../../../lib";
import { EmbeddedAws } from "../../../../../scripts/embedded-aws/embedded-aws";
import { PROJECT } from "../../../../../scripts/embedded-aws/folders";
import { newStack } from "../../../../support/cluster";
import { savedDirectory } from "../../../../support/inputs/user-files";
import { DeployedStack } from "../deployed-stack";
import { Added, PROGRAMS } from "./programs";

type Name = keyof typeof PROGRAMS;

export const RELEASES = { "0.3.0": "b11dbc0d", "0.4.0": "4da1ec92", "0.5.0": "813a043d", "0.6.0": "36d78a36" };

/** The edit that synthesis demands of a program on existing hosts. */
export const OPEN = { Masters: { security: mesos.ClusterSecurity.open() } } as unknown as Added;

/** A state whose plans use today's library. */
export function upgradedStack(aws: EmbeddedAws, name: Name): DeployedStack<Added> {
  return new DeployedStack<Added>(aws, (added) => {
    const stack = newStack();
    PROGRAMS[name](mesos, stack, added);
    return stack;
  });
}

/** The stack that a released commit synthesizes. This needs the project's history. */
export function releasedJson(commit: string, name: Name): object {
  const folder = savedDirectory({});
  const archive = execFileSync("git", ["archive", commit, "lib", "programs", "package.json", "tsconfig.json"], {
    cwd: PROJECT,
    maxBuffer: 2 ** 28,
  });
  execFileSync("tar", ["x", "-C", folder], { input: archive });
  symlinkSync(join(PROJECT, "node_modules"), join(folder, "node_modules"));

  const script = `const { App, TerraformStack } = require("cdktf");
    const { AwsProvider } = require("@cdktf/provider-aws/lib/provider");
    const stack = new TerraformStack(new App(), "test");
    new AwsProvider(stack, "aws", { region: "eu-west-1" });
    require(${JSON.stringify(join(__dirname, "programs.ts"))}).PROGRAMS.${name}(require("./lib"), stack, {});
    process.stdout.write(JSON.stringify(stack.toTerraform()));`;
  const options = { cwd: folder, encoding: "utf8", maxBuffer: 2 ** 28 } as const;
  return JSON.parse(execFileSync(process.execPath, ["--require", "tsx/cjs", "--eval", script], options));
}
