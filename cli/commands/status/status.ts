import { ClusterMachine } from "../../cluster/cluster-machine";
import { rangesOf, shortHost } from "../../cluster/names";
import { ScalingPool } from "../../cluster/scaling-pool";
import { agentsOf, areAsked, ClusterHealth } from "../../health/cluster-health";
import { certificatesOf, Disk } from "../../health/disks-and-certificates";
import { ListedProblem, listProblems, Problem } from "../../health/problems";
import { ifAnswered, NoAnswer } from "../../health/reading";
import { zonesOf } from "../../health/zones";
import { Stack } from "../../stacks/stacks";
import { applicationsOf, ListedApplication } from "./applications";
import type { OperationStatus } from "./operation";
import { RestartSummary } from "./pending-restarts";
import type { Recovery } from "./recovery";
import { hiddenCrashes, keepsCrashing } from "./workload-problems";
import { crashesIn, Workloads } from "./workloads";

/** The output of `status --json`. Unknown values are omitted. */
export interface Status {
  readonly healthy: boolean;
  /** One entry for each server, and one for each pool or group of agents. */
  readonly machines: ReadonlyArray<{
    readonly name: string;
    readonly nodes: string;
    /** The number of instances in each state. */
    readonly instances: Readonly<Record<string, number>>;
    /** The availability zones of its machines. Existing hosts have none. */
    readonly zones?: readonly string[];
    /** The size of an autoscaling pool. `current` counts the machines in service. */
    readonly size?: { readonly current: number; readonly desired: number; readonly min: number; readonly max: number };
    readonly fullestDiskPercent?: number;
    /** The state of each service. */
    readonly services: Readonly<Record<string, string>>;
  }>;
  /** The availability zones, with the number of their machines. */
  readonly zones?: ReadonlyArray<{ readonly name: string; readonly machines: number; readonly lost: boolean }>;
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
    /** At most 200 IDs of those that lack instances, and 200 of those that keep crashing. */
    readonly unhealthy?: readonly string[];
  }>;
  readonly metronomes: ReadonlyArray<{
    readonly name: string;
    readonly jobs?: number;
    /** The number of jobs whose last run has failed. */
    readonly failingCount?: number;
    /** At most 200 IDs. */
    readonly failing?: readonly string[];
  }>;
  /** The version of the library that deployed each stack, if its state records one. */
  readonly stacks: ReadonlyArray<{ readonly name: string; readonly deployedWith?: string }>;
  /** The command or the steps of a deployment that hold the lock, and an operation that has stopped. */
  readonly operations?: readonly OperationStatus[];
  /** Omitted if a plan has failed, or has not finished within `--plan-timeout`. Never empty while a fixed machine has no instance. */
  readonly pendingChanges?: readonly string[];
  readonly pendingRestarts?: RestartSummary;
  readonly lastBackup?: Date;
  readonly firstCertificateExpiry?: Date;
  readonly problems: readonly ListedProblem[];
  /** Only if a majority of ZooKeeper or of the masters is down, or has lost its data. */
  readonly recovery?: Recovery;
}

export function statusOf(
  health: ClusterHealth,
  workloads: Workloads,
  problems: readonly Problem[],
  disks: readonly Disk[],
  others: Pick<Status, "operations" | "pendingRestarts" | "lastBackup" | "recovery">,
  stacks: readonly Stack[] = [],
): Status {
  const { nodes, pools } = health.cluster;
  const reports = health.masters.flatMap(({ report }) => ifAnswered(report) ?? []);
  const [firstCertificateExpiry] = certificatesOf(health)
    .map(({ expires }) => expires)
    .sort((a, b) => Number(a) - Number(b));
  const zones = zonesOf(health).map(({ name, machines, isLost }) => ({ name, machines: machines.length, lost: isLost }));

  return {
    healthy: others.recovery === undefined && problems.every(({ severity }) => severity !== "failed"),
    machines: [
      ...nodes
        .flatMap((each) => (areAsked(each) ? each.machines.map((machine) => [machine]) : [each.machines]))
        .map((machines) => rowOf(health, machines, disks)),
      ...pools.map((pool) => poolRow(health, pool, disks)),
    ],
    zones: zones.length === 0 ? undefined : zones,
    quorums: health.quorums
      .filter((quorum) => quorum.nodes.access !== undefined)
      .map(({ name, nodes: { path }, leader, members, voting, needed }) => ({
        name,
        nodes: path,
        leader: leader?.hostname,
        members: members.size,
        voting: voting.length,
        mayFail: voting.length - needed,
      })),
    agents: agentCounts(health),
    frameworks:
      reports.length === 0
        ? undefined
        : reports.flatMap(({ frameworks }) => frameworks.map(({ name, connected }) => ({ name, connected }))),
    marathons: health.marathons.map(({ marathon, nodes: own, report }) => {
      if (report instanceof NoAnswer) {
        return { name: marathon.service };
      }
      const crashing = hiddenCrashes(report, crashesIn(health, workloads, marathon)).filter(keepsCrashing);
      return {
        name: marathon.service,
        leader: report.leader && shortHost(report.leader),
        applications: report.applications,
        listed: applicationsOf(report, own, stacks),
        unhealthyCount: report.unhealthyCount + crashing.length,
        unhealthy: [...report.unhealthy, ...crashing].map(({ id }) => id),
      };
    }),
    metronomes: workloads.metronomes.map(({ metronome, report }) => {
      const { jobs, failingCount, failing } = ifAnswered(report) ?? {};
      return { name: metronome.service, jobs, failingCount, failing: failing?.map(({ id }) => id) };
    }),
    stacks: health.cluster.stacks.map(({ name, terraform }) => ({ name, deployedWith: terraform.deployedWith })),
    ...others,
    firstCertificateExpiry,
    problems: listProblems(problems),
  };
}

