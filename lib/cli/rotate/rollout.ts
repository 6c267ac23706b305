import { Cluster } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { certificatesOf } from "../health/readings";
import { Survey } from "../health/survey";
import { withReminders } from "../progress";
import { changeAgents } from "../rolling/draining";
import { batchesOf } from "../rolling/order";
import { waitForCluster, waitForMachines } from "../rolling/waiting";
import { mapConcurrently } from "../run";
import { CONNECTIONS, Reports, restartAtOnce, SecretsReport, update, writeFiles } from "./machine-secrets";
import { changedPasswords } from "./passwords";

/** The machines with a changed file or a pending restart. */
export function staleMachines(reports: Reports): ClusterMachine[] {
  return [...reports]
    .filter(([, { files, services }]) => services.length > 0 || files.some(({ changed }) => changed))
    .map(([machine]) => machine);
}

export function servicesOf(reports: Reports, machines: readonly ClusterMachine[]): string {
  return [...new Set(machines.flatMap((machine) => reports.get(machine)?.services ?? []))].join(", ") || "no service";
}

/** Why machines with old and new secrets cannot work together, if they cannot. */
export function interruptionBy(survey: Survey, reports: Reports): string | undefined {
  const { shared } = changedPasswords(reports);
  if (shared.length > 0) {
    return `servers accept only one value of ${shared.join(", ")}`;
  }
  if (certificatesOf(survey).some(({ path, expires }) => path.startsWith("/etc/mesos/tls/") && Number(expires) < Date.now())) {
    return "certificates have expired";
  }
  return [...reports.values()].some(({ isInterrupted }) => isInterrupted) ? "an earlier run has begun such a restart" : undefined;
}

/** Brings the stored secrets to the machines. Returns those that it changed. */
export async function rollOut(cluster: Cluster, reports: Reports): Promise<ClusterMachine[]> {
  const stale = staleMachines(reports);
  if (stale.length === 0) {
    return [];
  }
  const onEach = (machines: readonly ClusterMachine[], action: typeof update) =>
    mapConcurrently(machines, (machine) => action(machine, reports.get(machine) as SecretsReport), CONNECTIONS);
  let survey = await Survey.of(cluster, { checkpoints: true });
  if (interruptionBy(survey, reports) !== undefined) {
    await withReminders(`writing the secrets of ${namesOf(stale)}`, () => onEach(stale, writeFiles));
    await withReminders(`restarting ${servicesOf(reports, stale)} together`, () => restartAll(stale));
    await waitForMachines(survey, stale);
    await waitForCluster(survey, stale);
    return stale;
  }
  // Masters never drain the machines of an Auto Scaling group.
  const toDrain = new Set(cluster.machines.filter((machine) => losesTasks(survey, machine, reports)));
  // Leaders can change, so the order is chosen again for each step.
  for (let remaining = stale; remaining.length > 0;) {
    const [batch] = batchesOf(survey, remaining);
    remaining = remaining.filter((machine) => !batch.includes(machine));
    const text = `restarting ${servicesOf(reports, batch)} on ${namesOf(batch)} (${stale.length - remaining.length} of ${stale.length})`;
    // Systems Manager would try for minutes to reach a machine that has ended.
    const staying = batch.filter((machine) => survey.powerOf(machine) !== "leaving");
    const agents = staying.filter((machine) => toDrain.has(machine));
    if (agents.length > 0) {
      await changeAgents("drain", survey, agents);
    }
    await withReminders(text, () => onEach(staying, update));
    if (agents.length > 0) {
      await changeAgents("undrain", survey, agents);
    }
    survey = await waitForCluster(survey, batch);
  }
  return stale;
}

/** Whether the restarts of a machine include its agent. */
export function restartsAgent({ checks }: ClusterMachine, services: readonly string[] = []): boolean {
  return checks.some(({ kind, service }) => kind === "mesos-agent" && services.includes(service));
}

/** Whether a restart of the machine's agent can end the tasks of a framework without checkpoints. */
function losesTasks(survey: Survey, machine: ClusterMachine, reports: Reports): boolean {
  const frameworks = survey.mastersOf(machine.nodes)?.report?.withoutCheckpoints ?? [];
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
