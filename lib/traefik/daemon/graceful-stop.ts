/** After a signal to stop, /ping fails, and Traefik serves requests until its load balancer and its clients have left. */
import gte from "semver/functions/gte";
import { INTERNAL_NOTICE_SECONDS, NOTICE_SECONDS } from "../../network/load-balancers/health-timing";
import { TraefikModel } from "../traefik-model";

/**
 * A stopping Traefik closes idle connections without notice, which fails a request that is on its way. So each answer on a
 * connection of this age asks the client to open a new one, and busy clients have left before the end.
 */
const REUSE_SECONDS = 20;

/**
 * The last connection gets ten seconds for the request that ends it.
 *
 * The next machine can begin its stop as soon as this one runs again, because it serves until the load balancer uses this one.
 */
const SERVING_SECONDS = INTERNAL_NOTICE_SECONDS + REUSE_SECONDS + 10;

/** Traefik's default for the requests that are still open after that. */
const FINISHING_SECONDS = 10;

/** Traefik gives itself this long to exit. */
const EXIT_SECONDS = 10;

/** The option `transport` of the entry points behind the public load balancer. */
export const PUBLIC_TRANSPORT = { lifeCycle: { requestAcceptGraceTimeout: `${NOTICE_SECONDS}s` } };

/** The same behind the internal load balancer. Traefik 1 has only `lifeCycle`, for all entry points together. */
export const PRIVATE_TRANSPORT = {
  keepAliveMaxTime: `${REUSE_SECONDS}s`,
  lifeCycle: { requestAcceptGraceTimeout: `${SERVING_SECONDS}s`, graceTimeOut: `${FINISHING_SECONDS}s` },
};

const UNIT_SECONDS: Readonly<Record<string, number>> = { h: 3600, m: 60, s: 1, "": 1, ms: 0.001 };

export function waitsForLoadBalancer({ hasLoadBalancer, version }: TraefikModel): boolean {
  return hasLoadBalancer && gte(version, "1.7.0");
}

/** The longest stop behind the internal load balancer, including the user's longer times. By default, systemd allows 90 seconds. */
export function stopSecondsOf(model: TraefikModel): number | undefined {
  const longest = (option: RegExp, seconds: number) =>
    Math.max(seconds, ...model.flags.flatMap(([name, value]) => (option.test(name) ? secondsIn(value) : [])));

  return waitsForLoadBalancer(model)
    ? longest(/\brequestAcceptGraceTimeout$/i, SERVING_SECONDS) + longest(/\bgraceTimeOut$/i, FINISHING_SECONDS) + EXIT_SECONDS
    : undefined;
}

/** Reads a duration such as `1m30s`. A value that is known after apply counts as 0. */
function secondsIn(duration: string): number {
  const parts = [...duration.matchAll(/(\d*\.?\d+)([^\d.]*)/gy)];
  return Math.ceil(parts.reduce((sum, [, amount, unit]) => sum + Number(amount) * (UNIT_SECONDS[unit] ?? 0), 0));
}
