import { homedir } from "os";
import { join, resolve } from "path";
import { WORK } from "../embedded-aws/folders";

/** What the user has asked for. */
export interface Options {
  /** The ID of the run, such as `run-0123456789`. */
  readonly run: string;
  readonly account: string;
  /** Whether the account is the emulated one of the command `local`. */
  readonly isLocal: boolean;
  readonly region: string;
  readonly role?: string;
  readonly only?: readonly string[];
  /** In minutes. */
  readonly timeLimit: number;
  readonly packages?: string;
  readonly debian?: boolean;
  readonly yes?: boolean;
}

/** The folder for the report and the log. It stays after the run. */
export function resultFolder({ run }: Options): string {
  return join(WORK, "acceptance", run);
}

/** The output of all programs. */
export function logFile(options: Options): string {
  return join(resultFolder(options), "log");
}

/** It is outside the clone, whose `node_modules` would hide a dependency that the package lacks. */
export function projectFolder({ run }: Options): string {
  return resolve(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "mesos-acceptance", run);
}

export function cleanUpCommand({ isLocal, account, region, run }: Options): string {
  return `scripts/acceptance ${isLocal ? "local" : account} --region ${region} --clean-up ${run}`;
}
