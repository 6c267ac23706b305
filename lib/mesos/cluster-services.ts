import { Construct } from "constructs";
import { attach } from "../core/attach";
import { Connections } from "../network/security-groups/connections";
import { INodes } from "../nodes/nodes";
import { IMesosMasters } from "./cluster";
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

const STATE = Symbol("ClusterServices");

/** The frameworks and proxies of a cluster, for its metrics and alarms. */
export class ClusterServices extends ClusterList<ClusterService> {
  public static of(masters: IMesosMasters): ClusterServices {
    return attach(masters, STATE, () => new ClusterServices());
  }
}
