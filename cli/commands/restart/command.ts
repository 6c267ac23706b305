import { Command } from "commander";
import { shellQuote } from "../../../lib/machine/files/formats";
import { mapAtOnce } from "../../cluster/at-once";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { runScript } from "../../cluster/remote";
import { PoolMember } from "../../cluster/scaling-pool";
import { healthSecondsOf, machineFailure, scriptWithRecords, SECONDS_TO_LOCK } from "../../cluster/update-script";
import { Failure } from "../../failure";
import { commandFor } from "../../health/advice";
import { ClusterHealth } from "../../health/cluster-health";
import { giveUp } from "../../operation/give-up";
import { Operation } from "../../operation/operation";
import { stackWords, withOperationOptions } from "../../operation/options";
import { MachineAction } from "../../patching/machine-action";
import { RunMarks } from "../../patching/marks";
import { findPendingWork, reachableMachines, checkNoneSkipped, withoutAcceptedLosses } from "../../patching/pending-work";
import { RollingRun } from "../../patching/rolling-run";
import { canEndTasks, Impact } from "../../rolling/impact";
import { Batch } from "../../rolling/order";
import { chosenMachines, findCluster, MACHINE_NAMES, MachineOptions, reachCluster, STACK_OPTION } from "../../rolling/selection";
import { YES_OPTION } from "../../terminal/confirm";
import { print } from "../../terminal/output";
import { withReminders } from "../../terminal/progress";
import { leadersOf } from "./leaders";

export function restartCommand(): Command {
  const restart = new Command("restart")
    .summary("restart a service on its machines without losing the quorum or tasks")
    .description(
      "Restarts a service on one voter or one batch of agents at a time, with the leader last. It first drains the agents whose tasks would " +
        "end. Each step waits for the health of daemons and applications. Changes no file or package. After an interruption, run it again. " +
        "Needs Terraform, the AWS CLI, and the machines' access.",
    )
    .argument("<service>", "a service that the stack starts, such as zookeeper, mesos-master, mesos-agent, marathon, or docker")
    .argument("[machines...]", `${MACHINE_NAMES} (default: all machines of the service)`)
    .option(...STACK_OPTION)
    .option(...YES_OPTION);
  return withOperationOptions(restart).action((service: string, names: string[], _, command: Command) =>
    restartService(service, names, command.optsWithGlobals<MachineOptions>()),
  );
}

async function restartService(service: string, names: readonly string[], options: MachineOptions): Promise<void> {
  const cluster = await findCluster(options);
  if (options.giveUp === true) {
    return giveUp(cluster, "restart", options);
  }
  const words = [service, ...names, ...stackWords(options.stack)];
  const subject = [service, [...names].sort(), options.stack];
  const operation = await Operation.open(cluster, { name: "restart", words, subject }, options);
  const health = await reachCluster(cluster);
  const notes: string[] = [];
  const wanted = withoutAcceptedLosses(health, machinesOf(health, service, names), operation.acceptedLosses, notes);
  const machines = reachableMachines(health, wanted, names.length > 0, notes);
  if (machines.length === 0 && !operation.isResumed) {
    throw new Failure(`cannot reach any machine of ${service}`, "start its machines, or set their `access` and deploy");
  }
  const action = restartAction(service, machines, operation.markId);
  checkPools(health, machines, action);
  const { found, silent } = await findPendingWork(health, machines, names.length > 0);
  const run = new RollingRun(operation, health, found, action);
  const usesOldLibraries = (machine: ClusterMachine) =>
    found.get(machine)?.services.includes(unitOf(machine, service) ?? "") === true;
  const reasonOf = (machine: ClusterMachine) => (usesOldLibraries(machine) ? "replaced libraries" : "requested");
  const remaining = [...found.keys()].filter((machine) => usesOldLibraries(machine) || !run.isDone(machine));
  await run.run(new Map(remaining.map((machine) => [machine, reasonOf(machine)])), notes, options.yes);
  print(`Restarted ${service} on ${namesOf([...found.keys()]) || "no machine"}.`);
  checkNoneSkipped(silent);
}

