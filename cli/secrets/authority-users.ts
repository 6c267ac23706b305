import { AUTHORITY_KIND, AuthorityEntry } from "../../lib/contracts/secrets/authority";
import { RECORD_NAME, RECORDS_FOLDER } from "../../lib/contracts/stack/record-name";
import { AwsCli } from "../aws/aws-cli";
import { Stack } from "../stacks/stacks";
import { secretsOf } from "./generated";

/** A deployed cluster with a CA. */
export interface AuthorityUser extends AuthorityEntry {
  /** The parameter with its entry. The name contains the ID of its state. */
  readonly record: string;
}

/**
 * Reads the records of all projects in an account and region. A destroy deletes its record, and a record can lack the entries of
 * its CAs.
 */
export async function deployedAuthorities(aws: AwsCli): Promise<AuthorityUser[]> {
  const call = ["ssm", "get-parameters-by-path", "--path", RECORDS_FOLDER, "--recursive"];
  const { Parameters: pages } = await aws.json<{ Parameters: Array<{ Name: string; Value: string }> }>(call);
  return pages.flatMap(({ Name: record, Value: json }) => authoritiesIn(JSON.parse(json)).map((entry) => ({ ...entry, record })));
}

/** The entries that a deployment of this stack records for its generated CAs. */
export function plannedAuthorities({ json }: Stack): AuthorityEntry[] {
  const pages = (json.locals?.[`${RECORD_NAME}_pages`] ?? []) as AuthorityEntry[][];
  const generated = secretsOf(json);
  return authoritiesIn(pages.flat()).filter(({ value }) => generated.has(value));
}

export function stackOf({ name }: AuthorityEntry): string {
  return name.split("/")[0];
}

function authoritiesIn(entries: readonly AuthorityEntry[]): AuthorityEntry[] {
  return entries.filter(({ kind }) => kind === AUTHORITY_KIND);
}
