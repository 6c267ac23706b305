import lt from "semver/functions/lt";
import { ConfigurationError } from "../../core/errors";
import { TraefikModel } from "../traefik-model";

const FLAG = "metrics.prometheus";

/** Older versions do not count requests by entry point. */
const METRICS_SINCE = "1.6.0";

/** These flags move the metrics to a different port, or remove those that the alert rules read. */
const MOVES_METRICS = /^metrics\.prometheus\.(entryPoint=(?!traefik$)|manualRouting=(?!false$))/i;
const REMOVES_METRICS = /^metrics\.prometheus(\.addEntryPointsLabels)?=false$/i;

/** The same Traefik with metrics for Prometheus, and the port of each process that serves them. */
export function withMetrics(path: string, model: TraefikModel): { readonly model: TraefikModel; readonly ports: number[] } {
  const { version, flags, apiPort, publicHttps } = model;
  if (lt(version, METRICS_SINCE)) {
    return { model, ports: [] };
  }
  const conflict = flags.map((flag) => flag.join("=")).find((flag) => MOVES_METRICS.test(flag) || REMOVES_METRICS.test(flag));
  if (conflict !== undefined) {
    throw new ConfigurationError(path, {
      what: "extraFlags must leave the metrics of the entry points on apiPort, where Telegraf reads them for a Prometheus with clusterName",
      got: conflict,
      fix: "remove this flag",
    });
  }
  const isEnabled = flags.some(([flag]) => flag.toLowerCase() === FLAG);
  return {
    model: isEnabled ? model : { ...model, flags: [[FLAG, "true"], ...flags] },
    ports: [apiPort, ...(publicHttps === undefined ? [] : [publicHttps.healthPort])],
  };
}
