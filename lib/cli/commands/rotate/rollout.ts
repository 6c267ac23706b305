import { Cluster } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { certificatesOf } from "../../health/readings";
import { ClusterHealth } from "../../health/cluster-health";
import { drain, noteDrained, reactivate, reactivateRest } from "../../rolling/draining";
import { FailureSummary } from "../../rolling/failure-summary";
import { roll } from "../../rolling/loop";
import { waitForCluster, waitForMachines } from "../../rolling/waiting";
import { mapConcurrently } from "../../subprocess/subprocess";
import { withReminders } from "../../terminal/progress";
import { CONNECTIONS, markDrained, Reports, restartAtOnce, SecretsReport, update, writeFiles } from "./machine-secrets";
import { changedPasswords } from "./passwords";

/** The machines with a changed file, a pending restart, or an agent that an earlier run has drained. */
export function staleMachines(reports: Reports): ClusterMachine[] {
  return [...reports]
    .filter(([, { files, services, isDrained }]) => isDrained || services.length > 0 || files.some(({ changed }) => changed))
    .map(([machine]) => machine);
}

export function servicesOf(reports: Reports, machines: readonly ClusterMachine[]): string {
  return [...new Set(machines.flatMap((machine) => reports.get(machine)?.services ?? []))].join(", ") || "no service";
}

/** Why machines with old and new secrets cannot work together, if they cannot. */
export function interruptionBy(health: ClusterHealth, reports: Reports): string | undefined {
  const { shared } = changedPasswords(reports);
  if (shared.length > 0) {
    return `servers accept only one value of ${shared.join(", ")}`;
  }
  if (certificatesOf(health).some(({ path, expires }) => path.startsWith("/etc/mesos/tls/") && Number(expires) < Date.now())) {
    return "certificates have expired";
  }
  return [...reports.values()].some(({ isInterrupted }) => isInterrupted) ? "an earlier run has begun such a restart" : undefined;
}

/** Brings the stored secrets to the machines. Returns those that it changed. */
export async function rollOut(cluster: Cluster, reports: Reports, summary: FailureSummary): Promise<ClusterMachine[]> {
  const stale = staleMachines(reports);
  if (stale.length === 0) {
    return [];
  }
  const reportOf = (machine: ClusterMachine) => reports.get(machine) as SecretsReport;
  const onEach = <Result>(machines: readonly ClusterMachine[], action: (machine: ClusterMachine) => Promise<Result>) =>
    mapConcurrently(machines, action, CONNECTIONS);
  const first = await ClusterHealth.of(cluster, { checkpoints: true });
  const drained = stale.filter((machine) => reportOf(machine).isDrained);
  noteDrained(first, drained, summary);
  summary.note(stale, "without the stored secrets");
  const release = async (health: ClusterHealth, agents: readonly ClusterMachine[]) => {
    await reactivate(health, agents, summary);
    await onEach(
      agents.filter((agent) => !summary.drained.has(agent)),
      (agent) => markDrained(agent, false),
    );
  };
  const updated: ClusterMachine[] = [];
  if (interruptionBy(first, reports) === undefined) {
    // Masters never drain the machines of an Auto Scaling group.
    const toDrain = new Set(cluster.machines.filter((machine) => losesTasks(first, machine, reports)));
    await roll(first, stale, async (health, batch, progress) => {
      // Systems Manager would try for minutes to reach a machine that has ended. One that boots again fetches the secrets itself.
      const running = batch.filter((machine) => health.powerOf(machine) === "standby" || !health.isOff(machine));
      const agents = running.filter((machine) => toDrain.has(machine));
      if (agents.length > 0) {
        await onEach(agents, (agent) => markDrained(agent, true));
        await drain(health, agents, summary);
      }
      const services = servicesOf(reports, batch);
      summary.note(running, `restarting ${services}, which can be down`);
      const changed = await withReminders(`restarting ${services} on ${namesOf(batch)} (${progress})`, () =>
        onEach(running, (machine) => update(machine, reportOf(machine))),
      );
      updated.push(...running.filter((_, index) => changed[index]));
      summary.note(running, "with the stored secrets");
      await release(
        health,
        running.filter((machine) => toDrain.has(machine) || drained.includes(machine)),
      );
    });
  } else {
    summary.note(stale, `restarting ${servicesOf(reports, stale)} together, which can be down until the next run`);
    await withReminders(`writing the secrets of ${namesOf(stale)}`, () =>
      onEach(stale, (machine) => writeFiles(machine, reportOf(machine))),
    );
    await withReminders(`restarting ${servicesOf(reports, stale)} together`, () => restartAll(stale));
    await waitForMachines(first, stale);
    summary.note(stale, "with the stored secrets");
    await release(await waitForCluster(first, stale), drained);
    updated.push(...stale);
  }
  const rest = [...summary.drained];
  await reactivateRest(cluster, summary);
  await onEach(rest, (agent) => markDrained(agent, false));
  return updated;
}

/** Whether the restarts of a machine include its agent. */
export function restartsAgent({ checks }: ClusterMachine, services: readonly string[] = []): boolean {
  return checks.some(({ kind, service }) => kind === "mesos-agent" && services.includes(service));
}

/** Whether a restart of the machine's agent can end the tasks of a framework without checkpoints. */
function losesTasks(health: ClusterHealth, machine: ClusterMachine, reports: Reports): boolean {
  const frameworks = health.mastersOf(machine.nodes)?.report?.withoutCheckpoints ?? [];
  return frameworks.length > 0 && restartsAgent(machine, reports.get(machine)?.services);
}

/** Continues after a failure, because a machine with the old secrets cannot work with those that have restarted. */
async function restartAll(machines: readonly ClusterMachine[]): Promise<void> {
  const errors: unknown[] = [];
  await mapConcurrently(machines, (machine) => restartAtOnce(machine).catch((error) => errors.push(error)), CONNECTIONS);
  if (errors.length > 0) {
    throw errors[0];
  }
}
