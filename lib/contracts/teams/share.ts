import { ApiEndpoint } from "../programs/framework-inputs";

/**
 * A pattern for the whole names, in uppercase, of the variables that a team cannot set. Mesos also passes a task's variables to its
 * executor, which runs as root on the agent, and starts a shell, Docker's client, systemctl, and curl there.
 */
export const RESERVED_VARIABLES = [
  "(MESOS|MARATHON|METRONOME|LIBPROCESS|GLOG|DOCKER|CNI|AWS_CONTAINER|AWS_ECR)_.*",
  "GOOGLE_LOG.*|TEST_TMPDIR|MALLOC_(CONF|TRACE)",
  // The credential helper for ECR would run a `credential_process` from these files.
  "AWS_(CONFIG|SHARED_CREDENTIALS)_FILE",
  // The loader and the C library.
  "(LD|GLIBC|GCONV|RESOLV)_.*|LOCPATH|NLSPATH|TZDIR|HOSTALIASES|LOCALDOMAIN|RES_OPTIONS|GETCONF_DIR",
  // Shells and tools.
  "PATH|HOME|TMP|TMPDIR|IFS|CDPATH|PS4|SHELL|SHELLOPTS|PAGER|BASH.*|G?AWK.*|(GREP|SYSTEMD|DBUS|XDG|CURL)_.*",
  // Libraries that load modules, or write files.
  "(OPENSSL|SSL|GNUTLS|NSS|P11_KIT|GSS)_.*|KRB5.*|SASL_(CONF_)?PATH|SSLKEYLOGFILE|QLOGDIR|RANDFILE|LDAP(CONF|RC)",
].join("|");

/** The input of `programs/team/release.py`. */
export interface TeamInput {
  /** If the document would be too large, its JSON after gzip and base64. */
  readonly share: TeamShare | string;
  /** A `TeamRequest` after gzip and base64. Systems Manager inserts it. */
  readonly request: string;
}

/** What a team may use, and what the machine adds to its definitions. It is in the same document as the program that reads it. */
export interface TeamShare {
  readonly name: string;
  readonly domain: string;
  readonly publicDomain: string;
  readonly hosts: readonly string[];
  readonly publicHosts: readonly string[];
  readonly parameterPrefixes: readonly string[];
  readonly secretArnPrefixes: readonly string[];
  readonly reservedVariables: string;
  /** By the name of each role, the variables that lead to it. */
  readonly taskRoles: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** In the format of Marathon. */
  readonly constraints: ReadonlyArray<readonly string[]>;
  readonly dockerParameters: readonly object[];
  /** Whether applications spread over zones. */
  readonly spreads: boolean;
  /** As in the input of a release. */
  readonly mayRefuseMarathon?: boolean;
  readonly marathon: SharedFramework & { readonly decided: readonly string[] };
  readonly metronome?: SharedFramework;
}

interface SharedFramework {
  readonly client: ApiEndpoint;
  /** The rules of `DefinitionCatalogue.comparison()`. */
  readonly comparison: object;
}
