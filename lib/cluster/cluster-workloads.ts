import { Construct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { markAsLibraryConstruct } from "../core/lasting-path";
import { MarathonApplication } from "../marathon";
import { MetronomeJob } from "../metronome";
import { markAddedApplication } from "../migrations/application-defaults";
import { guardApplicationName, guardJobName } from "../migrations/renamed-parts";
import { applicationProps, ClusterApplicationOptions } from "./cluster-application";
import { IMesosCluster } from "./cluster-interface";
import { ClusterJobOptions, jobProps } from "./cluster-job";
import type { MesosCluster } from "./mesos-cluster";
import { nameIn } from "./names";

/** The result of `MesosCluster.inStack()`. */
export class ClusterInStack extends Construct implements IMesosCluster {
  public static of(stack: Construct, cluster: MesosCluster, name: string): ClusterInStack {
    const id = `cluster ${name}`;
    const found = (stack.node.tryFindChild(id) as ClusterInStack | undefined) ?? new ClusterInStack(stack, id, cluster);
    if (found.cluster !== cluster) {
      throw new ConfigurationError(cluster.node.path, {
        what: `the stack ${stack.node.path} already deploys to a different cluster with the name ${name}`,
        fix: "use a separate stack for each cluster",
      });
    }
    return found;
  }

  private constructor(
    scope: Construct,
    id: string,
    private readonly cluster: MesosCluster,
  ) {
    super(scope, id);
    markAsLibraryConstruct(this);
  }

  public addApplication(constructId: string, options: ClusterApplicationOptions): MarathonApplication {
    return createApplication(this, constructId, this.cluster, options);
  }

  public addJob(constructId: string, options: ClusterJobOptions): MetronomeJob {
    return createJob(this, constructId, this.cluster, options);
  }
}

export function createApplication(
  scope: Construct,
  id: string,
  cluster: MesosCluster,
  options: ClusterApplicationOptions,
): MarathonApplication {
  const path = `${scope.node.path}/${id}`;
  checkNoRoleName(path, options.taskRoleName);
  const props = applicationProps(path, nameIn(scope, id), options);
  const application = new MarathonApplication(scope, id, { ...props, marathon: cluster.marathon });
  markAddedApplication(application, options);
  if (scope === cluster) {
    guardApplicationName(application, options);
  }
  return application;
}

export function createJob(scope: Construct, id: string, cluster: MesosCluster, options: ClusterJobOptions): MetronomeJob {
  const path = `${scope.node.path}/${id}`;
  checkNoRoleName(path, options.taskRoleName);
  const props = jobProps(path, nameIn(scope, id), options);
  const job = new MetronomeJob(scope, id, { ...props, metronome: cluster.metronome });
  if (scope === cluster) {
    guardJobName(job, options);
  }
  return job;
}

function checkNoRoleName(path: string, taskRoleName: string | undefined): void {
  if (taskRoleName !== undefined) {
    throw new ConfigurationError(path, {
      what: "taskRoleName requires a cluster from fromClusterAttributes()",
      got: taskRoleName,
      fix: "remove it, and grant permissions with `taskRole` of the result",
    });
  }
}
