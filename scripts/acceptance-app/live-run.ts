/** Keeps `--clean-up` from deleting a run that is still at work on this computer. */
import { existsSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { Failure } from "../../cli/failure";
import { Context } from "./context";
import { Options, projectFolder } from "./options";

const processFile = (options: Options): string => join(projectFolder(options), "process");

export function recordProcess(options: Options): void {
  writeFileSync(processFile(options), String(process.pid));
}

export async function refuseLiveRun({ options, shell }: Context): Promise<void> {
  if (!existsSync(processFile(options))) {
    return;
  }
  const id = readFileSync(processFile(options), "utf8");
  // After a crash, a different program can have the ID, including this one.
  const { stdout: commandLine } = await shell.attempt(["ps", "-ww", "-o", "args=", "-p", id], { isQuiet: true });
  if (id !== String(process.pid) && commandLine.includes("acceptance-app")) {
    throw new Failure(`${options.run} is still running as process ${id}`, `run "kill ${id}", and it cleans up by itself`);
  }
}
