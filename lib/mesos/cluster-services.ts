import { Connections } from "../network/connections";
import { INodes } from "../nodes/nodes";
import { IMesosMasters } from "./cluster";

/** A framework or a proxy of a cluster. */
export interface ClusterService {
  /** Its lasting path, which metrics have as a label. */
  readonly path: string;
  readonly nodes: INodes;
  /** Security group of its machines. */
  readonly connections: Connections;
  /** Only for Traefik. Turns on its metrics for Prometheus, and returns the port of each process that has them. */
  readonly enableMetrics?: () => readonly number[];
}

interface Registry {
  readonly services: ClusterService[];
  readonly visits: Array<(service: ClusterService) => void>;
}

const registries = new WeakMap<IMesosMasters, Registry>();

function registryOf(masters: IMesosMasters): Registry {
  const registry = registries.get(masters) ?? { services: [], visits: [] };
  registries.set(masters, registry);
  return registry;
}

export function addClusterService(masters: IMesosMasters, service: ClusterService): void {
  const { services, visits } = registryOf(masters);
  services.push(service);
  visits.forEach((visit) => visit(service));
}

/** Visits existing services now, and later ones when they are created. */
export function forEachClusterService(masters: IMesosMasters, visit: (service: ClusterService) => void): void {
  const { services, visits } = registryOf(masters);
  visits.push(visit);
  services.forEach((service) => visit(service));
}
