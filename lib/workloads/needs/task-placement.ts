import { DEDICATED_ATTRIBUTE } from "../../contracts/stack/pool-attributes";
import { ConfigurationError } from "../../core/errors";
import { isDedicated } from "../../mesos/agents/offers/pool-selector";
import { IMesosAgentPool } from "../../mesos/cluster";
import { avoidsDedicatedPools } from "../placement/matching-agents";
import { canEverRun, TaskNeeds } from "./task-needs";

/**
 * Adds the constraint that keeps a workload on its `pool`, or away from dedicated pools. Mesos' roles cannot do that, because Metronome has
 * only one, and Marathon derives them from IDs.
 *
 * @param hasDedicatedPools whether the app of an imported framework has such pools
 */
export function placeTasks(needs: TaskNeeds, hasDedicatedPools: boolean): void {
  const { scope, masters, requirements, definition } = needs;
  if (requirements.pool !== undefined) {
    keepOnPool(needs, requirements.pool);
  }
  if (!avoidsDedicatedPools(requirements)) {
    return;
  }

  const avoid = () => definition.addConstraint(DEDICATED_ATTRIBUTE, "UNLIKE", ".+");
  if (hasDedicatedPools) {
    avoid();
    return;
  }

  // A new constraint restarts an application, so only those that could run on such a pool get it.
  let isAvoiding = false;
  masters._pools.forEach(scope, (_, pool) => {
    if (!isAvoiding && isDedicated(pool) && canEverRun(pool, { ...requirements, pool })) {
      isAvoiding = true;
      avoid();
    }
  });
}

function keepOnPool({ scope, masters, requirements: { subject }, definition }: TaskNeeds, pool: IMesosAgentPool): void {
  const error = (what: string, fix: string) =>
    new ConfigurationError(scope.node.path, { what: `pool of ${subject} ${what}`, got: pool.node.path, fix });
  if (pool._facts === undefined) {
    throw error(
      "must be defined in this app, because the agents of an imported pool are unknown",
      "select them with `constraints`",
    );
  }
  if (!masters._pools.all.includes(pool)) {
    throw error(`must belong to the masters ${masters.node.path}`, "use a pool of the cluster that runs its framework");
  }

  const { field, expression } = pool._facts.select();
  definition.addConstraint(field, "LIKE", expression);
}
