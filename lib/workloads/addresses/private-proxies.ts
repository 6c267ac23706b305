import { attach } from "../../core/attach";
import { IMesosMasters } from "../../mesos/cluster";
import { INodes } from "../../nodes/nodes";

/** A Traefik whose rules this app knows completely. */
export interface PrivateProxy {
  readonly nodes: INodes;
  /** ID of the security group that clients connect to. */
  readonly group: string;
  readonly ports: readonly number[];
  /** The IDs of the applications whose private routes have a host. Call it during synthesis. */
  applicationsAt(host: string): string[];
}

const STATE = Symbol("PrivateProxies");

/** Lets the checks of applications, pods, and jobs recognize the private routes of their cluster. */
export class PrivateProxies {
  public static of(masters: IMesosMasters): PrivateProxies {
    return attach(masters, STATE, () => new PrivateProxies());
  }

  public readonly all: PrivateProxy[] = [];
}
