import { checkSecret, Secret } from "../../machine/secrets/secret";
import { checkValue } from "../../settings/check-value";
import { text } from "../../settings/value-types";

/**
 * A principal and its secret, for authentication to Mesos.
 *
 * @see https://mesos.apache.org/documentation/latest/authentication/
 */
export interface MesosCredential {
  /** Name in ACLs, roles, and reservations, without spaces, quotes, and colons. It cannot start with a dash. */
  readonly principal: string;

  /** The secret, without a line break at the end. Both sides need the same bytes. For HTTP clients, it cannot contain a colon. */
  readonly secret: Secret;
}

export function checkCredential(path: string, property: string, { principal, secret }: MesosCredential): MesosCredential {
  checkValue(path, { [`${property}.principal`]: principal ?? null }, PRINCIPAL);
  return { principal, secret: checkSecret(path, `${property}.secret`, secret) };
}

const PRINCIPAL = text(
  /^[^-\s"\\$`:][^\s"\\$`:]*$/,
  "a name without spaces, quotes, colons, and a dash at the start",
  "operators",
);
