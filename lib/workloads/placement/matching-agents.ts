import { DEDICATED_ATTRIBUTE } from "../../contracts/stack/pool-attributes";
import { ErrorDetails } from "../../core/errors";
import { isUnresolved } from "../../machine/unresolved";
import { isDedicated } from "../../mesos/agents/offers/pool-selector";
import { IMesosAgentPool, IMesosMasters, lacksDocker } from "../../mesos/cluster";
import { Agents, satisfying, valuesOf } from "./agent-values";
import { Constraint, isHostname } from "./constraints";
import { diskFilters, VolumeNeeds } from "./matching-disks";
import type { NeededIsolator } from "./needed-isolators";
import type { UsableRoles } from "./role-checks";

/** What an application, a pod, a job, or an agent of Jenkins requires of Mesos agents. */
export interface AgentRequirements {
  /** Such as `the application /web`. */
  readonly subject: string;
  readonly instances?: number;
  /** Whether the library has chosen that number. */
  readonly hasDefaultInstances?: boolean;
  /** Of one instance, without its volumes. Memory and disk are in MiB. */
  readonly resources: Readonly<Partial<Record<"cpus" | "mem" | "disk" | "gpus", number>>>;
  /** The containerizer that runs its image, if it has one. */
  readonly image?: "docker" | "mesos";
  /** Names of its Docker images, unless it has its own credentials for them. */
  readonly imageNames?: readonly string[];
  /** The only pool that may run it. */
  readonly pool?: IMesosAgentPool;
  /** Whether its framework has no constraint that keeps it away from dedicated pools. */
  readonly ignoresDedication?: boolean;
  readonly constraints?: readonly Constraint[];
  /** Fixed ports of the machine. */
  readonly ports?: readonly number[];
  /** Whether it needs any port of the machine. */
  readonly needsPort?: boolean;
  /** `undefined` if the roles are unknown. */
  readonly roles?: UsableRoles;
  readonly cniNetworks?: readonly string[];
  /** Its persistent volumes. `undefined` if its framework does not tell the types of disks apart. */
  readonly volumes?: readonly VolumeNeeds[];
  readonly user?: string;
  /** Set if it does not run on agents with GPUs. A framework declines such an agent only while one of its GPUs is free. */
  readonly gpuAgents?: { readonly reason: "not offered" | "declined"; readonly fix: string };
  /** Isolators without which the Mesos containerizer ignores a part of its definition. */
  readonly isolators?: readonly NeededIsolator[];
  /** The share of old instances that an update keeps running, and its property. Instances with persistent volumes always stop first. */
  readonly upgrade?: { readonly property: string; readonly minimumHealthCapacity: number };
}

/** The agents that meet all requirements, or the first requirement that leaves none. */
export interface Match {
  readonly agents: readonly Agents[];
  readonly mismatch?: ErrorDetails;
}

/** Keeps the agents that meet a requirement. `explain` gets the agents that were left before. */
export interface Filter {
  keep(agents: Agents): Agents | boolean;
  explain(before: readonly Agents[]): ErrorDetails;
}

/** Imported pools meet every requirement that their attributes say nothing about. */
export function matchAgents(pools: readonly IMesosAgentPool[], requirements: AgentRequirements): Match {
  const { subject, constraints = [] } = requirements;
  const filters = [
    poolFilter(requirements),
    ...constraints.map((each) => constraintFilter(subject, each)),
    ...featureFilters(requirements),
    ...diskFilters(requirements),
    ...resourceFilters(requirements),
    ...gpuFilters(requirements),
  ];
  let agents: readonly Agents[] = pools.map((pool) => ({ pool }));
  for (const { keep, explain } of pools.length === 0 ? [] : filters) {
    const kept = agents.flatMap((each) => {
      const result = keep(each);
      return result === true ? each : result || [];
    });
    if (kept.length === 0) {
      return { agents: [], mismatch: explain(agents) };
    }
    agents = kept;
  }
  return { agents };
}

/** The pools that can run some work. */
export function poolsFor(masters: IMesosMasters, requirements: AgentRequirements): IMesosAgentPool[] {
  return matchAgents(masters._pools.all, requirements).agents.map(({ pool }) => pool);
}

/** A file or a different app cannot set `pool`, so a constraint on the attribute also names a dedicated pool. */
export function avoidsDedicatedPools({ pool, constraints = [], ignoresDedication = false }: AgentRequirements): boolean {
  return pool === undefined && !ignoresDedication && !constraints.some(({ _field }) => _field === DEDICATED_ATTRIBUTE);
}

function poolFilter(requirements: AgentRequirements): Filter {
  const { subject, pool: named } = requirements;
  const avoids = avoidsDedicatedPools(requirements);
  return {
    keep: ({ pool }) => (named === undefined ? !(avoids && isDedicated(pool)) : pool === named),
    explain: (before) => ({
      what: `${subject} requires an agent pool that is not dedicated to other tasks`,
      got: before.map(({ pool }) => pool.node.path),
      fix: "set `pool` to one of them, or add a pool without `dedicated`",
    }),
  };
}

/** How agents get a field of constraints. Existing hosts cannot use `zoneAware`. */
function howToAddField(field: string, agents: readonly Agents[]): string {
  const isInAws = agents.some(({ pool }) => pool._nodes?._machines.isInAws === true);
  if (field === "@region" || field === "@zone") {
    return `set flags.domain of the masters, and flags.domain${isInAws ? " or zoneAware" : ""} of the pools`;
  }
  return field === "zone" && isInAws
    ? "set zoneAware of a MesosAgentPool, or add it to its `attributes`"
    : "add it to `attributes` of a MesosAgentPool, or use hostname";
}

