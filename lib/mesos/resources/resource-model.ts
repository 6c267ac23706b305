import type { MesosRange } from "./mesos-resources";

/** A resource of an agent. */
export interface Resource {
  readonly name: string;
  /** `undefined` means the default role of the agent. */
  readonly role?: string;
  readonly value: ResourceValue;
  /** Location of a disk other than the one of the work directory. */
  readonly source?: DiskSource;
}

export type ResourceValue =
  | { readonly kind: "scalar"; readonly scalar: number }
  | { readonly kind: "ranges"; readonly ranges: readonly MesosRange[] }
  | { readonly kind: "set"; readonly items: readonly string[] };

export interface DiskSource {
  readonly type: "PATH" | "MOUNT";
  readonly root: string;
}

/** Ports of an agent without a resource `ports` (DEFAULT_PORTS in slave/constants.hpp). programs/shared/agent_info.py has the same range. */
export const DEFAULT_PORTS: MesosRange = { begin: 31000, end: 32000 };

/** Linux's default for net.ipv4.ip_local_port_range. */
export const EPHEMERAL_PORTS: MesosRange = { begin: 32768, end: 60999 };

/** Resources that an agent detects if they are not set. programs/shared/agent_info.py has the same list. */
export const AUTO_DETECTED: readonly string[] = ["cpus", "mem", "disk", "ports"];

/** The ranges of a resource for all roles. */
export function rangesOf(resources: readonly Resource[], wanted: string): MesosRange[] {
  return resources.flatMap(({ name, value }) => (name === wanted && value.kind === "ranges" ? value.ranges : []));
}

/** Whether the resources have the disk of the work directory. */
export function hasRootDisk(resources: readonly Resource[]): boolean {
  return resources.some(({ name, source }) => name === "disk" && source === undefined);
}

/** The name of a resource in errors and in Mesos' text format: `ports(develop)`. */
export function label(resource: Resource): string {
  return resource.role === undefined ? resource.name : `${resource.name}(${resource.role})`;
}
