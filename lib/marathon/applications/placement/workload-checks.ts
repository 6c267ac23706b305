import { Construct } from "constructs";
import satisfies from "semver/functions/satisfies";
import { checkLater } from "../../../core/check-later";
import { ErrorDetails } from "../../../core/errors";
import { WarningDetails } from "../../../core/warning-ids";
import { isUnresolved } from "../../../machine/unresolved";
import { dockerPrivilegeWarning, dockerRootWarning } from "../../../mesos/security/docker-root";
import { Agents, canBeEmpty, fewestValues } from "../../../workloads/placement/agent-values";
import { GpuPolicy, gpuRequirements } from "../../../workloads/placement/gpu-offers";
import { AgentRequirements, matchAgents } from "../../../workloads/placement/matching-agents";
import { validatePlacement } from "../../../workloads/placement/placement-checks";
import { matchRoles } from "../../../workloads/placement/role-checks";
import { checkTotalResources } from "../../../workloads/placement/total-resources";
import type { MarathonApi } from "../../marathon-api";
import { sharingFindings } from "../../pods/shared-cgroups";
import { Workload } from "./workload";
import { checkRoles, usableRoles } from "./workload-roles";

/** These versions divide by the number of GROUP_BY. Without one, they start no application at all until their state in ZooKeeper is deleted. */
export const NEEDS_GROUP_COUNT = ">1.10.26";

export type Service = Pick<MarathonApi, "version" | "options" | "masters" | "features">;

/** Checks an application or a pod against its Marathon now, and against the agents at the end of the synthesis. */
export function checkWorkload(scope: Construct, api: MarathonApi, workload: Workload): void {
  const warnings = checkRoles(scope.node.path, api, workload);
  const requirements = requirementsWithRoles(api, workload);
  validatePlacement(scope, api.masters, requirements, api.principal);
  checkTotalResources(scope, api.masters, requirements);
  checkLater(scope, () => {
    const { masters } = api;
    const { cgroupSharing, dockerTask, instances, subject } = workload;
    const isMatched = cgroupSharing !== undefined || masters._pools.all.some(canBeEmpty);
    const agents = isMatched ? matchAgents(masters._pools.all, requirementsOf(api, workload)).agents : [];
    const sharing = sharingFindings(cgroupSharing, agents, masters._nodes !== undefined && instances !== 0);
    return {
      warnings: [
        ...warnings,
        sharing.warning,
        dockerRootWarning(masters._security, subject, dockerTask),
        dockerPrivilegeWarning(masters, subject, dockerTask),
        emptyPoolWarning(agents, workload),
      ],
      errors: [unknownGroupCount(api, workload), unofferedServicePort(api, workload), sharing.error],
    };
  });
}

/** The roles of an imported Marathon are unknown. */
export function requirementsWithRoles(api: MarathonApi, workload: Workload): AgentRequirements {
  return { ...requirementsOf(api, workload), roles: api.isImported ? undefined : usableRoles(api, workload) };
}

function unknownGroupCount(api: MarathonApi, workload: Workload): ErrorDetails | undefined {
  if (workload.constraints?.some(({ _operator }) => _operator === "GROUP_BY") !== true) {
    return undefined;
  }
  // If no agent matches, that is the error.
  const { mismatch } = matchAgents(api.masters._pools.all, requirementsOf(api, workload));
  const isReported = mismatch !== undefined && api.masters._nodes !== undefined;
  const constraints = satisfies(api.version, NEEDS_GROUP_COUNT) && !isReported ? workload.constraints : [];
  const unknown = constraints?.find(
    ({ _field, _operator, _value }) =>
      _operator === "GROUP_BY" && _value === undefined && groupCount(api, workload, _field) === undefined,
  );
  return (
    unknown && {
      what: `the constraint GROUP_BY of ${workload.subject} requires the number of values, which the agent pools of this app do not show`,
      got: unknown._field,
      fix: `add it, as in MarathonConstraint.groupBy("${unknown._field}", 3), or use maxPer("${unknown._field}", 2), which lets instances move when a group is lost`,
    }
  );
}