function constraintFilter(subject: string, constraint: Constraint): Filter {
  const { _field: field, _operator: operator, _value: value } = constraint;
  return {
    keep: (agents) => satisfying(agents, constraint),
    explain: (before) => {
      const values = [...new Set(before.flatMap((agents) => valuesOf(agents, field)))].slice(0, 3);
      if (values.length === 0 && isHostname(field)) {
        return {
          what: `constraints of ${subject} must match an agent, and AWS chooses the host names in ${before.map(({ pool }) => pool.node.path).join(", ")}`,
          got: `${field} ${operator} ${value}`,
          fix: "select the pool by one of its `attributes`",
        };
      }
      return values.length === 0
        ? {
            what: `constraints of ${subject} must use attributes of an agent pool`,
            got: field,
            fix: howToAddField(field, before),
          }
        : {
            what: `constraints of ${subject} must match an agent`,
            got: `${field} ${operator} ${value}`,
            fix: `match a whole value, such as ${values.join(" or ")}`,
          };
    },
  };
}

function featureFilters({ subject, image, cniNetworks = [] }: AgentRequirements): Filter[] {
  const needs = (feature: string, fix: string, lacks: (pool: IMesosAgentPool) => boolean): Filter => ({
    keep: ({ pool }) => !lacks(pool),
    explain: (before) => ({
      what: `${subject} requires an agent pool ${feature}`,
      got: before.map(({ pool }) => pool.node.path),
      fix,
    }),
  });
  return [
    needs(
      "with the Docker engine",
      "set `docker` of a pool to DockerEngine.vendor(), or let Mesos run the image in a pool with `imageProviders`",
      (pool) => image === "docker" && lacksDocker(pool),
    ),
    needs(
      "whose Mesos containerizer runs images",
      "set `imageProviders` of a pool to [ImageProvider.DOCKER], or use the Docker engine",
      ({ _offer }) => image === "mesos" && _offer?.imageProviders?.length === 0,
    ),
    ...cniNetworks
      .filter((network) => !isUnresolved(network))
      .map((network) =>
        needs(
          `with the CNI network ${network}`,
          "add it to `cniNetworks` of a pool",
          ({ _offer }) => _offer?.cniNetworks?.some(({ name }) => name === network) === false,
        ),
      ),
  ];
}

const GPU_REASONS = {
  "not offered": "the masters offer agents with GPUs only to frameworks with the capability GPU_RESOURCES",
  declined: "its framework keeps agents with free GPUs for tasks that use them",
};

function gpuFilters({ subject, resources, gpuAgents }: AgentRequirements): Filter[] {
  if (gpuAgents === undefined) {
    return [];
  }
  const { reason, fix } = gpuAgents;
  const explain = (before: readonly Agents[]): ErrorDetails => ({
    what: `${subject} cannot use ${before.map(({ pool }) => pool.node.path).join(", ")}, because ${GPU_REASONS[reason]}`,
    fix: resources.gpus ? fix : `add a matching pool without GPUs, or ${fix}`,
  });
  return [{ keep: ({ pool }) => pool._offer?.hasGpus !== true, explain }];
}

function resourceFilters({ subject, resources, ports = [] }: AgentRequirements): Filter[] {
  const amounts = (["gpus", "cpus", "mem", "disk"] as const).map((name): Filter => {
    const offered = ({ pool }: Agents) => pool._offer?.[name] ?? Infinity;
    // Mesos counts in thousandths.
    const needed = Number((resources[name] ?? 0).toFixed(3));
    return {
      keep: (agents) => needed <= offered(agents),
      explain: (before) => {
        const largest = before.reduce((best, each) => (offered(each) > offered(best) ? each : best));
        const { node, _offer } = largest.pool;
        return {
          what: `${name} of ${subject} must be at most ${offered(largest)}${name.endsWith("pus") ? "" : " MiB"}, the most that a matching agent offers`,
          got: needed,
          fix: `reduce it, or give ${node.path} or a new pool ${_offer?.waysToGrow[name]}`,
        };
      },
    };
  });
  const fixed = ports.map((port): Filter => ({
    keep: ({ pool }) => pool.taskPorts.some(({ fromPort, toPort }) => port >= fromPort && port <= toPort),
    explain: (before) => {
      const ranges = before.flatMap(({ pool }) => pool.taskPorts.map(({ fromPort, toPort }) => `${fromPort} to ${toPort}`));
      return {
        what: `ports of ${subject} must be in the resources of an agent pool`,
        got: port,
        fix: `use a port from ${[...new Set(ranges)].join(" or ")}, or 0 for any port`,
      };
    },
  }));
  return [...amounts, ...fixed];
}

/** The CNI network that frameworks use for bridges, unless they have an option for it. */
export const DEFAULT_BRIDGE = "mesos-bridge";

/** The CNI networks that a container of Mesos needs for its networks. */
export function cniNetworksOf(
  networks: ReadonlyArray<{ readonly _mode: string; readonly _name?: string }>,
  bridgeName = DEFAULT_BRIDGE,
): string[] {
  return networks.flatMap(({ _mode, _name }) => (_mode === "container/bridge" ? bridgeName : (_name ?? [])));
}
