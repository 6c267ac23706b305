import { IConstruct } from "constructs";
import { attach } from "../core/attach";
import { IMesosMasters } from "../mesos/cluster";
import { ClusterList } from "../mesos/cluster-list";
import { FrameworkMetrics } from "./framework-api";

/** A Marathon or a Metronome. An imported one has no metrics. */
export type MeasuredFramework = IConstruct & { readonly _metrics?: FrameworkMetrics };

const STATE = Symbol("ClusterFrameworks");

/** The frameworks of a cluster, by the property of `MesosMetrics` that can list them instead. */
export class ClusterFrameworks {
  public static of(masters: IMesosMasters): ClusterFrameworks {
    return attach(masters, STATE, () => new ClusterFrameworks());
  }

  public readonly marathons = new ClusterList<MeasuredFramework>();
  public readonly metronomes = new ClusterList<MeasuredFramework>();
}
