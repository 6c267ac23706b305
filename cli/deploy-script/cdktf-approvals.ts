import { readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shellQuote } from "../../lib/machine/files/formats";
import { readStacks } from "../stacks/stacks";
import { hasFlag, Options } from "./options";
import { withTerraformScript } from "./terraform-script";

/**
 * cdktf exits with 0 after a dismissed plan, and repaints the screen, so its output cannot be read. But it runs `terraform output` only for a
 * deployed stack. So it gets a script in place of Terraform, which notes the folders of these calls.
 *
 * @param deploy runs the CDK's deployment with further variables, and returns its exit status
 */
export async function withApprovals(
  { output, args }: Options,
  stacks: readonly string[],
  deploy: (env: Record<string, string>) => Promise<number>,
): Promise<{ readonly status: number; readonly unapproved: readonly string[] }> {
  if (hasFlag({ args }, "--auto-approve")) {
    return { status: await deploy({}), unapproved: [] };
  }

  const listIn = (folder: string) => join(folder, "deployed");
  const code = (folder: string) => `[ "$1" != output ] || pwd -P >> ${shellQuote(listIn(folder))}`;
  return withTerraformScript(output, code, async (env, folder) => {
    writeFileSync(listIn(folder), "");
    const status = await deploy(env);

    const deployed = readFileSync(listIn(folder), "utf8").split("\n");
    const isDeployed = (name: string) =>
      readStacks({ output }, [name]).some(({ directory = "" }) => deployed.includes(realpathSync(directory)));
    return { status, unapproved: status === 0 ? stacks.filter((name) => !isDeployed(name)) : [] };
  });
}
