import { spawnSync } from "child_process";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { terraformProgram } from "../../../scripts/embedded-aws/terraform";

/** Evaluates the templates in a value with real Terraform. They can refer only to these variables. */
export function evaluate<Result>(value: unknown, variables: Readonly<Record<string, unknown>> = {}): Result {
  const folder = mkdtempSync(join(tmpdir(), "terraform-"));
  try {
    const declared = Object.entries(variables).map(([name, given]) => [name, { default: given }]);
    const config = { locals: { value }, ...(declared.length > 0 && { variable: Object.fromEntries(declared) }) };
    writeFileSync(join(folder, "main.tf.json"), JSON.stringify(config, undefined, 1));
    const { stdout, stderr, status } = spawnSync(terraformProgram().command, ["console", "-no-color"], {
      cwd: folder,
      env: { PATH: process.env.PATH, CHECKPOINT_DISABLE: "1" },
      input: "base64encode(jsonencode(local.value))",
      encoding: "utf8",
      maxBuffer: Infinity,
    });
    // Warnings come first.
    const result = stdout.trimEnd().split("\n").at(-1) ?? "";
    if (status !== 0 || !result.startsWith('"')) {
      throw new Error(`Terraform failed: ${stderr}${stdout}`);
    }
    return JSON.parse(Buffer.from(JSON.parse(result), "base64").toString()) as Result;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
