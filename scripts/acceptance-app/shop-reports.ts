/** Reads the applications of platform/shop.ts, for the checks and for the suite e2e/machines/init/needs. */
import { ensure } from "./checks/check";

export const SERVERS = ["shop", "billing"];

/** The answer of a server to /report. */
export interface Report {
  readonly task: string;
  /** The age of its process. */
  readonly seconds: number;
  /** The ARN from GetCallerIdentity. It ends with the agent's instance ID. */
  readonly caller: string;
  readonly greeting: string;
  readonly keyDigest: string;
}

/** Throws unless the server has reached all that it needs, with its own role. */
export function parseReport(server: string, text: string): Report {
  const report: Partial<Report> = text.startsWith("{") ? JSON.parse(text) : {};
  ensure(report.greeting === `Hello, ${server}`, `/${server} lacks something that it needs: ${text}`);
  const ownRole = new RegExp(`:assumed-role/[^/]*-${server}-`);
  ensure(ownRole.test(String(report.caller)), `/${server} has a foreign role: ${report.caller}`);
  return report as Report;
}

export const agentIdOf = ({ caller }: Report): string => caller.replace(/.*\//, "");

/** A command for an agent, which prints the IDs of an application's running containers. */
export const containersOf = (name: string): string =>
  `docker ps --format '{{.ID}} {{.Label "MESOS_TASK_ID"}}' | awk '$2 ~ /^${name}[.]/ { print $1 }'`;

const VARIABLE = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";
const FIND_CREDENTIALS = `python3 -c 'import boto3; print("found" if boto3.Session().get_credentials() else "nothing")'`;

/** The agent first repeats a denied call, because IAM may not know a new role yet. That takes longer than boto3 waits. */
const SECONDS_UNTIL_REFUSAL = 10;

/** A script for the applications' agent. Each line of its output is the result of one search of boto3. */
export const SEARCH_CREDENTIALS = `set -e
shop=$(${containersOf("shop")})
billing=$(${containersOf("billing")})
stranger=$(${containersOf("stranger")})
of_billing=$(docker exec "$billing" printenv ${VARIABLE})
search() { docker exec "$@" ${FIND_CREDENTIALS} 2>&1 | grep . | tail -n 1; }
search "$shop"
search "$stranger" env -u ${VARIABLE}
search "$stranger"
sleep ${SECONDS_UNTIL_REFUSAL}
search "$stranger"
search -e "${VARIABLE}=$of_billing" "$shop"`;

/** Takes the output of `SEARCH_CREDENTIALS`. Only the agent's refusal counts, and no other error. */
export function checkSearches(output: string): void {
  const [own, withoutRole, copiedAtFirst, copied, foreign] = output.trim().split(/\r?\n/);
  const refusal = /CredentialRetrievalError.*\b403\b/;
  ensure(own === "found", `/shop finds no credentials: ${own}`);
  ensure(withoutRole === "nothing", `/stranger must find no credentials, got: ${withoutRole}`);
  ensure(/CredentialRetrievalError/.test(copiedAtFirst), `/stranger must not get the role of /shop, got: ${copiedAtFirst}`);
  ensure(refusal.test(copied), `the agent must refuse /stranger the role of /shop, got: ${copied}`);
  ensure(refusal.test(foreign), `the agent must refuse /shop the role of /billing, got: ${foreign}`);
}
