import { ErrorDetails } from "../../core/errors";
import { isUnresolved } from "../../machine/unresolved";
import { offeredDisks } from "../../mesos/agents/offers/agent-offer";
import { Reservation, ResourcesByRole } from "../../mesos/agents/offers/reserved-resources";
import { Resource } from "../../mesos/resources/resource-model";
import { Agents, isScaling } from "./agent-values";
import { AgentRequirements, Match } from "./matching-agents";
import { canHold, rootDiskOf } from "./matching-disks";

/** The roles whose resources a framework uses for some work. */
export interface UsableRoles {
  /** `*` stands for unreserved resources. */
  readonly names: readonly string[];
  /** How to use a different role, starting with a verb. */
  readonly fix: string;
}

/** A resource that an agent has only in other roles. */
interface Shortage {
  readonly resource: string;
  readonly roles: readonly string[];
}

/** Keeps the agents that have the required resources in usable roles. They already have enough in all roles together. */
export function matchRoles(agents: readonly Agents[], reservations: readonly Reservation[], needs: AgentRequirements): Match {
  const { subject, roles } = needs;
  if (roles === undefined || [...roles.names, ...reservations.map(({ role }) => role)].some(isUnresolved)) {
    return { agents };
  }
  const shortages: Shortage[] = [];
  const kept = agents.flatMap((each): Agents[] => {
    const resources = each.pool._offer?.byRole;
    if (resources === undefined) {
      return [each];
    }
    const fits = (reserved: readonly Reservation[]) => {
      const shortage = shortageOf(resources, reserved, roles.names, needs);
      shortages.push(...(shortage === undefined ? [] : [shortage]));
      return shortage === undefined;
    };
    const plain = fits([]);
    const all = reservations.length === 0 || isScaling(each) ? [] : (each.fqdns ?? each.pool._nodes?._machines.fqdns ?? []);
    if (all.length === 0) {
      return plain ? [each] : [];
    }
    const fqdns = all.filter((fqdn) => {
      const reserved = reservations.filter(({ agent }) => agent === fqdn);
      return reserved.length === 0 ? plain : fits(reserved);
    });
    return fqdns.length === 0 ? [] : [{ ...each, fqdns }];
  });
  return kept.length > 0 || shortages.length === 0
    ? { agents: kept }
    : { agents: [], mismatch: explain(subject, roles, shortages) };
}

function explain(subject: string, { names, fix }: UsableRoles, shortages: readonly Shortage[]): ErrorDetails {
  const list = (items: readonly string[]) => [...new Set(items)].join(" and ");
  const lacking = list(shortages.map(({ resource }) => resource));
  const others = list(shortages.flatMap(({ roles }) => roles));
  return {
    what:
      `${subject} will wait forever, because it uses only resources of the role ${list(names) || "(none)"}, ` +
      `and matching agents have the ${lacking} that it needs in the role ${others}`,
    fix: `${fix}, or change the agents' reservations`,
  };
}

function shortageOf(
  statics: ResourcesByRole,
  reservations: readonly Reservation[],
  usable: readonly string[],
  needs: AgentRequirements,
): Shortage | undefined {
  const { ports = [], needsPort = false } = needs;
  const amounts = { ...needs.resources, disk: rootDiskOf(needs) };

  const disks = offeredDisks(statics);
  const dynamic = reservations.flatMap(({ role, resources }) => resources.map((resource) => ({ ...resource, role })));
  const volumes = reservations.flatMap(({ role, volumes: disks }) => disks.map((disk) => ({ ...disk, role })));
  const all = [...dynamic, ...statics];

  const isUsable = ({ role }: { readonly role: string }) => usable.includes(role);
  const lacks = (resource: string, candidates: ResourcesByRole, isEnough = candidates.some(isUsable)) =>
    isEnough || candidates.length === 0
      ? undefined
      : { resource, roles: candidates.filter((each) => !isUsable(each) || volumes.includes(each)).map(({ role }) => role) };

  const scalars = Object.entries(amounts).map(([name, needed = 0]) => {
    const named = (resources: ResourcesByRole) =>
      resources.filter((each) => each.name === name && (each.source === undefined || needs.volumes === undefined));
    // Dynamic reservations are taken from unreserved resources.
    const taken = usable.includes("*") ? sum(named([...dynamic, ...volumes])) : 0;
    const left = sum(named(all).filter(isUsable)) - taken;
    // References are negative numbers. Mesos counts in thousandths.
    const isUnknown = needed <= 0 || named(all).some((each) => sum([each]) < 0);
    return lacks(name, named([...all, ...volumes]), isUnknown || left >= needed - 0.0005);
  });

  const ranges = all.filter(({ name }) => name === "ports");
  return [
    ...scalars,
    ...ports.map((port) => lacks(`port ${port}`, ranges.filter((each) => hasPort(each, port)).slice(0, 1))),
    needsPort ? lacks("ports", ranges) : undefined,
    ...(needs.volumes ?? []).map((volume) =>
      lacks(
        `${volume.type} disk`,
        statics.filter(
          ({ source }) => source !== undefined && disks.some((disk) => disk.path === source.root && canHold(disk, volume)),
        ),
      ),
    ),
  ].find((shortage) => shortage !== undefined);
}

function sum(resources: readonly Resource[]): number {
  return resources.reduce((total, { value }) => total + (value.kind === "scalar" ? value.scalar : 0), 0);
}

function hasPort({ value }: Resource, port: number): boolean {
  return value.kind === "ranges" && value.ranges.some(({ begin, end }) => port >= begin && port <= end);
}
