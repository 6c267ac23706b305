import { Size } from "../../core";
import { isNumberToken } from "../../core/tokens";
import { checkResources } from "./resource-checks";
import { AUTO_DETECTED, DEFAULT_PORTS, DiskSource, rangesOf, Resource } from "./resource-model";
import { parseResources, renderResources } from "./resource-parser";

/** A range of whole numbers, for example of ports. It includes both ends. */
export interface MesosRange {
  /** First number, at least 0. For ports, from 1 to 65535. */
  readonly begin: number;

  /** Last number, at least `begin`. */
  readonly end: number;
}

/** Options of every resource. */
export interface MesosResourceOptions {
  /**
   * Role that the resource is statically reserved for. `*` means unreserved.
   *
   * A name without spaces, colons, semicolons, and parentheses, and without `-` at the start. Since Mesos 1.3.0, `/` separates the levels of
   * a hierarchy.
   *
   * @default - the flag `defaultRole` of the agent
   */
  readonly role?: string;
}

/**
 * One resource of an agent. Most users want `MesosResources.parse()` instead, which reads all resources from one text.
 *
 * The construct that uses the resource checks it.
 */
export class MesosResource {
  /**
   * CPUs for tasks.
   *
   * @param amount at least 0, with up to three decimals; 0 offers none
   */
  public static cpus(amount: number, options: MesosResourceOptions = {}): MesosResource {
    return MesosResource.scalar("cpus", amount, options);
  }

  /**
   * GPUs for tasks. Requires `nvidiaGpus` on the agents. If you omit the resource, `nvidiaGpuDevices` determines it.
   *
   * @param amount whole number of at least 0; 0 offers none
   */
  public static gpus(amount: number, options: MesosResourceOptions = {}): MesosResource {
    return MesosResource.scalar("gpus", amount, options);
  }

  /**
   * Memory for tasks.
   *
   * @param size preferably whole MiB, which Mesos calls megabytes
   */
  public static mem(size: Size, options: MesosResourceOptions = {}): MesosResource {
    return MesosResource.scalar("mem", size.toMebibytes(), options);
  }

  /**
   * Disk space for tasks, on the file system of the agent's work directory.
   *
   * @param size preferably whole MiB, which Mesos calls megabytes
   */
  public static disk(size: Size, options: MesosResourceOptions = {}): MesosResource {
    return MesosResource.scalar("disk", size.toMebibytes(), options);
  }

  /**
   * Directory on another file system, which frameworks can divide into volumes. The agent creates a missing directory.
   *
   * Agents with any disk resource do not detect the disk of their work directory, so add `MesosResource.disk()` too.
   *
   * @param root absolute path of the directory, such as `/mnt/data`
   * @param size preferably whole MiB; directories on the same file system share its space
   */
  public static pathDisk(root: string, size: Size, options: MesosResourceOptions = {}): MesosResource {
    return MesosResource.diskAt({ type: "PATH", root }, size, options);
  }

  /**
   * Separate file system, which frameworks can use as a single volume. The agent exits if the file system is not mounted.
   *
   * Agents with any disk resource do not detect the disk of their work directory, so add `MesosResource.disk()` too.
   *
   * @param root absolute path of the mount point, such as `/mnt/ssd`
   * @param size preferably whole MiB; the size of the file system
   */
  public static mountDisk(root: string, size: Size, options: MesosResourceOptions = {}): MesosResource {
    return MesosResource.diskAt({ type: "MOUNT", root }, size, options);
  }

  /**
   * Ports that tasks can listen on.
   *
   * @param ranges ranges within 1 and 65535 that do not overlap, even for different roles; an empty list offers no ports
   */
  public static ports(ranges: MesosRange[], options: MesosResourceOptions = {}): MesosResource {
    return MesosResource.ranges("ports", ranges, options);
  }

  /**
   * Custom amount. Frameworks use parts of it.
   *
   * @param name text without spaces, commas, colons, semicolons, and brackets
   * @param amount at least 0, with up to three decimals
   */
  public static scalar(name: string, amount: number, options: MesosResourceOptions = {}): MesosResource {
    return new MesosResource({ name, role: options.role, value: { kind: "scalar", scalar: amount } });
  }

  /**
   * Custom numbers. Frameworks use some of them.
   *
   * @param name text without spaces, commas, colons, semicolons, and brackets
   * @param ranges ranges of whole numbers that do not overlap, even for different roles
   */
  public static ranges(name: string, ranges: MesosRange[], options: MesosResourceOptions = {}): MesosResource {
    const copies = ranges.map(({ begin, end }) => ({ begin, end }));
    return new MesosResource({ name, role: options.role, value: { kind: "ranges", ranges: copies } });
  }

