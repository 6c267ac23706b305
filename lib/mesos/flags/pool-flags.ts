/** Drains compare these flags once for a whole pool, so all its agents must have the same values. */
export const POOL_FLAGS = /^(attributes|resources|(advertise_)?port|domain|default_role|reconfiguration_policy|containerizers)$/;
