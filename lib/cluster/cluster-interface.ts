import { IConstruct } from "constructs";
import { MarathonApplication } from "../marathon";
import { MetronomeJob } from "../metronome";
import { MesosTeamOptions } from "../teams";
import { ClusterApplicationOptions } from "./cluster-application";
import { ClusterJobOptions } from "./cluster-job";

/** A cluster that runs applications and jobs: a `MesosCluster`, or the result of its `inStack()` or `fromClusterAttributes()`. */
export interface IMesosCluster extends IConstruct {
  /**
   * Adds an application that Marathon keeps running, with the defaults of `MesosCluster.addApplication()`.
   *
   * @param constructId ID of the construct, such as `Web`
   * @param options the image, and other options of `MarathonApplication`
   */
  addApplication(constructId: string, options: ClusterApplicationOptions): MarathonApplication;

  /**
   * Adds a job that Metronome runs, with the defaults of `MesosCluster.addJob()`.
   *
   * @param constructId ID of the construct, such as `Report`
   * @param options the image, the command, the schedule, and other options of `MetronomeJob`
   */
  addJob(constructId: string, options: ClusterJobOptions): MetronomeJob;
}

/** Attributes of a team's share of a cluster, for `MesosCluster.fromClusterAttributes()`. */
export interface MesosClusterAttributes {
  /** `name` of the cluster, such as `prod`. A literal. */
  readonly clusterName: string;

  /** Name of the team, such as `shop` after `addTeam("Shop")`. A literal. */
  readonly teamName: string;
}

/** Options of `MesosCluster.addTeam()`. */
export interface ClusterTeamOptions extends MesosTeamOptions {
  /**
   * Whether the team can have jobs. This adds Metronome to a cluster that lacks it.
   *
   * @default false
   */
  readonly jobs?: boolean;
}
