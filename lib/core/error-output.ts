import { writeSync } from "fs";
import { sep } from "path";

/** The library's folder: `lib` in a clone, `build` in the package. */
const LIBRARY = `${__dirname.replace(/[\\/]core$/, "")}${sep}`;

/** A frame in a file that is neither Node's nor an installed package's. */
const APP_FRAME = /^\s+at (?!.*(node:|node_modules)).*:\d+/;

/** cdktf collects the errors of validations in one error, with one indented line for each. */
const VALIDATION_ERRORS = /^Validation failed with the following errors:\n((?: {2}.*\n?)+)/;

/** A mistake in the user's app, and not in the library. */
export abstract class Mistake extends Error {}

/** Leaves only the app's frames in the stack of an error. An app that ends with the error prints nothing else. */
export function shortenOutputOf(error: Mistake): void {
  const { stackTraceLimit } = Error;
  // The library alone can fill the default of ten frames.
  Error.stackTraceLimit = 50;
  Error.captureStackTrace(error);
  Error.stackTraceLimit = stackTraceLimit;
  const frames = (error.stack ?? "").split("\n").filter((line) => APP_FRAME.test(line) && !line.includes(LIBRARY));
  error.stack = [`${error.name}: ${error.message}`, ...frames].join("\n");
  process.off("uncaughtExceptionMonitor", printBriefly).on("uncaughtExceptionMonitor", printBriefly);
}

/** Node would begin with the library's source line, and repeat the message among the error's properties. */
function printBriefly(error: Error): void {
  const validation = VALIDATION_ERRORS.exec(error?.message)?.[1].replace(/^ {2}(?=\[)/gm, "ConfigurationError: ");
  const text = error instanceof Mistake ? error.stack : validation;
  // An app or a test runner with its own handler decides for itself.
  if (text !== undefined && process.listenerCount("uncaughtException") === 0) {
    process.once("uncaughtException", () => {
      writeSync(process.stderr.fd, `${text.trimEnd()}\n`);
      process.exit(1);
    });
  }
}
