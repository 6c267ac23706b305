import { Construct, IConstruct } from "constructs";
import { attach } from "../../core/attach";
import { guardTraefikClients } from "../../migrations/traefik-clients";
import { ClusterNetwork } from "../../network/cluster-network";
import { INodes } from "../../nodes/nodes";

const STATE = Symbol("NetworkGuests");

/** The scopes of an app whose network belongs to somebody else. Their Traefiks admit no network by default. */
export class NetworkGuests {
  public static of(construct: IConstruct): NetworkGuests {
    return attach(construct.node.root, STATE, () => new NetworkGuests());
  }

  public readonly scopes = new Set<IConstruct>();
}

/** The default of `clientCidrs`. Somebody else's VPC can have machines that must not reach the applications. */
export function defaultClients(traefik: Construct, { _machines: { network } }: INodes): string[] | undefined {
  const isGuest = traefik.node.scopes.some((scope) => NetworkGuests.of(traefik).scopes.has(scope));
  if (!(network instanceof ClusterNetwork) || isGuest) {
    return undefined;
  }

  guardTraefikClients(traefik, network.cidrBlock);
  return [network.cidrBlock];
}
