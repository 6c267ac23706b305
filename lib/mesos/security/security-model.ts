import { ConfigurationError } from "../../core/errors";
import { checkValue } from "../../settings/check-value";
import { FrameworkRoles } from "../acls/framework-roles";
import { MastersAcls } from "../acls/registration";
import { ClosedCluster, ClosedSettings } from "../closed/closed-cluster";
import { ClosedClusterOptions } from "../closed/cluster-security";
import { withOpenChoice } from "../closed/open-choice";
import type { MesosMastersProps } from "../masters/mesos-masters-props";
import { ClusterAuthentication } from "./mesos-authentication";
import { MesosTls } from "./mesos-tls";
import { TASK_USER } from "./task-user";
import { checkZkAuthentication, ZkAuthentication, ZkConnection } from "./zk-authentication";

/** The security settings of masters, which also apply to their agents and frameworks. */
export interface SecurityModel {
  readonly authentication: ClusterAuthentication;
  readonly tls?: MesosTls;
  /** The masters' ACLs, if they are known. */
  readonly acls?: MastersAcls;
  readonly frameworkRoles: FrameworkRoles;
  /** Whether `flags` require frameworks to authenticate, in place of `authentication`. */
  readonly hasFrameworkFlag?: boolean;
  readonly zkAuthentication?: ZkAuthentication;
  readonly taskUser?: string;
  /** Undefined in an open cluster. */
  readonly closed?: ClosedCluster;
  /** Whether the masters are hardened although the program does not name `security`. Only for migrations and the hints of errors. */
  readonly isByDefault?: boolean;
}

/** The security properties of created and imported masters. */
export type SecuritySettings = Pick<MesosMastersProps, "security" | "authentication" | "tls" | "zkAuthentication" | "taskUser">;

/** What hardened masters use unless `security` has its own values. */
export interface SecurityDefaults {
  /** The prefix of the secrets. Imported masters have none. */
  readonly parameters?: string;
  readonly kmsKeyArn?: string;
}

export function resolveSecurity(path: string, given: SecuritySettings, defaults: SecurityDefaults = {}): SecurityModel {
  const options = given.security?._options;
  const closed = options && new ClosedCluster(path, withSecurityDefaults(path, options, defaults), given);
  const { authentication, tls, zkAuthentication, taskUser } = closed?.settings ?? given;
  checkValue(path, { taskUser }, TASK_USER);
  return {
    closed,
    taskUser,
    authentication: new ClusterAuthentication(path, authentication, closed?.agentLogins),
    frameworkRoles: new FrameworkRoles(),
    tls,
    zkAuthentication: checkZkAuthentication(path, zkAuthentication),
  };
}

function withSecurityDefaults(path: string, options: ClosedClusterOptions, defaults: SecurityDefaults): ClosedSettings {
  const { parameters = defaults.parameters, kmsKeyArn = defaults.kmsKeyArn } = options;
  if (parameters === undefined) {
    throw new ConfigurationError(path, {
      what: "parameters of security is required for imported masters, because their agents read the secrets below it",
      fix: "set it to the prefix of the cluster, such as /mesos/prod",
    });
  }
  return { ...options, parameters, kmsKeyArn };
}

/** Resolves the model of a daemon. If hardening causes an error, it names the way out. */
export function resolveDaemonWith<Model>(
  path: string,
  security: SecurityModel,
  resolve: (security: SecurityModel) => Model,
): Model {
  const { closed } = security;
  const asOpen = (given: SecuritySettings) => resolve(resolveSecurity(path, { ...given, security: undefined }));
  return closed === undefined
    ? resolve(security)
    : withOpenChoice(
        () => resolve(security),
        () => asOpen(closed.given),
      );
}

/** How agents and frameworks find the leading master. In a hardened cluster, only masters have the password. */
export function clientConnection(zkUrl: string, { closed, zkAuthentication }: SecurityModel): ZkConnection {
  return { zkUrl, zkAuthentication: closed === undefined ? zkAuthentication : undefined };
}
