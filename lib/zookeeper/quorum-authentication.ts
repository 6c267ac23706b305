import lt from "semver/functions/lt";
import { ConfigurationError } from "../core/errors";
import { SecretFile } from "../machine/machine-fragment";
import { checkSecret, Secret } from "../machine/secrets/secret";
import { secretFile } from "../machine/secrets/secret-files";
import { CONFIGURATION_DIRECTORY } from "../packages/zookeeper-packages";
import { checkValue } from "../settings/check-value";
import { literal, text } from "../settings/value-types";

/**
 * Authentication between ensemble members: SASL with DIGEST-MD5, on the quorum and election ports. It does not affect clients.
 *
 * To enable it on a running ensemble, use three rolling updates. First turn `learnerRequireSasl` and `serverRequireSasl` off, then turn
 * `learnerRequireSasl` on, then turn both on.
 *
 * @see https://cwiki.apache.org/confluence/display/ZOOKEEPER/Server-Server+mutual+authentication
 */
export interface QuorumAuthentication {
  /**
   * User name that all members share. It can contain letters, digits, and `_ . -`.
   *
   * @default "zookeeper"
   */
  readonly username?: string;

  /**
   * Password that all members share, without control characters and without `${`, which Java would replace. Members with different
   * passwords cannot form a quorum, so restart all members together after you change it.
   */
  readonly password: Secret;

  /**
   * Whether to authenticate when a member connects to another member (`quorum.auth.learnerRequireSasl`).
   *
   * @default true
   */
  readonly learnerRequireSasl?: boolean;

  /**
   * Whether to reject members that do not authenticate (`quorum.auth.serverRequireSasl`).
   *
   * @default true
   */
  readonly serverRequireSasl?: boolean;
}

const SINCE = "3.4.10";

/** jaas.conf has quotes around values only. */
const JAAS_WORD = literal(text(/^[\w.-]+$/, "a name of letters, digits, and _ . -", "zookeeper"));

export const JAAS_FILE = `${CONFIGURATION_DIRECTORY}/jaas.conf`;

export function resolveQuorumAuthentication(
  path: string,
  version: string,
  given: QuorumAuthentication,
): Required<QuorumAuthentication> {
  const { username = "zookeeper", password, learnerRequireSasl = true, serverRequireSasl = true } = given;
  if (lt(version, SINCE)) {
    throw new ConfigurationError(path, {
      what: `quorumAuthentication requires ZooKeeper ${SINCE} or later`,
      got: version,
      fix: "use Debian 12, Ubuntu 22.04, or Ubuntu 24.04, or remove it",
    });
  }
  checkValue(path, { "quorumAuthentication.username": username }, JAAS_WORD);
  if (serverRequireSasl && !learnerRequireSasl) {
    throw new ConfigurationError(path, {
      what: "quorumAuthentication.serverRequireSasl requires learnerRequireSasl, because members would reject each other",
      fix: "turn learnerRequireSasl on, or turn both off for the first step",
    });
  }
  checkSecret(path, "quorumAuthentication.password", password);
  return { username, password, learnerRequireSasl, serverRequireSasl };
}

/** Returns the lines of zoo.cfg that enable authentication. */
export function quorumAuthenticationSettings(
  authentication: Required<QuorumAuthentication> | undefined,
): ReadonlyArray<readonly [string, boolean]> {
  return authentication === undefined
    ? []
    : [
        ["quorum.auth.enableSasl", true],
        ["quorum.auth.learnerRequireSasl", authentication.learnerRequireSasl],
        ["quorum.auth.serverRequireSasl", authentication.serverRequireSasl],
      ];
}

/** The first section is what a member accepts, the second one is what it sends. */
export function jaasFile({ username, password }: Required<QuorumAuthentication>, owner: string): SecretFile {
  const module = "org.apache.zookeeper.server.auth.DigestLoginModule required";
  const secret = { secret: password._reference, escape: "jaas" as const };
  return secretFile("zookeeper", owner, JAAS_FILE, [
    `QuorumServer {\n  ${module}\n  user_${username}="`,
    secret,
    `";\n};\nQuorumLearner {\n  ${module}\n  username="${username}"\n  password="`,
    secret,
    '";\n};\n',
  ]);
}
