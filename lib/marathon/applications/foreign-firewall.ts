import { IMesosMasters } from "../../mesos/cluster";

/** Whether an agent can have a firewall that the library does not know. */
export function hasForeignFirewall(masters: IMesosMasters): boolean {
  const pools = masters._pools.all;
  return pools.length === 0 || pools.some(({ _facts }) => _facts?.isOnExistingHosts ?? true);
}
