import { TerraformStack } from "cdktf";
import { MesosCluster, MesosClusterProps } from "../../lib";
import { newStack, Synthesized } from "../support/cluster";
import { scriptOf } from "../support/steps/run-step";

export const PAGER = "arn:aws:sns:eu-west-1:123456789012:pager";

export function newCluster(props: Partial<MesosClusterProps> = {}, stack = newStack(), id = "Cluster") {
  return { stack, cluster: new MesosCluster(stack, id, { name: "prod", alarmActions: [PAGER], ...props }) };
}

/** What the step of an application or a group hands to the program that deploys it. */
export function inputOf(stack: TerraformStack, path: string) {
  return JSON.parse(scriptOf(stack, `${path}/Deployment/values/Resource`).trimEnd().split("\n").at(-2) ?? "");
}

/** The IDs of the warnings of a complete synthesis, each after its construct's path. */
export function warningIds(stack: TerraformStack): string[] {
  Synthesized.of(stack);
  return stack.node
    .findAll()
    .flatMap(({ node }) =>
      node.metadata
        .filter(({ type }) => type === "@cdktf/warn")
        .map(({ data }) => `${node.path} ${/ack: (.*)\]$/.exec(data)?.[1]}`),
    );
}
