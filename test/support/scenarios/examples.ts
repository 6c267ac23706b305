import { TerraformStack, Testing } from "cdktf";
import { Construct } from "constructs";
import { Applications, SharedCluster } from "../../../examples/applications/stack";
import { Batch } from "../../../examples/batch/stack";
import { BookClusterA } from "../../../examples/book-cluster-a/stack";
import { BookClusterB } from "../../../examples/book-cluster-b/stack";
import { CompanyCluster } from "../../../examples/company/stack";
import { DatabaseCluster } from "../../../examples/database/stack";
import { FrameworkCluster } from "../../../examples/framework/stack";
import { TeamJenkins } from "../../../examples/jenkins/stack";
import { Platform } from "../../../examples/platform/stack";
import { ProductionCluster } from "../../../examples/production/stack";
import { SmallCluster } from "../../../examples/small-cluster/stack";
import { Cluster } from "../../../examples/two-clusters/stack";
import { withLockedPlugins } from "../projects/locked-plugins";

const STACKS: Record<string, new (scope: Construct, id: string) => TerraformStack> = {
  "small-cluster": SmallCluster,
  "book-cluster-a": BookClusterA,
  "book-cluster-b": BookClusterB,
  production: ProductionCluster,
  company: CompanyCluster,
  framework: FrameworkCluster,
  platform: Platform,
  database: DatabaseCluster,
  batch: Batch,
};

/** The stack that has each example's machines, keyed by the example's folder. */
export const EXAMPLES: Record<string, () => TerraformStack> = {
  ...Object.fromEntries(Object.entries(STACKS).map(([name, Stack]) => [name, () => new Stack(Testing.app(), name)])),
  jenkins: withLockedPlugins(() => new TeamJenkins(Testing.app(), "jenkins")),
  // Staging differs only in its name and its size.
  "two-clusters": () => new Cluster(Testing.app(), "production"),
  applications: () => {
    const app = Testing.app();
    const stack = new SharedCluster(app, "cluster");
    new Applications(app, "web", stack.cluster);
    return stack;
  },
};

/** All stacks in the app of a stack. */
export const stacksOf = (stack: TerraformStack) => stack.node.root.node.findAll().filter(TerraformStack.isStack);
