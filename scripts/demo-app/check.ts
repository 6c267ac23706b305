/** Runs after each synthesis in the folder of `scripts/demo --keep`, and fails unless a deployment would stay in the emulated AWS. */
import { rmSync } from "fs";
import { checkIsolation, Stack, stackTexts } from "./isolation";
import { addSecretsProgram } from "./secrets-program";

try {
  if (process.env.AWS_ENDPOINT_URL !== process.argv[2]) {
    throw new Error("this folder belongs to an emulated AWS; start the command with ./emulated");
  }
  checkIsolation(
    stackTexts(".").map((text) => JSON.parse(text) as Stack),
    ".",
  );
  addSecretsProgram(process.cwd());
} catch (error) {
  // Otherwise, --skip-synth could deploy these stacks.
  rmSync("cdktf.out", { recursive: true, force: true });
  process.stderr.write(`Not deployed: ${(error as Error).message}\n`);
  process.exitCode = 1;
}
