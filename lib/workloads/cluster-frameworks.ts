import { IConstruct } from "constructs";
import { ClusterList } from "../mesos/cluster-list";
import { FrameworkMetrics } from "./framework-api";

/** A Marathon or a Metronome. An imported one has no metrics. */
export type MeasuredFramework = IConstruct & { readonly _metrics?: FrameworkMetrics };

/** The frameworks of each cluster, by the property of `MesosMetrics` that can list them instead. */
export const CLUSTER_FRAMEWORKS = {
  marathons: new ClusterList<MeasuredFramework>(),
  metronomes: new ClusterList<MeasuredFramework>(),
} as const;
