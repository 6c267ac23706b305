import { ChildProcess } from "child_process";
import { eventually } from "../../support/eventually";
import { Ended } from "../../support/projects/project";
import { Operator, Run } from "./operator";
import { RunningCluster } from "./running-cluster";

/** A command that goes on while a test does something else. */
export interface Started {
  readonly child: ChildProcess;
  readonly ended: Promise<Ended>;
  /** Waits until its standard output or error matches, and returns the match. */
  prints(pattern: RegExp): Promise<string>;
}

/** A command can wait two minutes for a deployment that has begun on its machine, until that deployment gives up. */
const OUTPUT_SECONDS = 420;

export interface Commands {
  readonly operator: Operator;
  readonly run: Run;
  readonly start: (...args: readonly string[]) => Started;
}

/** Lets an action use the command on a new computer, and ends the commands that it leaves running. */
export async function withCommands(running: RunningCluster<never>, action: (commands: Commands) => Promise<void>): Promise<void> {
  const operator = new Operator(running);
  const children: ChildProcess[] = [];
  const work = (run: Run) => {
    const start = (...args: readonly string[]): Started => {
      const ended = run(...args);
      const child = operator.lastCommand;
      children.push(child);
      let output = "";
      [child.stdout, child.stderr].forEach((stream) => stream?.on("data", (data) => (output += data)));
      const prints = (pattern: RegExp) =>
        eventually(OUTPUT_SECONDS, async () => {
          expect(output).toMatch(pattern);
          return String(pattern.exec(output));
        });
      return { child, ended, prints };
    };
    return action({ operator, run, start }).finally(() => children.forEach((child) => child.kill()));
  };
  await operator.work(work).finally(() => operator.remove());
}
