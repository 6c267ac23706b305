import { MachineConfig } from "../machine/merge";
import { usesApt } from "../machine/software/repository-files";
import { SOURCE_PACKAGES } from "../machine/software/vendors";
import { shellLibrary } from "./preamble";

const FUNCTIONS = shellLibrary("update/migrations/source-packages.sh", "update/software/conflicting-lists.sh");

/** The commands that remove unwanted packages with their own entry for a repository, and the functions that they call. */
export function removeSourcePackages({ operatingSystem, unwantedPackages }: MachineConfig): string[] {
  const calls = Object.values(SOURCE_PACKAGES)
    .filter(({ name }) => usesApt(operatingSystem) && unwantedPackages.includes(name))
    .flatMap(({ name, list }) => [`remove_source_package ${name} ${list}`, `disable_conflicting_list ${list}`]);
  return calls.length === 0 ? [] : [FUNCTIONS, ...calls];
}
