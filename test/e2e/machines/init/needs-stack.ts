import { EcrRepository } from "@cdktf/provider-aws/lib/ecr-repository";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack } from "cdktf";
import { MesosCluster } from "../../../../lib";
import { addShop } from "../../../../scripts/acceptance-app/platform/shop";

/** More than the default queue of Docker's log driver holds. */
export const NOISY_LINES = 10_000;

export interface Parts {
  readonly hasShop?: boolean;
  readonly hasNoisyTask?: boolean;
  readonly hasLaterPool?: boolean;
}

/** A trial with one voter, one agent, and one Traefik, whose machine also plays the database. */
export function needsStack(app: App, { hasShop, hasNoisyTask, hasLaterPool }: Parts): TerraformStack {
  const stack = new TerraformStack(app, "needs");
  new AwsProvider(stack, "aws", { region: "eu-west-1" });
  const cluster = new MesosCluster(stack, "Cluster", { name: "needs", trial: true, nodes: { size: 1 }, taskLogs: {} });
  const { repositoryUrl } = new EcrRepository(stack, "Images", { name: "sdks" });

  if (hasShop) {
    addShop(cluster, {
      repositoryUrl,
      databaseNodes: cluster.traefik.nodes,
      databaseHost: "needs-traefik-1.needs.mesos.internal",
    });
  }
  if (hasNoisyTask) {
    cluster.addApplication("Noisy", {
      image: `${repositoryUrl}:python`,
      cmd: `seq -f 'line %g' ${NOISY_LINES}; exec sleep infinity`,
    });
  }
  if (hasLaterPool) {
    cluster.addAgentPool("Later");
  }
  return stack;
}
