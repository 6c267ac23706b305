import { ClusterMachine } from "../cluster/cluster-machine";
import { Survey } from "../health/survey";
import { Batch, batchesOf } from "./order";
import { waitForCluster } from "./waiting";

/**
 * Changes machines one batch at a time. After each batch, it waits until everything that was healthy before is healthy again. That survey
 * chooses the next batch, because leaders change and machines fail. Returns the last survey.
 *
 * @param change gets the cluster before the change, and the progress after it in words
 */
export async function roll(
  first: Survey,
  machines: readonly ClusterMachine[],
  change: (before: Survey, batch: Batch, progress: string) => Promise<void>,
): Promise<Survey> {
  let survey = first;
  for (let remaining = machines; remaining.length > 0;) {
    const [batch] = batchesOf(survey, remaining);
    remaining = remaining.filter((machine) => !batch.includes(machine));
    await change(survey, batch, `${machines.length - remaining.length} of ${machines.length}`);
    survey = await waitForCluster(survey, batch);
  }
  return survey;
}
