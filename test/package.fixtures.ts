import { execFile, spawnSync } from "child_process";
import { readdirSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import { PROJECT } from "../scripts/embedded-aws/folders";
import { run } from "./support/package/installed-package";
import { snippets } from "./support/snippets/snippets";

export const README_APP = snippets().find(({ code }) => code.includes("new App()"))?.code ?? "";

/** Unlike `npm ping`, this also works with mirrors. */
export const missingRegistry =
  spawnSync("npm", ["view", "cdktf", "version", "--fetch-retries=0"]).status === 0 ? [] : ["an npm registry"];

/** Packs the library into a folder without other packages, and returns the file's path. */
export async function pack(folder: string): Promise<string> {
  await run(PROJECT, "npm", "pack", "--pack-destination", folder);
  return join(folder, readdirSync(folder).filter((file) => file.endsWith(".tgz"))[0]);
}

/** Runs the programs beside a hardened stack. Without other programs in their PATH, they can ask nobody. */
export async function expectEarlyCheck(folder: string, stack: string): Promise<void> {
  const input = JSON.stringify({ stack, laterStacks: [], values: [] });
  const options = {
    cwd: join(folder, "cdktf.out/stacks", stack),
    env: { PATH: folder, EARLY_CHECK_INPUT: input, SECRETS_INPUT: input },
  };

  const { stdout } = await promisify(execFile)(process.execPath, ["early-check.cjs"], options);
  expect(stdout).toMatch(/^Not checked:[^]*curl is not in the PATH[^]*could not run (\d+) of its \1 checks/);
  // The input lacks the account, so the program has read the stack's secrets when it says this.
  await expect(promisify(execFile)(process.execPath, ["create-secrets.cjs"], options)).rejects.toThrow(
    "since Terraform planned it",
  );
}
