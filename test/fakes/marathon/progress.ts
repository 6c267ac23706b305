import { StoredApp, versionTime } from "./deployments";
import { Definition } from "./normalized-app";
import { normalizedPod, podInstance, waitingPodStatus } from "./pods";

/** The state of an application's instances after a number of polls. */
export interface Progress {
  readonly running: number;
  readonly healthy: number;
  /** Whether its deployment is done. */
  readonly done: boolean;
  /** Whether Marathon lists the deployment with the application. @default true */
  readonly isListed?: boolean;
  /** The attempt of each instance. @default 1 */
  readonly attempt?: number;
  /** Whether the instances have only just started. @default - they have run for years */
  readonly isNew?: boolean;
  /** The exit status of a pod whose instance waits for its next attempt. Only then does Marathon report its failure. */
  readonly exitStatus?: number;
}

type ProgressOf = (app: Definition, polls: number) => Progress;

/** Programs take a time in the future for the present, whatever their fake clock says. */
export const startTime = (isNew = false) => (isNew ? "2999-01-01T00:00:00.000Z" : versionTime(0));

/** Advances a deployment by one poll. */
export function advance(app: StoredApp, definition: Definition, progressOf: ProgressOf): Progress & { readonly hosts: string[] } {
  const progress = progressOf(definition, ++app.polls);
  app.healthy = progress.healthy;
  if (progress.done && app.deployment !== undefined) {
    app.isDone = true;
    app.outdated = app.deployment.action === "Restart" ? 0 : app.outdated;
    app.deployment = undefined;
  }
  return {
    ...progress,
    hosts: Array.from({ length: progress.running }, (_, index) => `agent-${String(index + 1).padStart(4, "0")}`),
  };
}

/** The version of an instance. Scaling keeps the instances that run. */
const versionAt = ({ earlier, version }: StoredApp, index: number) =>
  (index < (earlier?.count ?? 0) ? earlier?.version : version) as number;

/** The running tasks of an application. The outdated ones come last, and have a version that Marathon has deleted. */
export function tasksOf(
  app: StoredApp,
  full: Definition,
  progress: ReturnType<typeof advance>,
  hasResults: boolean,
): Definition[] {
  const { hosts, healthy, attempt = 1, isNew } = progress;
  const declared = (full.portDefinitions ?? (full.container as Definition | undefined)?.portMappings ?? []) as unknown[];
  const checks = hasResults ? ((full.healthChecks ?? []) as unknown[]) : [];
  const task = (instance: string, host: string, version: number, startedAt: string, isHealthy: boolean) => ({
    id: `${String(full.id).slice(1)}.instance-${version}-${instance}`,
    startedAt,
    host,
    ports: declared.map((_, index) => 31_000 + index),
    state: "TASK_RUNNING",
    version: versionTime(version),
    healthCheckResults: isHealthy
      ? checks.map(() => ({ alive: true, consecutiveFailures: 0, firstSuccess: startedAt, lastSuccess: startedAt }))
      : [],
  });

  return [
    ...hosts.map((host, index) =>
      task(`${host}._app.${attempt}`, host, versionAt(app, index), startTime(isNew), index < healthy - (app.forgotten ?? 0)),
    ),
    ...Array.from({ length: app.outdated }, (_, index) => task(`${index}._app.1`, "agent-0001", 0, startTime(), true)),
  ];
}

export function podStatus(id: string, pod: StoredApp, marathonVersion: string, progressOf: ProgressOf): Definition {
  const spec = normalizedPod(pod.definition, marathonVersion);
  const {
    hosts,
    healthy,
    attempt = 1,
    exitStatus,
    isNew,
  } = advance(pod, { ...spec, instances: (spec.scaling as Definition).instances }, progressOf);
  const instance = (host: string, isHealthy: boolean, version: number) => ({
    ...podInstance(spec, host, isHealthy, attempt),
    statusSince: startTime(isNew),
    specReference: `/v2/pods${id}::versions/${versionTime(version)}`,
  });
  return {
    id,
    spec: { ...spec, version: versionTime(pod.version) },
    instances: [
      ...hosts.map((host, index) => instance(host, index < healthy, versionAt(pod, index))),
      ...Array.from({ length: pod.outdated }, () => instance("agent-0001", true, 0)),
    ],
    terminationHistory: [],
    ...(exitStatus !== undefined && waitingPodStatus(spec, attempt, exitStatus, versionTime(pod.version))),
  };
}
