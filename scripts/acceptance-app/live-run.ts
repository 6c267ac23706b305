/** Keeps `--clean-up` from deleting a run that is still running on this computer. */
import { Failure } from "../../cli/failure";
import { printError } from "../../cli/terminal/output";
import { Context } from "./context";
import { Options } from "./options";

/** What `ps` shows for a run. The nightly workflow finds the process by this title too. */
export function processTitle({ run }: Options): string {
  return `acceptance ${run}`;
}

export async function refuseLiveRun({ options, shell }: Context): Promise<void> {
  const { status, stdout } = await shell.attempt(["ps", "-A", "-o", "pid=", "-o", "args="], { isQuiet: true });
  if (status !== 0) {
    // The machines cost money, so a missing program must not prevent their removal.
    printError(`warning: cannot check whether ${options.run} is still running, because ps has failed`);
  }
  const [, id] = new RegExp(`^ *(\\d+) +${processTitle(options)}`, "m").exec(stdout) ?? [];
  if (id !== undefined) {
    throw new Failure(
      `${options.run} is still running as process ${id}`,
      `run "kill ${id}", and it cleans up by itself. If it hangs, run "kill -9 ${id}", and repeat this command`,
    );
  }
}
