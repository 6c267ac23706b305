import { Construct } from "constructs";
import { AppMessages } from "./app-messages";
import { ConfigurationError, ErrorDetails } from "./errors";
import { useOriginsOf } from "./file-origins";
import { TerraformStack } from "./terraform";
import { WarningDetails } from "./warning-ids";
import { isAcknowledged, warn } from "./warnings";

/** The results of a check. */
export interface Findings {
  readonly errors?: ReadonlyArray<ErrorDetails | undefined>;
  readonly warnings?: ReadonlyArray<WarningDetails | undefined>;
  /** Harms that the user has not chosen. Each is an error until the user acknowledges its ID. */
  readonly risks?: ReadonlyArray<WarningDetails | undefined>;
}

/** Changes the messages of all late checks of a construct, for example because the user has written it in JSON. */
export function rewordFindings(scope: Construct, reword: (details: ErrorDetails) => ErrorDetails): void {
  AppMessages.of(scope).wordings.set(scope, reword);
}

/** Runs a check at the end of the synthesis, when all constructs exist. */
export function checkLater(scope: Construct, check: () => Findings): void {
  const textOf = (details: ErrorDetails) =>
    new ConfigurationError(scope.node.path, AppMessages.of(scope).wordings.get(scope)?.(details) ?? details).text;
  const validate = () => {
    useOriginsOf(scope);
    const { errors = [], warnings = [], risks = [] } = check();
    warnings.forEach((details) => details && warn(scope, details.id, textOf(details)));
    const unaccepted = risks.map((risk) =>
      risk === undefined || isAcknowledged(scope, risk.id) ? undefined : withConsent(scope, risk),
    );
    return [...errors, ...unaccepted].flatMap((details) => (details === undefined ? [] : textOf(details)));
  };
  scope.node.addValidation({ validate });
}

function withConsent(scope: Construct, risk: WarningDetails): ErrorDetails {
  const call = `Warnings.of(stack).acknowledge("${risk.id}") with the stack ${TerraformStack.of(scope).node.id}`;
  return { ...risk, fix: `${risk.fix}. To accept this risk, call ${call}` };
}

/**
 * Runs a check at the end of the synthesis. Of all constructs with the same subject, only the first one shows its warning.
 *
 * @param subject what the constructs share, such as their machines or their cluster
 */
export function warnOnce(scope: Construct, subject: object, check: () => WarningDetails | undefined): void {
  checkLater(scope, () => {
    const warning = check();
    if (warning === undefined || isAcknowledged(scope, warning.id)) {
      return {};
    }
    return AppMessages.of(scope).claimWarning(subject, warning.id) ? { warnings: [warning] } : {};
  });
}
