import { WarningDetails } from "../../core/warning-ids";
import { isApplied, listed, placeText, Setting } from "./setting";
import { Lookup, READ_FILE, substitute } from "./variables";

/** Other text between the braces can be a part of a password. */
const NAME = /^[\w./:-]+$/;

/**
 * Warns about `${...}` without a value. It is no error, because a plugin or the machine's image can supply the value.
 *
 * @param isStrict whether a missing value stops Jenkins
 */
export function missingValues(root: Setting, lookup: Lookup, isStrict: boolean): WarningDetails[] {
  const uses = root.descendants(isApplied).flatMap(({ node }) => {
    const { missing, encoded } = substitute(node.kind === "scalar" ? node.text : "", lookup);
    return [...missing, ...encoded].map((name, index) => ({ name, node, isFatal: isStrict && index < missing.length }));
  });

  const warning = (group: typeof uses, cause: string, fix: string): WarningDetails[] => {
    const labels = new Map(group.map(({ name, node }) => [name, `\${${NAME.test(name) ? name : "..."}} (${placeText(node)})`]));
    const result = group.some(({ isFatal }) => isFatal) ? "does not start" : "uses a wrong value";
    const what = `Jenkins ${result}, because ${cause} for ${listed([...labels.values()])}`;
    return group.length === 0 ? [] : [{ id: "jenkins-missing-value", what, fix }];
  };

  return [
    ...warning(
      uses.filter(({ name }) => !READ_FILE.test(name)),
      "the stack has no value",
      "read secrets with ${readFile:PATH}, set other values in environment, and write ^${...} for literal text. " +
        "If a plugin or the machine supplies them, acknowledge this warning",
    ),
    ...warning(
      uses.filter(({ name }) => READ_FILE.test(name)),
      "the stack writes no readable file",
      'add each to a MachineContent with owner: "jenkins". If the machine already has them, acknowledge this warning',
    ),
  ];
}
