// When the faults have stopped, an operator who only follows the printed advice must get a healthy cluster.
import { isReconfiguring, problemOfCluster } from "../rules/healthy";
import { MINUTE } from "../runtime/clock";
import { World } from "../world/world";
import { adviceOf, adviceOfStatus } from "./advice";
import { Operators } from "./operators";
import { Run, STATUS } from "./run";

const MAX_COMMANDS = 14;

export async function recover(world: World, operators: Operators): Promise<void> {
  const { clock, rules } = world;
  const computer = operators.freeComputer();
  const attempts = new Map<string, number>();
  world.note("the faults stop");
  operators.faults.stop();
  if (world.code.layout === "hosts" && !isReconfiguring(world) && world.machine("old-1")?.isEnabled("zookeeper") === false) {
    world.note("the code gets the move back, which was finished before the revert");
    world.code = { ...world.code, layout: "moved" };
  }
  // A user also remembers the commands that have not finished.
  let advice = unfinishedLines(operators.runs);
  for (let count = 0; count < MAX_COMMANDS; count++) {
    await clock.sleep(10 * MINUTE);
    const status = await operators.runCommand(STATUS, computer);
    if (status.status === 0 && problemOfCluster(world) === undefined) {
      return;
    }
    const candidates = [...adviceOfStatus(status), ...advice];
    const [line] = candidates.sort((a, b) => (attempts.get(a) ?? 0) - (attempts.get(b) ?? 0));
    if (line === undefined) {
      break;
    }
    attempts.set(line, (attempts.get(line) ?? 0) + 1);
    const run = await operators.run(line, computer);
    const next = run === undefined || run.status === 0 ? [] : [...adviceOf(run), line];
    advice = [...next, ...advice.filter((each) => each !== line)].filter((each) => !each.startsWith("status"));
  }
  rules.violate(
    "the advice leads to a healthy cluster",
    `in the end, ${problemOfCluster(world) ?? "status still reports a failure"}`,
  );
}

function unfinishedLines(runs: readonly Run[]): string[] {
  const last = new Map(runs.map((run) => [run.line.replace(" --yes", ""), run]));
  return [...last]
    .flatMap(([line, run]) => (run.status === 0 ? [] : [line, ...adviceOf(run)]))
    .filter((line) => !line.startsWith("status"));
}
