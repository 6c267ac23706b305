import { Command } from "commander";
import { Cluster, DeployedStack } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { Failure } from "../../failure";
import { connectionFailure } from "../../health/problems";
import { giveUp } from "../../operation/give-up";
import { Operation } from "../../operation/operation";
import { stackWords, withOperationOptions } from "../../operation/options";
import { Guard } from "../../rolling/guard";
import { lacksZooKeeperQuorum } from "../../rolling/guarded-call";
import { replacement } from "../../rolling/impact";
import { batchesOf } from "../../rolling/order";
import { checkVolumeLosses, clientOutages } from "../../rolling/pinned-tasks";
import { checkSteps } from "../../rolling/plan";
import { isRepair } from "../../rolling/repairs";
import { MACHINE_NAMES, MachineOptions, repeatable, STACK_OPTION } from "../../rolling/selection";
import { finishUpdateSteps } from "../../rolling/update-steps";
import { confirm, YES_OPTION } from "../../terminal/confirm";
import { print } from "../../terminal/output";
import { FixedMachines } from "./fixed-machines";
import { planText } from "./plan-text";
import { checkCanReplace, isFromUnfinishedBatch, renewPool, replacePoolMachines } from "./pools";
import { Replacements } from "./replacements";
import { select, Selection } from "./selection";

interface ReplaceOptions extends MachineOptions {
  readonly volume?: readonly string[];
}

export function replaceCommand(): Command {
  const replace = new Command("replace")
    .summary("replace outdated or named machines without losing the quorum")
    .description(
      "Replaces instances with Terraform: voters one at a time with the leader last, and agents drained and in batches. A leader hands over before " +
        "its instance is terminated. Machines keep their " +
        "addresses and data volumes. Each step waits for the health of daemons and applications. Applies no other changes of the stack. " +
        "In an autoscaling pool, the Auto Scaling group replaces the machines: all outdated ones if you name none, or those that you name. " +
        "After an interruption, run it again. Needs Terraform, the AWS CLI, and the machines' access.",
    )
    .argument(
      "[machines...]",
      `${MACHINE_NAMES}, but no pool names (default: all machines and pools with an old image, type, or key)`,
    )
    .option(...STACK_OPTION)
    .option(
      "--volume <name>",
      "also replace this data volume of one machine with an empty one, such as zookeeper; can be repeated",
      repeatable,
    )
    .option(...YES_OPTION);
  return withOperationOptions(replace).action((names: string[], _, command: Command) =>
    replaceMachines(names, command.optsWithGlobals<ReplaceOptions>()),
  );
}

async function replaceMachines(
  names: readonly string[],
  { stack = [], volume: volumes = [], ...options }: ReplaceOptions,
): Promise<void> {
  const cluster = await Cluster.find(options, stack);
  // An Auto Scaling group checks its new machines itself.
  if (cluster.pools.length === 0) {
    cluster.requireAccess();
  }
  if (options.giveUp === true) {
    return giveUp(cluster, "replace", options, { remains: ["The next deployment runs the update steps of the new machines."] });
  }

  const words = [...names, ...volumes.flatMap((volume) => ["--volume", volume]), ...stackWords(stack)];
  const subject = [[...names].sort(), volumes, stack];
  const operation = await Operation.open(cluster, { name: "replace", words, subject, isEndedByRepair: true }, options);

  const selection = await select(cluster, operation, names, volumes);
  const { health, reasons, resumed, abandoned, poolMachines, refilling, renewals, notes } = selection;
  const hasWork = [...reasons, ...resumed, ...abandoned, ...poolMachines, ...refilling, ...renewals].length > 0;
  if (!hasWork && !operation.isResumed) {
    print([...notes, `No ${notes.length > 0 ? "other " : ""}machine needs to be replaced.`].join("\n"));
    return;
  }

  const unreached = connectionFailure(health, resumed);
  if (unreached !== undefined) {
    throw unreached;
  }

  const machines = [
    ...reasons.keys(),
    ...poolMachines.filter((member) => !isFromUnfinishedBatch(member, selection.replacements)),
  ];
  const operationNotes = operation.admit({ isRepair: renewals.size === 0 && isRepair(operation, health, machines) });

  const batches = batchesOf(health, [...reasons.keys()]);
  const restoredFirst = [...abandoned, ...resumed];
  checkSteps(health, batches, () => replacement(volumes), restoredFirst);
  const inPools = [...poolMachines, ...[...renewals.keys()].flatMap((pool) => health.runningIn(pool))];
  const replaced = [...batches.flat(), ...inPools];
  checkVolumeLosses(health, replaced, replacement(volumes), operation.acceptedLosses);
  if (batches.length + restoredFirst.length === 0) {
    [...poolMachines.map(({ pool }) => pool), ...renewals.keys()].forEach((pool) => checkCanReplace(health, pool));
  }

  const outages = clientOutages(health, replaced, replacement(volumes), operation.acceptedApplications);
  const plan = [...operationNotes, planText(selection, batches), ...outages.lines];
  await confirm(plan.filter(Boolean).join("\n"), options.yes);

  operation.mayBeDown = outages.mayBeDown;
  await operation.run(() => replaceAll(selection, operation));
}

