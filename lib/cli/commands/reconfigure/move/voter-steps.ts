import { Stage, toleratedFailures } from "../../../../core/stages";
import { ClusterMachine } from "../../../cluster/cluster-machine";
import { Failure } from "../../../failure";
import { Progress, readProgress, VOTER_KINDS, VoterKind, writeProgress } from "../../../move/progress";
import { leadersIn, VOTER_NAMES, Voters, VoterStates } from "../../../move/voters";
import { bootSeconds, poll } from "../../../rolling/waiting";
import { print } from "../../../terminal/output";
import { withReminders } from "../../../terminal/progress";
import { stepText } from "../plan-text";
import { onlyIn } from "../steps";
import { after, Leg, MoveStep, nextStep } from "./order";

type Leaders = Partial<Record<VoterKind, string[]>>;

/** The changes of voters in a move. Each is recorded before it changes a member that counts, so a later run first completes it. */
export class VoterSteps {
  /** @param machines the old voters, and the new ones if they exist */
  public constructor(
    public progress: Progress,
    private readonly keeper: ClusterMachine,
    public machines: readonly ClusterMachine[],
  ) {}

  public async save(changes: Partial<Progress>): Promise<void> {
    this.progress = await writeProgress(this.keeper, { ...this.progress, ...changes, serial: this.progress.serial + 1 });
  }

  /** Completes the step of an earlier run. */
  public async resume(): Promise<void> {
    print("Finishing the step of the previous run.");
    // After the first phase, the old masters are gone, and deployments take care of the new ones.
    for (const { voters, stage } of this.sets.filter(
      ({ voters }) => this.progress.phase === "voters" || voters.kind === "zooKeeper",
    )) {
      await this.roll(voters, stage);
    }
  }

  /** @param beforeStop runs before voters stop for good */
  public async run(leg: Leg, beforeStop?: () => Promise<void>): Promise<void> {
    for (;;) {
      const step = nextStep(this.progress, leg, await this.waitUntilAllVote());
      const set = this.sets.find(({ voters }) => voters.kind === step?.kind);
      if (step === undefined || set === undefined) {
        return;
      }
      if (onlyIn(set.stage, step.stage).length > 0) {
        await beforeStop?.();
      }
      print(`Next: ${textOf(set.stage, step)}.`);
      // If a new member does not catch up, nobody counts it yet, and the cluster can go back at once.
      for (const name of onlyIn(step.stage, set.stage)) {
        await this.checkRecord();
        await withReminders(`starting ${name}`, () => set.voters.update(name, step.stage, { joins: true }));
      }
      await this.save(after(this.progress, step));
      await this.roll(set.voters, step.stage);
    }
  }

  /** The remaining steps of legs, each with the number of voters that can fail after it. */
  public rows(legs: readonly Leg[], leaders: Leaders = {}): string[][][] {
    let sets = this.progress;
    return legs.map((leg) => {
      const rows: string[][] = [];
      for (let step; (step = nextStep(sets, leg, leaders)); sets = after(sets, step)) {
        rows.push([String(toleratedFailures(step.stage)), textOf(sets[step.kind]?.stage ?? step.stage, step)]);
      }
      return rows;
    });
  }

  /** Returns the leaders. */
  public async waitUntilAllVote(seconds = bootSeconds(this.keeper)): Promise<Leaders> {
    const leaders: Leaders = {};
    for (const { voters, stage } of this.sets) {
      const obstacleIn = (states: VoterStates) => {
        const what = voters.obstacleIn(states);
        return what === undefined ? undefined : { what, fix: "repair that voter, and run this command again" };
      };
      leaders[voters.kind] = leadersIn(await poll(() => voters.states(stage), obstacleIn, seconds));
    }
    return leaders;
  }

  public get sets(): Array<{ readonly voters: Voters; readonly stage: Stage }> {
    return VOTER_KINDS.flatMap((kind) => {
      const set = this.progress[kind];
      return set === undefined ? [] : { voters: new Voters(kind, set, this.machines), stage: set.stage };
    });
  }

  /** A run that another one has overtaken would give voters the settings of an earlier step. */
  private async checkRecord(): Promise<void> {
    if ((await readProgress(this.keeper)).serial !== this.progress.serial) {
      throw new Failure("a different run has taken over the move", "wait for its end");
    }
  }

  /** Stops the voters that a stage lacks, and gives the others its settings. A voter that is down comes first, and the leader last. */
  private async roll(voters: Voters, stage: Stage): Promise<void> {
    const states = [...(await voters.states(stage, voters.hostnames))];
    const [silent, { problem } = { problem: "" }] = states.find(([, { state }]) => state === "unreachable") ?? [];
    if (silent !== undefined) {
      throw new Failure(`every old and new voter must answer, got ${problem}`, "repair it, and run this command again");
    }
    const rankOf = ([, { state }]: (typeof states)[number]) => ["down", "waiting", "follower", "leader"].indexOf(state);
    states.sort((a, b) => rankOf(a) - rankOf(b));
    for (const [name] of states.filter(([name, { isStopped }]) => !isStopped && !stage.machines.includes(name))) {
      await this.checkRecord();
      await voters.stop(name, stage);
    }
    for (const [name] of states.filter(([name]) => stage.machines.includes(name))) {
      await this.checkRecord();
      await withReminders(`updating ${name}`, () => voters.update(name, stage));
    }
  }
}

function textOf(now: Stage, { kind, stage }: MoveStep): string {
  const text = stepText(now, stage, "stop").replace(/ in ZooKeeper| masters'/g, "");
  return `${VOTER_NAMES[kind]}: ${text || "confirm the members"}`;
}
