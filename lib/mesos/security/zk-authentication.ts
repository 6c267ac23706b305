import lt from "semver/functions/lt";
import { ConfigurationError } from "../../core/errors";
import { SecretFile } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { checkSecret, Secret } from "../../machine/secrets/secret";
import { MesosPackages } from "../../packages/mesos-packages";
import { checkValue } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";

/**
 * Credentials of a service for ZooKeeper: `zk://username:password@...` in its URL, and the scheme `digest` in ZooKeeper. Only this user can then
 * change the znodes that the service creates. Everyone can still read the masters' znodes. For Marathon and Metronome, everyone can read at most
 * which instance leads.
 *
 * Agents and frameworks of this library also get the masters' credentials, although they only read. libmesos creates the masters' znode if it is
 * missing, and without a password it would be open to everyone. Jenkins' plugin 2.0 does not need them.
 *
 * Services do not change existing znodes. To protect a running service:
 *
 * 1. Restart all masters or all instances with the password. Until you finish, instances without it cannot read what the others write, and can
 *    exit and restart while an instance with the password leads.
 * 2. Restrict the znodes in zkCli.sh. With ZooKeeper 3.5 and later, run `addauth digest 'username:password'`, and then
 *    `setAcl -R /mesos world:anyone:r,auth::cdrwa` for masters, or `setAcl -R /marathon auth::cdrwa` for Marathon, and the same for Metronome.
 *
 * Before you change or remove a password, set an ACL that allows both the old and the new access. Plans refuse such a change until
 * you consent.
 *
 * @see https://mesos.apache.org/documentation/latest/high-availability/
 */
export interface ZkAuthentication {
  /** Name of the user: printable ASCII characters without spaces, colons, and slashes. */
  readonly username: string;

  /**
   * Password: printable ASCII characters and spaces, without a line break at the end. The masters' password cannot contain slashes, and that of
   * Marathon and Metronome cannot contain `@`, because they end parts of the URL. With an invalid password, the machine does not start the
   * service.
   */
  readonly password: Secret;
}

/** How to find the leading master. */
export interface ZkConnection {
  readonly zkUrl: string;
  readonly zkAuthentication?: ZkAuthentication;
}

const USERNAME = literal(text(/^(?:(?![:/])[!-~])+$/, "printable ASCII without spaces, colons, and slashes", "mesos"));

export function checkZkAuthentication(path: string, given: ZkAuthentication | undefined): ZkAuthentication | undefined {
  if (given === undefined) {
    return undefined;
  }
  const { username, password } = given;
  checkValue(path, { "zkAuthentication.username": username ?? null }, USERNAME);
  return { username, password: checkSecret(path, "zkAuthentication.password", password) };
}

/** Rejects versions that show the password in their log and at /flags. On adopted hosts, they already do. */
export function checkPasswordNotLogged(
  path: string,
  location: ZkConnection,
  { mesosVersion }: MesosPackages,
  os: OperatingSystem,
): void {
  if (location.zkAuthentication !== undefined && !os._isAdopted && lt(mesosVersion, "1.5.0")) {
    throw new ConfigurationError(path, {
      what: "zkAuthentication requires Mesos 1.5.0, because earlier versions show the password in their log and at /flags",
      got: mesosVersion,
      fix: "use newer packages, or omit zkAuthentication",
    });
  }
}

/** The file for the URL, its owner, and the service that needs it to start. */
export type UrlFile = Pick<SecretFile, "path" | "owner" | "before">;

/** The masters' URL. If it has a password, the URL of a secret file with it, which libmesos reads. */
export function masterUrlOrFile(
  { zkUrl, zkAuthentication }: ZkConnection,
  file: UrlFile,
): { readonly url: string; readonly secretFiles: readonly SecretFile[] } {
  if (zkAuthentication === undefined) {
    return { url: zkUrl, secretFiles: [] };
  }
  const { username, password } = zkAuthentication;
  const [before, after] = splitAtPassword(zkUrl, username);
  const content = [before, { secret: password._reference, escape: "zkUrl" as const }, `${after}\n`];
  return { url: `file://${file.path}`, secretFiles: [{ ...file, mode: "0400", content }] };
}

/** The parts of the URL before and after the password. */
export function splitAtPassword(zkUrl: string, username: string): readonly [string, string] {
  const scheme = "zk://";
  return [`${scheme}${username}:`, `@${zkUrl.slice(scheme.length)}`];
}
