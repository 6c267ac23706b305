import { isUnresolved } from "../../machine/unresolved";
import { IMesosAgentPool } from "../../mesos/cluster";
import { FileJson } from "../../workloads/definitions/definition-file";
import { valuesOf } from "../../workloads/placement/agent-values";
import { isHostname } from "../../workloads/placement/constraints";
import { matchAgents } from "../../workloads/placement/matching-agents";
import type { Workload } from "../applications/placement/workload";

/** Whether the next task must start on the same machine: it has a persistent volume, or its constraints leave no spare agent. */
export function isPinned(workload: Workload, definition: FileJson, pools: readonly IMesosAgentPool[]): boolean {
  const volumes: FileJson[] = definition.container?.volumes ?? definition.volumes ?? [];
  if (volumes.some(({ persistent }) => persistent !== undefined)) {
    return true;
  }

  // Without a value, CLUSTER only follows the tasks that still run.
  const { subject, pool, constraints = [], instances = 1 } = workload;
  const selecting = constraints.filter(
    ({ _operator, _value = "" }) => ["CLUSTER", "IS", "LIKE"].includes(_operator) && _value !== "",
  );
  if (selecting.length === 0 && pool === undefined) {
    return false;
  }

  const hosts = matchAgents(pools, { subject, pool, constraints, resources: {} }).agents.map((each) =>
    valuesOf(each, "hostname"),
  );
  const canCount =
    hosts.length > 0 && hosts.every(({ length }) => length > 0) && !selecting.some(({ _value }) => isUnresolved(_value));
  return canCount ? hosts.flat().length <= Math.max(instances, 1) : selecting.some(({ _field }) => isHostname(_field));
}
