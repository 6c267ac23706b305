import minimatch from "minimatch";
import { Failure } from "../failure";
import { advised } from "../launcher";
import { secretsOf } from "../secrets/generated";
import { manifestsOf, teamImportsOf } from "../stacks/manifests";
import { dependenciesIn, readStacks, stackNamesIn } from "../stacks/stacks";
import { hasFlag, Options } from "./options";

const IGNORE_MISSING = "--ignore-missing-stack-dependencies";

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

/** The further stacks without which cdktn would refuse the chosen ones. A different cluster is never deployed unless the user names it. */
export function missingDependencies(options: Options, chosen: readonly string[]): string[] {
  if (hasFlag(options, IGNORE_MISSING)) {
    return [];
  }

  const dependencies = dependenciesIn(options.output);
  const needed = new Set(chosen);
  // The loop also visits the names that it adds.
  for (const name of needed) {
    for (const other of dependencies.get(name)?.filter((each) => !needed.has(each) && dependencies.has(each)) ?? []) {
      if (readStacks({ output: options.output }, [other]).flatMap(manifestsOf).length > 0) {
        throw new Failure(
          `nothing was deployed, because ${name} depends on ${other}, which has machines`,
          `name ${other} too, or add ${IGNORE_MISSING} if it is up to date`,
        );
      }
      needed.add(other);
    }
  }
  return [...dependencies.keys()].filter((name) => needed.has(name) && !chosen.includes(name));
}

/** Whether a stack has generated secrets. */
export function hasSecrets({ output }: Options, name: string): boolean {
  return readStacks({ output }, [name]).some(({ json }) => secretsOf(json).size > 0);
}

/** Whether a stack releases as a team, which has no access for `status`. */
export function isOfTeam({ output }: Options, name: string): boolean {
  return teamImportsOf(readStacks({ output }, [name])).length > 0;
}
