import { ErrorDetails } from "../../core/errors";
import { Workload } from "../../marathon/applications/placement/workload";
import { definitionsOf, listed, nameOf } from "./label-definitions";

/** MD5 and bcrypt start with a dollar sign. */
const HASHED_USER = /^[^:]*:(\$|\{SHA\})/;

/** Traefik loads a plain password without an error, and then refuses its user. The error must not repeat the password. */
export function unhashedPasswords(application: Workload): ErrorDetails[] {
  return definitionsOf(application)
    .filter((definition) => listed(definition, "basicauth.users").some((user) => !HASHED_USER.test(user)))
    .map((definition) => ({
      what: `${nameOf(definition)} has a password that is not hashed, so its user could not log in, and plans would show it`,
      fix: "replace that user with the output of `htpasswd -nB NAME`",
    }));
}
