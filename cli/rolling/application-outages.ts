// Which applications lose all of their healthy instances when a command stops agents.
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { agentsOf, ClusterHealth } from "../health/cluster-health";
import { persistentVolumesOn } from "../health/persistent-volumes";
import { NoAnswer } from "../health/reading";
import { MarathonReport } from "../health/reports";
import { keepsApart } from "./constrained-tasks";
import { canEndTasks, Impact, needsDrain } from "./impact";
import { Batch } from "./order";

/** Agents whose tasks end at the same time. */
export interface AgentStop {
  readonly agents: Batch;
  /** False for the restart of an agent, which tasks with checkpoints can survive. */
  readonly isCertain: boolean;
}

/**
 * The lines of a plan about the applications that its steps stop, and about tasks that have nowhere to go.
 *
 * @param renewed see `interruptionLines()`
 */
export function applicationOutageLines(
  health: ClusterHealth,
  batches: readonly Batch[],
  impactOn: (machine: ClusterMachine) => Impact,
  renewed: Batch = [],
): string[] {
  const steps = batches.map((batch) => batch.filter((machine) => canEndTasks(health, machine, impactOn(machine))));
  const stops = steps.flatMap((step) => {
    // Even within a batch, a drain waits for the replacements before it takes an application's last agent.
    const isStaggered = step.every((agent) => needsDrain(health, agent, impactOn(agent), false));
    const isCertain = step.every((agent) => impactOn(agent).endsTasks !== undefined);
    return (isStaggered ? step.map((agent) => [agent]) : [step]).map((agents) => ({ agents, isCertain }));
  });
  stops.push(...renewed.map((agent) => ({ agents: [agent], isCertain: true })));

  const all = steps.flat();
  const absences = all.every((agent) => impactOn(agent).staysDrained === true) ? [all] : steps;
  return [...stoppedApplicationLines(health, stops), ...lastAgentLines(health, absences)];
}

/** The lines about the applications that have no healthy instance during one of the stops. */
export function stoppedApplicationLines(health: ClusterHealth, stops: readonly AgentStop[]): string[] {
  const lines = health.marathons.flatMap(({ marathon, report }) => {
    const isAffected = (agent: ClusterMachine) =>
      agentsOf(agent.nodes)?.masters === marathon.masters && mayHaveTasks(health, agent);
    const own = stops.map((stop) => ({ ...stop, agents: stop.agents.filter(isAffected) }));
    return report instanceof NoAnswer ? unknownOutageLines(own.flatMap(({ agents }) => agents)) : linesFor(health, report, own);
  });
  return [...new Set(lines)];
}

/** The line for a command that cannot ask Marathon what runs on the machines that it stops. */
export function unknownOutageLines(machines: Batch): string[] {
  const agents = machines.filter(({ hasAgent }) => hasAgent);
  return agents.length === 0
    ? []
    : [
        `INTERRUPTION: applications that run only on ${namesOf(agents)} may be down. Without an answer from Marathon, this plan cannot name them.`,
      ];
}

function mayHaveTasks(health: ClusterHealth, machine: ClusterMachine): boolean {
  const isEmpty = health.agentState(machine) === "drained" && !health.isDraining(machine);
  return machine.hasAgent && !health.isPoweredOff(machine) && !isEmpty;
}

function linesFor(health: ClusterHealth, report: MarathonReport, stops: readonly AgentStop[]): string[] {
  const stopOf = new Map(stops.flatMap((stop) => stop.agents.map(({ fqdn }) => [fqdn, stop] as const)));
  // Marathon calls the instances on a lost agent healthy until Mesos gives that agent up.
  const isLost = (machine: ClusterMachine) =>
    health.isPoweredOff(machine) || health.isMissing(machine) || health.isDraining(machine);
  const lost = new Set(health.machines.filter(isLost).map(({ fqdn }) => fqdn));
  const volumes = stops.flatMap(({ agents }) => agents.flatMap((agent) => persistentVolumesOn(health, agent)));
  const pinned = new Set(volumes.map(({ application }) => application));

  const stopped = new Map(stops.map((stop): [AgentStop, string[]] => [stop, []]));
  const gathering: string[] = [];
  for (const [id, hosts] of Object.entries(report.hosts ?? {}).sort(([a], [b]) => a.localeCompare(b))) {
    const serving = hosts.filter((host) => stopOf.has(host) || !lost.has(host));
    const [first, ...others] = new Set(serving.map((host) => stopOf.get(host)));
    if (first === undefined || others.includes(undefined)) {
      continue;
    }

    if (others.length === 0) {
      stopped.get(first)?.push(id);
    } else if (!pinned.has(id) && !keepsApart(report, id)) {
      gathering.push(id);
    }
  }

  return [
    ...[...stopped].flatMap(([stop, ids]) => (ids.length === 0 ? [] : stoppedLine(ids, stop))),
    ...(gathering.length === 0 ? [] : [gatheringLine(gathering)]),
  ];
}

function stoppedLine(ids: readonly string[], { agents, isCertain }: AgentStop): string {
  return `INTERRUPTION: ${ids.join(", ")} ${isCertain ? "will" : "may"} be down until new instances start, because all healthy ones run on ${namesOf(agents)}.`;
}

function gatheringLine(ids: readonly string[]): string {
  return `INTERRUPTION: ${ids.join(", ")} may be down if Marathon moves all instances to one agent that stops later. The constraint hostname:UNIQUE prevents that.`;
}

/** @param absences each has agents that are out of service at the same time */
function lastAgentLines(health: ClusterHealth, absences: readonly Batch[]): string[] {
  const takesAllAgents = health.masters.some((masters) => {
    const active = health.machines.filter(
      (each) => health.mastersOf(each.nodes) === masters && health.agentState(each) === "active",
    );
    return active.length > 0 && absences.some((absent) => active.every((agent) => absent.includes(agent)));
  });
  return takesAllAgents ? ["INTERRUPTION: this app has no other active agent, so the tasks may have nowhere to go."] : [];
}
