import { IMesosMasters } from "../../mesos/cluster";
import type { AgentRequirements } from "./matching-agents";

/** How a framework treats agents with GPUs. */
export interface GpuPolicy {
  /** Whether it has the capability GPU_RESOURCES. `undefined` if that is unknown. */
  readonly hasCapability?: boolean;
  /** Whether it declines offers with GPUs for this work. */
  readonly keepsGpusFree?: boolean;
  /** The settings of the framework that let this work run on agents with GPUs, if it has any. */
  readonly fix?: string;
}

const OFFER_TO_ALL = "set flags.filterGpuResources of the masters to false";

/** Whether the masters or the framework keep work away from agents with GPUs. Imported masters count as having Mesos' default. */
export function gpuRequirements(
  { _facts }: IMesosMasters,
  { hasCapability, keepsGpusFree = false, fix = OFFER_TO_ALL }: GpuPolicy,
): Pick<AgentRequirements, "gpuAgents"> {
  if (_facts?.filtersGpus !== false && hasCapability === false) {
    return { gpuAgents: { reason: "not offered", fix } };
  }
  return keepsGpusFree ? { gpuAgents: { reason: "declined", fix } } : {};
}
