import { spawnSync } from "child_process";
import { writeFileSync } from "fs";
import { join } from "path";
import { terraformProgram } from "../../../scripts/embedded-aws/terraform";
import { inFolder } from "../tools";

/** Evaluates lists of templates with a real apply, which needs no provider. */
export function appliedOutputs<T extends Record<string, string[]>>(locals: Record<string, string>, outputs: T): T {
  const configuration = { locals, output: Object.fromEntries(Object.entries(outputs).map(([name, value]) => [name, { value }])) };
  return inFolder((folder) => {
    writeFileSync(join(folder, "main.tf.json"), JSON.stringify(configuration));
    terraform(folder, "apply", "-auto-approve", "-no-color");
    const applied = JSON.parse(terraform(folder, "output", "-json", "-no-color")) as Record<string, { value: string[] }>;
    return Object.fromEntries(Object.entries(applied).map(([name, { value }]) => [name, value])) as T;
  });
}

function terraform(folder: string, ...args: string[]): string {
  // Ignore this computer's CLI configuration. It is only for providers, which are not needed here.
  const env: NodeJS.ProcessEnv = { ...process.env, CHECKPOINT_DISABLE: "1", TF_CLI_CONFIG_FILE: undefined };
  const { status, stdout, stderr } = spawnSync(terraformProgram().command, args, {
    cwd: folder,
    env,
    encoding: "utf8",
    maxBuffer: 2 ** 28,
  });
  if (status !== 0) {
    throw new Error(`terraform ${args.join(" ")}: ${stderr.slice(0, 3000)}`);
  }
  return stdout;
}
