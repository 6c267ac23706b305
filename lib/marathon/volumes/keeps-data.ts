/** Decides which applications and pods are databases. A new version can convert their files, so nothing rolls them back by default. */
import { isHostname } from "../../workloads/placement/constraints";
import { AgentRequirements } from "../../workloads/placement/matching-agents";
import { MarathonApplicationOptions, MarathonContainer } from "../applications/application-options";

export function keepsData(options: MarathonApplicationOptions): boolean {
  return hasLastingVolume(options.container) || keepsDataOnAgent(options);
}

/** Whether a container has a persistent or an external volume, which outlasts its task. */
export function hasLastingVolume({ volumes = [] }: MarathonContainer = {}): boolean {
  return volumes.some(({ persistent, external }) => (persistent ?? external) !== undefined);
}

export function keepsDataOnAgent({ container, constraints, pool }: MarathonApplicationOptions): boolean {
  const writes = container?.volumes?.some(({ hostPath, mode = "RW" }) => hostPath?.startsWith("/") && mode === "RW") === true;
  return writes && namesItsHosts({ constraints, pool });
}

/**
 * Whether a task's own properties choose its machines. A task that can run on any agent writes only logs or caches to their folders.
 *
 * Unlike `isPinned()`, this counts no spare agents. Defaults need the answer before all pools exist.
 */
export function namesItsHosts({ constraints = [], pool }: Pick<AgentRequirements, "constraints" | "pool">): boolean {
  if (pool?._nodes?._machines.scaling === undefined && pool?._nodes?.fqdns.length === 1) {
    return true;
  }
  return constraints.some(({ _field, _operator }) => isHostname(_field) && ["CLUSTER", "IS", "LIKE"].includes(_operator));
}
