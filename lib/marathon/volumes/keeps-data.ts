/** Signs that an application or a pod keeps data. A new version can convert their files, so nothing rolls them back by default. */
import { isHostname } from "../../workloads/placement/constraints";
import { AgentRequirements } from "../../workloads/placement/matching-agents";
import { MarathonContainer } from "../applications/application-options";

/** Whether a container has a persistent or an external volume, which outlasts its task. */
export function hasLastingVolume({ volumes = [] }: MarathonContainer = {}): boolean {
  return volumes.some(({ persistent, external }) => (persistent ?? external) !== undefined);
}

/**
 * Whether a task's own properties choose its machines.
 *
 * Unlike `isPinned()`, this counts no spare agents. Defaults need the answer before all pools exist.
 */
export function namesItsHosts({ constraints = [], pool }: Pick<AgentRequirements, "constraints" | "pool">): boolean {
  if (pool?._nodes?._machines.scaling === undefined && pool?._nodes?.fqdns.length === 1) {
    return true;
  }
  return constraints.some(({ _field, _operator }) => isHostname(_field) && ["CLUSTER", "IS", "LIKE"].includes(_operator));
}
