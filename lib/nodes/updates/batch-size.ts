import { Construct } from "constructs";
import { ConfigurationError } from "../../core/errors";
import type { MachineSetProps } from "../machine-set-props";

/** Rejects batches of several machines, for a component that must update one machine at a time. */
export function checkBatchSize(
  nodes: Construct,
  { kind, batchSize = 1 }: Pick<MachineSetProps, "kind" | "batchSize">,
  component: string,
  reason = "larger batches could lose the quorum or the leader",
): void {
  if (batchSize > 1) {
    throw new ConfigurationError(nodes.node.path, {
      what: `batchSize must be 1 for ${component}, because ${reason}`,
      got: batchSize,
      fix:
        kind === "hosts"
          ? "remove batchSize, and run agents on separate ExistingHosts with a larger batchSize"
          : "set batchSize to 1, or move this service to a NodeGroup",
    });
  }
}
