import { minimatch } from "minimatch";
import { DESCRIPTION_KEY } from "../../lib/contracts/stack/description-key";
import { triggersOf } from "../cluster/state";
import { Failure } from "../failure";
import { advised } from "../launcher";
import { manifestsOf, teamImportsOf } from "../stacks/manifests";
import { resourcesOf } from "../stacks/resources";
import { dependenciesIn, readStacks, Stack, stackNamesIn } from "../stacks/stacks";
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

/** The further stacks without which cdktn would refuse the chosen ones. Machines and applications are never deployed unless the user names them. */
export function missingDependencies(options: Options, chosen: readonly string[]): string[] {
  if (hasFlag(options, IGNORE_MISSING)) {
    return [];
  }

  const dependencies = dependenciesIn(options.output);
  const needed = new Set(chosen);
  // The loop also visits the names that it adds.
  for (const name of needed) {
    for (const other of dependencies.get(name)?.filter((each) => !needed.has(each) && dependencies.has(each)) ?? []) {
      const danger = dangerOf(readStacks({ output: options.output }, [other]));
      if (danger !== undefined) {
        throw new Failure(
          `nothing was deployed, because ${name} depends on ${other}, which ${danger}`,
          `name ${other} too, or add ${IGNORE_MISSING} if it is up to date`,
        );
      }
      needed.add(other);
    }
  }
  return [...dependencies.keys()].filter((name) => needed.has(name) && !chosen.includes(name));
}

/** Why a stack is more than shared resources. Its applications can be those of production, although the machines are in a different app. */
function dangerOf(parts: readonly Stack[]): string | undefined {
  if (parts.flatMap(manifestsOf).length > 0) {
    return "has machines";
  }
  const steps = parts.flatMap((part) => resourcesOf(part, "null_resource"));
  const hasSettings = steps.some((step) => triggersOf(step)[DESCRIPTION_KEY] !== undefined);
  return hasSettings || teamImportsOf(parts).length > 0 ? "changes a running cluster" : undefined;
}

/** Whether a stack releases as a team, which has no access for `status`. */
export function isOfTeam({ output }: Options, name: string): boolean {
  return teamImportsOf(readStacks({ output }, [name])).length > 0;
}
