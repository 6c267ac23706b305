import { Cluster } from "../cluster/cluster";
import { StackOptions, StackReader } from "../stacks/stacks";

/** The flags and the description of the option with which `logs`, `run`, `shell`, and `ui` choose a cluster. */
export const STACK_OPTION = ["--stack <name>", "a stack with machines of the cluster, if the app has several clusters"] as const;

/** The last sentence in the help of these commands. */
export const SESSION_NEEDS =
  "Needs Terraform and the machines' access, and for Systems Manager the AWS CLI with its Session Manager plugin.";

export interface ClusterOptions extends StackOptions {
  readonly stack?: string;
}

export function chosenCluster({ stack, ...options }: ClusterOptions, read?: StackReader): Promise<Cluster> {
  return Cluster.find(options, stack === undefined ? [] : [stack], read);
}
