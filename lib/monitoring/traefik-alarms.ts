import { CloudwatchMetricAlarm } from "../core/aws";
import { COMMAND } from "../core/command";
import type { NetworkLoadBalancer } from "../network/load-balancers/network-load-balancer";
import { alarmOf, AlarmPlace, STATUS } from "./machine-alarm-resources";
import { AlarmsModel } from "./mesos-metrics-model";

/** During an update or a replacement, one machine after another is unhealthy. */
const DEGRADED_MINUTES = 30;

/** Watches the health checks of Traefik's internal load balancer. Each of its nodes reports a count, and the best one decides. */
export function watchTraefikTargets(
  place: AlarmPlace,
  subject: string,
  { healthDimensions }: NetworkLoadBalancer,
  { period, evaluationPeriods }: AlarmsModel,
): void {
  const targets = { namespace: "AWS/NetworkELB", dimensions: healthDimensions };
  const advice = `Run ${STATUS}, and then \`${COMMAND} logs traefik\`.`;

  new CloudwatchMetricAlarm(place.scope, "traefik-down", {
    ...alarmOf(place, "traefik-down", subject, `No machine of ${subject} is healthy, so its private routes are down. ${advice}`),
    ...targets,
    metricName: "HealthyHostCount",
    statistic: "Maximum",
    period,
    evaluationPeriods,
    comparisonOperator: "LessThanOrEqualToThreshold",
    treatMissingData: "breaching",
  });

  const description = `${subject} has had an unhealthy machine for ${DEGRADED_MINUTES} minutes. ${advice}`;
  new CloudwatchMetricAlarm(place.scope, "traefik-degraded", {
    ...alarmOf(place, "traefik-degraded", subject, description),
    ...targets,
    metricName: "UnHealthyHostCount",
    statistic: "Minimum",
    period: 60,
    evaluationPeriods: DEGRADED_MINUTES,
  });
}
