import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseJson } from "../../lib/core/parse-json";
import { readStacks } from "../stacks/stacks";
import { hasFlag, Options } from "./options";

/**
 * cdktf exits with 0 after a dismissed plan, and repaints the screen, so its output cannot be read. But its file of outputs lists only
 * deployed stacks. A stack without outputs is never listed, so it passes.
 *
 * @param deploy runs the CDK's deployment with further arguments, and returns its exit status
 */
export async function withApprovals(
  { output, outputsFile, args }: Options,
  stacks: readonly string[],
  deploy: (args: readonly string[]) => Promise<number>,
): Promise<{ readonly status: number; readonly unapproved: readonly string[] }> {
  if (hasFlag({ args }, "--auto-approve")) {
    return { status: await deploy([]), unapproved: [] };
  }

  const folder = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
  try {
    const file = outputsFile ?? join(folder, "outputs.json");
    const status = await deploy(outputsFile === undefined ? [`--outputs-file=${file}`] : []);
    const listed = Object.keys((existsSync(file) ? parseJson<object>(readFileSync(file, "utf8")) : undefined) ?? {});
    const hasOutputs = (name: string) => readStacks({ output }, [name]).some(({ json }) => json.output !== undefined);
    return { status, unapproved: status === 0 ? stacks.filter((name) => !listed.includes(name) && hasOutputs(name)) : [] };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
