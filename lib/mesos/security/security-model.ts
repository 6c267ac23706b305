import { MastersAcls } from "../acls/registration";
import { ClusterAuthentication, MesosAuthentication } from "./mesos-authentication";
import { MesosTls } from "./mesos-tls";
import { checkZkAuthentication, ZkAuthentication } from "./zk-authentication";

/** The security settings of masters, which also apply to their agents and frameworks. */
export interface ClusterSecurity {
  readonly authentication: ClusterAuthentication;
  readonly tls?: MesosTls;
  /** The masters' ACLs, if they are known. */
  readonly acls?: MastersAcls;
  readonly zkAuthentication?: ZkAuthentication;
}

/** The security properties of created and imported masters. */
export interface SecuritySettings {
  readonly authentication?: MesosAuthentication;
  readonly tls?: MesosTls;
  readonly zkAuthentication?: ZkAuthentication;
}

export function clusterSecurity(path: string, { authentication, tls, zkAuthentication }: SecuritySettings): ClusterSecurity {
  return {
    authentication: new ClusterAuthentication(path, authentication),
    tls,
    zkAuthentication: checkZkAuthentication(path, zkAuthentication),
  };
}
