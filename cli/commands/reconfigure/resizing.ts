import { StageRecord } from "../../../lib/contracts/voters/stages";
import { Cluster } from "../../cluster/cluster";
import { moveIn, stageRecordsIn } from "../../cluster/stage-records";
import { State } from "../../cluster/state";
import { Terraform } from "../../cluster/terraform";
import { Failure } from "../../failure";
import { Operation } from "../../operation/operation";
import { OperationOptions } from "../../operation/options";
import { poll } from "../../rolling/waiting";
import { manifestsOf } from "../../stacks/manifests";
import { Stack } from "../../stacks/stacks";
import { confirm } from "../../terminal/confirm";
import { print } from "../../terminal/output";
import { App, hasMachines, stackNameOf } from "../../voters/app";
import { ReleaseCheck } from "../../voters/release-check";
import { giveUpChange, RECONFIGURE_REQUEST } from "../../voters/request";
import { VoterLoop } from "../../voters/voter-loop";
import { changeOf, VoterChange } from "./changes";
import { affectedStacks } from "./checks";
import { planOf, UnhealthyVoters } from "./plan";
import { Resize } from "./resize";

type States = ReadonlyMap<Stack, State>;

/**
 * Takes the voters in AWS of the chosen stacks to those of the program.
 *
 * @param goal all stacks of the program
 */
export async function resizeVoters(
  app: App,
  goal: readonly Stack[],
  chosen: readonly Stack[],
  options: OperationOptions,
): Promise<void> {
  const states = await statesOf(chosen);
  const records = recordsIn(states);
  if (options.giveUp === true) {
    await synthesizeRecorded(app, records);
    return giveUpChange(
      await Cluster.find(app.options, chosen.map(stackNameOf)),
      options,
      records.length > 0 ? "resize" : undefined,
    );
  }
  try {
    const changes = changesIn(states);
    if (changes.length === 0) {
      return await endStoppedOperation(app, states, options);
    }
    await carryOut(app, goal, changes, options);
  } catch (error) {
    // The other commands must see the deployed voters, so that `replace` can repair one. `UnhealthyVoters` has left them synthesized.
    if (!(error instanceof UnhealthyVoters)) {
      await synthesizeRecorded(app, await statesOf(chosen).then(recordsIn, () => records)).catch(() => undefined);
    }
    throw error;
  }
}

async function carryOut(
  app: App,
  goal: readonly Stack[],
  changes: readonly VoterChange[],
  options: OperationOptions,
): Promise<void> {
  if (options.acceptLoss !== undefined) {
    throw new Failure("--accept-loss applies only to the applications of a move", "omit it, and repair a broken voter instead");
  }
  const stagesOf = (selected: readonly VoterChange[]) => Object.fromEntries(selected.map(({ path, now }) => [path, now]));
  const stacks = await affectedStacks(changes, goal, await app.synthesize({ groups: stagesOf(changes) }));
  const cluster = await Cluster.find(app.options, stacks);
  const operation = await Operation.open(cluster, RECONFIGURE_REQUEST, options);
  const notes = operation.admit({ isRepair: false });
  const resizes = changes.map(
    (change, index) => new Resize({ app, operation, stacks }, change, stagesOf(changes.slice(index + 1)), cluster),
  );
  const plan = await planOf(resizes, cluster, stacks, goal);
  await resizes[0].synthesize(changes[0].now);
  await confirm([...notes, plan].join("\n"), options.yes);
  await operation.run(async () => {
    let [current] = resizes;
    const releases = new ReleaseCheck(() => current.cluster.machines);
    if (!resizes.some(({ isPending }) => isPending)) {
      // After the first step, no deployment could repair a failed release.
      await poll(
        () => releases.obstacle(),
        (obstacle) => obstacle,
        current.seconds,
      );
    }
    const loop = new VoterLoop(operation, releases, options.yes);
    for (const resize of resizes) {
      current = resize;
      await resize.run(loop);
    }
  });
  await app.synthesize();
  changes.forEach(({ path, goal: { machines } }) => print(`${path} has the voters ${machines.join(", ")}.`));
}

/** Ends the operation of a run that was killed after its last apply. */
async function endStoppedOperation(app: App, states: States, options: OperationOptions): Promise<void> {
  const deployed = [...states].flatMap(([stack, state]) => (hasMachines(stack, state) ? stackNameOf(stack) : []));
  const cluster = deployed.length > 0 ? await Cluster.find(app.options, deployed) : undefined;
  // The operation can belong to a stack that the user has not chosen.
  if (cluster?.stacks.every(({ state }) => stageRecordsIn(state).length === 0 && moveIn(state) === undefined) === true) {
    const operation = await Operation.open(cluster, RECONFIGURE_REQUEST, options);
    if (operation.isResumed) {
      await operation.run(() => operation.confirmLock());
      print("The voters are those of the program, so the operation of the previous run has ended.");
      return;
    }
  }
  print("Changed nothing, because the command found no deployed voters in AWS that differ from the program.");
}

/** The states of the stacks with machines. */
async function statesOf(stacks: readonly Stack[]): Promise<States> {
  const states = new Map<Stack, State>();
  for (const stack of stacks.filter((candidate) => manifestsOf(candidate).length > 0)) {
    states.set(stack, await new Terraform(String(stack.directory)).state());
  }
  return states;
}

function recordsIn(states: States): StageRecord[] {
  return [...states.values()].flatMap(stageRecordsIn);
}

/** The changes of all groups, with an unfinished change first. */
function changesIn(states: States): VoterChange[] {
  const changes = [...states].flatMap(([stack, state]) =>
    manifestsOf(stack).flatMap((manifest) => changeOf(manifest, stackNameOf(stack), state) ?? []),
  );
  return changes.sort((a, b) => Number(a.begunIn === undefined) - Number(b.begunIn === undefined));
}

/** Synthesizes the step of an unfinished change, or else the program as it is. */
function synthesizeRecorded(app: App, [record]: readonly StageRecord[]): Promise<Stack[]> {
  return app.synthesize(record && { groups: { [record.nodes]: record.stage }, record });
}
