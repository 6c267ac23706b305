import { Command } from "commander";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { PoolMember } from "../../cluster/scaling-pool";
import { Failure } from "../../failure";
import { commandFor } from "../../health/advice";
import { ClusterHealth } from "../../health/cluster-health";
import { giveUp } from "../../operation/give-up";
import { Operation } from "../../operation/operation";
import { stackWords, withOperationOptions } from "../../operation/options";
import { findPendingWork, reachableMachines, checkNoneSkipped, withoutAcceptedLosses } from "../../patching/pending-work";
import { RollingRun } from "../../patching/rolling-run";
import { chosenMachines, findCluster, MACHINE_NAMES, MachineOptions, reachCluster, STACK_OPTION } from "../../rolling/selection";
import { YES_OPTION } from "../../terminal/confirm";
import { shortList } from "../../terminal/formats";
import { print } from "../../terminal/output";
import { rebootAction } from "./action";
import { findUpdates, Updates } from "./updates";

interface RebootOptions extends MachineOptions {
  readonly all?: boolean;
  readonly upgrade?: boolean;
}

export function rebootCommand(): Command {
  const reboot = new Command("reboot")
    .summary("reboot machines without losing the quorum or tasks, and optionally install updates")
    .description(
      "Reboots voters one at a time with the leader last, and agents drained and in batches. A leader hands over before its reboot. Each " +
        "step waits for the health of daemons and applications. Pools with scaling get new machines with replace instead. " +
        "After an interruption, run it again. Needs Terraform, the AWS CLI, and the machines' access.",
    )
    .argument("[machines...]", `${MACHINE_NAMES} (default: those that wait for a reboot, and with --upgrade those with updates)`)
    .option("--all", "reboot every machine")
    .option("--upgrade", "first install the updates of all packages, except those of the stack's services")
    .option(...STACK_OPTION)
    .option(...YES_OPTION);
  return withOperationOptions(reboot).action((names: string[], _, command: Command) =>
    rebootMachines(names, command.optsWithGlobals<RebootOptions>()),
  );
}

async function rebootMachines(
  names: readonly string[],
  { all = false, upgrade = false, ...options }: RebootOptions,
): Promise<void> {
  if (all && names.length > 0) {
    throw new Failure(`--all takes no machines, got ${shortList(names)}`, "omit one of them");
  }

  const cluster = await findCluster(options);
  if (options.giveUp === true) {
    return giveUp(cluster, "reboot", options);
  }

  const words = [...names, ...(all ? ["--all"] : []), ...(upgrade ? ["--upgrade"] : []), ...stackWords(options.stack)];
  const subject = [[...names].sort(), all, options.stack];
  const operation = await Operation.open(cluster, { name: "reboot", words, subject }, options);

  const health = await reachCluster(cluster);
  const notes: string[] = [];
  const wanted = withoutAcceptedLosses(health, fixedMachines(health, names, notes), operation.acceptedLosses, notes);
  const { found, silent } = await findPendingWork(
    health,
    reachableMachines(health, wanted, names.length > 0, notes),
    names.length > 0,
  );
  const machines = [...found.keys()];
  const updates = upgrade ? await findUpdates(machines) : new Map<ClusterMachine, Updates>();

  const run = new RollingRun(operation, health, found, rebootAction(upgrade, operation.markId));

  const reasonFor = (machine: ClusterMachine): string | undefined => {
    const count = updates.get(machine)?.count ?? 0;
    const updateText = count > 0 ? `${count} ${count === 1 ? "update" : "updates"}` : undefined;
    const needs = [updateText, found.get(machine)?.reboot].filter(Boolean);
    if (needs.length > 0) {
      return needs.join(", ");
    }
    if (run.isBegun(machine)) {
      return "an earlier run has begun";
    }
    return (all || names.length > 0) && !run.isDone(machine) ? "requested" : undefined;
  };

  const reasons = new Map<ClusterMachine, string>();
  for (const machine of machines) {
    const reason = reasonFor(machine);
    if (reason !== undefined) {
      reasons.set(machine, reason);
    }
  }
  notes.push(...pinnedPackageNotes(updates), ...expiredRepositoryNotes(updates));

  const resumed = await run.run(reasons, notes, options.yes);
  const rebooted = machines.filter((machine) => reasons.has(machine) || resumed.includes(machine));
  const result =
    rebooted.length > 0
      ? `Rebooted ${namesOf(rebooted)}.`
      : `No ${notes.length + silent.length > 0 ? "other " : ""}machine needs a reboot.`;
  print([...(rebooted.length > 0 ? [] : notes), result].join("\n"));
  checkNoneSkipped(silent);
}

/**
 * The chosen machines outside of Auto Scaling groups. A group could terminate a machine that reboots, and its machines hold no
 * data anyway.
 */
function fixedMachines(health: ClusterHealth, names: readonly string[], notes: string[]): ClusterMachine[] {
  const { machines, pools } = health.cluster;
  if (names.length === 0) {
    for (const { name, nodes } of pools.filter((pool) => pool.nodes.isChosen)) {
      notes.push(
        `Skipping the pool ${name}, which has \`scaling\`. To give it the newest image, run ${health.cluster.command("replace", nodes.stack)}`,
      );
    }
    return machines.filter(({ nodes }) => nodes.isChosen);
  }
  const chosen = chosenMachines(health, names);
  const members = chosen.filter((machine) => machine instanceof PoolMember);
  if (members.length > 0) {
    throw new Failure(
      `cannot reboot ${namesOf(members)}, whose pool has \`scaling\``,
      `run ${commandFor(health, "replace", members)}`,
    );
  }
  return chosen;
}

function expiredRepositoryNotes(updates: ReadonlyMap<ClusterMachine, Updates>): string[] {
  const names = [...new Set([...updates.values()].flatMap(({ expired }) => expired))].sort();
  return names.map((name) => {
    const machines = [...updates].flatMap(([machine, { expired }]) => (expired.includes(name) ? [machine] : []));
    return `The repository ${name} provides no updates to ${namesOf(machines)}, because its signing key has expired and could not be renewed.`;
  });
}

function pinnedPackageNotes(updates: ReadonlyMap<ClusterMachine, Updates>): string[] {
  const names = [...new Set([...updates.values()].flatMap(({ pinned }) => pinned))].sort();
  return names.length === 0
    ? []
    : [`These packages have updates, but keep their versions, because the stack controls them: ${names.join(", ")}.`];
}