/** This is no error, because a test environment can be off at night on purpose. */
function emptyPoolWarning(agents: readonly Agents[], { subject, instances }: Workload): WarningDetails | undefined {
  if (instances === 0 || agents.length === 0 || !agents.every(({ pool }) => canBeEmpty(pool))) {
    return undefined;
  }
  const pools = agents.map(({ pool }) => pool.node.path).join(" and ");
  return {
    id: "application-on-empty-pool",
    what: `${subject} can run only in ${pools}, so it is down and cannot be deployed while no machine runs there`,
    fix: "set min of scaling to at least 1, or let it run in a pool that always has machines",
  };
}

function unofferedServicePort(
  { masters, servicePorts: [first, last] }: MarathonApi,
  workload: Workload,
): ErrorDetails | undefined {
  const offered = masters._pools.all.flatMap(({ taskPorts }) => taskPorts);
  const isOffered = offered.length === 0 || offered.some(({ fromPort, toPort }) => fromPort <= last && toPort >= first);
  const details = {
    what: `requirePorts of ${workload.subject} requires fixed ports, because Marathon replaces 0 with a port from ${first} to ${last}, which no agent offers`,
    fix: "set each port in portDefinitions, or remove requirePorts",
  };
  return workload.requiresServicePort === true && !isOffered ? details : undefined;
}

/** The number of groups for GROUP_BY, all of which Marathon waits for. It is known at the end of the synthesis. */
export function groupCount(service: Service, workload: Workload, field: string): number | undefined {
  const { agents } = matchAgents(service.masters._pools.all, requirementsOf(service, workload));
  return fewestValues(agents, field);
}

/** The number of zones in which known agents can run a workload, or any workload. It is known at the end of the synthesis. */
export function zoneCount(service: Service, workload?: Workload): number {
  return fewestValues(agentsFor(service, workload), "zone") ?? 0;
}

/** The known agents that can run a workload, or all of them. */
export function agentsFor(service: Service, workload?: Workload): readonly Agents[] {
  const { all, reservations } = service.masters._pools;
  const pools = all.filter(({ _nodes }) => _nodes !== undefined);
  if (workload === undefined) {
    return pools.map((pool) => ({ pool }));
  }

  const requirements = { ...requirementsOf(service, workload), roles: usableRoles(service, workload) };
  return matchRoles(matchAgents(pools, requirements).agents, reservations, requirements).agents;
}

/** The number of zones that a workload waits for because the library has chosen the number of its GROUP_BY. */
export function derivedZoneGroups(service: Service, workload: Workload): number {
  const { constraints = [], instances = 1 } = workload;
  const derived = constraints.find(({ _field, _operator, _value }) => {
    return ["zone", "@zone"].includes(_field) && _operator === "GROUP_BY" && _value === undefined;
  });
  return derived !== undefined && satisfies(service.version, NEEDS_GROUP_COUNT)
    ? Math.min(instances, groupCount(service, workload, derived._field) ?? 0)
    : 0;
}

function requirementsOf(service: Service, workload: Workload): AgentRequirements {
  const { options, masters } = service;
  return {
    ...workload,
    user: workload.user ?? options.mesosUser,
    needsPort: (workload.portCount ?? 0) > 0 && (workload.network === undefined || workload.hasHostPorts === true),
    ...gpuRequirements(masters, gpuPolicy(service, workload)),
  };
}

function gpuPolicy({ version, options, features }: Service, { labels, resources }: Workload): GpuPolicy {
  const byDefault = satisfies(version, ">=1.8.0") ? "restricted" : undefined;
  const { GPU_SCHEDULING_BEHAVIOR: label } = labels;
  const keepsGpusFree = (label ?? options.gpuSchedulingBehavior ?? byDefault) === "restricted" && !resources.gpus;
  const hasCapability = features?.some((feature) => feature === "gpu_resources" || isUnresolved(feature));
  const allowAll =
    label === undefined
      ? "set options.gpuSchedulingBehavior of the MarathonService to UNRESTRICTED"
      : "set the label GPU_SCHEDULING_BEHAVIOR to unrestricted";
  const steps = [
    ...(hasCapability === false ? ["add gpu_resources to options.enableFeatures of the MarathonService"] : []),
    ...(keepsGpusFree ? [allowAll] : []),
  ];
  return { hasCapability, keepsGpusFree, fix: steps.join(" and ") };
}
