import { Construct } from "constructs";
import { ConfigurationError, ErrorDetails } from "./errors";
import { useOriginsOf } from "./file-origins";
import { WarningDetails, WarningId } from "./warning-ids";
import { isAcknowledged, warn } from "./warnings";

/** The results of a check. */
export interface Findings {
  readonly errors?: ReadonlyArray<ErrorDetails | undefined>;
  readonly warnings?: ReadonlyArray<WarningDetails | undefined>;
}

const wordings = new WeakMap<Construct, (details: ErrorDetails) => ErrorDetails>();

/** Changes the messages of all late checks of a construct, for example because the user has written it in JSON. */
export function rewordFindings(scope: Construct, reword: (details: ErrorDetails) => ErrorDetails): void {
  wordings.set(scope, reword);
}

/** Runs a check at the end of the synthesis, when all constructs exist. */
export function checkLater(scope: Construct, check: () => Findings): void {
  const textOf = (details: ErrorDetails) =>
    new ConfigurationError(scope.node.path, wordings.get(scope)?.(details) ?? details).text;
  const validate = () => {
    useOriginsOf(scope);
    const { errors = [], warnings = [] } = check();
    warnings.forEach((details) => details && warn(scope, details.id, textOf(details)));
    return errors.flatMap((details) => (details === undefined ? [] : textOf(details)));
  };
  scope.node.addValidation({ validate });
}

const warned = new WeakMap<object, Set<WarningId>>();

/**
 * Runs a check at the end of the synthesis. Of all constructs with the same subject, only the first one shows its warning.
 *
 * @param subject what the constructs share, such as their machines or their cluster
 */
export function warnOnce(scope: Construct, subject: object, check: () => WarningDetails | undefined): void {
  checkLater(scope, () => {
    const warning = check();
    const shown = warned.get(subject) ?? new Set<WarningId>();
    if (warning === undefined || shown.has(warning.id) || isAcknowledged(scope, warning.id)) {
      return {};
    }

    warned.set(subject, shown.add(warning.id));
    return { warnings: [warning] };
  });
}