/** The machine's name for a service. Mesosphere's packages call the agent `mesos-slave`. */
function unitOf({ started, checks }: Pick<ClusterMachine, "started" | "checks">, service: string): string | undefined {
  return started.includes(service) ? service : checks.find(({ kind }) => kind === "mesos-agent" && service === kind)?.service;
}

function machinesOf(health: ClusterHealth, service: string, names: readonly string[]): ClusterMachine[] {
  const chosen = chosenMachines(health, names);
  const withoutService = chosen.filter((machine) => unitOf(machine, service) === undefined);
  const idlePool = health.cluster.pools.find(({ nodes, machine }) => nodes.isChosen && unitOf(machine, service) !== undefined);
  if (names.length === 0 && withoutService.length === chosen.length && idlePool !== undefined) {
    throw new Failure(
      `${service} runs on no machine, because the pool ${idlePool.name} has none in service`,
      "omit the restart, because new machines start the service anyway",
    );
  }
  if (withoutService.length === chosen.length || (names.length > 0 && withoutService.length > 0)) {
    throw new Failure(
      `the stack starts no service ${service} on ${namesOf(withoutService)}`,
      `use one of ${[...new Set(withoutService.flatMap(({ started }) => started))].sort().join(", ")}`,
    );
  }
  return chosen.filter((machine) => !withoutService.includes(machine));
}

/** Throws an error if the restart could kill tasks in an autoscaling pool, whose agents this command does not drain. */
function checkPools(health: ClusterHealth, machines: Batch, { impactOn }: MachineAction): void {
  const withTasksAtRisk = machines.filter(
    (machine) => machine instanceof PoolMember && canEndTasks(health, machine, impactOn(machine)),
  );
  if (withTasksAtRisk.length > 0) {
    throw new Failure(
      `the restart could kill tasks on ${namesOf(withTasksAtRisk)}, whose pool has \`scaling\``,
      `name only other machines, and renew these with ${commandFor(health, "replace", withTasksAtRisk)}`,
    );
  }
}

function restartAction(service: string, machines: Batch, operationId: string): MachineAction {
  const unitOn = (machine: ClusterMachine) => String(unitOf(machine, service));
  // An update removes this file when the service is healthy again, and so does the function `restart`.
  const marksOf = (machine: ClusterMachine) =>
    new RunMarks(`restart-${unitOn(machine)}`, `/var/lib/mesos-constructs/restart/${unitOn(machine)}`, operationId);
  const impactOn = (machine: ClusterMachine): Impact => ({
    restarts: [unitOn(machine)],
    ...(service === "docker" && { endsTasks: "Docker restarts" }),
  });
  const restart = async (machine: ClusterMachine) => {
    const healthSeconds = healthSecondsOf(machine);
    const script = scriptWithRecords(machine, healthSeconds, [
      `is_among ${shellQuote(unitOn(machine))} "$SERVICES" || fail "its last update did not start this service; deploy the stack"`,
      ...marksOf(machine).writeCommands,
      // No file has changed, so the units that prepare the service need not run again.
      "setup_units() { :; }",
      `restart ${shellQuote(unitOn(machine))}`,
    ]);
    // A restart waits for the quorum, for systemd, and for health.
    await runScript(machine, script, { seconds: SECONDS_TO_LOCK + 3 * healthSeconds }).catch((error: Error) => {
      throw machineFailure(machine, error);
    });
  };
  return {
    marksOf,
    state: "restarted",
    impactOn,
    findLeaders: (health) => leadersOf(health, service, machines),
    run: async (batch, position, summary) => {
      summary.note(batch, `restarting ${service}, which can be down`);
      await withReminders(`restarting ${service} on ${namesOf(batch)} (${position})`, () => mapAtOnce(batch, restart));
    },
  };
}
