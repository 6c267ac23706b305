import { HealthTls } from "../machine/health-check";
import { daemonTls } from "./daemon/daemon-health";
import { MesosMasterFlags } from "./flags/master-flags";
import { MesosMasterModel } from "./mesos-master-model";
import { SecurityModel } from "./security/security-model";

/** HTTP endpoints of masters, for programs on their machines. */
export interface MasterEndpoint {
  /** Host names of the masters. Programs run on the first one. */
  readonly hosts: readonly string[];
  readonly port: number;
  /** Certificates on the machines. Only with TLS. */
  readonly tls?: HealthTls;
  readonly requiresLogin: boolean;
  /** Roles that the masters accept in addition to `*`, or `undefined` if they accept all roles. */
  readonly roles?: readonly string[];
}

export function mastersApi(
  { fqdns, port, libprocess }: MesosMasterModel,
  { authentication }: SecurityModel,
  flags: MesosMasterFlags = {},
): MasterEndpoint {
  return {
    hosts: fqdns,
    port,
    tls: daemonTls(libprocess),
    requiresLogin:
      authentication.http !== undefined || flags.authenticateHttpReadonly === true || flags.authenticateHttpReadwrite === true,
    roles: flags.roles,
  };
}
