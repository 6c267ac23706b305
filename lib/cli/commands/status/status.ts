import { ClusterMachine } from "../../cluster/cluster-machine";
import { rangesOf } from "../../cluster/names";
import { ScalingPool } from "../../cluster/scaling-pool";
import { ListedProblem, listProblems, Problem } from "../../health/problems";
import { certificatesOf, Disk } from "../../health/readings";
import { agentsOf, areAsked, Survey } from "../../health/survey";
import { Stack } from "../../stacks/stacks";
import { applicationsOf, ListedApplication } from "./applications";

/** The output of `status --json`. Unknown values are omitted. */
export interface Status {
  readonly healthy: boolean;
  /** One entry for each server, and one for each pool or group of agents. */
  readonly machines: ReadonlyArray<{
    readonly name: string;
    readonly nodes: string;
    /** The number of instances in each state. */
    readonly instances: Readonly<Record<string, number>>;
    /** The size of a pool with `scaling`. `current` counts the machines in service. */
    readonly size?: { readonly current: number; readonly desired: number; readonly min: number; readonly max: number };
    readonly fullestDiskPercent?: number;
    /** The state of each service. */
    readonly services: Readonly<Record<string, string>>;
  }>;
  readonly quorums: ReadonlyArray<{
    readonly name: string;
    readonly nodes: string;
    readonly leader?: string;
    readonly members: number;
    readonly voting: number;
    /** How many more voters may fail. Negative without a quorum. */
    readonly mayFail: number;
  }>;
  readonly agents: { readonly active?: number; readonly expected: number };
  readonly frameworks?: ReadonlyArray<{ readonly name: string; readonly connected: boolean }>;
  readonly marathons: ReadonlyArray<{
    readonly name: string;
    readonly leader?: string;
    readonly applications?: number;
    /** The first 200 applications and pods, by ID. */
    readonly listed?: readonly ListedApplication[];
    readonly unhealthyCount?: number;
    /** At most 200 IDs. */
    readonly unhealthy?: readonly string[];
  }>;
  readonly pendingChanges?: readonly string[];
  readonly lastBackup?: Date;
  readonly firstCertificateExpiry?: Date;
  readonly problems: readonly ListedProblem[];
}

export function statusOf(
  survey: Survey,
  problems: readonly Problem[],
  disks: readonly Disk[],
  others: Pick<Status, "pendingChanges" | "lastBackup">,
  stacks: readonly Stack[] = [],
): Status {
  const { nodes, pools } = survey.cluster;
  const reports = survey.masters.flatMap(({ report }) => report ?? []);
  const [firstCertificateExpiry] = certificatesOf(survey)
    .map(({ expires }) => expires)
    .sort((a, b) => Number(a) - Number(b));
  return {
    healthy: problems.every(({ severity }) => severity !== "failed"),
    machines: [
      ...nodes
        .flatMap((each) => (areAsked(each) ? each.machines.map((machine) => [machine]) : [each.machines]))
        .map((machines) => rowOf(survey, machines, disks)),
      ...pools.map((pool) => poolRow(survey, pool, disks)),
    ],
    quorums: survey.quorums
      .filter((quorum) => quorum.nodes.access !== undefined)
      .map(({ name, nodes: { path }, leader, members, voting, needed }) => ({
        name,
        nodes: path,
        leader: leader?.hostname,
        members: members.size,
        voting: voting.length,
        mayFail: voting.length - needed,
      })),
    agents: agentCounts(survey),
    frameworks:
      reports.length === 0
        ? undefined
        : reports.flatMap(({ frameworks }) => frameworks.map(({ name, connected }) => ({ name, connected }))),
    marathons: survey.marathons.map(({ marathon, nodes: own, report }) => ({
      name: marathon.service,
      leader: report?.leader.replace(/^(?![\d.]+$)([^.]+).*/, "$1"),
      applications: report?.applications,
      listed: report && applicationsOf(report, own, stacks),
      unhealthyCount: report?.unhealthyCount,
      unhealthy: report?.unhealthy.map(({ id }) => id),
    })),
    ...others,
    firstCertificateExpiry,
    problems: listProblems(problems),
  };
}

