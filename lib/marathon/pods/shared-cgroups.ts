import satisfies from "semver/functions/satisfies";
import { ErrorDetails } from "../../core/errors";
import { WarningDetails } from "../../core/warning-ids";
import { FileJson } from "../../workloads/definitions/definition-file";
import { Agents } from "../../workloads/placement/agent-values";

/** Why a pod starts containers that share the cgroup of their parent. */
export function sharingOf(id: string, pod: FileJson, version: string): ErrorDetails | undefined {
  if (satisfies(version, "<1.10.0")) {
    return { what: `the pod ${id} cannot start with Marathon ${version}`, fix: "use Marathon 1.10 or later" };
  }
  if (pod.legacySharedCgroups === true) {
    return { what: `the pod ${id} cannot start with legacySharedCgroups`, fix: "remove legacySharedCgroups" };
  }
  return pod.containers.some(({ healthCheck }: FileJson) => healthCheck?.exec !== undefined)
    ? { what: `healthCheck.exec of the pod ${id} never runs`, fix: "use healthCheck.http or healthCheck.tcp" }
    : undefined;
}

/** Reports the matching pools that kill such containers. It is an error only if no pool can be an exception. */
export function sharingFindings(
  sharing: ErrorDetails | undefined,
  agents: readonly Agents[],
  knowsAllAgents: boolean,
): { readonly error?: ErrorDetails; readonly warning?: WarningDetails } {
  const failing = agents.flatMap(({ pool }) => (pool._offer?.killsSharedCgroups === undefined ? [] : pool.node.path));
  if (sharing === undefined || failing.length === 0) {
    return {};
  }
  const details = {
    what: `${sharing.what} in ${failing.join(", ")}, because clusterd 0.9.0 kills containers that share a cgroup of version 2`,
    fix: `${sharing.fix}, or use one MarathonApplication for each container`,
  };
  const isCertain = knowsAllAgents && agents.every(({ pool }) => pool._offer?.killsSharedCgroups === "certainly");
  return isCertain ? { error: details } : { warning: { id: "shared-cgroups", ...details } };
}
