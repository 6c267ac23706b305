import { Cluster, DeployedStack } from "../../../cluster/cluster";
import { Failure } from "../../../failure";
import { restoredNodes } from "../../../move/machines";
import { readProgress } from "../../../move/progress";
import { confirm } from "../../../terminal/confirm";
import { print } from "../../../terminal/output";
import { withStateOnFailure } from "../../../terminal/progress";
import { App } from "../app";
import { tableOf } from "../plan-text";
import { VoterSteps } from "./voter-steps";

const UNFINISHED = "The cluster can be at a step without a spare voter. Run this command again soon.";

/** Returns the votes to the old hosts, which a reverted program has again. The stack itself has not been deployed yet, except for new resources. */
export async function goBack(
  app: App,
  stack: DeployedStack,
  { places, keeper: name }: { readonly places: readonly string[]; readonly keeper: string },
  yes?: boolean,
): Promise<void> {
  const refusal = (what: string) => new Failure(what, "put the ClusterMove back into the code, and run this command again");
  const { machines } = await Cluster.find(app.options, [stack.name]);
  const keeper = machines.find(({ hostname }) => hostname === name);
  if (keeper === undefined) {
    throw refusal(`a move from ${name} is not finished, and cannot go back because the stack no longer has that host`);
  }
  const progress = await readProgress(keeper);
  if (progress.phase !== "voters") {
    throw refusal("the move cannot go back, because it has begun to deploy the new agents and frameworks");
  }
  const created = progress.newNodes.flatMap((nodes) => restoredNodes(nodes, stack).machines);
  const steps = new VoterSteps(progress, keeper, [...machines, ...created]);
  const rows = created.length === 0 ? [] : [["", "finish the step of the previous run"], ...steps.rows(["back"])[0]];
  await confirm(["Back to the old hosts:", ...tableOf([...rows, ["", "let plans pass again"]])].join("\n"), yes);
  await withStateOnFailure(UNFINISHED, async () => {
    await steps.save({});
    if (created.length > 0) {
      await steps.resume();
      await steps.run("back");
      await steps.save({ newNodes: [] });
    }
    await stack.terraform.forget(places);
  });
  print("Only the old hosts vote. Deploy the stack to delete the new machines, and keep your AwsProvider until then.");
}
