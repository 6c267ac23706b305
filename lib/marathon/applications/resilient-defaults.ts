import { Duration } from "../../core/duration";
import { isUnresolved } from "../../machine/unresolved";
import { STORE_ATTRIBUTE } from "../../mesos/agents/instance-store";
import { ANY_EC2_NAME } from "../../nodes/auto-scaling/possible-names";
import { Json, JsonObject, lazyJson } from "../../workloads/definition-catalogue";
import { MarathonHealthCheck } from "./application-fields";
import type { ApplicationModel } from "./application-model";
import { MarathonApplicationOptions, MarathonUpgradeStrategy } from "./application-options";
import { MarathonConstraint } from "./constraint";
import { MarathonHealthCheckProtocol, MarathonPortProtocol } from "./field-types";
import { hasPersistentVolume, Workload } from "./workload";

/** What the defaults of `resilientApplications` must know about the cluster. */
export interface Resilience {
  /** The number of zones that can run an application. Call it during synthesis, because pools can follow later. */
  zonesOf(workload: Workload): number;
}

/** The defaults for the deployment of an application. */
export interface ReleaseDefaults {
  readonly rollback: boolean;
  /** Time that the release needs beyond the default timeout. */
  readonly extraSeconds: number;
}

/** With these checks, a rollback can stop the healthy instances first. */
const CHECKED_BY_MARATHON: readonly unknown[] = [
  MarathonHealthCheckProtocol.HTTP,
  MarathonHealthCheckProtocol.HTTPS,
  MarathonHealthCheckProtocol.TCP,
];

/** The default strategy replaces any application in fewer steps. */
const MOST_STEPS = 20;

/** Adds the defaults that do not depend on the agents. */
export function withResilientDefaults(options: MarathonApplicationOptions): MarathonApplicationOptions {
  const isPinned = options.container?.volumes?.some(({ persistent }) => persistent !== undefined) === true;
  const keepDisks = [MarathonConstraint.unlike("hostname", ANY_EC2_NAME), MarathonConstraint.unlike(STORE_ATTRIBUTE, "true")];
  const { constraints = [] } = options;
  const missing = keepDisks.filter((added) => !constraints.some((own) => JSON.stringify(own) === JSON.stringify(added)));

  return {
    ...options,
    taskKillGracePeriod: options.taskKillGracePeriod ?? Duration.seconds(keepsData(options) ? 60 : 10),
    healthChecks: options.healthChecks ?? tcpCheck(options),
    upgradeStrategy: options.upgradeStrategy ?? stepwiseUpgrade(options),
    constraints: isPinned ? [...constraints, ...missing] : options.constraints,
  };
}

function keepsData({ container }: MarathonApplicationOptions): boolean {
  return container?.volumes?.some(({ persistent, external }) => (persistent ?? external) !== undefined) === true;
}

/** Without a check, Marathon stops the old instances before the new ones listen. Workers have a port too, so only signs of a server count. */
function tcpCheck(options: MarathonApplicationOptions): MarathonHealthCheck[] | undefined {
  const { routes = [], cmd = "", container, portDefinitions = [{ name: "default" }] } = options;
  const isServer = routes.length > 0 || container?.portMappings !== undefined || /\$\{?PORT0?\b/.test(cmd);

  const hasOwnNetwork = (options.networks?.[0]?._mode ?? "host") !== "host";
  const ports = hasOwnNetwork ? (container?.portMappings ?? []) : portDefinitions;
  const routed = routes[0]?.port ?? 0;
  const portIndex = typeof routed === "number" ? routed : ports.findIndex(({ name }) => name === routed);
  if (!isServer || ports[portIndex] === undefined || ports[portIndex].protocol === MarathonPortProtocol.UDP) {
    return undefined;
  }

  return [
    {
      protocol: MarathonHealthCheckProtocol.MESOS_TCP,
      portIndex,
      interval: Duration.seconds(10),
      timeout: Duration.seconds(9),
      // A database can need longer for its recovery than any limit that we could choose.
      maxConsecutiveFailures: keepsData(options) ? 0 : undefined,
    },
  ];
}

/** An election during a release kills one old instance for each additional one. Marathon rounds down, so 1.5 allows exactly one. */
function stepwiseUpgrade(options: MarathonApplicationOptions): MarathonUpgradeStrategy | undefined {
  const { instances = 1, labels } = options;
  if (keepsData(options) || labels?.MARATHON_SINGLE_INSTANCE_APP === "true") {
    return undefined;
  }
  const share = isUnresolved(instances) ? 0.5 : Math.min(1, Math.max(0.1, 1.5 / instances));
  return { minimumHealthCapacity: 1, maximumOverCapacity: Number(share.toFixed(2)) };
}

/** @param options the result of `withResilientDefaults()` */
export function releaseDefaults(options: MarathonApplicationOptions): ReleaseDefaults {
  const { instances = 1, healthChecks = [], upgradeStrategy: { maximumOverCapacity = 1 } = {} } = options;
  const perStep = Math.max(1, Math.floor(instances * maximumOverCapacity));
  const steps = isUnresolved(instances) ? 3 : Math.min(MOST_STEPS, Math.ceil(instances / perStep));
  return {
    rollback: !keepsData(options) && !healthChecks.some(({ protocol }) => CHECKED_BY_MARATHON.includes(protocol)),
    extraSeconds: Math.max(0, steps - 2) * 60,
  };
}

/** Adds a constraint on zones. Instances with persistent volumes get none: they cannot move, so a new zone would keep them from starting. */
export function spreadOverZones(
  { definition, workload }: ApplicationModel,
  { zonesOf }: Resilience,
  autoscaled = false,
): JsonObject {
  const { instances = 1, constraints = [] } = workload;
  const isPlacedByUser = constraints.some(({ _field, _operator, _value }) => {
    return ["zone", "@zone"].includes(_field) || (_operator === "CLUSTER" && _value === undefined);
  });
  const count = autoscaled || isUnresolved(instances) ? undefined : instances;
  if (isPlacedByUser || hasPersistentVolume(workload) || (count !== undefined && count < 2)) {
    return definition;
  }

  const own = (definition.constraints ?? []) as Json[];
  return { ...definition, constraints: lazyJson(() => (zonesOf(workload) < 2 ? own : [...own, zoneConstraint(count)])) };
}

/** Both constraints require only two zones, so the instances of a third one can move. MAX_PER also tolerates a full zone. */
function zoneConstraint(instances: number | undefined): Json {
  return instances === undefined ? ["zone", "GROUP_BY", "2"] : ["zone", "MAX_PER", String(Math.ceil(instances / 2))];
}
