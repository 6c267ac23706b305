import { checkLater } from "../core/check-later";
import { WarningDetails } from "../core/warning-ids";
import type { MesosAgentPool } from "../mesos";

const SINGLE_AGENT: WarningDetails = {
  id: "single-agent",
  what: "size is 1 and the cluster has no other agents, so all applications are down while this machine is drained, rebooted, or lost",
  fix: "use at least 2 in production",
};

/** Warns if a fixed pool has the cluster's only agent. Later pools count too. */
export function warnAboutSingleAgent(pool: MesosAgentPool): void {
  checkLater(pool, () => {
    const isPoolOfCluster = (each: object) => "taskPorts" in each && "masters" in each && each.masters === pool.masters;
    const isAlone = pool.nodes.hostnames.length === 1 && pool.node.root.node.findAll().filter(isPoolOfCluster).length === 1;
    return { warnings: isAlone ? [SINGLE_AGENT] : [] };
  });
}
