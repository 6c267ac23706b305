import { Construct } from "constructs";
import { TEAM_NAME } from "../contracts/teams/published";
import { markAsLibraryConstruct } from "../core/lasting-path";
import { MarathonApplication } from "../marathon";
import { MetronomeJob } from "../metronome";
import { markAddedApplication } from "../migrations/application-defaults";
import { checkValue } from "../settings/check-value";
import { literal, text } from "../settings/value-types";
import { TeamReleases } from "../teams/releases/team-releases";
import { applicationProps, ClusterApplicationOptions } from "./cluster-application";
import { IMesosCluster, MesosClusterAttributes } from "./cluster-interface";
import { ClusterJobOptions, jobProps } from "./cluster-job";
import { nameIn } from "./names";

const CLUSTER = literal(text(/^[a-z0-9-]+$/, "the name of a cluster: lowercase letters, digits, and dashes", "prod"));
const TEAM = literal(text(TEAM_NAME, "the name of a team, in lowercase", "shop"));

/** The result of `MesosCluster.fromClusterAttributes()`. */
export class ImportedCluster extends Construct implements IMesosCluster {
  private readonly teamName: string;
  private readonly releases: TeamReleases;

  public constructor(scope: Construct, id: string, { clusterName, teamName }: MesosClusterAttributes) {
    super(scope, id);
    markAsLibraryConstruct(this);
    checkValue(this.node.path, { clusterName }, CLUSTER);
    checkValue(this.node.path, { teamName }, TEAM);
    this.teamName = teamName;
    this.releases = TeamReleases.create(this, { clusterName, teamName });
  }

  public addApplication(constructId: string, { taskRoleName, ...options }: ClusterApplicationOptions): MarathonApplication {
    const props = applicationProps(`${this.node.path}/${constructId}`, `${this.teamName}/${nameIn(this, constructId)}`, options);
    const application = this.releases.addApplication(this, constructId, props, taskRoleName);
    markAddedApplication(application, options);
    return application;
  }

  public addJob(constructId: string, { taskRoleName, ...options }: ClusterJobOptions): MetronomeJob {
    const props = jobProps(`${this.node.path}/${constructId}`, `${this.teamName}.${nameIn(this, constructId)}`, options);
    return this.releases.addJob(this, constructId, props, taskRoleName);
  }
}
