import { ClusterMachine } from "../cluster/cluster-machine";
import { ClusterHealth } from "../health/cluster-health";
import { Batch, batchesOf } from "./order";
import { waitForCluster } from "./waiting";

/**
 * Changes machines one batch at a time. After each batch, it waits until everything that was healthy before is healthy again. That reading
 * chooses the next batch, because leaders change and machines fail. Returns the last reading.
 *
 * @param change gets the cluster before the change, and the progress after it in words
 */
export async function roll(
  first: ClusterHealth,
  machines: readonly ClusterMachine[],
  change: (before: ClusterHealth, batch: Batch, progress: string) => Promise<void>,
): Promise<ClusterHealth> {
  let health = first;
  for (let remaining = machines; remaining.length > 0;) {
    const [batch] = batchesOf(health, remaining);
    remaining = remaining.filter((machine) => !batch.includes(machine));
    await change(health, batch, `${machines.length - remaining.length} of ${machines.length}`);
    health = await waitForCluster(health, batch);
  }
  return health;
}
