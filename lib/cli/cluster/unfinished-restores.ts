import type { Nodes } from "./cluster";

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
