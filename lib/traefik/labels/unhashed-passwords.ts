import { ErrorDetails } from "../../core/errors";
import { Workload } from "../../marathon/applications/placement/workload";
import { definitionsOf, listed, nameOf } from "./label-definitions";

/** A user whose password lacks the prefix of bcrypt, MD5, or SHA-1. Traefik knows no other hash. */
const UNHASHED_USER = /^[^:]*:(?!\$(2[abxy]|1|apr1)\$|\{SHA\})/;

/** Traefik loads a plain password without an error, and then refuses its user. The error must not repeat the password. */
export function unhashedPasswords(application: Workload): ErrorDetails[] {
  return definitionsOf(application)
    .filter((definition) => listed(definition, "basicauth.users").some((user) => UNHASHED_USER.test(user)))
    .map((definition) => ({
      what: `${nameOf(definition)} has a password that is not hashed with bcrypt, MD5, or SHA-1, so its user could not log in`,
      fix: "replace that user with the output of `htpasswd -nB NAME`",
    }));
}
