import { Failure } from "../failure";
import { cdkCommand } from "../launcher";
import type { Cluster, Nodes } from "./cluster";

/** The construct paths of components that have `snapshotIds`, and lack volumes in the state. Only a deployment completes their restore. */
export function unfinishedRestores({ restorable = [], machines, stack }: Nodes): string[] {
  return restorable
    .filter(
      ({ snapshotIds, resources }) =>
        snapshotIds !== undefined &&
        machines.some(({ hostname }) => hostname in resources && !stack.state.has(resources[hostname])),
    )
    .map(({ path }) => path);
}

/** A restore creates the volumes and machines of all members together. */
export function checkRestores(cluster: Cluster): void {
  for (const nodes of cluster.nodes) {
    const paths = unfinishedRestores(nodes);
    if (paths.length > 0) {
      throw new Failure(
        `the restore of ${paths.join(" and ")} is not finished`,
        `run ${cdkCommand("deploy", nodes.stack.name)}, which creates the volumes from the snapshots, and the machines`,
      );
    }
  }
}
