import { ConfigurationError } from "../core/errors";
import { checkUnprivilegedPort } from "../core/ports";
import { FrameworkCluster, resolveZooKeeper } from "../frameworks/framework-model";
import { checkSecret } from "../machine/secrets/secret";
import { isUnresolved } from "../machine/unresolved";
import { roleName } from "../mesos/role-name";
import { LibprocessTls } from "../mesos/security/libprocess-tls";
import { checkCredential } from "../mesos/security/mesos-credential";
import { checkZkAuthentication } from "../mesos/security/zk-authentication";
import { checkValue, requires } from "../settings/check-value";
import { literal, text } from "../settings/value-types";
import { MesosFrameworkProps } from "./mesos-framework-props";

type Settings = Omit<MesosFrameworkProps, "masters"> & { readonly frameworkName: string };

/** The cluster of a scheduler. */
export interface SchedulerCluster extends FrameworkCluster {
  /** Unknown for imported masters. */
  readonly masterUrls?: readonly string[];
  readonly libprocessTls?: LibprocessTls;
  /** Host names of the machines that can run instances. */
  readonly fqdns: readonly string[];
  /** Whether these machines also run the masters. */
  readonly isOnMasters: boolean;
  readonly isOnExistingHosts: boolean;
}

/** A user's scheduler with all defaults. */
export interface SchedulerModel extends Settings {
  readonly cluster: SchedulerCluster;
  /** Name of the systemd unit, its user, and its directories. */
  readonly service: string;
  /** Host names of the machines that run an instance. */
  readonly fqdns: readonly string[];
  readonly command: string[];
  readonly user: string;
  readonly role: string;
  readonly exclusiveRole: boolean;
  readonly scheme: "http" | "https";
  readonly zkUrl?: string;
}

/** With its prefix, the name must fit into the 32 characters of a user name. */
const NAME = literal(
  text(/^[a-z][a-z0-9_-]{0,21}$/, "up to 22 lowercase letters, digits, and _ -, starting with a letter", "batch"),
);
const USER = text(/^\w[\w.-]{0,31}$/, "the name of a user", "nobody");
const PACKAGE = literal(text(/^[A-Za-z0-9]([\w.+-]*[\w+])?$/, "the name of a package, without a version", "nodejs"));
const VARIABLE = literal(text(/^[A-Za-z_]\w*$/, "letters, digits, and _, without a digit at the start", "LOG_LEVEL"));
const PROGRAM = text(
  /^[^\s-]\S*$/,
  "the name or path of a program, with its arguments in separate items",
  '["node", "scheduler.js"]',
);
const URL_PATH = literal(text(/^\/[!-~]*$/, "a path of printable ASCII characters that starts with /", "/health"));

export function resolveScheduler(path: string, props: Settings, cluster: SchedulerCluster): SchedulerModel {
  const { frameworkName, packages, size = 1, leaderElection = false, role = "*", user = cluster.taskUser ?? "nobody" } = props;
  checkValue(path, { frameworkName }, NAME);
  checkValue(path, { user }, USER);
  checkValue(path, { role }, roleName(cluster.mesosVersion ?? "1.11.0"));
  checkValue(path, { packages }, PACKAGE);
  checkVariables(path, props);
  checkAddress(path, props);
  if (size > 1 && !leaderElection) {
    throw new ConfigurationError(path, {
      what: "size must be 1 without leaderElection, because only one instance runs",
      got: size,
      fix: "use 1, or set leaderElection if your program elects a leader",
    });
  }
  const service = `framework-${frameworkName}`;
  const zkPath = props.zkPath ?? (leaderElection ? `/${service}` : undefined);
  if (zkPath === undefined && props.zkAuthentication !== undefined) {
    throw requires(path, "zkAuthentication", "zkPath");
  }
  return {
    ...props,
    cluster,
    service,
    fqdns: leaderElection ? cluster.fqdns : cluster.fqdns.slice(0, 1),
    command: resolveCommand(path, props),
    user,
    role,
    authentication: props.authentication && checkCredential(path, "authentication", props.authentication),
    exclusiveRole: resolveExclusiveRole(path, role, props),
    scheme: props.https === true ? "https" : "http",
    zkPath,
    zkUrl: zkPath === undefined ? undefined : resolveZooKeeper(path, cluster, zkPath).zkUrl,
    zkAuthentication: checkZkAuthentication(path, props.zkAuthentication),
  };
}

function resolveCommand(path: string, { program, command = [] }: Settings): string[] {
  const file = program?._fileName;
  const [first = file, ...args] = command;
  if (first === undefined) {
    throw new ConfigurationError(path, {
      what: "command is required unless program is a single file",
      fix: 'set it to a program and its arguments, such as ["bin/scheduler", "--verbose"]',
    });
  }
  if (first === file && program?._needsInterpreter === true) {
    throw new ConfigurationError(path, {
      what: `command must name an interpreter, because ${file} does not start with #!`,
      fix: `set it, for example to ["node", "${file}"], or add such a line to the file`,
    });
  }
  checkValue(path, { "command[0]": first }, PROGRAM);
  // The working directory is not in the PATH.
  return [first === file ? `./${file}` : first, ...args];
}

function resolveExclusiveRole(path: string, role: string, { exclusiveRole, authentication }: Settings): boolean {
  const isPossible = role !== "*" && authentication !== undefined;
  if (exclusiveRole === true && !isPossible) {
    throw requires(path, "exclusiveRole", role === "*" ? "a role other than *" : "authentication");
  }
  const isExclusive = exclusiveRole ?? isPossible;
  // In ACLs, a/% matches every role below a. Synthesis cannot compare references with the roles of other frameworks.
  if (isExclusive && (role.endsWith("/%") || [role, authentication?.principal].some(isUnresolved))) {
    throw new ConfigurationError(path, {
      what: "role and authentication.principal must be literal names without /% for exclusiveRole",
      got: [role, authentication?.principal],
      fix: "change them, or set exclusiveRole to false",
    });
  }
  return isExclusive;
}

function checkVariables(path: string, { environment = {}, secretEnvironment = {}, secretFiles = {} }: Settings): void {
  for (const [property, variables] of Object.entries({ environment, secretEnvironment, secretFiles })) {
    Object.keys(variables).forEach((name) => checkValue(path, { [`a name in ${property}`]: name }, VARIABLE));
  }
  for (const [property, secrets] of Object.entries({ secretEnvironment, secretFiles })) {
    Object.entries(secrets).forEach(([name, secret]) => checkSecret(path, `${property}.${name}`, secret));
  }
}

function checkAddress(path: string, { port, libprocessPort, https, healthCheckPath, operatorCidrs }: Settings): void {
  for (const [property, value] of Object.entries({ port, libprocessPort })) {
    if (value !== undefined) {
      checkUnprivilegedPort(path, property, value, "the scheduler");
    }
  }
  checkValue(path, { healthCheckPath }, URL_PATH);
  const dependent = Object.entries({ https, healthCheckPath, operatorCidrs: operatorCidrs?.length }).find(([, value]) => value);
  if (port === undefined && dependent !== undefined) {
    throw requires(path, dependent[0], "port");
  }
}
