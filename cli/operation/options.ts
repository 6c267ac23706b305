import { Command } from "commander";

/** The options of all commands that hold the cluster's lock. */
export interface OperationOptions {
  readonly giveUp?: boolean;
  readonly acceptLoss?: readonly string[];
  readonly withoutLock?: boolean;
  readonly yes?: boolean;
}

const GIVE_UP_OPTION = [
  "--give-up",
  "end the unfinished operation of this command without finishing it, and list what that leaves behind",
] as const;

/** Adds the options of `OperationOptions`, except for `--yes`. */
export function withOperationOptions(command: Command): Command {
  return command
    .option(
      "--accept-loss <name>",
      "continue although this application or machine (host name or instance ID) is less healthy than before the operation, or although an election endangers this application's unfinished release; can be repeated",
      (name: string, previous: readonly string[] = []) => [...previous, name],
    )
    .option(...GIVE_UP_OPTION)
    .option(
      "--without-lock",
      "continue if ZooKeeper does not answer for the lock; first make sure that nobody else works on the cluster",
    );
}

/** The options that choose stacks, as words of a `Request`. */
export function stackWords(stacks: readonly string[] = []): string[] {
  return stacks.flatMap((stack) => ["--stack", stack]);
}
