import { ErrorDetails } from "../../core/errors";
import { isUnresolved } from "../../machine/unresolved";
import { OfferedDisk } from "../../mesos/agents/offers/agent-offer";
import { Agents } from "./agent-values";
import { Constraint, JAVA_EXPRESSION, literalTest } from "./constraints";
import type { AgentRequirements, Filter } from "./matching-agents";

/** What a persistent volume requires of a disk. Sizes are in MiB. */
export interface VolumeNeeds {
  readonly name: string;
  /** `root`, `path`, `mount`, or `profile` for a disk of a resource provider. */
  readonly type: string;
  readonly size: number;
  readonly maxSize?: number;
  /** Rules for the path of the disk. */
  readonly constraints: readonly Constraint[];
}

/** The sandbox shares the disk of the work directory with the volumes of type ROOT. */
export function rootDiskOf({ resources, volumes = [] }: AgentRequirements): number {
  return (resources.disk ?? 0) + totalSize(volumes.filter(({ type }) => type === "root"));
}

/** Whether an empty disk could hold a volume. A disk of an unknown size could. */
export function canHold(disk: OfferedDisk, volume: VolumeNeeds): boolean {
  const { size, maxSize = Infinity } = volume;
  return isSelected(disk, volume) && disk.size >= size && (disk.size <= maxSize || disk.size === Infinity);
}

/** Marathon and Metronome match each type of disk separately, and never spread a volume over two disks. */
export function diskFilters(requirements: AgentRequirements): Filter[] {
  const { subject, volumes } = requirements;
  if (volumes === undefined) {
    return [];
  }

  const separate = volumes.filter(({ type }) => type === "mount" || type === "path");
  return [
    ...separate.map((volume) => volumeFilter(subject, volume)),
    ...separate.map((volume) => sharingFilter(subject, volume, separate)),
    rootFilter(requirements),
  ];
}

function rootFilter(requirements: AgentRequirements): Filter {
  const { subject, resources, volumes = [] } = requirements;
  const needed = Number(rootDiskOf(requirements).toFixed(3));
  const offered = (agents: Agents) => totalSize(disksOf(agents).filter(({ type }) => type === "root"));

  const explain = (before: readonly Agents[]): ErrorDetails => {
    const largest = before.reduce((best, each) => (offered(each) > offered(best) ? each : best));
    const { node, _offer } = largest.pool;
    const onRoot = volumes.filter(({ type }) => type === "root");
    const properties = [...(resources.disk ? ["disk"] : []), ...(onRoot.length > 0 ? ["persistent.size"] : [])];
    const others = before.flatMap(disksOf).filter(({ type }) => type !== "root");
    const other = others.find((disk) => onRoot.some(({ size }) => size <= disk.size));
    return {
      what:
        `${properties.join(" plus ")} of ${subject} must be at most ${offered(largest)} MiB, ` +
        `the most that a matching agent offers${others.length > 0 ? " in its work directory" : ""}`,
      got: needed,
      fix:
        (other === undefined ? "" : `set persistent.type to MarathonDiskType.${other.type.toUpperCase()}, `) +
        `reduce ${other === undefined ? "it" : "the size"}, or give ${node.path} or a new pool ${_offer?.waysToGrow.disk}`,
    };
  };
  return { keep: (agents) => isUnknown(agents) || needed <= offered(agents), explain };
}

function volumeFilter(subject: string, volume: VolumeNeeds): Filter {
  return {
    keep: (agents) => isUnknown(agents) || disksOf(agents).some((disk) => canHold(disk, volume)),
    explain: (before) => whyNoDisk(subject, volume, before),
  };
}

function whyNoDisk(subject: string, volume: VolumeNeeds, agents: readonly Agents[]): ErrorDetails {
  const { name, type, size, maxSize, constraints } = volume;
  const noun = `disk of type ${type.toUpperCase()}`;
  const property = (field: string) => `persistent.${field} of the volume ${name} of ${subject}`;

  const disks = agents.flatMap(disksOf).filter((disk) => disk.type === type);
  if (disks.length === 0) {
    return { what: `${subject} requires an agent pool with a ${noun}`, got: pathsOf(agents), fix: howToAddDisk(type) };
  }

  const sizes = disks.filter((disk) => isSelected(disk, volume)).map((disk) => disk.size);
  if (sizes.length === 0) {
    return {
      what: `${property("pathLike")} must match a ${noun}`,
      got: constraints.map(({ _value }) => _value),
      fix: `match a whole path, such as ${[...new Set(disks.map(({ path }) => path))].slice(0, 3).join(" or ")}`,
    };
  }

  const enough = sizes.filter((each) => each >= size);
  return enough.length === 0
    ? {
        what: `${property("size")} must be at most ${Math.max(...sizes)} MiB, the most that a matching ${noun} offers`,
        got: size,
        fix:
          type === "mount"
            ? "reduce it, which still gives the volume the whole disk, or add a larger disk"
            : "reduce it, or add a larger disk",
      }
    : {
        what: `${property("maxSize")} must be at least ${Math.min(...enough)} MiB, because the volume takes a whole disk`,
        got: maxSize,
        fix: "increase it, or remove it",
      };
}

/** Compares the disks that fit a volume with all volumes that have no other choice. A disk of type MOUNT holds only one. */
function sharingFilter(subject: string, volume: VolumeNeeds, all: readonly VolumeNeeds[]): Filter {
  const { type, size } = volume;
  const hasRoom = (disks: readonly OfferedDisk[]) => {
    const usable = disks.filter((disk) => canHold(disk, volume));
    const rivals = all.filter((other) => disks.every((disk) => !canHold(disk, other) || canHold(disk, volume)));
    if (type === "mount") {
      return rivals.length <= usable.length;
    }
    const places = usable.reduce((sum, disk) => sum + Math.floor(disk.size / size), 0);
    return totalSize(rivals) <= totalSize(usable) && rivals.filter((other) => other.size >= size).length <= places;
  };

  const need = type === "mount" ? "each have their own disk on" : "fit together on the disks of";
  return {
    keep: (agents) => isUnknown(agents) || hasRoom(disksOf(agents)),
    explain: (before) => ({
      what: `the persistent volumes of type ${type.toUpperCase()} of ${subject} must ${need} one agent`,
      got: pathsOf(before),
      fix: `change persistent.type of one volume, or ${howToAddDisk(type)}`,
    }),
  };
}

function howToAddDisk(type: string): string {
  return type === "mount"
    ? "add a disk to `mountDisks`, or MesosResource.mountDisk() to `resources` of a pool without `scaling`"
    : "add MesosResource.pathDisk() to `resources` of a pool without `scaling`";
}

function isSelected({ type, path }: OfferedDisk, volume: VolumeNeeds): boolean {
  const matches = (rule: Constraint) => !JAVA_EXPRESSION.accepts(rule._value) || literalTest(rule)(path);
  return type === volume.type && (isUnresolved(path) || volume.constraints.every(matches));
}

const isUnknown = ({ pool }: Agents) => pool._offer?.disks === undefined;
const disksOf = ({ pool }: Agents) => pool._offer?.disks ?? [];
const pathsOf = (agents: readonly Agents[]) => agents.map(({ pool }) => pool.node.path);
const totalSize = (items: ReadonlyArray<{ readonly size: number }>) => items.reduce((sum, { size }) => sum + size, 0);
