import { IConstruct } from "constructs";
import { guardOldDefault, isPartOfMesosCluster } from "./old-defaults";

/**
 * Until 0.6.0, only autoscaling pools and the pools of a `MesosCluster`'s masters had `zoneAware` by default.
 *
 * @param pool a fixed pool whose agents get an attribute or a fault domain from that default
 */
export function guardAgentZones(pool: IConstruct, masters: IConstruct): void {
  guardOldDefault(pool, () => [
    !isPartOfMesosCluster(masters) && {
      effect: "give its agents their zone, so they would register with new IDs and lose their tasks",
      property: "zoneAware: false",
    },
  ]);
}
