import { VERSION } from "../contracts/stack/version";
import { AllowedList, PublishedTeam } from "../contracts/teams/published";
import { TeamShare } from "../contracts/teams/share";
import { TOKEN } from "../core/tokens";
import { asciiJson } from "../machine/files/formats";
import { quotedTemplate, referencesInJson, renderTemplate } from "../terraform/template";

/** The size of a parameter in the standard tier. */
const MAX_BYTES = 4096;

/** Room for the value of a reference, such as an interface's ID or the start of an ARN. */
const REFERENCE = "x".repeat(100);

const DIGEST = "<digest>";

/** The fields of a team's parameter that do not follow from its share. */
export type TeamAddresses = Omit<PublishedTeam, "version" | "additions" | "allowed">;

/** The value of a team's parameter, as a Terraform template. */
export function publishedValue(addresses: TeamAddresses, share: TeamShare): string {
  const { hosts, publicHosts, parameterPrefixes, secretArnPrefixes, constraints, dockerParameters, taskRoles } = share;
  const lists: Record<AllowedList, readonly string[]> = {
    taskRoles: Object.keys(taskRoles),
    parameterPrefixes,
    secretArnPrefixes,
    publicHosts,
    hosts,
  };
  const textWith = (allowed: PublishedTeam["allowed"]) =>
    JSON.stringify({ ...addresses, version: VERSION, additions: DIGEST, allowed } satisfies PublishedTeam);
  const fits = (allowed: PublishedTeam["allowed"]) =>
    textWith(allowed).replace(TOKEN, REFERENCE).length + REFERENCE.length <= MAX_BYTES;
  const allowed = Object.entries(lists).reduce((kept, [name, list]) => {
    const extended = { ...kept, [name]: list };
    return fits(extended) ? extended : kept;
  }, {});

  const additions = asciiJson([constraints, dockerParameters, taskRoles, share.variablePrefix, share.spreads]);
  const digest = `\${substr(sha256(${quotedTemplate(additions)}), 0, 16)}`;
  return renderTemplate(referencesInJson(textWith(allowed))).replace(DIGEST, () => digest);
}
