import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { PROJECT } from "../../../scripts/embedded-aws/folders";

export interface DemoResult {
  readonly status: number | null;
  readonly output: string;
  /** Lines on stderr, except those that announce an installation or remind of an activity. */
  readonly errors: readonly string[];
}

/**
 * Runs `scripts/demo`, with these variables added.
 *
 * @param whileKept gets the output so far when a demo with `--keep` waits. Afterwards, the demo is interrupted
 */
export async function demo(
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
  whileKept?: (output: string) => Promise<void>,
): Promise<DemoResult> {
  const child = spawn(join(PROJECT, "scripts/demo"), args, { cwd: PROJECT, env: { ...process.env, ...env }, stdio: "pipe" });
  const follow = async (): Promise<string> => {
    let output = "";
    for await (const line of createInterface(child.stdout)) {
      output += `${line}\n`;
      if (line.includes("Ctrl-C")) {
        await Promise.resolve(whileKept?.(output)).finally(() => child.kill("SIGINT"));
      }
    }
    return output;
  };
  const [output, errors, [status]] = await Promise.all([follow(), text(child.stderr), once(child, "exit")]);
  return {
    status,
    output,
    errors: errors.split("\n").filter((line) => !/^(Installing |Downloading | {2}\[\d+ s\] |$)/.test(line)),
  };
}
