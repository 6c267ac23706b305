/** Health checks of an Application Load Balancer, with the shortest times that AWS allows. */
export const HEALTH_TIMING = { interval: 5, timeout: 3, healthyThreshold: 2, unhealthyThreshold: 2 };

/** Health checks of a Network Load Balancer. */
export const INTERNAL_HEALTH_TIMING = { interval: 10, healthyThreshold: 2, unhealthyThreshold: 2 };

/** An Application Load Balancer sends no more requests to a machine this long after its health check starts to fail. */
export const NOTICE_SECONDS = unhealthySeconds(HEALTH_TIMING);

/** A Network Load Balancer still opens connections to an unhealthy machine. AWS names no limit, and users report up to a minute. */
export const INTERNAL_NOTICE_SECONDS = unhealthySeconds(INTERNAL_HEALTH_TIMING) + 60;

/** How long a Network Load Balancer keeps the connections of an unhealthy machine. A graceful stop must fit into it. */
export const DRAINING_SECONDS = 180;

function unhealthySeconds({ interval, unhealthyThreshold }: typeof INTERNAL_HEALTH_TIMING): number {
  return interval * (unhealthyThreshold + 1);
}
