// The advice that an operator follows without a command of this project.
import { aws } from "../programs/aws";
import { Actor, World } from "../world/world";

const PERSON: Actor = { name: "the operator", kind: "person", isRunning: false, output: "" };

/** Runs a line with `aws`. After `ssh`, the operator finds the stopped services, and starts them. */
export async function runByHand(world: World, program: string, args: readonly string[]): Promise<void> {
  if (program === "aws") {
    // This advice is only for machines that hang. Here, a silent machine has a high load or a broken network.
    if (!args.includes("stop-instances")) {
      await aws(world, PERSON, args);
    }
    return;
  }
  const machine = world.machines.find(({ address, isUp }) => isUp && args[0].endsWith(`@${address}`));
  for (const service of machine?.units.keys() ?? []) {
    if (machine?.isEnabled(service) === true && !machine.isActive(service)) {
      world.restartService(PERSON, machine, service);
    }
  }
}
