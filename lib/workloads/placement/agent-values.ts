import { isUnresolved } from "../../machine/unresolved";
import { plannedZones, possibleZones, ZONE } from "../../mesos/agents/offers/agent-zones";
import { IMesosAgentPool } from "../../mesos/cluster";
import { ANY_EC2_NAME, possibleFqdns } from "../../nodes/auto-scaling/possible-names";
import { attributeText, canSatisfy, Constraint, isHostname, literalTest } from "./constraints";

/** Agents of one pool. */
export interface Agents {
  readonly pool: IMesosAgentPool;
  /** Set if a constraint selects some of them by name. With `scaling`, the names that they can have. */
  readonly fqdns?: readonly string[];
  /** Set if a constraint selects some of them by their availability zone. */
  readonly zones?: readonly string[];
}

export function isScaling({ pool }: Agents): boolean {
  return pool._nodes?._machines.scaling !== undefined;
}

export function canBeEmpty({ _nodes }: IMesosAgentPool): boolean {
  return _nodes?._machines.scaling?.min === 0;
}

/** The values that a field of constraints can have on these agents. Without the host names that AWS chooses. */
export function valuesOf(agents: Agents, field: string): readonly string[] {
  const { pool, fqdns, zones } = agents;
  if (isHostname(field)) {
    return isScaling(agents) ? [] : (fqdns ?? pool._nodes?._machines.fqdns ?? []);
  }
  const value = configuredValue(pool, field);
  return value === ZONE ? (zones ?? possibleZones(pool._nodes)) : value === undefined ? [] : [value];
}

function configuredValue({ _offer, _attributes }: IMesosAgentPool, field: string): string | undefined {
  const { region, zone } = _offer?.faultDomain ?? {};
  const attribute = _attributes?.find(({ name }) => name === field);
  return field === "@region" ? region : field === "@zone" ? zone : attribute && attributeText(attribute.value);
}

/** The agents that can satisfy a constraint, if there are any. Imported pools can have any value. */
export function satisfying(agents: Agents, constraint: Constraint): Agents | boolean {
  const { _field: field, _operator: operator, _value: value } = constraint;
  const { _nodes: nodes } = agents.pool;
  if (nodes === undefined || (isHostname(field) && typeof value !== "string")) {
    return true;
  }
  if (isHostname(field) && isScaling(agents)) {
    const fqdns = (agents.fqdns ?? possibleFqdns(nodes))?.filter(literalTest(constraint));
    return fqdns === undefined ? operator !== "UNLIKE" || value !== ANY_EC2_NAME : fqdns.length > 0 && { ...agents, fqdns };
  }
  const values = valuesOf(agents, field);
  const kept = values.filter((found) => canSatisfy(constraint, found));
  if (isHostname(field)) {
    return kept.length > 0 && { ...agents, fqdns: kept };
  }
  return configuredValue(agents.pool, field) === ZONE
    ? kept.length > 0 && { ...agents, zones: kept }
    : canSatisfy(constraint, values[0]);
}

/** The largest possible number of different values of a field, unless it is unknown. Autoscaling pools count with their maximum. */
export function mostValues(agents: readonly Agents[], field: string): number | undefined {
  const unnamed = ({ pool, fqdns }: Agents) => Math.min(pool._nodes?._machines.scaling?.max ?? 0, fqdns?.length ?? Infinity);
  return count(agents, field, (each) => valuesOf(each, field), unnamed);
}

/** The number of different values that an application can rely on, unless it is unknown. Autoscaling pools count with their minimum. */
export function fewestValues(agents: readonly Agents[], field: string): number | undefined {
  const values = (each: Agents) => {
    if (isHostname(field)) {
      return plannedMachines(each).flatMap(({ fqdn }) => fqdn ?? []);
    }
    return configuredValue(each.pool, field) === ZONE ? zonesInUse(each) : valuesOf(each, field);
  };
  return count(agents, field, values, (each) => (isScaling(each) ? plannedMachines(each).length : 0));
}

/** @param unnamed the number of machines whose names AWS chooses */
function count(
  agents: readonly Agents[],
  field: string,
  values: (agents: Agents) => readonly string[],
  unnamed: (agents: Agents) => number,
): number | undefined {
  const found = new Set(agents.flatMap(values));
  const isKnown = agents.every(({ pool }) => pool._nodes !== undefined) && (isHostname(field) || ![...found].some(isUnresolved));
  const total = isHostname(field) ? agents.reduce((sum, each) => sum + unnamed(each), found.size) : found.size;
  return isKnown && total > 0 ? total : undefined;
}

/** Each application asks several times, and a pool can have thousands of machines. */
const zonesCache = new WeakMap<IMesosAgentPool, readonly string[]>();

/** The zones of the selected machines of a new deployment. */
function zonesInUse(agents: Agents): readonly string[] {
  const { pool, fqdns, zones } = agents;
  if (fqdns !== undefined) {
    return plannedMachines(agents).flatMap(({ zone }) => zone ?? []);
  }

  const all = zonesCache.get(pool) ?? [...new Set(plannedZones(pool._nodes))];
  zonesCache.set(pool, all);
  return all.filter((zone) => zones?.includes(zone) !== false);
}

/** The selected machines of a new deployment. A constraint on the names that AWS chooses can leave none. */
function plannedMachines(agents: Agents): Array<{ readonly fqdn?: string; readonly zone?: string }> {
  const { pool, fqdns, zones } = agents;
  const planned = plannedZones(pool._nodes);
  const machines = pool._nodes?._machines.fqdns?.map((fqdn, index) => ({ fqdn, zone: planned[index] }));
  const selected = fqdns && new Set(fqdns);
  return (machines ?? planned.map((zone) => ({ fqdn: undefined, zone }))).filter(
    ({ fqdn, zone }) => selected?.has(fqdn ?? "") !== false && zones?.includes(zone) !== false,
  );
}
