import { ErrorDetails } from "../../core/errors";
import { WarningDetails, withId } from "../../core/warning-ids";
import { MachineBuilder } from "../machine-builder";
import { accountClashes } from "./content-accounts";
import { contentConflicts } from "./content-conflicts";
import { unitFindings } from "./content-drop-ins";
import { ephemeralPortsWarning } from "./ephemeral-ports";

/**
 * The checks of a content that need its whole machine.
 *
 * @param hasDefaultImage whether the machine has only the accounts of its operating system
 */
export function contentFindings(
  content: string,
  builder: MachineBuilder,
  hasDefaultImage: boolean,
): { readonly errors: ErrorDetails[]; readonly warnings: Array<WarningDetails | undefined> } {
  const { fragments, config } = builder;
  const own = fragments.find(({ role }) => role === content)?.fragment ?? {};
  const units = unitFindings(own, config);
  const clashes = accountClashes(config.operatingSystem, own);
  const all = fragments.map(({ fragment }) => fragment);
  return {
    errors: [...contentConflicts(content, builder), ...units.refusals, ...(hasDefaultImage ? clashes : [])],
    warnings: [
      ...units.doubts.map((details) => withId("refused-unit", details)),
      ...(hasDefaultImage ? [] : clashes.map((details) => withId("system-account", details))),
      ephemeralPortsWarning(own, all),
    ],
  };
}
