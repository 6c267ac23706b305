import { attach } from "../core/attach";
import { ClusterList } from "../mesos/cluster-list";
import { FrameworkMetrics } from "./framework-api";

const STATE = Symbol("FrameworkTeams");

/** The names of the teams that release to a framework, for its metrics and alarms. */
export class FrameworkTeams extends ClusterList<string> {
  public static of(framework: FrameworkMetrics): FrameworkTeams {
    return attach(framework, STATE, () => new FrameworkTeams());
  }
}
