import { IConstruct } from "constructs";
import { guardOldDefault, isPartOfMesosCluster } from "./old-defaults";

/**
 * Until 0.6.0, Traefik admitted no network by default.
 *
 * @param cidrBlock the network that Traefik admits because `clientCidrs` is not set
 */
export function guardTraefikClients(traefik: IConstruct, cidrBlock: string): void {
  guardOldDefault(traefik, () => [
    !isPartOfMesosCluster(traefik) && {
      effect: `open its private routes to the whole VPC, ${cidrBlock}`,
      property: "clientCidrs: []",
    },
  ]);
}
