import { Definition } from "./normalized-app";

/** An application or a pod in `FakeMarathon`. */
export interface StoredApp {
  readonly definition: Definition;
  /** The definition before its last change. */
  readonly original?: Definition;
  version: number;
  /** The version of its last change other than scaling. @default - its version */
  readonly changed?: number;
  /** The instances that have run since before it was scaled. */
  readonly earlier?: { readonly count: number; readonly version: number };
  /** The number of polls since its last change. */
  polls: number;
  /** Healthy instances of older versions. A restart replaces them when it finishes, or kills them when it is resumed. */
  outdated: number;
  /** The healthy instances of its current version at the last poll. */
  healthy?: number;
  /** How many of them have no health result, because a new leader has resumed their deployment. */
  forgotten?: number;
  /** Whether its last deployment has finished. */
  isDone?: boolean;
  deployment?: { readonly id: string; readonly action: "Restart" | "Scale"; readonly started: Date };
}

export const versionTime = (version: number) => new Date(Date.UTC(2020, 0, 1) + version).toISOString();

const withoutScale = (definition: Definition) => JSON.stringify({ ...definition, instances: undefined, scaling: undefined });

const instancesOf = ({ instances, scaling }: Definition) =>
  (instances ?? (scaling as Definition | undefined)?.instances ?? 1) as number;

/** The application after a change. Its healthy instances keep running, including any that a canceled deployment has left. */
export function afterChange(old: StoredApp | undefined, definition: Definition, version: number): StoredApp {
  const restarts = old !== undefined && withoutScale(old.definition) !== withoutScale(definition);
  const outdated = restarts && old.isDone ? instancesOf(old.definition) : (old?.outdated ?? 0);
  return {
    definition,
    original: old?.definition,
    version,
    ...(old !== undefined &&
      !restarts && {
        changed: old.changed ?? old.version,
        earlier: { count: instancesOf(old.definition), version: old.version },
      }),
    polls: 0,
    outdated: instancesOf(definition) === 0 ? 0 : outdated,
    deployment: { id: `deployment-${version}`, action: restarts ? "Restart" : "Scale", started: new Date() },
  };
}

/** Marathon begins a restart again, and kills an old instance for each extra one, whatever the health of the new ones. */
export function resume(app: StoredApp): void {
  app.forgotten = app.deployment && app.healthy;
  if (app.deployment?.action !== "Restart") {
    return;
  }
  const { upgradeStrategy, scheduling } = app.definition;
  const strategy = upgradeStrategy ?? (scheduling as Definition | undefined)?.upgrade ?? {};
  const { minimumHealthCapacity = 1, maximumOverCapacity = 1 } = strategy as Record<string, number | undefined>;
  const wanted = instancesOf(app.definition);
  const needed = Math.ceil(wanted * minimumHealthCapacity);
  const capacity = Math.max(Math.floor(wanted * (1 + maximumOverCapacity)), needed + 1);

  const kept = Math.min(app.outdated, needed);
  app.outdated = Math.max(0, kept - (capacity - wanted));
}

/** Ends a deployment, and keeps its instances. With a version, a new deployment restores the former definitions. */
export function cancel(services: Map<string, StoredApp>, id: string, version?: number): void {
  for (const [name, app] of [...services].filter(([, { deployment }]) => deployment?.id === id)) {
    if (version === undefined) {
      app.deployment = undefined;
    } else if (app.original === undefined) {
      services.delete(name);
    } else {
      services.set(name, afterChange(app, app.original, version));
    }
  }
}

/** The response to `GET /v2/deployments`. */
export function deploymentsOf(apps: ReadonlyMap<string, StoredApp>, pods: ReadonlyMap<string, StoredApp>) {
  const actions = [...apps, ...pods].flatMap(([name, { deployment }]) =>
    deployment === undefined ? [] : { ...deployment, name, isPod: pods.has(name) },
  );
  return [...new Set(actions.map(({ id }) => id))].map((id) => {
    const steps = actions.filter((action) => action.id === id);
    return {
      id,
      version: steps[0].started.toISOString(),
      affectedApps: steps.filter(({ isPod }) => !isPod).map(({ name }) => name),
      affectedPods: steps.filter(({ isPod }) => isPod).map(({ name }) => name),
      steps: steps.map(({ action, name, isPod }) => ({
        actions: [isPod ? { action: `${action}Pod`, pod: name } : { action: `${action}Application`, app: name }],
      })),
    };
  });
}
