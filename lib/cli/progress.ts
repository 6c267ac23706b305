import { printError } from "./output";

const INTERVAL_MILLISECONDS = 5000;

/** Prints the name of an action, and its size so far while it runs. Whole lines work in terminals and in logs. */
export async function withProgress<Result>(
  name: string,
  bytes: () => number | undefined,
  action: () => Promise<Result>,
): Promise<Result> {
  printError(name);
  const timer = setInterval(() => printError(`${name}: ${Math.round((bytes() ?? 0) / 2 ** 20)} MiB`), INTERVAL_MILLISECONDS);
  try {
    return await action();
  } finally {
    clearInterval(timer);
  }
}

const REMINDER_SECONDS = 30;

/** Prints what a command does, and repeats it with the elapsed time until the action ends. */
export async function withReminders<Result>(text: string, action: () => Promise<Result>): Promise<Result> {
  printError(text);
  let seconds = 0;
  const timer = setInterval(() => printError(`${text} (${(seconds += REMINDER_SECONDS)} s)`), REMINDER_SECONDS * 1000);
  try {
    return await action();
  } finally {
    clearInterval(timer);
  }
}

/** Tells the user what an action has left behind if it fails, or if the command is interrupted. */
export async function withStateOnFailure<Result>(state: string, action: () => Promise<Result>): Promise<Result> {
  const onInterrupt = () => printError(state);
  process.on("exit", onInterrupt);
  try {
    return await action();
  } catch (error) {
    throw new Error(`${(error as Error).message}\n${state}`, { cause: error });
  } finally {
    process.off("exit", onInterrupt);
  }
}
