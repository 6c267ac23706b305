import { Command } from "commander";
import { closedStacks, parameterNames } from "../../secrets/generated";
import { readStacks, StackOptions, STACKS_ARGUMENT } from "../../stacks/stacks";
import { print } from "../../terminal/output";

export function listSecretsCommand(): Command {
  return new Command("list-secrets")
    .description("print the names of the generated parameters that hardened clusters need")
    .argument(...STACKS_ARGUMENT)
    .action((names: string[], _, command: Command) => {
      const stacks = closedStacks(readStacks(command.optsWithGlobals<StackOptions>(), names));
      print([...new Set(stacks.flatMap(({ secrets }) => parameterNames(secrets)))].sort().join("\n"));
    });
}
