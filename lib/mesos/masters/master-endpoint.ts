import { MasterEndpoint } from "../cluster";
import { MesosMasterFlags } from "../flags/master-flags";
import { SecurityModel } from "../security/security-model";
import { MesosMasterModel } from "./mesos-master-model";

export function mastersApi(
  { fqdns, port, tls, kept }: MesosMasterModel,
  { authentication }: SecurityModel,
  flags: MesosMasterFlags = {},
): MasterEndpoint {
  return {
    hosts: fqdns,
    port,
    tls,
    requiresLogin:
      authentication.http !== undefined ||
      flags.authenticateHttpReadonly === true ||
      flags.authenticateHttpReadwrite === true ||
      ["readonly", "readwrite"].some((realm) => kept.shared.flags[`authenticate_http_${realm}`] === "true"),
    roles: flags.roles,
  };
}
