import { Command } from "commander";
import { Cluster } from "../cluster/cluster";
import { namesOf, shortList } from "../cluster/names";
import { confirm, YES_OPTION } from "../confirm";
import { connectionFailure } from "../health/problems";
import { agentsOf, Survey } from "../health/survey";
import { columns, print, printError } from "../output";
import { finish, replaceInstances } from "../replace/applying";
import { checkCanReplace, renewPool, replaceMembers } from "../replace/pools";
import { select, Selection } from "../replace/selection";
import { changeAgents } from "../rolling/draining";
import { Batch, batchesOf, checkStep, leadersOn, quorumsOf } from "../rolling/order";
import { lacksMembers, waitForCluster, waitForMachines } from "../rolling/waiting";
import { StackOptions } from "../stacks";

interface ReplaceOptions extends StackOptions {
  readonly stack?: readonly string[];
  readonly volume?: readonly string[];
  readonly yes?: boolean;
}

const repeatable = (value: string, previous: readonly string[] = []) => [...previous, value];

export function replaceCommand(): Command {
  return new Command("replace")
    .summary("replace outdated or named machines without losing the quorum")
    .description(
      "Replaces instances with Terraform: voters one at a time with the leader last, and agents drained and in batches. Machines keep their " +
        "addresses and data volumes. Each step waits for the health of daemons and applications. Applies no other changes of the stack. " +
        "In a pool with scaling, the Auto Scaling group replaces the machines: all outdated ones if you name none, or those that you name by " +
        "host name or instance ID. " +
        "After an interruption, run it again. Needs Terraform, the AWS CLI, and the machines' access.",
    )
    .argument(
      "[machines...]",
      "host names, ranges such as agents-0001..agents-0010, or instance IDs in a pool with scaling, but no pool names (default: all machines and pools with an old image, type, or key)",
    )
    .option("--stack <name>", "only the machines of this stack; can be repeated", repeatable)
    .option(
      "--volume <name>",
      "also replace this data volume of one machine with an empty one, such as zookeeper; can be repeated",
      repeatable,
    )
    .option(...YES_OPTION)
    .action(async (names: string[], _, command: Command) => {
      const { stack = [], volume: volumes = [], yes, ...options } = command.optsWithGlobals<ReplaceOptions>();
      const cluster = await Cluster.find(options, stack);
      // An Auto Scaling group checks its new machines itself.
      if (cluster.pools.length === 0) {
        cluster.requireAccess();
      }
      const selection = await select(cluster, names, volumes);
      const { survey, reasons, resumed, members, renewals, notes } = selection;
      if (reasons.size + resumed.length + members.length + renewals.size === 0) {
        print([...notes, "No machine needs to be replaced."].join("\n"));
        return;
      }
      const unreached = connectionFailure(survey, resumed);
      if (unreached !== undefined) {
        throw unreached;
      }
      const batches = batchesOf(survey, [...reasons.keys()]);
      // Later steps are checked again in their turn.
      batches.forEach((batch, index) => checkStep(survey, batch, volumes, [...resumed, ...batches.slice(0, index).flat()]));
      if (batches.length + resumed.length === 0) {
        [...members.map(({ pool }) => pool), ...renewals.keys()].forEach((pool) => checkCanReplace(survey, pool));
      }
      await confirm(planText(selection, batches, volumes), yes);
      await replaceAll(selection, volumes);
    });
}

