import minimatch from "minimatch";
import { Failure } from "../failure";
import { advised } from "../launcher";
import { secretsOf } from "../secrets/generated";
import { teamImportsOf } from "../stacks/manifests";
import { readStacks, stackNamesIn } from "../stacks/stacks";
import { Options } from "./options";

/** The synthesized stacks that `cdktn deploy` deploys. */
export function chosenStacks({ output, patterns }: Options): readonly string[] {
  const all = stackNamesIn(output);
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

/** Whether a stack has generated secrets. */
export function hasSecrets({ output }: Options, name: string): boolean {
  return readStacks({ output }, [name]).some(({ json }) => secretsOf(json).size > 0);
}

/** Whether a stack releases as a team, which has no access for `status`. */
export function isOfTeam({ output }: Options, name: string): boolean {
  return teamImportsOf(readStacks({ output }, [name])).length > 0;
}
