import { Construct, IConstruct } from "constructs";
import { attach } from "../../core/attach";
import { lastingPath } from "../../core/lasting-path";
import { isUnresolved } from "../../machine/unresolved";

const STATE = Symbol("ClusterNames");

/** The names that a construct has chosen for its masters, by their construct ID. */
export class ClusterNames {
  public static of(scope: IConstruct): ClusterNames {
    return attach(scope, STATE, () => new ClusterNames());
  }

  /** Such a name takes precedence over `cluster`, which users can change for the web UI. */
  public readonly byId = new Map<string, string>();
}

export function chosenName({ node: { scope, id } }: IConstruct): string | undefined {
  return scope && ClusterNames.of(scope).byId.get(id);
}

/** The default prefix of a cluster's secrets and log groups, such as `/mesos/prod`. Deployed clusters store it. */
export function clusterPrefix(masters: Construct, cluster: string | undefined): string {
  const given = chosenName(masters) ?? cluster;
  const name = given === undefined || given === "" || isUnresolved(given) ? lastingPath(masters) : given;
  return `/mesos/${name.replace(/[^\w.-]+/g, "-")}`;
}
