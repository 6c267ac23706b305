import { Command } from "commander";
import { createProgram } from "../../cli/program";
import { commandsFrom, parsedCommand } from "../support/projects/command-line";

const pathOf = (command: Command): string => (command.parent ? `${pathOf(command.parent)} ${command.name()}` : command.name());

/** What `--help` prints in a very wide terminal. */
function helpOf(command: Command): string {
  let text = "";
  command.configureOutput({ writeOut: (part) => (text += part), getOutHelpWidth: () => 250 }).outputHelp();
  return text;
}

const parsed = (line: string) => pathOf(parsedCommand(line.split(" ").slice(1)));

const [PROGRAM, ...COMMANDS] = commandsFrom(createProgram());

test("the overview groups the commands by purpose, starts with status, and says how to start them", () => {
  const overview = helpOf(PROGRAM);
  expect(/^ {2}[a-z]+/m.exec(overview)?.[0]).toBe("  status");
  expect(overview).toMatch(/^Look at a running cluster:\n[^]*^Change a running cluster:\n[^]*^Prepare a deployment:\n/m);
  expect(overview).not.toContain("Commands:");
  expect(overview).toMatch(/with \.\/mesos\.\n.* use: npx --no-install mesos-constructs\n$/);
});

test("all help says hardened for a cluster with authentication, as the guides do", () => {
  expect([PROGRAM, ...COMMANDS].map(helpOf).join()).not.toMatch(/closed\s+cluster/);
});

test("all help fits into 100 columns", () => {
  const lines = [PROGRAM, ...COMMANDS].flatMap((command) => helpOf(command).split("\n"));
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
});

test.each(COMMANDS.map((command) => [pathOf(command), command] as const))("%s has one or two valid examples", (path, command) => {
  const examples = helpOf(command).match(/(?<=^ {2}# .*\n {2}).*/gm) ?? [];
  expect([1, 2]).toContain(examples.length);
  for (const example of examples) {
    expect(`${parsed(example)} `).toMatch(new RegExp(`^${path} `));
    // The command that `local run` starts must be valid too.
    example.match(/(?<= -- )mesos-constructs .*/g)?.forEach(parsed);
  }
});

test.each(["status --wiat", "logs", "ui chronos"])("the check of the examples would refuse %s", (words) => {
  expect(() => parsed(`mesos-constructs ${words}`)).toThrow(/^error: /);
});
