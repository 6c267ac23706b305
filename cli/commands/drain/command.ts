import { Command } from "commander";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf, rangesOf } from "../../cluster/names";
import { Failure } from "../../failure";
import { agentsOf, ClusterHealth } from "../../health/cluster-health";
import { NoAnswer } from "../../health/reading";
import { giveUp } from "../../operation/give-up";
import { Operation } from "../../operation/operation";
import { stackWords, withOperationOptions } from "../../operation/options";
import { withoutAcceptedLosses } from "../../patching/pending-work";
import { applicationOutageLines } from "../../rolling/application-outages";
import { Guard } from "../../rolling/guard";
import { Impact } from "../../rolling/impact";
import { Batch, batchesOf } from "../../rolling/order";
import { clientOutages, pinnedTaskLines } from "../../rolling/pinned-tasks";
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
    if (undo) {
      agents.forEach((agent) => checkAgent(health, agent, true));
      return reactivate(operation, health, agents, options.yes);
    }
    return drain(operation, health, agents, options.yes);
  });
}

/** Throws an error unless the masters can drain or reactivate the agent. */
function checkAgent(health: ClusterHealth, machine: ClusterMachine, undo: boolean): void {
  const refuse = (reason: string, fix: string) =>
    new Failure(`cannot ${undo ? "reactivate" : "drain"} ${machine.hostname}, because ${reason}`, fix);
  const masters = health.mastersOf(machine.nodes);
  const state = health.agentState(machine);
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
    const skip = `skip it with --accept-loss ${machine.hostname}`;
    throw refuse(`its agent is ${state}`, `${undo ? "omit it" : skip}, or repair it with the help of ${status}`);
  }
}

async function drain(operation: Operation, confirmed: ClusterHealth, named: Batch, yes?: boolean): Promise<void> {
  const notes: string[] = [];
  const agents = withoutAcceptedLosses(confirmed, named, operation.acceptedLosses, notes);
  agents.forEach((agent) => checkAgent(confirmed, agent, false));
  const operationNotes = operation.admit({ isRepair: isRepair(operation, confirmed, named) });
  const batches = batchesOf(confirmed, agents);
  checkSteps(confirmed, batches, () => DRAIN);

  const outages = clientOutages(confirmed, agents, DRAIN, operation.acceptedApplications);
  const undoCommand = confirmed.cluster.command(["drain --undo", ...rangesOf(agents)].join(" "), named[0].nodes.stack);
  const steps =
    agents.length === 0
      ? []
      : [...drainPlan(confirmed, batches), ...outages.lines, `The agents get no tasks until you run ${undoCommand}`];
  await confirm([...operationNotes, ...notes, ...steps].join("\n"), yes);

  operation.mayBeOff = agents;
  operation.mayBeDown = outages.mayBeDown;
  const poweredOff = await operation.run(async () => {
    const guard = await Guard.start(confirmed, operation);
    await recordOperator(guard.health, agents);
    const held = await drainBatches(guard, agents, undoCommand);
    const { health } = guard;
    // The masters stop listing an agent that is off, but keep its drain.
    const undrained = agents.filter((agent) => !health.isHeld(agent) && !(held.has(agent) && health.isPoweredOff(agent)));
    if (undrained.length > 0) {
      operation.summary.note(undrained, "not known to be drained");
      throw notDrainedFailure(health, undrained);
    }
    await recordOperator(health, agents);
    await guard.finish();
    return agents.filter((agent) => health.isPoweredOff(agent));
  });
  const lines = [
    ...(poweredOff.length > 0 ? [`Powered off, and so without tasks: ${namesOf(poweredOff)}.`] : []),
    agents.length > 0 ? `Drained ${namesOf(agents)}.` : "Drained no agent.",
  ];
  print(lines.join("\n"));
}

/** Returns the agents whose drain the masters have confirmed at some time. */
async function drainBatches(guard: Guard, agents: Batch, undoCommand: string): Promise<Set<ClusterMachine>> {
  const { summary, obligations } = guard.operation;
  const held = new Set(agents.filter((agent) => guard.health.isHeld(agent)));
  for await (const { batch } of guard.batches(agents)) {
    await guard.step(batch, {
      state: "drained",
      impactOn: () => DRAIN,
      onBegin: () => summary.note(batch, `possibly drained; to revert that, run ${undoCommand}`),
      // The step's own drain is the whole change, so the action only notes the result.
      run: async (_, drained) => {
        // The obligations list the temporary drains of an earlier run, which are not held.
        for (const agent of drained.filter(({ fqdn }) => !obligations.drained.has(fqdn))) {
          held.add(agent);
        }
      },
    });
  }
  return held;
}

function notDrainedFailure(health: ClusterHealth, agents: Batch): Failure {
  const poweredOff = agents.filter((agent) => health.isPoweredOff(agent));
  return poweredOff.length > 0
    ? new Failure(
        `${namesOf(poweredOff)} was powered off before its drain, and would get tasks after a start`,
        `start it and run this command again, or skip it with --accept-loss ${poweredOff[0].hostname}`,
      )
    : new Failure(
        `the masters do not report ${namesOf(agents)} as drained`,
        `check that with ${health.cluster.command("status")}, and run this command again`,
      );
}

function drainPlan(health: ClusterHealth, batches: readonly Batch[]): string[] {
  const rows = batches.map((batch, index) => [
    String(index + 1),
    namesOf(batch),
    batch.every((agent) => health.agentState(agent) === "drained")
      ? "already drained; wait for the applications"
      : `kill the tasks within ${agentsOf(batch[0].nodes)?.grace} seconds, and wait for the applications`,
  ]);
  return [
    ...columns([["Step", "Agents", ""], ...rows]),
    ...applicationOutageLines(health, batches, () => DRAIN),
    ...pinnedTaskLines(health, batches.flat(), () => DRAIN),
  ];
}

async function reactivate(operation: Operation, confirmed: ClusterHealth, agents: Batch, yes?: boolean): Promise<void> {
  const active = agents.filter((agent) => confirmed.agentState(agent) === "active");
  const isTemporary = (agent: ClusterMachine) => confirmed.agentState(agent) === "drained" && !confirmed.isHeld(agent);
  const drainedByDeployment = agents.filter((agent) => isTemporary(agent) && !operation.obligations.drained.has(agent.fqdn));
  const plan = [
    ...operation.admit({ isRepair: true }),
    ...(drainedByDeployment.length > 0
      ? [
          `A deployment can have drained ${namesOf(drainedByDeployment)}. Continue only if it no longer runs, because its update can kill tasks.`,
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