function planText(
  { survey, reasons, resumed, members, renewals, notes }: Selection,
  batches: readonly Batch[],
  volumes: readonly string[],
): string {
  const fixed = batches.map((batch) => {
    const led = leadersOn(survey, batch[0]);
    const remarks = [
      ...(agentsOf(batch[0].nodes) ? ["drained first"] : []),
      ...(led.length > 0 ? [`leader of ${led.join(", ")}`] : []),
    ];
    return [namesOf(batch), shortList([...new Set(batch.map((machine) => String(reasons.get(machine))))]), remarks.join("; ")];
  });
  const rows = [
    ...fixed,
    ...batchesOf(survey, members).map((batch) => [namesOf(batch), "named", "tasks end before the new machines start"]),
    ...[...renewals].map(([{ name }, { reason }]) => [name, reason, "a tenth at a time, new machines first"]),
  ].map((row, index) => [String(index + 1), ...row]);
  const losses = batches.flat().flatMap((machine) =>
    machine.volumes
      .filter(({ name }) => volumes.includes(name))
      .map(({ name, volume, id }) => {
        const snapshot =
          machine.nodes.stack.state.get(volume)?.final_snapshot === true ? "after a final snapshot" : "without a snapshot";
        const isCopied = quorumsOf(survey, machine).some(({ service }) => service === name);
        return `Terraform deletes the volume ${id ?? name} ${snapshot}. ${isCopied ? `${machine.hostname} copies its data from the other members.` : "The new volume is empty."}`;
      }),
  );
  return [
    ...(resumed.length > 0 ? [`An earlier run has replaced ${namesOf(resumed)}. This run checks and finishes that.`] : []),
    ...(rows.length > 0 ? columns([["Step", "Machines", "Reason", ""], ...rows]) : []),
    ...losses,
    ...notes,
  ].join("\n");
}

async function replaceAll(
  { survey: first, stacks, reasons, resumed, members, missing, renewals }: Selection,
  volumes: readonly string[],
): Promise<void> {
  const { cluster } = first;
  for (const nodes of new Set(resumed.map((machine) => machine.nodes))) {
    await bringBack(
      first,
      resumed.filter((machine) => machine.nodes === nodes),
    );
  }
  let survey = await Survey.of(cluster);
  // Leaders can change, so the order is chosen again for each step.
  for (let remaining = [...reasons.keys()]; remaining.length > 0;) {
    const before = survey;
    const [batch] = batchesOf(before, remaining);
    checkStep(before, batch, volumes);
    printError(`planning the replacement of ${namesOf(batch)}`);
    await replaceInstances(before, batch, volumes, async () => {
      await changeAgents("drain", before, batch, "its instance is replaced");
      // A member can have failed during the plan or the drain.
      if (quorumsOf(before, batch[0]).length > 0) {
        checkStep(await Survey.of(cluster), batch, volumes);
      }
    });
    survey = await bringBack(before, batch);
    remaining = remaining.filter((machine) => !batch.includes(machine));
    printError(`replaced ${namesOf(batch)} (${reasons.size - remaining.length} of ${reasons.size})`);
  }
  await replaceMembers(survey, members, missing.length > 0);
  const count = reasons.size + resumed.length + members.length;
  const lines = count === 0 ? [] : [`Replaced ${count} ${count === 1 ? "machine" : "machines"}.`];
  try {
    for (const stack of stacks) {
      const obstacle = await finish(survey, stack);
      lines.push(...(obstacle === undefined ? [] : [obstacle]));
      for (const [pool, renewal] of [...renewals].filter(([{ nodes }]) => nodes.stack === stack)) {
        // The group depends on the update steps of the masters.
        if (obstacle === undefined) {
          await renewPool(cluster, pool, renewal);
          lines.push(`Replaced the old machines of ${pool.name}.`);
        } else {
          lines.push(`After that deployment, run this command again for ${pool.name}.`);
        }
      }
    }
  } finally {
    lines.forEach(print);
  }
}

/** Waits for new machines, reactivates their agents, and waits for the rest of the cluster. */
async function bringBack(before: Survey, batch: Batch): Promise<Survey> {
  const survey = await waitForMachines(before, batch);
  if (lacksMembers(survey)) {
    printError(`${namesOf(batch)} runs, but too many other members are down for a quorum`);
    return survey;
  }
  await changeAgents("undrain", survey, batch);
  return waitForCluster(before, batch);
}
