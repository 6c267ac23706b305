// Fixed stories, for bugs that seeds have found, and that the fakes of the ordinary tests cannot express. Unlike a seed, a script does not shift.
import type { Architecture } from "../terraform/code";
import { FAULT, World } from "../world/world";
import { THREE } from "./beginning";
import { Operators } from "./operators";

/** The rules apply to a script as to any seed, and the printed advice must then lead to a healthy cluster. */
export interface Script {
  readonly architecture: Architecture;
  play(world: World, operators: Operators): Promise<void>;
}

const ON_HOSTS: Architecture = { layout: "hosts", voters: THREE };

export const SCRIPTS: Record<string, Script> = {
  "voter-lost-at-the-end-of-a-move": {
    architecture: ON_HOSTS,
    async play(world, operators) {
      world.code = { ...world.code, layout: "moved" };
      await killAfter(world, operators, "reconfigure", /stops zookeeper on old-\d for good/);
      for (const machine of world.machines.filter(({ hostname }) => hostname === "node-1")) {
        world.shutDown(FAULT, machine, "terminated");
      }
    },
  },
  "move-during-an-unfinished-restart": {
    architecture: ON_HOSTS,
    async play(world, operators) {
      await killAfter(world, operators, "restart zookeeper", /restarts zookeeper/);
      world.code = { ...world.code, layout: "moved" };
    },
  },
};

/** Runs a command, and kills it when the history has an event. Throws an error if the command ends before that. */
async function killAfter(world: World, operators: Operators, line: string, event: RegExp): Promise<void> {
  const ended = operators.runCommand(line);
  const [run] = operators.runs.slice(-1);
  for (let seen = world.history.length; !world.history.slice(seen).some((text) => event.test(text));) {
    if (run.status !== undefined) {
      throw new Error(`${line} has ended before ${event}`);
    }
    seen = world.history.length;
    await world.clock.sleep(1);
  }
  world.note(`fault: ${run.name} is killed`);
  run.process.end();
  await ended;
}
