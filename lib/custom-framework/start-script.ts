import { Fn } from "../core/terraform";
import { TOKEN } from "../core/tokens";
import { GENERATED, shellQuote } from "../machine/files/formats";
import { isUnresolved } from "../machine/unresolved";
import { SchedulerModel } from "./scheduler-model";

/**
 * The script that starts a scheduler, because versions of systemd differ in how they unquote arguments. It also sets the variables with
 * Terraform references, because an environment file has no escapes for line breaks and control characters.
 */
export function startScript({ command, environment = {} }: SchedulerModel): string {
  const variables = Object.entries(environment).filter(([, value]) => isUnresolved(value));
  return [
    "#!/bin/bash",
    `# ${GENERATED}`,
    ...variables.map(([name, value]) => `export ${name}=${bashWord(value)}`),
    `exec ${command.map(bashWord).join(" ")}`,
    "",
  ].join("\n");
}

function bashWord(text: string): string {
  const pieces = text.split(TOKEN).filter((piece) => piece !== "");
  return pieces.map((piece) => (isUnresolved(piece) ? quoteReference(piece) : shellQuote(piece))).join("") || "''";
}

/** Terraform writes db:5432 as $'db\x3A5432'. This is also safe in the YAML and the update script that contain the file. */
function quoteReference(reference: string): string {
  const percentEncoded = Fn.replace(Fn.urlencode(reference), "+", " ");
  return `$'${Fn.replace(percentEncoded, "%", "\\\\x")}'`;
}
