import { Construct } from "constructs";
import gt from "semver/functions/gt";
import { ConfigurationError, ErrorDetails } from "../core/errors";
import { registerUnique } from "../core/unique-keys";
import { warn } from "../core/warnings";
import { isUnresolved } from "../machine/unresolved";
import { INodes } from "../nodes/nodes";
import { MesosPackages } from "../packages/mesos-packages";
import { KeptSettings, namesIn } from "../settings/kept-settings";
import type { IZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";
import { aclPrincipals, canRegister } from "./acls/registration";
import type { IMesosMasters } from "./cluster";
import { LibprocessFlags } from "./flags/libprocess-flags";
import { isAtLeast } from "./flags/mesos-build";
import { SecurityModel } from "./security/security-model";

/**
 * Checks the authentication of masters at the end of the synthesis, because later constructs can add credentials.
 *
 * @param needsOperator whether health checks use endpoints that require authentication
 */
export function mastersErrors({ acls, authentication }: SecurityModel, needsOperator: boolean): ErrorDetails[] {
  const errors: ErrorDetails[] = [];
  const principals = authentication.credentials.map(({ principal }) => principal);
  if (authentication.isOn && principals.length === 0) {
    errors.push({
      what: "authentication.credentials must not be empty, because masters would not start",
      fix: "add the credentials of frameworks, or set `authentication` on a framework of this app",
    });
  }
  if (needsOperator && authentication.operator === undefined) {
    errors.push({
      what: "authentication.operator is required, because the health checks of machines with `access` must authenticate",
      fix: "set it to a principal and a secret, or set ignoreDefaults: [DefaultSetting.ACCESS] on the machines",
    });
  }
  const unknown = aclPrincipals(acls?.acls ?? {}).filter((name) => !isUnresolved(name) && !principals.includes(name));
  if (authentication.isOn && unknown.length > 0 && !principals.some(isUnresolved)) {
    errors.push({
      what: "acls must name principals with credentials",
      got: unknown,
      fix: `add them to authentication.credentials, or use one of ${principals.join(", ")}`,
    });
  }
  return errors;
}

/** Finds roles that have reserved resources, but no frameworks. */
export function roleErrors(roles: readonly string[], { acls, authentication }: SecurityModel): ErrorDetails[] {
  const principals = authentication.credentials.map(({ principal }) => principal);
  // Frameworks that do not authenticate can use any principal.
  if (acls === undefined || !authentication.frameworks || principals.some(isUnresolved)) {
    return [];
  }
  return roles
    .filter((role) => role !== "*" && !isUnresolved(role) && !principals.some((name) => canRegister(acls.acls, name, role)))
    .map((role) => ({
      what: "resources must not be reserved for a role that no framework can register with",
      got: role,
      fix: "allow a principal with acls.registerFrameworks of the masters, or use another role",
    }));
}

/** Masters do not support newer agents. Since 1.3, they reject agents before 1.0 (MINIMUM_AGENT_VERSION). */
export function checkAgentVersion(path: string, agents: MesosPackages, masters: MesosPackages | undefined): void {
  if (masters !== undefined && gt(agents.mesosVersion, masters.mesosVersion)) {
    throw new ConfigurationError(path, {
      what: `agents must not be newer than their masters, which have Mesos ${masters.mesosVersion}`,
      got: agents.mesosVersion,
      fix: "set `packages` to those of the masters, or upgrade the masters first",
    });
  }
  if (masters !== undefined && isAtLeast(masters._build, "1.3.0") && !isAtLeast(agents._build, "1.0.0")) {
    throw new ConfigurationError(path, {
      what: `masters with Mesos ${masters.mesosVersion} require agents with Mesos 1.0.0 or later`,
      got: agents.mesosVersion,
      fix: "upgrade the agents before you upgrade the masters to Mesos 1.3 or later",
    });
  }
}

export function checkFaultDomain(agents: Construct, nodes: INodes, masters: IMesosMasters, hasDomain: boolean): void {
  const mastersHaveOne = masters._facts && masters._facts.region !== undefined;
  if (hasDomain && mastersHaveOne === false) {
    throw new ConfigurationError(agents.node.path, {
      what: `flags.domain requires flags.domain of the masters ${masters.node.path}, which would reject the agents`,
      fix: "set both, or remove it",
    });
  }
  if (!hasDomain && mastersHaveOne === true) {
    warn(
      agents,
      "missing-fault-domain",
      `flags.domain is not set, but the masters have one. Frameworks see the agents in the region of the masters, without a zone; set it${nodes._machines.isInAws ? ", or remove `zoneAware: false`" : ""}`,
    );
  }
}

/** Whether `adoptedSettings` decide about TLS, so that `libprocess` does not show it. */
export function keepsTls({ entries }: KeptSettings): boolean {
  return entries.flatMap(namesIn).some((name) => /^(LIBPROCESS_)?SSL_(ENABLED|SUPPORT_DOWNGRADE)$/.test(name));
}

/** Unlike `tls`, the property `libprocess` applies to one construct only. */
export function warnAboutOneSidedTls(scope: Construct, masters: IMesosMasters, own: LibprocessFlags = {}): void {
  const withTls = [masters._facts?.libprocess, own].filter((flags) => flags?.sslEnabled === true);
  if (masters._facts?.libprocess !== undefined && withTls.length === 1 && withTls[0]?.sslSupportDowngrade !== true) {
    warn(
      scope,
      "one-sided-tls",
      `cannot register with ${masters.node.path}, because only the ${withTls[0] === own ? "agents" : "masters"} have libprocess.sslEnabled; ` +
        "set `tls` on the masters instead, which applies to the whole cluster",
    );
  }
}

/** Masters with a list of roles refuse frameworks with other roles. */
export function checkFrameworkRole(path: string, masters: IMesosMasters, role: string): void {
  const roles = masters._api?.roles;
  if (roles !== undefined && !["*", ...roles].includes(role) && ![role, ...roles].some(isUnresolved)) {
    throw new ConfigurationError(path, {
      what: "the framework's role must be listed in the masters' flags.roles",
      got: role,
      fix: `add it there, or use one of ${[...roles, "*"].join(", ")}`,
    });
  }
}

/** Services that share a path in ZooKeeper would overwrite the state of each other. */
export function registerZkPath(scope: Construct, { network }: IZooKeeperEnsemble, zkUrl: string, zkPath: string): void {
  // Ensembles in separate VPCs can have the same host names.
  const holder = registerUnique(scope, "path in ZooKeeper", network?.zoneId ?? "", zkUrl);
  if (holder !== undefined) {
    throw new ConfigurationError(scope.node.path, {
      what: `zkPath is already used by ${holder} in the same ensemble`,
      got: zkPath,
      fix: "set a different zkPath for one of them",
    });
  }
}

/** A URL in `adoptedSettings` would keep its old list of servers. */
export function warnAboutKeptUrls(scope: Construct, { entries }: KeptSettings): void {
  const name = entries.flatMap(namesIn).find((each) => /^(zk|master|METRONOME_(ZK|MESOS_MASTER)_URL)$/.test(each));
  if (name !== undefined) {
    warn(
      scope,
      "adopted-zookeeper-url",
      `${name} in adoptedSettings does not follow the ensemble, zkPath, or zkAuthentication; remove it before you change one of them`,
    );
  }
}
