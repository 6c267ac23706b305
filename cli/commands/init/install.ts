import { tryProcess } from "../../subprocess/subprocess";
import { withReminders, withStateOnFailure } from "../../terminal/progress";

const STEPS = [
  // With NODE_ENV=production, npm would omit the tools.
  { progress: "installing the packages", args: ["install", "--include=dev"] },
  // In CI, jest writes no snapshot by default, and the test would fail there.
  { progress: "saving the first snapshot", args: ["test", "--", "--ci=false"] },
];

/** Installs a new project's packages, and runs its test once. */
export async function install(folder: string): Promise<void> {
  for (const [index, { progress, args }] of STEPS.entries()) {
    const remaining = STEPS.slice(index).map((step) => `npm ${step.args.join(" ")}`);
    const state = `The project's files are complete. To finish its setup, run: ${remaining.join(" && ")}`;

    await withStateOnFailure(state, () => withReminders(progress, () => npm(folder, args)));
  }
}

/** Shows npm's output only if it fails. */
async function npm(cwd: string, args: readonly string[]): Promise<void> {
  const { status, stdout, stderr } = await tryProcess("npm", () => args, { cwd, env: { FORCE_COLOR: "0" } });
  if (status !== 0) {
    throw new Error(`npm ${args[0]} failed:\n${stdout.toString()}${stderr}`);
  }
}
