/** Applications and tasks as Marathon lists them during and after deployments. */
export const [V1, V2, V3] = ["2026-01-01T10:00:00.1Z", "2026-01-01T10:00:00.12Z", "2026-01-02T10:00:00Z"];

export const ALIVE = { alive: true, consecutiveFailures: 0 };
export const FAILED = { alive: false, consecutiveFailures: 1 };
/** A failure of a check that Marathon runs itself, during the grace period. */
export const IGNORED = { alive: false, consecutiveFailures: 0 };

export const HTTP = { protocol: "MESOS_HTTP", path: "/health", portIndex: 0, timeoutSeconds: 5 };
export const COMMAND = { protocol: "COMMAND", command: { value: "true" } };

export const DEPLOYING = { deployments: [{ id: "1" }] };

/** Marathon omits empty results. */
export function task(id: string, version: string, results: readonly object[] = [], port = 1) {
  const health = results.length === 0 ? {} : { healthCheckResults: results };
  return { id, version, state: "TASK_RUNNING", host: "127.0.0.1", ports: [port], ...health };
}

export function web(version: string, tasks: readonly object[], more: object = {}) {
  const definition = { id: "/web", healthChecks: [COMMAND], portDefinitions: [{ port: 10_000, name: "http" }] };
  return { ...definition, version, versionInfo: { lastConfigChangeAt: version }, tasks, ...more };
}
