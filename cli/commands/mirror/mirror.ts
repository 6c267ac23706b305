import { Lock, LockedFile, Requirement, requirementsOf } from "../../../lib/contracts/software/lock-file";
import { describeRepository, SoftwareList } from "../../../lib/contracts/software/software-list";
import { Failure } from "../../failure";
import { changeOf } from "../../software/changes";
import { formerSigner } from "../../software/pins";
import { Repositories } from "../../software/repositories";
import { compareDebian, compareRpm, matchesPattern, matchesRpmPattern } from "../../software/versions";
import { sortedByKey, writeLock } from "../../software/write-lock";
import { print, printError } from "../../terminal/output";
import { Copier } from "./copier";
import { confirmDistribution } from "./distribution";
import { Staging } from "./staging";

export interface MirrorOptions {
  readonly allowExpiredIndexes?: boolean;
  /** Whether to select the locked packages again. */
  readonly update?: boolean;
}

/**
 * Copies the missing files, and then writes the lock file, so that it names only files that the bucket has. Entries of other stacks stay.
 *
 * @returns the lines of an error message, or none after success
 */
export async function mirror(
  machines: readonly SoftwareList[],
  staging: Staging,
  { file, lock }: { readonly file: string; readonly lock: Lock },
  { allowExpiredIndexes = false, update = false }: MirrorOptions,
): Promise<string[]> {
  const all = [...new Map(machines.flatMap(requirementsOf).map((each) => [JSON.stringify(each), each])).values()];
  const requirements = [...new Map(all.map((each) => [each.key, each])).values()];
  const repositories = new Repositories(allowExpiredIndexes);
  const copier = new Copier(staging, repositories, requirements);

  const entries = { ...lock.entries };
  const problems: string[] = [];
  for (const [index, requirement] of requirements.entries()) {
    const report = (result: string) => print(`[${index + 1}/${requirements.length}] ${requirement.title}: ${result}`);
    const variants = all.filter(({ key }) => key === requirement.key);
    const locked = entries[requirement.key] ?? lockedAlready(requirement, entries);
    try {
      if (locked !== undefined && !(update && requirement.kind === "package")) {
        const isComplete = locked.every((each) => staging.has(each));
        await copier.restore(requirement, locked);
        entries[requirement.key] = locked;
        report(isComplete ? "unchanged" : "restored");
        const former = variants.map((each) => formerSigner(each, locked)).find(Boolean);
        if (former !== undefined) {
          printError(`warning: ${former.message}`);
        }
      } else {
        const files = await copier.copy(variants);
        entries[requirement.key] = files;
        report(changeOf(locked, files));
      }
    } catch (error) {
      if (!(error instanceof Failure)) {
        throw error;
      }
      report("failed");
      problems.push(`${requirement.title}: ${error.message}`);
    }
  }

  if (problems.length > 0) {
    problems.unshift(`${problems.length} of ${requirements.length} failed:`);
  }

  const { fromDistribution, problems: undeclared } = await confirmDistribution(machines, repositories, lock);
  problems.push(...undeclared);
  await staging.upload();
  writeLock("mirror", file, { location: lock.location, entries: sortedByKey(entries), fromDistribution });
  if (problems.length === 0) {
    staging.remove();
  }
  return problems;
}

/** A package that a different entry has in the wanted version needs no vendor, for example after the user has pinned that version. */
function lockedAlready(requirement: Requirement, entries: Lock["entries"]): readonly LockedFile[] | undefined {
  if (requirement.kind !== "package") {
    return undefined;
  }
  const { source, wanted } = requirement;
  const [matches, compare] = source.repository.kind === "apt" ? [matchesPattern, compareDebian] : [matchesRpmPattern, compareRpm];
  const matching = Object.entries(entries).filter(([key, files]) => {
    const { name, version = "" } = files?.[0] ?? {};
    return name === wanted.name && key.endsWith(` ${describeRepository(source)}`) && matches(wanted.version ?? "", version);
  });
  return matching.map(([, files = []]) => files).sort(([a], [b]) => compare(b.version ?? "", a.version ?? ""))[0];
}
