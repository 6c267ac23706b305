import { createInterface } from "node:readline";
import { Failure } from "../failure";
import { print } from "./output";

/** Flags and description of the option that skips the question. */
export const YES_OPTION = ["-y, --yes", "do not ask for a confirmation"] as const;

/** Prints a plan. Throws an error unless the user agrees to it before the signal aborts. */
export async function confirm(plan: string, yes = false, show = print, signal?: AbortSignal): Promise<void> {
  show(plan);
  if (yes) {
    return;
  }
  // Some pipelines give their jobs a terminal, at which nobody sits.
  if (!["", "0", "false"].includes(process.env.CI ?? "") && process.stdin.isTTY) {
    throw new Failure("nothing was changed, because the variable CI says that nobody can confirm", "add --yes, or unset CI");
  }
  if (!process.stdin.isTTY) {
    throw new Failure("nothing was changed, because there is no terminal for a confirmation", "add --yes");
  }
  const terminal = createInterface({ input: process.stdin, output: process.stderr, signal });
  const answer = await new Promise<string>((resolve) =>
    terminal.on("close", () => resolve("")).question('Type "yes" to start: ', resolve),
  );
  terminal.close();
  if (answer.trim() !== "yes") {
    throw new Failure("nothing was changed", 'answer "yes" to start');
  }
}
