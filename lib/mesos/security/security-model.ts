import { checkValue } from "../../settings/check-value";
import { FrameworkRoles } from "../acls/framework-roles";
import { MastersAcls } from "../acls/registration";
import { ClosedCluster } from "../closed/closed-cluster";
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
  /** Only with the masters' `security`. */
  readonly closed?: ClosedCluster;
}

/** The security properties of created and imported masters. */
export type SecuritySettings = Pick<MesosMastersProps, "security" | "authentication" | "tls" | "zkAuthentication" | "taskUser">;

/** @param defaultKey ARN of the KMS key for generated secrets, unless `security` has its own */
export function resolveSecurity(path: string, given: SecuritySettings, defaultKey?: string): SecurityModel {
  const options = given.security?._options;
  const closed = options && new ClosedCluster(path, { ...options, kmsKeyArn: options.kmsKeyArn ?? defaultKey }, given);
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

/** How agents and frameworks find the leading master. In a hardened cluster, only masters have the password. */
export function clientConnection(zkUrl: string, { closed, zkAuthentication }: SecurityModel): ZkConnection {
  return { zkUrl, zkAuthentication: closed === undefined ? zkAuthentication : undefined };
}
