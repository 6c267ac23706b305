import { isOfTransport } from "../aws/transport-lines";
import { TerraformError } from "./stack-log";

const PREFIX = "mesos-constructs: ";
const MAX_LINES = 12;

/** The lines that explain an error. */
export function causeOf({ title, details, output }: TerraformError): string[] {
  if (output === undefined) {
    return [title, ...details.slice(0, MAX_LINES), ...(details.length > MAX_LINES ? ["..."] : [])];
  }

  // Otherwise, Terraform knows more than the script, for example that the connection was lost.
  const hasScriptFailed = /exit(ed with)? status \d/.test(details.join(" "));
  if (!hasScriptFailed || output.at(-1)?.startsWith("(output suppressed") === true) {
    return details.slice(-MAX_LINES);
  }

  const lines = output.filter((line) => output.length === 1 || !isOfTransport(line));
  return (finalMessage(lines) ?? lines.slice(-MAX_LINES)).map((line) => line.replace(PREFIX, ""));
}

/** A step that knows its cause ends with a message that names its construct. Further lines of that message are indented. */
function finalMessage(lines: readonly string[]): string[] | undefined {
  const afterProgress = lines.slice(lines.map((line) => line.startsWith(PREFIX) || line.startsWith(" ")).lastIndexOf(false) + 1);
  const message = afterProgress.slice(afterProgress.findIndex((line) => line.startsWith(PREFIX)));
  return message.some((line) => line.startsWith(`${PREFIX}[`)) ? message : undefined;
}
