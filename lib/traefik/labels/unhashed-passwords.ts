import { WarningDetails } from "../../core/warning-ids";
import { Workload } from "../../marathon/applications/placement/workload";
import { definitionsOf, listed, nameOf } from "./label-definitions";

/** MD5 and bcrypt start with a dollar sign. */
const HASHED_USER = /^[^:]*:(\$|\{SHA\})/;

/** Traefik loads a plain password without an error, and then refuses its user. The warning must not repeat the password. */
export function unhashedPasswords(application: Workload): WarningDetails[] {
  return definitionsOf(application)
    .filter((definition) => listed(definition, "basicauth.users").some((user) => !HASHED_USER.test(user)))
    .map((definition) => ({
      id: "invalid-traefik-label",
      what: `${nameOf(definition)} has a password that is not hashed, so its user cannot log in, and plans show it`,
      fix: "choose a new password, and write name:hash with the output of `openssl passwd -apr1`",
    }));
}
