import { DEDICATED_ATTRIBUTE, POOL_ATTRIBUTE } from "../../lib/contracts/stack/pool-attributes";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { ClusterHealth } from "../health/cluster-health";
import { ifAnswered } from "../health/reading";
import { MarathonReport, MesosReport } from "../health/reports";
import { shortList } from "../terminal/formats";
import { Batch } from "./order";

/** A field, an operator, and maybe a value. */
type Constraint = readonly string[];

/** The values of an agent that constraints can compare. */
type Fields = Readonly<Record<string, string | undefined>>;

/**
 * The lines of a plan about the applications whose constraints leave no room on the other agents.
 *
 * @param absences each has agents that are out of service at the same time
 */
export function constrainedTaskLines(health: ClusterHealth, absences: readonly Batch[]): string[] {
  return health.marathons.flatMap(({ marathon, report }) => {
    const { constrained = [], listed = [] } = ifAnswered(report) ?? {};
    const wanted = new Map(listed.map(([id, , count]) => [id, count]));
    const agents = activeAgents(ifAnswered(health.masters.find(({ nodes }) => nodes.path === marathon.masters)?.report));

    return constrained.flatMap(({ constraints, ids }) => {
      const matching = new Map([...agents].filter(([, fields]) => constraints.every((each) => allows(each, fields))));
      const fieldsOf = ({ fqdn }: ClusterMachine) => matching.get(fqdn) ?? [];

      return constraints.flatMap((constraint) => {
        const counts = countValues(constraint, [...matching.values()]);
        const losses = absences.map((batch) => {
          const absent = countValues(constraint, batch.flatMap<Fields>(fieldsOf));
          return { batch, lost: [...absent].filter(([value, count]) => count === counts.get(value)).length };
        });
        const worst = Math.max(0, ...losses.map(({ lost }) => lost));
        const stuck = ids.filter((id) => {
          const room = (values: number) => roomFor(constraint, values, wanted.get(id) ?? 0);
          return room(counts.size - worst) < room(counts.size);
        });
        const needed = losses.flatMap(({ batch, lost }) =>
          lost === worst ? batch.filter(({ fqdn }) => matching.has(fqdn)) : [],
        );
        return stuck.length === 0 ? [] : lineFor(constraint, stuck, needed);
      });
    });
  });
}

/** Whether the constraints of an application forbid all of its instances on one agent. */
export function keepsApart({ constrained = [], listed }: MarathonReport, id: string): boolean {
  const [, , wanted = 0] = listed.find(([each]) => each === id) ?? [];
  const constraints = constrained.find(({ ids }) => ids.includes(id))?.constraints ?? [];
  return constraints.some((constraint) => roomFor(constraint, 1, wanted) < wanted);
}

function lineFor(constraint: Constraint, ids: readonly string[], agents: Batch): string {
  // The library adds these constraints, so users can neither recognize nor change them.
  if ([DEDICATED_ATTRIBUTE, POOL_ATTRIBUTE].includes(constraint[0])) {
    return (
      `Instances of ${shortList(ids)} cannot move away from ${namesOf(agents)}, because their pools have no other agent. ` +
      "They are down while their agent is drained, unless you add an agent."
    );
  }
  return (
    `The constraint ${constraint.filter((part) => part !== "").join(":")} keeps instances of ${shortList(ids)} from moving away from ` +
    `${namesOf(agents)}. They are down while their agent is drained, unless you add an agent or change the constraint.`
  );
}

function activeAgents(report: MesosReport | undefined): Map<string, Fields> {
  const names = [...(report?.agents ?? [])].flatMap(([name, state]) => (state === "active" ? name : [])).sort();
  return new Map(names.map((name, index) => [name, { ...report?.attributes?.[index], hostname: name, "@hostname": name }]));
}

/** Whether an agent can run an instance, regardless of the other instances. */
function allows([field, operator, value = ""]: Constraint, fields: Fields): boolean {
  const own = fields[field];
  if (own === undefined) {
    return operator === "UNLIKE";
  }

  if (operator === "LIKE" || operator === "UNLIKE") {
    try {
      return new RegExp(`^(?:${value})$`).test(own) === (operator === "LIKE");
    } catch {
      // Only Java can read this expression.
      return true;
    }
  }
  return !["CLUSTER", "IS"].includes(operator) || value === "" || own === value;
}

/** The number of agents with each value of a constraint's field. */
function countValues([field]: Constraint, agents: readonly Fields[]): Map<string | undefined, number> {
  const counts = new Map<string | undefined, number>();
  agents.forEach((fields) => counts.set(fields[field], (counts.get(fields[field]) ?? 0) + 1));
  return counts;
}

/** How many of the wanted instances fit on agents with this many different values. */
function roomFor([, operator, value]: Constraint, values: number, wanted: number): number {
  const number = operator === "UNIQUE" ? 1 : Number(value);
  if (operator === "UNIQUE" || operator === "MAX_PER") {
    return Math.min(wanted, values * number);
  }
  if (operator === "GROUP_BY" && values < number) {
    return values * Math.floor(wanted / number) + Math.min(values, wanted % number);
  }
  return values === 0 ? 0 : wanted;
}