function agentCounts(survey: Survey): Status["agents"] {
  const { nodes, pools } = survey.cluster;
  const fixed = nodes.filter(agentsOf).flatMap(({ machines }) => machines);
  const isKnown = pools.every((pool) => survey.groupOf(pool) !== undefined);
  return {
    active: isKnown ? activeAgents(survey, [...fixed, ...pools.flatMap((pool) => survey.runningIn(pool))]) : undefined,
    expected: pools.reduce((sum, pool) => sum + (survey.groupOf(pool)?.desired ?? pool.minimum), fixed.length),
  };
}

function counts(states: readonly string[]): Record<string, number> {
  const found: Record<string, number> = {};
  states.forEach((state) => (found[state] = (found[state] ?? 0) + 1));
  return found;
}

function fullest(machines: readonly ClusterMachine[], disks: readonly Disk[]): number | undefined {
  const own = new Set(machines);
  const percents = disks.filter(({ machine }) => own.has(machine)).map(({ percent }) => percent);
  return percents.length === 0 ? undefined : Math.max(...percents);
}

function poolRow(survey: Survey, pool: ScalingPool, disks: readonly Disk[]): Status["machines"][number] {
  const [group, running] = [survey.groupOf(pool), survey.runningIn(pool)];
  const active = group && activeAgents(survey, running);
  const agents = pool.machine.checks.filter(({ kind }) => kind === "mesos-agent");
  return {
    name: pool.name,
    nodes: pool.nodes.path,
    instances: group === undefined ? {} : { running: 0, ...counts([...group.phases.values()]) },
    size: group && { current: running.length, desired: group.desired, min: group.min, max: group.max },
    fullestDiskPercent: fullest(running, disks),
    services: Object.fromEntries(
      agents.map(({ service }) => [service, active === undefined ? "unknown" : `${active} of ${group?.desired} active`]),
    ),
  };
}

/** Undefined if the masters report none of them. */
function activeAgents(survey: Survey, machines: readonly ClusterMachine[]): number | undefined {
  const states = machines.map((machine) => survey.agentState(machine));
  return states.length > 0 && !states.some(Boolean) ? undefined : states.filter((state) => state === "active").length;
}

function rowOf(survey: Survey, machines: readonly ClusterMachine[], disks: readonly Disk[]): Status["machines"][number] {
  const [first] = machines;
  const report = machines.length === 1 ? survey.reportOf(first) : undefined;
  const stateOf = (service: string) => {
    if (first.checks.some((check) => check.service === service && check.kind === "mesos-agent")) {
      const active = activeAgents(survey, machines);
      const own = survey.isDraining(first) ? "draining" : survey.agentState(first);
      return machines.length === 1 ? own : active === undefined ? undefined : `${active} of ${machines.length} active`;
    }
    const member = survey.quorums
      .find((quorum) => quorum.nodes === first.nodes && quorum.service === service)
      ?.members.get(first);
    const found = report?.services.find(({ name }) => name === service);
    return (
      member ??
      (found && (found.problem === null ? "healthy" : "unhealthy")) ??
      (machines.every((machine) => survey.isOff(machine)) ? "down" : undefined)
    );
  };
  const services = report?.services.map(({ name }) => name) ?? first.checks.map(({ service }) => service);
  const ranges = rangesOf(machines);
  return {
    name: ranges.length > 2 ? `${first.hostname}..${machines.at(-1)?.hostname}` : ranges.join(", "),
    nodes: first.nodes.path,
    instances: counts(machines.flatMap((machine) => survey.powerOf(machine) ?? [])),
    fullestDiskPercent: fullest(machines, disks),
    services: Object.fromEntries(services.map((service) => [service, stateOf(service) ?? "unknown"])),
  };
}
