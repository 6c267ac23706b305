import { Command } from "commander";
import { createProgram } from "../../../cli/program";

/** A command and all visible commands below it. */
export function commandsFrom(command: Command): Command[] {
  const visible = command.createHelp().visibleCommands(command);
  return [command, ...command.commands.filter((each) => visible.includes(each)).flatMap(commandsFrom)];
}

/** Parses the words after `mesos-constructs` with the real options and arguments. Returns the command, and does not run it. */
export function parsedCommand(words: readonly string[]): Command {
  const program = createProgram();
  let chosen = program;
  const disarm = (command: Command) => {
    command.exitOverride().configureOutput({ writeOut: () => undefined, writeErr: () => undefined });
    if (command.commands.length === 0) {
      command.action(() => void (chosen = command));
    }
    command.commands.forEach(disarm);
  };

  disarm(program);
  program.parse(words, { from: "user" });
  return chosen;
}
