import { WarningDetails } from "../../core/warning-ids";
import { VARIABLE } from "../../settings/pass-through";
import { isApplied, listed, placeText, Setting } from "./setting";
import { Lookup, READ_FILE, substitute } from "./variables";

/** Other text between the braces can be a part of a password. */
const NAME = /^[\w./:-]+$/;

interface Missing {
  readonly name: string;
  readonly label: string;
  readonly isFatal: boolean;
}

/**
 * Warns about `${...}` without a value, and about missing scripts of jobs. It is no error, because a plugin or the
 * machine's image can supply the value.
 *
 * @param isStrict whether a missing value stops Jenkins
 */
export function missingValues(root: Setting, lookup: Lookup, isStrict: boolean): WarningDetails[] {
  const uses = root.descendants(isApplied).flatMap(({ node }) => {
    const { missing, encoded } = substitute(node.kind === "scalar" ? node.text : "", lookup);
    return [...missing, ...encoded].map((name, index): Missing => ({
      name,
      label: `\${${NAME.test(name) ? name : "..."}} (${placeText(node)})`,
      isFatal: isStrict && index < missing.length,
    }));
  });

  const variables = uses.filter(({ name }) => !READ_FILE.test(name));
  const otherwise = "and write ^${...} for literal text. If a plugin or the machine supplies them, acknowledge this warning";
  return [
    ...warning(
      variables.filter(({ name }) => VARIABLE.accepts(name)),
      "the stack has no value",
      `read secrets with \${readFile:PATH}, set other values in environment, ${otherwise}`,
    ),
    ...warning(
      variables.filter(({ name }) => !VARIABLE.accepts(name)),
      "the stack has no value",
      `read secrets with \${readFile:PATH}, write other values into the file, ${otherwise}`,
    ),
    ...warning(
      [...uses.filter(({ name }) => READ_FILE.test(name)), ...missingScripts(root, lookup)],
      "the stack writes no readable file",
      'add each to a MachineContent with owner: "jenkins". If the machine already has them, acknowledge this warning',
    ),
  ];
}

/** The plugin job-dsl reads these files itself, and always fails without one. */
function missingScripts(root: Setting, lookup: Lookup): Missing[] {
  return root
    .all("jobs.file")
    .filter(({ text, isKnown }) => isKnown && text !== "" && lookup(`readFile:${text}`) === undefined)
    .map(({ text, label }) => ({ name: text, label: `${text} in ${label}`, isFatal: true }));
}

function warning(group: readonly Missing[], cause: string, fix: string): WarningDetails[] {
  const labelsByName = new Map(group.map(({ name, label }) => [name, label]));
  // Hidden names in one text have the same label.
  const labels = [...new Set(labelsByName.values())];

  const result = group.some(({ isFatal }) => isFatal) ? "does not start" : "uses a wrong value";
  const what = `Jenkins ${result}, because ${cause} for ${listed(labels)}`;
  return group.length === 0 ? [] : [{ id: "jenkins-missing-value", what, fix }];
}