function agentCounts(health: ClusterHealth): Status["agents"] {
  const { nodes, pools } = health.cluster;
  const fixed = nodes.filter(agentsOf).flatMap(({ machines }) => machines);
  const isKnown = pools.every((pool) => ifAnswered(health.groupOf(pool)) !== undefined);
  return {
    active: isKnown ? activeAgents(health, [...fixed, ...pools.flatMap((pool) => health.runningIn(pool))]) : undefined,
    expected: pools.reduce((sum, pool) => sum + (ifAnswered(health.groupOf(pool))?.desired ?? pool.minimum), fixed.length),
  };
}

function counts(states: readonly string[]): Record<string, number> {
  const found: Record<string, number> = {};
  states.forEach((state) => (found[state] = (found[state] ?? 0) + 1));
  return found;
}

function zoneNames(machines: readonly ClusterMachine[]): string[] | undefined {
  const names = [...new Set(machines.flatMap(({ zone }) => zone ?? []))].sort();
  return names.length === 0 ? undefined : names;
}

function fullest(machines: readonly ClusterMachine[], disks: readonly Disk[]): number | undefined {
  const own = new Set(machines);
  const percents = disks.filter(({ machine }) => own.has(machine)).map(({ percent }) => percent);
  return percents.length === 0 ? undefined : Math.max(...percents);
}

function poolRow(health: ClusterHealth, pool: ScalingPool, disks: readonly Disk[]): Status["machines"][number] {
  const [group, running] = [ifAnswered(health.groupOf(pool)), health.runningIn(pool)];
  const active = group && activeAgents(health, running);
  const agents = pool.machine.checks.filter(({ kind }) => kind === "mesos-agent");
  return {
    name: pool.name,
    nodes: pool.nodes.path,
    instances: group === undefined ? {} : { running: 0, ...counts([...group.phases.values()]) },
    zones: zoneNames(running),
    size: group && { current: running.length, desired: group.desired, min: group.min, max: group.max },
    fullestDiskPercent: fullest(running, disks),
    services: Object.fromEntries(
      agents.map(({ service }) => [service, active === undefined ? "unknown" : `${active} of ${group?.desired} active`]),
    ),
  };
}

/** Undefined if the masters report none of them. */
function activeAgents(health: ClusterHealth, machines: readonly ClusterMachine[]): number | undefined {
  const states = machines.map((machine) => health.agentState(machine));
  return states.length > 0 && states.every((state) => (state ?? "unknown") === "unknown")
    ? undefined
    : states.filter((state) => state === "active").length;
}

function rowOf(health: ClusterHealth, machines: readonly ClusterMachine[], disks: readonly Disk[]): Status["machines"][number] {
  const [first] = machines;
  const report = machines.length === 1 ? ifAnswered(health.reportOf(first)) : undefined;
  const stateOf = (service: string) => {
    if (first.checks.some((check) => check.service === service && check.kind === "mesos-agent")) {
      const active = activeAgents(health, machines);
      const own = health.isDraining(first) ? "draining" : health.agentState(first);
      return machines.length === 1 ? own : active === undefined ? undefined : `${active} of ${machines.length} active`;
    }
    const member = health.quorums
      .find((quorum) => quorum.nodes === first.nodes && quorum.service === service)
      ?.members.get(first);
    const found = report?.services.find(({ name }) => name === service);
    return (
      member ??
      (found && (found.problem === null ? "healthy" : "unhealthy")) ??
      (machines.every((machine) => health.isOff(machine)) ? "down" : undefined)
    );
  };
  const services = report?.services.map(({ name }) => name) ?? first.checks.map(({ service }) => service);
  const ranges = rangesOf(machines);
  return {
    name: ranges.length > 2 ? `${first.hostname}..${machines.at(-1)?.hostname}` : ranges.join(", "),
    nodes: first.nodes.path,
    instances: counts(machines.flatMap((machine) => health.powerOf(machine) ?? [])),
    zones: zoneNames(machines),
    fullestDiskPercent: fullest(machines, disks),
    services: Object.fromEntries(services.map((service) => [service, stateOf(service) ?? "unknown"])),
  };
}
