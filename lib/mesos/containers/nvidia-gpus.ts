import { ConfigurationError } from "../../core/errors";
import { isUnresolved } from "../../machine/unresolved";
import { AgentFeature } from "../daemon/daemon-feature";
import { MesosAgentFlags } from "../flags/agent-flags";
import { MesosResource, MesosResources } from "../resources/mesos-resources";

/**
 * Offers Nvidia GPUs to frameworks, and isolates the GPUs of each task (isolator `gpu/nvidia`, with `cgroups/devices` and `filesystem/linux`).
 * The machine image must contain Nvidia's driver and its libraries. Otherwise, the agent does not start.
 *
 * Mesos offers machines with GPUs only to frameworks with the capability GPU_RESOURCES.
 *
 * @see https://mesos.apache.org/documentation/latest/gpu-support/
 */
export interface NvidiaGpus {
  /**
   * Indices of the GPUs that tasks can use, as shown by `nvidia-smi` (`nvidia_gpu_devices`). They determine the resource `gpus`.
   *
   * @default - all GPUs
   */
  readonly nvidiaGpuDevices?: number[];
}

export function nvidiaGpusFeature({ nvidiaGpuDevices: devices }: NvidiaGpus): AgentFeature {
  return {
    property: "nvidiaGpus",
    // Early versions of Mesos require this order.
    isolators: ["filesystem/linux", "cgroups/devices", "gpu/nvidia"],
    flags: devices === undefined ? {} : { nvidiaGpuDevices: devices.map(String) },
  };
}

/** The resources with the GPUs in the flags. Rejects GPUs without isolation, and numbers that differ. */
export function reconcileGpus(path: string, resources: MesosResources, flags: MesosAgentFlags): MesosResources {
  const { isolation = [], nvidiaGpuDevices: devices } = flags;
  const gpus = resources._total(path, "gpus");
  if (devices !== undefined && gpus === undefined) {
    return resources._with(path, MesosResource.gpus(devices.length));
  }
  if (gpus === undefined || isUnresolved(gpus) || isolation.some(isUnresolved)) {
    return resources;
  }
  if (gpus > 0 && !isolation.includes("gpu/nvidia")) {
    throw new ConfigurationError(path, {
      what: "gpus in resources require nvidiaGpus, which isolates them",
      fix: "set nvidiaGpus, or omit gpus",
    });
  }
  if (gpus !== (devices?.length ?? 0)) {
    throw new ConfigurationError(path, {
      what: "gpus in resources must match the number of nvidiaGpuDevices, or the agents would not start",
      got: `${gpus} gpus and ${devices?.length ?? 0} devices`,
      fix: "set nvidiaGpuDevices, and omit gpus",
    });
  }
  return resources;
}
