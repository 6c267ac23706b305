import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { PROJECT } from "../../embedded-aws/folders";

export interface DemoResult {
  readonly status: number | null;
  readonly output: string;
  /** Lines on stderr, except those that announce an installation. */
  readonly errors: readonly string[];
}

/** Runs `scripts/demo`, with these variables added. */
export async function demo(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<DemoResult> {
  const child = spawn(join(PROJECT, "scripts/demo"), args, { cwd: PROJECT, env: { ...process.env, ...env }, stdio: "pipe" });
  const [output, errors, [status]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
  return { status, output, errors: errors.split("\n").filter((line) => !/^(Installing |Downloading |$)/.test(line)) };
}
