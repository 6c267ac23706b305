import { DeployedStack } from "../../../cluster/cluster";
import { moveIn } from "../../../cluster/stage-records";
import { moveLocalOf, moveOf } from "../../../move/machines";
import { manifestsOf } from "../../../stacks/manifests";
import { Stack } from "../../../stacks/stacks";
import { App } from "../app";
import { goBack } from "./back";
import { Move } from "./forward";
import { hasMoved } from "./start";

/**
 * Carries out the move of one of the chosen stacks, or reverts it. Returns false if they have none.
 *
 * @param goal all stacks of the program
 */
export async function moveCluster(app: App, goal: readonly Stack[], chosen: readonly Stack[], yes?: boolean): Promise<boolean> {
  for (const stack of chosen.filter((each) => moveLocalOf(each) !== undefined || manifestsOf(each).length > 0)) {
    const deployed = new DeployedStack(String(stack.directory), stack.json.resource);
    await deployed.readState();
    const [move, begun] = [await moveOf(stack, deployed), moveIn(deployed.state)];
    if (move !== undefined && !hasMoved(move, deployed)) {
      // Plans of the program fail while the move is unfinished, unlike those of its steps.
      await (await Move.of(app, goal, deployed, move)).run(yes).finally(() => app.synthesize());
      return true;
    }
    if (begun !== undefined) {
      await goBack(app, deployed, begun, yes);
      return true;
    }
  }
  return false;
}
