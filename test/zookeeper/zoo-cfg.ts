import { ZooKeeperEnsemble, ZooKeeperEnsembleProps } from "../../lib";
import { SynthesizedCluster } from "../../lib/testing";
import { newNetwork, newStack, warnings } from "../support/cluster";

/** The lines of an ensemble's zoo.cfg, and the warnings of its stack. */
export function ensemble(props: ZooKeeperEnsembleProps) {
  const stack = newStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), ...props });
  const file = SynthesizedCluster.fromStack(stack).machines[0].files.find(({ path }) => path.endsWith("/zoo.cfg"));
  return { lines: file?.content.split("\n") ?? [], warnings: warnings(stack) };
}
