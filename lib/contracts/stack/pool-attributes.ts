/** The attribute with the name of a dedicated pool. One constraint avoids all of these pools. */
export const DEDICATED_ATTRIBUTE = "dedicated_pool";

/** The attribute with the name of an autoscaling pool, if a workload names that pool. */
export const POOL_ATTRIBUTE = "agent_pool";
