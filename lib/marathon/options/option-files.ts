import satisfies from "semver/functions/satisfies";
import { ConfigurationError } from "../../core/errors";
import { environmentAssignments } from "../../machine/files/formats";
import { MachineFile } from "../../machine/machine-fragment";
import { isUnresolved } from "../../machine/unresolved";
import { MarathonPackages } from "../../packages/marathon-packages";
import { CATALOGUE } from "./option-catalogue";
import { MarathonOption } from "./resolve-options";

/** Returns the path of an option's file for packages before 1.5. */
export function confFile(option: string): string {
  return `/etc/marathon/conf/${option}`;
}

/** Returns the files in /etc/marathon/conf for packages before 1.5: one for each option. */
export function confDirectory(path: string, version: string, options: readonly MarathonOption[]): MachineFile[] {
  return options.map(({ name, value }) => {
    if (!satisfies(version, "<1.3.7")) {
      checkCase(path, name);
    }
    return value === undefined ? { path: confFile(`?${name}`), content: "" } : { path: confFile(name), content: `${value}\n` };
  });
}

/** Returns the content of an environment file: other variables such as JAVA_OPTS, and the options as MARATHON_*. */
export function environmentFile(
  path: string,
  version: string,
  variables: ReadonlyArray<readonly [string, string]>,
  options: readonly MarathonOption[],
): string {
  options.forEach((option) => checkLauncherBugs(path, version, option));
  const assignments = options.map(({ name, value = "" }) => [`MARATHON_${name.toUpperCase()}`, value] as const);
  return environmentAssignments(path, [...variables, ...assignments]);
}

/** Before these versions, a start script turned variables into command-line arguments. */
const WITHOUT_SCRIPT = ">=1.5.10 <1.6.0 || >=1.6.535";

/** Values that start scripts do not pass on correctly, and the versions that do. */
const LAUNCHER_BUGS: ReadonlyArray<{
  readonly what: string;
  readonly worksIn: string;
  breaks(value: string, name: string): boolean;
}> = [
  { what: "an equals sign", worksIn: ">=1.5.9 <1.6.0 || >=1.6.486", breaks: (value) => value.includes("=") },
  { what: "a space", worksIn: WITHOUT_SCRIPT, breaks: (value) => /[ \t]/.test(value) },
  {
    what: 'a wildcard ("*", "?", or "[")',
    worksIn: WITHOUT_SCRIPT,
    // No file name matches a URL.
    breaks: (value) => /[*?[]/.test(value) && !value.includes("://"),
  },
  {
    what: '"MARATHON_" in its name or value',
    worksIn: WITHOUT_SCRIPT,
    breaks: (value, name) => value.includes("MARATHON_") || name.includes("marathon_"),
  },
];

function checkLauncherBugs(path: string, version: string, { name, value = "" }: MarathonOption): void {
  checkCase(path, name);
  if (name.startsWith("app")) {
    throw new ConfigurationError(path, {
      what: `${propertyOf(name)} has no effect, because Marathon ignores variables that start with MARATHON_APP`,
      fix: "remove it",
    });
  }
  const bug = LAUNCHER_BUGS.find(({ worksIn, breaks }) => breaks(value, name) && !satisfies(version, worksIn));
  if (bug !== undefined && !isUnresolved(value)) {
    throw new ConfigurationError(path, {
      what: `${propertyOf(name)} has ${bug.what}, which the start script of Marathon ${version} does not support`,
      got: value,
      fix: `use another value, or Marathon ${bug.worksIn}`,
    });
  }
}

/** Start scripts convert names to lower case. */
function checkCase(path: string, name: string): void {
  if (name !== name.toLowerCase()) {
    throw new ConfigurationError(path, {
      what: `${propertyOf(name)} has no effect, because the start script changes its name to lower case`,
      fix: "remove it, or use a package of Marathon before 1.3.7",
    });
  }
}

function propertyOf(name: string): string {
  const property = CATALOGUE.find((option) => option.name === name)?.property;
  return property === undefined ? name : `options.${property}`;
}

/** Versions whose start scripts do not turn options into command-line arguments, by the form of the options. */
const WITHOUT_ARGUMENTS = { confDirectory: ">=1.3.7", sourcedFile: "<0.0.0", environmentFile: WITHOUT_SCRIPT };

/** Rejects a version that exposes a secret option. `since` is the first version that has the option. */
export function checkKeepsSecret(
  path: string,
  property: string,
  { version, _optionForm: form }: MarathonPackages,
  since: string,
): void {
  const inProcesses = !satisfies(version, WITHOUT_ARGUMENTS[form]);
  // Marathon before 1.9.114 logs the options that it reads from variables.
  if (inProcesses || (form === "environmentFile" && !satisfies(version, ">=1.9.114"))) {
    const oldPackage = satisfies(since, "<1.5.0") ? ", or Mesosphere's package of 1.3.7 to 1.4" : "";
    throw new ConfigurationError(path, {
      what: `this version of Marathon shows ${property} in ${inProcesses ? "the list of processes" : "its log"}`,
      got: version,
      fix: `use Marathon 1.9.114 or later${oldPackage}`,
    });
  }
}
