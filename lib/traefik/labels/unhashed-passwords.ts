import { ErrorDetails } from "../../core/errors";
import { Workload } from "../../marathon/applications/placement/workload";
import { KEEP_VALUE } from "../../workloads/definitions/kept-values";
import { isUnknown, items } from "../configuration/option-schema";
import { definitionsOf, nameOf } from "./label-definitions";

/** For each kind of login: the number of a user's fields before the password, and the only hashes that Traefik knows. */
const LOGINS = [
  {
    option: "basicauth.users",
    leadingFields: 1,
    hash: /^(\$(2[abxy]|1|apr1)\$|\{SHA\})/,
    algorithms: "bcrypt, MD5, or SHA-1",
    source: "the output of `htpasswd -nB NAME`",
  },
  {
    option: "digestauth.users",
    leadingFields: 2,
    hash: /^[\da-f]{32}$/,
    algorithms: "MD5",
    source: "the line that `htdigest -c FILE REALM NAME` writes",
  },
];

/** Traefik loads a plain password without an error, and then refuses its user. The error must not repeat the password. */
export function unhashedPasswords(application: Workload): ErrorDetails[] {
  return definitionsOf(application).flatMap((definition) =>
    LOGINS.filter(({ option, leadingFields, hash }) =>
      knownPasswords(definition.options.get(option) ?? "", leadingFields).some((password) => !hash.test(password)),
    ).map(({ algorithms, source }) => ({
      what: `${nameOf(definition)} has a password that is not hashed with ${algorithms}, so its user could not log in`,
      fix: `replace that user with ${source}`,
    })),
  );
}

/** Traefik cannot use a list with line breaks, but that list's passwords would still reach the state, so they count too. */
function knownPasswords(list: string, leadingFields: number): string[] {
  const users = list === KEEP_VALUE ? [] : items(list.replaceAll("\n", ","));
  return users.flatMap((user) => user.split(":").slice(leadingFields)).filter((password) => !isUnknown(password));
}
