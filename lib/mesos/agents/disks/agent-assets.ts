import { lastingPath } from "../../../core/lasting-path";
import { INodes } from "../../../nodes/nodes";
import { describeMachines, volumeAsset } from "../../../nodes/volumes/volume-assets";
import { StackRecord } from "../../../record/stack-record";
import type { IMesosAgentPool, IMesosMasters } from "../../cluster";

/**
 * Keeps a plan from deleting the disks of agents if the masters would not look for persistent volumes first.
 *
 * @param pool unfinished; its members are read only during synthesis
 */
export function protectAgentDisks(pool: IMesosAgentPool, nodes: INodes, { _facts, _pools }: IMesosMasters): void {
  const machines = nodes._machines;
  StackRecord.of(nodes).protect(() =>
    volumeAsset(pool, machines, "mesos-agent").map((disks) => ({
      ...disks,
      rule: "skipsVolumeCheck",
      loss: `delete disks of the agents ${lastingPath(pool)} (${describeMachines(machines)}), with any persistent volumes on them`,
      agents: {
        count: machines.pool?.size ?? disks.parts.length,
        hasVolumes: _pools.volumePlacements.some((canBeOn) => canBeOn(pool)),
        check: _facts?.agentRemoval?.drains(nodes) === true ? _facts.agentRemoval : undefined,
      },
    })),
  );
}