  /**
   * Custom names. Frameworks use some of them.
   *
   * @param name text without spaces, commas, colons, semicolons, and brackets
   * @param items unique texts with the same limits as `name`
   */
  public static set(name: string, items: string[], options: MesosResourceOptions = {}): MesosResource {
    return new MesosResource({ name, role: options.role, value: { kind: "set", items: [...items] } });
  }

  private static diskAt(source: DiskSource, size: Size, { role }: MesosResourceOptions): MesosResource {
    return new MesosResource({ name: "disk", role, value: { kind: "scalar", scalar: size.toMebibytes() }, source });
  }

  /** @internal */
  public readonly _resource: Resource;

  private constructor(resource: Resource) {
    this._resource = resource;
  }
}

/**
 * Resources that an agent offers to frameworks, in its flag `resources`.
 *
 * ```ts
 * MesosResources.of([
 *   MesosResource.cpus(4),
 *   MesosResource.mem(Size.gibibytes(8)),
 *   MesosResource.ports([{ begin: 31000, end: 32000 }], { role: "develop" }),
 *   MesosResource.mountDisk("/mnt/ssd", Size.gibibytes(100), { role: "test" }),
 * ]);
 * MesosResources.parse("ports(develop):[31000-32000];ports(test):[21000-22000]");
 * ```
 *
 * The agent detects the resources that you omit. `cpus` is the number of cores. `mem` is the memory minus 1 GB, or half of it below 2 GB.
 * `disk` is the file system of the work directory minus 5 GB, or half of it below 10 GB. `ports` are 31000 to 32000. The isolator
 * `gpu/nvidia` detects `gpus`.
 *
 * After most changes, an agent registers with a new ID and loses its tasks. If its flag `reconfigurationPolicy` is `additive` (Mesos 1.5.0 and
 * later), it keeps its ID after you add resources or increase amounts, ranges, and sets.
 *
 * The construct that uses the resources rejects malformed, overlapping, duplicate, and impossible ones.
 */
export class MesosResources {
  /**
   * Creates resources from a list.
   *
   * @param resources one entry for each name and role; any number of disks of type PATH and MOUNT
   */
  public static of(resources: MesosResource[]): MesosResources {
    return new MesosResources(resources.map(({ _resource }) => _resource));
  }

  /**
   * Creates resources from Mesos' text format, `name(role):value;...`. Spaces and line breaks between its parts are allowed.
   *
   * @param text such as `cpus:4;mem:8192;disk(*):4096;ports(develop):[31000-31999,33000-33999];zones:{a,b}`; mem and disk in megabytes
   */
  public static parse(text: string): MesosResources {
    return new MesosResources(text);
  }

  private constructor(private readonly given: string | readonly Resource[]) {}

  /**
   * The content of the flag file `resources`.
   *
   * @internal
   */
  public _resolve(path: string, mesosVersion?: string): string {
    return renderResources(this._checked(path, mesosVersion));
  }

  /**
   * The ports of tasks in ascending order.
   *
   * @internal
   */
  public _portRanges(path: string): ReadonlyArray<MesosRange> {
    const ports = this._checked(path).filter(({ name }) => name === "ports");
    return ports.length === 0 ? [DEFAULT_PORTS] : rangesOf(ports, "ports").sort((a, b) => a.begin - b.begin);
  }

  /**
   * The roles of all resources, including the detected ones.
   *
   * @internal
   */
  public _roles(path: string, defaultRole: string): readonly string[] {
    const resources = this._checked(path);
    const isDetected = AUTO_DETECTED.some((detected) => !resources.some(({ name }) => name === detected));
    return [...new Set([...resources.map(({ role }) => role ?? defaultRole), ...(isDetected ? [defaultRole] : [])])];
  }

  /**
   * The amount of a resource for all roles, or `undefined` without an entry.
   *
   * @internal
   */
  public _total(path: string, name: string): number | undefined {
    const amounts = this._checked(path).flatMap((r) => (r.name === name && r.value.kind === "scalar" ? [r.value.scalar] : []));
    return amounts.length === 0 ? undefined : (amounts.find(isNumberToken) ?? amounts.reduce((sum, amount) => sum + amount));
  }

  /** @internal */
  public _with(path: string, { _resource }: MesosResource): MesosResources {
    return new MesosResources([...this._checked(path), _resource]);
  }

  /**
   * The list of resources. Throws an error if an agent would reject or misinterpret one of them.
   *
   * @param mesosVersion determines whether roles can form hierarchies; by default, they can
   * @internal
   */
  public _checked(path: string, mesosVersion?: string): readonly Resource[] {
    const resources = typeof this.given === "string" ? parseResources(path, this.given) : this.given;
    checkResources(path, resources, mesosVersion);
    return resources;
  }
}