async function replaceAll(selection: Selection, operation: Operation): Promise<void> {
  const { replacements, stacks, reasons, resumed, abandoned, poolMachines, refilling, renewals } = selection;
  const { cluster } = selection.health;
  const { summary } = operation;
  summary.note(poolMachines, "not replaced");
  renewals.forEach((_, { name }) => summary.note(name, "not replaced"));

  const guard = await Guard.start(selection.health, operation);
  await new FixedMachines(selection, guard).replace();
  await replacePoolMachines(guard, selection);
  await guard.finish();
  replacements.end(abandoned);
  printReplaced(selection);

  const replaced = [...reasons.keys(), ...resumed];
  const postponedPools: string[] = [];
  for (const stack of stacks) {
    const replacedInStack = replaced.filter(({ nodes }) => nodes.stack === stack);
    const leftToDeployment = await finishUpdates(guard, operation, replacements, stack, replacedInStack);
    if (leftToDeployment !== undefined) {
      print(leftToDeployment);
    }

    for (const [pool, renewal] of [...renewals].filter(([{ nodes }]) => nodes.stack === stack)) {
      // The Auto Scaling group depends on the masters' update steps, so those must have run.
      if (leftToDeployment === undefined) {
        await renewPool(guard, pool, renewal);
        print(
          renewal.isEmpty
            ? `${pool.name} was empty. Its next machines get the new image.`
            : `Replaced the old machines of ${pool.name}.`,
        );
      } else {
        postponedPools.push(pool.name);
      }
    }
  }

  // A deployment may have run the update steps of machines that other runs have replaced.
  const completed = cluster.machines.filter(
    (machine) => !machine.awaitsUpdateStep && replacements.entryOf(machine)?.instanceId !== machine.instanceId,
  );
  replacements.end([...replaced, ...completed]);
  new Set([...poolMachines.map(({ pool }) => pool), ...refilling]).forEach(({ nodes }) => replacements.endAll(nodes));

  if (postponedPools.length > 0) {
    operation.end();
    throw new Failure(
      `did not replace the machines of ${postponedPools.join(", ")}, because the update steps of other machines must run first`,
      "deploy the stack, and run this command again",
    );
  }
}

function printReplaced({ reasons, resumed, abandoned, poolMachines, refilling }: Selection): void {
  if (abandoned.length > 0) {
    print(`Returned ${namesOf(abandoned)} to the cluster.`);
  }
  if (resumed.length > 0) {
    print(`Checked ${namesOf(resumed)}, which an earlier run has replaced.`);
  }
  refilling.forEach(({ name }) => print(`${name} has its desired size again.`));

  const count = reasons.size + poolMachines.length;
  if (count > 0) {
    print(`Replaced ${count} ${count === 1 ? "machine" : "machines"}.`);
  }
}

/** Runs the update steps of new machines. Returns a message if only a deployment can run them. */
function finishUpdates(
  guard: Guard,
  operation: Operation,
  replacements: Replacements,
  stack: DeployedStack,
  replacedInStack: readonly ClusterMachine[],
): Promise<string | undefined> {
  const { summary } = operation;
  return finishUpdateSteps(guard.health, stack, async (apply) => {
    replacements.amend(replacedInStack, { stage: "updating" });
    summary.note(replacedInStack, "replaced; after the update steps have finished, naming a machine replaces it again");

    const applyOrEnd = () =>
      apply().catch((error) => {
        // Only a deployment repeats a failed update step. The operation ends, because it would block that deployment.
        replacements.end(replacedInStack);
        operation.end();
        throw error;
      });
    await operation.withUpdatesAllowed(applyOrEnd, (voters) => lacksZooKeeperQuorum(guard.health, voters));
  });
}
