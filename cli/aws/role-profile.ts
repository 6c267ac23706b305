import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { shellQuote } from "../../lib/machine/files/formats";
import { readSavedText } from "../saved-file";

export const ROLE_PROFILE = "mesos-constructs-session";

const CREDENTIALS_FILE = "AWS_SHARED_CREDENTIALS_FILE";

/** The format of `credential_process`. */
const QUERY =
  "Credentials.{Version:`1`,AccessKeyId:AccessKeyId,SecretAccessKey:SecretAccessKey,SessionToken:SessionToken,Expiration:Expiration}";

/** Other calls with a role's credentials get these settings from the default profile. */
const CONNECTION_SETTINGS = /^(ca_bundle|endpoint_url|use_fips_endpoint|use_dualstack_endpoint) *=.*/gm;

/**
 * Writes the profile `ROLE_PROFILE`, which assumes a role whenever a program needs credentials. It contains no secret.
 *
 * @param assumeRole the arguments of the AWS CLI that assume the role
 * @returns the variable that selects its file, as `NAME=value`
 */
export function writeRoleProfile(assumeRole: readonly string[], file: (content: string) => string): string {
  const original = process.env[CREDENTIALS_FILE];
  const script = [
    original === undefined ? `unset ${CREDENTIALS_FILE}` : `${CREDENTIALS_FILE}=${shellQuote(original)}`,
    // Standard input belongs to the session.
    // eslint-disable-next-line no-restricted-syntax -- a script, not advice
    `exec aws ${[...assumeRole, "--query", QUERY, "--output", "json"].map(shellQuote).join(" ")} < /dev/null`,
  ];
  const path = file(`${script.join("\n")}\n`);
  const lines = [`[${ROLE_PROFILE}]`, `credential_process = sh ${/\s/.test(path) ? `"${path}"` : path}`, ...defaultSettings()];
  return `${CREDENTIALS_FILE}=${file(`${lines.join("\n")}\n`)}`;
}

function defaultSettings(): string[] {
  const path = process.env.AWS_CONFIG_FILE ?? join(homedir(), ".aws", "config");
  const sections = existsSync(path) ? readSavedText(path).split(/^(?=\[)/m) : [];
  return sections.find((section) => /^\[(profile )?default\]/.test(section))?.match(CONNECTION_SETTINGS) ?? [];
}
