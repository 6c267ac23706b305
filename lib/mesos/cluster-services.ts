import { Construct } from "constructs";
import { Connections } from "../network/connections";
import { INodes } from "../nodes/nodes";
import { ClusterList } from "./cluster-list";

/** A framework or a proxy of a cluster. */
export interface ClusterService {
  readonly construct: Construct;
  readonly nodes: INodes;
  /** Security group of its machines. */
  readonly connections: Connections;
  /** Only for Traefik. Turns on its metrics for Prometheus, and returns the port of each process that has them. */
  readonly enableMetrics?: () => readonly number[];
}

export const CLUSTER_SERVICES = new ClusterList<ClusterService>();
