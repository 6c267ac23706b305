// Fills a `ClusterHealth` from facts, without any request.
import { Phase } from "../../../cli/cluster/auto-scaling";
import { Cluster, Nodes } from "../../../cli/cluster/cluster";
import { ClusterMachine } from "../../../cli/cluster/cluster-machine";
import { PoolMember } from "../../../cli/cluster/scaling-pool";
import { Answer, areAsked, ClusterHealth, Quorum } from "../../../cli/health/cluster-health";
import { NoAnswer } from "../../../cli/health/reading";
import { AgentState, MachineReport, MarathonReport, MEMBER_STATES, MesosReport } from "../../../cli/health/reports";
import { Facts } from "./facts";

export const NO_ANSWER = new NoAnswer(new Error("timed out"));

/** The fields of reports that facts cannot express. */
export interface Reports {
  readonly mesos?: Partial<MesosReport>;
  readonly marathon?: Partial<MarathonReport>;
}

const QUORUMS = [
  ["Masters", "mesos-master"],
  ["ZooKeeper", "zookeeper"],
] as const;

export function healthOf(cluster: Cluster, machines: readonly ClusterMachine[], facts: Facts, reports: Reports): ClusterHealth {
  const health: ClusterHealth = Reflect.construct(ClusterHealth, [cluster, {}]);
  readAws(health, machines, facts);

  for (const machine of cluster.machines.filter((each) => areAsked(each.nodes) && each.nodes.access && !health.isOff(each))) {
    health.reports.set(machine, facts.of("machine", machine.hostname) === "silent" ? NO_ANSWER : reportOf(machine, facts));
  }
  health.quorums = cluster.nodes.flatMap((nodes) => quorumsOf(nodes, facts));

  const ask = <Report>(nodes: Nodes, service: string, api: string, report: Report): Answer<Report> => {
    const from = nodes.machines.find((machine) => health.runs(machine, service));
    return { nodes, from, report: from === undefined || facts.of("api", api) === "silent" ? NO_ANSWER : report };
  };
  health.masters = health.quorums
    .filter(({ name }) => name === "Masters")
    .map(({ nodes }) => ask(nodes, "mesos-master", "masters", { ...mesosReport(machines, facts), ...reports.mesos }));
  health.marathons = cluster.nodes.flatMap((nodes) =>
    nodes.services
      .filter((service) => service.kind === "marathon")
      .map((marathon) => ({
        ...ask(nodes, "marathon", "marathon", { ...marathonReport(nodes, facts), ...reports.marathon }),
        marathon,
      })),
  );
  return health;
}

function readAws(health: ClusterHealth, machines: readonly ClusterMachine[], facts: Facts): void {
  const existing = machines.filter((machine) => facts.powerOf(machine) !== "terminated");
  health.instances = new Map(
    existing.map((each) => [each, { id: String(each.instanceId), state: facts.powerOf(each), launched: "" }]),
  );

  const volumes = machines.flatMap((machine) => machine.volumes.map(({ volume }) => volume));
  health.missingVolumes = new Set(volumes.filter((volume) => facts.of("service", volume) === "lost"));

  for (const pool of health.cluster.pools) {
    const members = existing.filter((machine) => machine instanceof PoolMember).filter((member) => member.pool === pool);
    const phases = new Map(members.map((member) => [member, facts.powerOf(member) as Phase]));
    const group = { min: 0, max: 99, desired: members.length, phases, outdated: [], suspended: [] };
    health.groups.set(pool, facts.of("api", "autoscaling") === "silent" ? NO_ANSWER : group);
  }
}

function reportOf(machine: ClusterMachine, facts: Facts): MachineReport {
  const services = machine.started.map((name) => {
    const state = facts.serviceOn(machine, name);
    return {
      name,
      problem: ["up", "leads"].includes(state) ? null : state,
      members: {},
      data: { isMounted: true, position: [1] },
    };
  });
  const restarts = { reboot: null, services: [], runs: {}, isUpdated: true };
  return { checks: machine.checks, services, disks: [], certificates: [], restarts, drains: {}, bootFailure: null };
}

/** The machines that can lead a service, with the leader first. */
function candidatesFor(service: string, { machines }: Nodes, facts: Facts): ClusterMachine[] {
  const withState = (...states: string[]) => machines.filter((machine) => states.includes(facts.serviceOn(machine, service)));
  return [...withState("leads"), ...withState("up", "unhealthy")];
}

function quorumsOf(nodes: Nodes, facts: Facts): Quorum[] {
  const { machines } = nodes;
  const needed = Math.floor(machines.length / 2) + 1;

  return QUORUMS.filter(([, service]) => machines[0].started.includes(service)).map(([name, service]) => {
    const voting = candidatesFor(service, nodes, facts);
    const canLead = voting.length >= needed || voting.some((machine) => facts.serviceOn(machine, service) === "leads");
    const leader = canLead && facts.of("election", service) !== "leaderless" ? voting[0] : undefined;

    const stateOf = (machine: ClusterMachine) => MEMBER_STATES.find((state) => state === facts.serviceOn(machine, service));
    const members = new Map(machines.map((machine) => [machine, stateOf(machine)]));
    voting.forEach((machine) => members.set(machine, machine === leader ? "leader" : "follower"));
    return { name, service, nodes, needed, members, voting, leader };
  });
}

function mesosReport(machines: readonly ClusterMachine[], facts: Facts): MesosReport {
  const states = machines
    .filter(({ hasAgent }) => hasAgent)
    .map(({ fqdn, hostname }) => ({ fqdn, state: facts.of("agent", hostname) ?? "active" }))
    .filter(({ state }) => state !== "unlisted");
  const namesWith = (wanted: string) => new Set(states.flatMap(({ fqdn, state }) => (state === wanted ? fqdn : [])));

  return {
    agents: new Map(states.map(({ fqdn, state }) => [fqdn, state.replace(/draining|held/, "drained") as AgentState])),
    draining: namesWith("draining"),
    held: namesWith("held"),
    withoutCheckpoints: [],
    frameworks: [],
    disks: [],
    certificates: [],
    silent: 0,
  };
}

function marathonReport(nodes: Nodes, facts: Facts): MarathonReport {
  const healthy = Number(facts.of("application", "/web") ?? 4);
  const unhealthy = healthy < 4 ? [{ id: "/web", healthy, wanted: 4 }] : [];
  const leader = candidatesFor("marathon", nodes, facts).at(0)?.fqdn ?? "";
  return { leader, applications: 1, listed: [["/web", healthy, 4, healthy]], unhealthy, unhealthyCount: unhealthy.length };
}
