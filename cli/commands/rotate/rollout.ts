import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { Failure } from "../../failure";
import { ClusterHealth } from "../../health/cluster-health";
import { certificatesOf } from "../../health/disks-and-certificates";
import { Operation } from "../../operation/operation";
import { Guard } from "../../rolling/guard";
import { withReminders } from "../../terminal/progress";
import { Reports, restartAtOnce, update, writeFiles } from "./machine-secrets";
import { changedPasswords } from "./passwords";

const UPDATED = "with the stored secrets";

/** The machines with a changed file or a pending restart. */
export function staleMachines(reports: Reports): ClusterMachine[] {
  return [...reports]
    .filter(([, { files, services }]) => services.length > 0 || files.some(({ changed }) => changed))
    .map(([machine]) => machine);
}

export function servicesOf(reports: Reports, machines: readonly ClusterMachine[]): string {
  return [...new Set(machines.flatMap((machine) => reports.get(machine)?.services ?? []))].join(", ") || "no service";
}

/** Why all services must restart together. Undefined if machines with old and new secrets can work together. */
export function reasonToRestartTogether(health: ClusterHealth, reports: Reports): string | undefined {
  const { shared } = changedPasswords(reports);
  if (shared.length > 0) {
    return `servers accept only one value of ${shared.join(", ")}`;
  }
  if (certificatesOf(health).some(({ path, expires }) => path.startsWith("/etc/mesos/tls/") && Number(expires) < Date.now())) {
    return "certificates have expired";
  }
  return [...reports.values()].some(({ isInterrupted }) => isInterrupted) ? "an earlier run has begun such a restart" : undefined;
}

/**
 * Installs the stored secrets on the machines. Returns the machines that it has changed.
 *
 * @param confirmed the reading behind the plan that the user has confirmed
 */
export async function rollOut(confirmed: ClusterHealth, reports: Reports, operation: Operation): Promise<ClusterMachine[]> {
  const stale = staleMachines(reports);
  if (stale.length === 0 && !operation.isResumed) {
    return [];
  }
  const guard = await Guard.start(confirmed, operation);
  const interruption = stale.length === 0 ? undefined : reasonToRestartTogether(guard.health, reports);
  if (interruption !== undefined && reasonToRestartTogether(confirmed, reports) === undefined) {
    throw new Failure(`the services must restart together, because ${interruption}`, "run the command again to confirm that");
  }
  operation.summary.note(stale, "without the stored secrets");
  const updated =
    interruption === undefined ? await restartInBatches(guard, stale, reports) : await restartTogether(guard, stale, reports);
  await guard.finish();
  return updated;
}

async function restartInBatches(guard: Guard, stale: readonly ClusterMachine[], reports: Reports): Promise<ClusterMachine[]> {
  const updated: ClusterMachine[] = [];
  for await (const { batch, position } of guard.batches(stale)) {
    const services = servicesOf(reports, batch);
    await guard.step(batch, {
      state: UPDATED,
      impactOn: (machine) => ({ restarts: reports.get(machine)?.services }),
      run: async (before) => {
        // Systems Manager would try for minutes to reach a machine that is off. If the machine boots again, it fetches the
        // secrets itself.
        const running = batch.filter((machine) => before.mayRun(machine));
        guard.summary.note(running, `restarting ${services}, which can be down`);
        const text = `restarting ${services} on ${namesOf(batch)} (${position})`;
        updated.push(...(await withReminders(text, () => update(running, reports))));
      },
    });
  }
  return updated;
}

async function restartTogether(guard: Guard, stale: readonly ClusterMachine[], reports: Reports): Promise<ClusterMachine[]> {
  const text = `restarting ${servicesOf(reports, stale)} together`;
  await guard.stepWithOutage(stale, {
    state: UPDATED,
    impactOn: (machine) => ({ restarts: reports.get(machine)?.services }),
    run: async () => {
      guard.summary.note(stale, `${text}, which can be down until the next run`);
      await withReminders(`writing the secrets of ${namesOf(stale)}`, () => writeFiles(stale, reports));
      await withReminders(text, () => restartAtOnce(stale));
    },
  });
  return [...stale];
}
