/** Finds secrets that are written into the variables of a definition. */
import { namesPassword } from "../../contracts/secrets/secret-names";
import { hasToken } from "../../core/tokens";
import { WarningDetails } from "../../core/warning-ids";
import { KEEP_VALUE } from "../definitions/kept-values";

/** Switches and small numbers, as in `ALLOW_EMPTY_PASSWORD=yes`. */
const SETTING = /^(true|false|yes|no|on|off|none|\d{0,4})$/i;
/** An ARN or a path says where a secret is. Base64 can start with a slash too, but has capitals. */
const LOCATION = /^(arn:|\.?\/[a-z\d_.-]+\/)/;
const PASSWORD_IN_URL = /:\/\/[^\s:/@]*:([^\s/@]+)@|[?&;]password=([^\s&;]+)/i;

/** The warning names the variables, and never shows a value. */
export function plainSecretWarning(subject: string, variables: ReadonlyArray<[string, unknown]>): WarningDetails | undefined {
  const names = new Set(variables.filter(([name, value]) => isPlainSecret(name, value)).map(([name]) => name));
  return names.size === 0
    ? undefined
    : {
        id: "plain-secret-in-env",
        what: `env of ${subject} seems to have a secret in ${[...names].join(", ")}, which plans and the state show as plain text`,
        fix: "store each value in a parameter, and pass it in secretEnv with Secret.fromParameter()",
      };
}

function isPlainSecret(name: string, value: unknown): boolean {
  if (typeof value !== "string" || value === KEEP_VALUE) {
    return false;
  }

  const match = PASSWORD_IN_URL.exec(value);
  if (match !== null) {
    // A reference, or a variable that the program expands, starts with a dollar sign.
    return !(match[1] ?? match[2]).startsWith("$");
  }
  return namesPassword(name) && !hasToken(value) && !SETTING.test(value) && !LOCATION.test(value);
}
