import { Command } from "commander";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf, rangesOf } from "../../cluster/names";
import { Failure } from "../../failure";
import { agentsOf, ClusterHealth } from "../../health/cluster-health";
import { NoAnswer } from "../../health/reading";
import { giveUp } from "../../operation/give-up";
import { Operation } from "../../operation/operation";
import { stackWords, withOperationOptions } from "../../operation/options";
import { Guard } from "../../rolling/guard";
import { Impact } from "../../rolling/impact";
import { Batch, batchesOf } from "../../rolling/order";
import { checkSteps } from "../../rolling/plan";
import { isRepair } from "../../rolling/repairs";
import { chosenMachines, findCluster, MACHINE_NAMES, MachineOptions, reachCluster, STACK_OPTION } from "../../rolling/selection";
import { confirm, YES_OPTION } from "../../terminal/confirm";
import { columns, print } from "../../terminal/output";
import { forgetOperator, recordOperator } from "./operator-record";

const DRAIN: Impact = { endsTasks: "an operator takes it out of service", staysDrained: true };

export function drainCommand(): Command {
  const command = new Command("drain")
    .summary("move the tasks off agents, and keep new tasks away")
    .description(
      "Drains agents in batches, and waits until Marathon's applications have as many healthy instances as before. The agents then get no " +
        "tasks until you run the command with --undo. No deployment or other command reactivates them, and status shows who drained them. " +
        "After an interruption, run it again. Needs Mesos 1.9, Terraform, the AWS CLI, and the masters' access.",
    )
    .argument("<machines...>", MACHINE_NAMES)
    .option("--undo", "reactivate the agents")
    .option(...STACK_OPTION)
    .option(...YES_OPTION);
  return withOperationOptions(command).action(async (names: string[]) => {
    const { undo = false, ...options } = command.optsWithGlobals<MachineOptions & { undo?: boolean }>();
    const cluster = await findCluster(options);
    if (options.giveUp === true) {
      return giveUp(cluster, "drain", options, {
        remains: ["The agents that it has drained stay drained until `drain --undo`."],
      });
    }
    const words = [...(undo ? ["--undo"] : []), ...names, ...stackWords(options.stack)];
    const subject = [[...names].sort(), undo, options.stack];
    const operation = await Operation.open(cluster, { name: "drain", words, subject, isEndedByRepair: true }, options);
    const health = await reachCluster(cluster);
    const agents = chosenMachines(health, names);
    agents.forEach((agent) => checkAgent(health, agent, undo));
    await (undo ? reactivate : drain)(operation, health, agents, options.yes);
  });
}

/** Throws an error unless the masters can drain or reactivate the agent. */
function checkAgent(health: ClusterHealth, machine: ClusterMachine, undo: boolean): void {
  const refuse = (reason: string, fix: string) =>
    new Failure(`cannot ${undo ? "reactivate" : "drain"} ${machine.hostname}, because ${reason}`, fix);
  const [masters, state] = [health.mastersOf(machine.nodes), health.agentState(machine)];
  const status = health.cluster.command("status");
  if (!machine.hasAgent) {
    throw refuse("it runs no agent", "name only agents");
  }
  if (masters?.nodes.access === undefined) {
    throw refuse("this app has no `access` to its masters", "set `access` on the masters, or send the call to Mesos' API");
  }
  if (agentsOf(machine.nodes)?.drains !== true) {
    throw refuse("Mesos drains agents only since version 1.9", "upgrade Mesos, or announce a window with MesosMaintenance");
  }
  if (masters.report instanceof NoAnswer) {
    throw refuse(`the masters do not answer: ${masters.report.error.message}`, `repair them with the help of ${status}`);
  }
  if (state === "not registered" || (state === "inactive" && !health.isHeld(machine))) {
    throw refuse(`its agent is ${state}`, `omit it, or repair it with the help of ${status}`);
  }
}

async function drain(operation: Operation, confirmed: ClusterHealth, agents: Batch, yes?: boolean): Promise<void> {
  const earlier = operation.admit({ isRepair: isRepair(operation, confirmed, agents) });
  const batches = batchesOf(confirmed, agents);
  checkSteps(confirmed, batches, () => DRAIN);
  const undo = confirmed.cluster.command(["drain --undo", ...rangesOf(agents)].join(" "), agents[0].nodes.stack);
  await confirm([...earlier, ...drainPlan(confirmed, batches), `The agents get no tasks until you run ${undo}`].join("\n"), yes);
  await operation.run(async () => {
    const guard = await Guard.start(confirmed, operation);
    const { summary } = operation;
    await recordOperator(guard.health, agents);
    for await (const { batch } of guard.batches(agents)) {
      await guard.step(batch, {
        state: "drained",
        impactOn: () => DRAIN,
        onBegin: () => summary.note(batch, `possibly drained; to revert that, run ${undo}`),
        run: () => Promise.resolve(),
      });
    }
    // The step skips an agent that has left the cluster meanwhile.
    const { health } = guard;
    const missed = agents.filter((agent) => !health.isHeld(agent));
    if (missed.length > 0) {
      summary.note(missed, "not known to be drained");
      throw new Failure(
        `the masters do not report ${namesOf(missed)} as drained`,
        `check that with ${health.cluster.command("status")}, and run this command again`,
      );
    }
    await recordOperator(health, agents);
    await guard.finish();
  });
  print(`Drained ${namesOf(agents)}.`);
}

function drainPlan(health: ClusterHealth, batches: readonly Batch[]): string[] {
  const rows = batches.map((batch, index) => [
    String(index + 1),
    namesOf(batch),
    batch.every((agent) => health.agentState(agent) === "drained")
      ? "already drained; wait for the applications"
      : `end the tasks within ${agentsOf(batch[0].nodes)?.grace} seconds, and wait for the applications`,
  ]);
  const drained = new Set(batches.flat());
  const isLast = health.machines.every((machine) => drained.has(machine) || health.agentState(machine) !== "active");
  return [
    ...columns([["Step", "Agents", ""], ...rows]),
    ...(isLast ? ["INTERRUPTION: this app has no other active agent, so the tasks may have nowhere to go."] : []),
  ];
}

async function reactivate(operation: Operation, confirmed: ClusterHealth, agents: Batch, yes?: boolean): Promise<void> {
  const active = agents.filter((agent) => confirmed.agentState(agent) === "active");
  const isTemporary = (agent: ClusterMachine) => confirmed.agentState(agent) === "drained" && !confirmed.isHeld(agent);
  const foreign = agents.filter((agent) => isTemporary(agent) && !operation.obligations.drained.has(agent.fqdn));
  const plan = [
    ...operation.admit({ isRepair: true }),
    ...(foreign.length > 0
      ? [
          `A deployment can have drained ${namesOf(foreign)}. Continue only if it no longer runs, because its update can end tasks.`,
        ]
      : []),
    ...(active.length > 0 ? [`Already active: ${namesOf(active)}.`] : []),
    ...(active.length < agents.length
      ? [`This reactivates ${namesOf(agents.filter((agent) => !active.includes(agent)))}. Running tasks stay where they are.`]
      : []),
  ];
  await confirm(plan.join("\n"), yes === true || active.length === agents.length);
  await operation.run(async () => {
    const guard = await Guard.start(confirmed, operation);
    const { summary } = operation;
    summary.note(agents, "possibly still drained");
    await guard.release(agents);
    summary.note(agents, "active");
    await forgetOperator(guard.health, agents);
    await guard.finish();
  });
  print(`${namesOf(agents)} ${agents.length === 1 ? "is" : "are"} active.`);
}
