import { Command } from "commander";
import minimatch from "minimatch";
import { advised } from "../../lib/core/command";
import { Failure } from "../failure";
import { secretsOf } from "../secrets/generated";
import { DEFAULT_OUTPUT, readStacks, stackNamesIn } from "../stacks/stacks";

/** The options of `cdktn deploy` whose values could be mistaken for stacks. */
const OPTIONS_WITH_VALUES = [
  "-a, --app <command>",
  "-o, --output <folder>",
  "--outputs-file <file>",
  "--parallelism <number>",
  "--terraform-parallelism <number>",
  "--var <assignments...>",
  "--var-file <files...>",
  "--log-level <level>",
  "--log-file-directory <folder>",
  "--context-json <json>",
  "--experimental-provider-schema-cache-path <folder>",
];

/** The synthesized stacks that `cdktn deploy` deploys with these arguments, and that have generated secrets. */
export function chosenStacksWithSecrets(args: readonly string[]): string[] {
  const hasSecrets = (name: string) =>
    readStacks({ output: DEFAULT_OUTPUT }, [name]).some(({ json }) => secretsOf(json).size > 0);
  return chosenStacks(stackNamesIn(DEFAULT_OUTPUT), patternsIn(args)).filter(hasSecrets);
}

function patternsIn(args: readonly string[]): string[] {
  const command = OPTIONS_WITH_VALUES.reduce((each, option) => each.option(option), new Command());
  const { operands, unknown } = command.parseOptions([...args]);
  // cdktn also accepts `--auto-approve true`.
  return [...operands, ...unknown.filter((word) => !/^(-|true$|false$)/.test(word))];
}

function chosenStacks(all: readonly string[], patterns: readonly string[]): readonly string[] {
  if (patterns.length === 0 && all.length > 1) {
    throw new Failure(
      `nothing was deployed, because the app has several stacks: ${all.join(", ")}`,
      `name one, as in: ${advised("npm run deploy")} -- ${all[0]}`,
    );
  }

  const unmatched = patterns.find((pattern) => !all.some((name) => minimatch(name, pattern)));
  if (unmatched !== undefined) {
    throw new Failure(`nothing was deployed, because the app has no stack ${unmatched}`, `use one of ${all.join(", ")}`);
  }
  return patterns.length === 0 ? all : all.filter((name) => patterns.some((pattern) => minimatch(name, pattern)));
}
