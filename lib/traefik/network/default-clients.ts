import { Construct, IConstruct } from "constructs";
import { attach } from "../../core/attach";
import { sharedSymbol } from "../../core/copies";
import { guardTraefikClients } from "../../migrations/traefik-clients";
import { ClusterNetwork } from "../../network/cluster-network";
import { INodes } from "../../nodes/nodes";

const STATE = sharedSymbol("GuestsOfNetworks");

const guestsOf = (construct: IConstruct) => attach(construct.node.root, STATE, () => new Set<IConstruct>());

/** Declares that the network of a scope belongs to somebody else, so that its Traefik admits no network by default. */
export function markAsGuestOfNetwork(scope: IConstruct): void {
  guestsOf(scope).add(scope);
}

/** The default of `clientCidrs`. Somebody else's VPC can have machines that must not reach the applications. */
export function defaultClients(traefik: Construct, { _machines: { network } }: INodes): string[] | undefined {
  const isGuest = traefik.node.scopes.some((scope) => guestsOf(traefik).has(scope));
  if (!(network instanceof ClusterNetwork) || isGuest) {
    return undefined;
  }

  guardTraefikClients(traefik, network.cidrBlock);
  return [network.cidrBlock];
}
