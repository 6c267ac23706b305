import type { AgentsManifest, FrameworkManifest, MarathonManifest } from "../../lib/contracts/manifests/operations";
import type { HealthCheck } from "../../lib/machine/health-check";
import { creationTimes, describeInstances, Ec2Instance, missingVolumes } from "../aws/instances";
import { describeGroup, GroupState, membersIn, Phase } from "../cluster/auto-scaling";
import { Cluster, Nodes } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { withoutInstancesOn } from "../cluster/frameworks";
import { MachineBusy } from "../cluster/remote";
import { PoolMember, ScalingPool } from "../cluster/scaling-pool";
import { mapConcurrently } from "../subprocess/subprocess";
import { ifAnswered, NoAnswer, Reading, readingOf } from "./reading";
import {
  AgentState,
  askMachine,
  askMarathon,
  askMesos,
  MachineReport,
  MarathonReport,
  MEMBER_STATES,
  MemberState,
  MesosQuestions,
  MesosReport,
  OperatorDrain,
} from "./reports";
import { mayBeNew } from "./voter-data";

/** The members of a ZooKeeper ensemble, or masters. */
export interface Quorum {
  readonly name: "ZooKeeper" | "Masters";
  /** Name of the systemd service. */
  readonly service: string;
  readonly nodes: Nodes;
  /** The number of members that must vote. */
  readonly needed: number;
  /** Undefined if no machine reports a member's state. */
  readonly members: ReadonlyMap<ClusterMachine, MemberState | undefined>;
  readonly voting: readonly ClusterMachine[];
  readonly leader?: ClusterMachine;
}

/** The report of a service, with the machine that was asked. None is asked if the service is healthy on none. */
export interface Answer<Report> {
  readonly nodes: Nodes;
  readonly from?: ClusterMachine;
  readonly report: Reading<Report>;
}

const NOT_ASKED = new NoAnswer(new Error("not asked"));

/** Nodes of this size get one connection for each machine, unless they are agents. */
const MAX_ASKED = 20;

const QUORUM_NAMES = { zookeeper: "ZooKeeper", "mesos-master": "Masters" } as const;

export function agentsOf({ services }: Nodes): AgentsManifest | undefined {
  return services.find((service) => service.kind === "agents");
}

/** Whether the machines have a quorum or a leader. */
export function areServers({ machines, services }: Nodes): boolean {
  return (
    machines.some(({ checks }) => checks.some(({ kind }) => kind in QUORUM_NAMES)) ||
    services.some(({ kind }) => kind === "marathon")
  );
}

/** Whether `ClusterHealth` connects to each of the machines. The masters report the agents. */
export function areAsked(nodes: Nodes): boolean {
  return areServers(nodes) || (agentsOf(nodes) === undefined && nodes.machines.length <= MAX_ASKED);
}

/** The state of a running cluster at one moment. It sends no request for each agent. */
export class ClusterHealth {
  public static async of(cluster: Cluster, questions: MesosQuestions = {}): Promise<ClusterHealth> {
    const health = new ClusterHealth(cluster, questions);
    [health.instances] = await Promise.all([
      readingOf(describeInstances(cluster.machines)),
      ...cluster.pools.map(async (pool) => health.groups.set(pool, await readingOf(describeGroup(pool)))),
    ]);

    const hasOtherServices = ({ checks }: ClusterMachine) => checks.some(({ kind }) => kind !== "mesos-agent");
    const asked = new Set([
      ...cluster.nodes.filter(areAsked).flatMap(({ machines }) => machines),
      ...(questions.replaced ?? []).filter(hasOtherServices),
    ]);
    const reports = await mapConcurrently(
      [...asked].filter((machine) => machine.nodes.access !== undefined && !health.isOff(machine)),
      async (machine) => [machine, await readingOf(askMachine(machine))] as const,
      10,
    );
    reports.forEach(([machine, report]) => health.reports.set(machine, report));

    health.quorums = cluster.nodes.flatMap((nodes) => health.quorumsOf(nodes));
    await health.readVolumes();

    const masters = health.quorums.filter(({ name }) => name === "Masters");
    const marathons = cluster.nodes.flatMap((nodes) =>
      nodes.services.flatMap((service) =>
        service.kind === "marathon" ? { nodes, marathon: health.withRunningInstances(nodes, service) } : [],
      ),
    );
    const { inspect: listsReleases = false, listsHosts = !listsReleases } = questions;
    [health.masters, health.marathons] = await Promise.all([
      Promise.all(
        masters.map(({ nodes, service }) =>
          health.ask(nodes, service, (machine) => askMesos(machine, health.checksOf(machine), questions)),
        ),
      ),
      Promise.all(
        marathons.map(async ({ nodes, marathon }) => ({
          ...(await health.ask(nodes, marathon.service, (machine) =>
            askMarathon(machine, marathon, { listsHosts, listsReleases }),
          )),
          marathon,
        })),
      ),
    ]);

    await Promise.all(cluster.pools.map((pool) => health.noteDepartures(pool)));
    if (questions.inspect === true) {
      await health.discountMissingAgents();
    }
    return health;
  }

  public instances: Reading<ReadonlyMap<ClusterMachine, Ec2Instance>> = new Map();
  /** The IDs of the volumes that no longer exist. Only the volumes of members that do not vote are checked. */
  public missingVolumes: Reading<ReadonlySet<string>> = new Set();
  /** When volumes were created, by ID. Only those of ensembles that can have started empty are checked. */
  public volumeTimes: Reading<ReadonlyMap<string, number>> = new Map();
  public readonly groups = new Map<ScalingPool, Reading<GroupState>>();
  /** The machines that were asked. */
  public readonly reports = new Map<ClusterMachine, Reading<MachineReport>>();
  public quorums: readonly Quorum[] = [];
  public masters: ReadonlyArray<Answer<MesosReport>> = [];
  public marathons: ReadonlyArray<Answer<MarathonReport> & { readonly marathon: MarathonManifest }> = [];

  private constructor(
    public readonly cluster: Cluster,
    private readonly questions: MesosQuestions,
  ) {
    // The answers can arrive in any order.
    cluster.pools.forEach((pool) => this.groups.set(pool, NOT_ASKED));
  }

  /** Reads the cluster again, with the same question about checkpoints. */
  public again(replaced?: readonly ClusterMachine[]): Promise<ClusterHealth> {
    return ClusterHealth.of(this.cluster, { checkpoints: this.questions.checkpoints, listsHosts: false, replaced });
  }

  /** The fixed machines, and those that Auto Scaling groups have in service. */
  public get machines(): ClusterMachine[] {
    return [...this.cluster.machines, ...this.cluster.pools.flatMap((pool) => this.runningIn(pool))];
  }

  public groupOf(pool: ScalingPool): Reading<GroupState> {
    return this.groups.get(pool) ?? NOT_ASKED;
  }

  /** The machines that are known to be in service. */
  public runningIn(pool: ScalingPool): PoolMember[] {
    const group = this.groupOf(pool);
    return group instanceof NoAnswer ? [] : membersIn(group, "running");
  }

  /** A machine that has left counts as leaving. Undefined if AWS does not answer. */
  public phaseOf(member: PoolMember): Phase | undefined {
    const group = this.groupOf(member.pool);
    return group instanceof NoAnswer ? undefined : (group.phases.get(member) ?? "leaving");
  }

  public instanceOf(machine: ClusterMachine): Ec2Instance | undefined {
    return ifAnswered(this.instances)?.get(machine);
  }

  /** The state of its instance, `terminated` if it has none, or its phase in a group. Undefined for an existing host, and if AWS does not answer. */
  public powerOf(machine: ClusterMachine): string | undefined {
    if (machine.nodes.kind === "hosts") {
      return undefined;
    }
    if (machine instanceof PoolMember) {
      return this.phaseOf(machine);
    }
    const isKnown = !(this.instances instanceof NoAnswer) || machine.instance === undefined;
    return this.instanceOf(machine)?.state ?? (isKnown ? "terminated" : undefined);
  }

  /** Whether its instance is known not to run, or to be out of service in its group. */
  public isOff(machine: ClusterMachine): boolean {
    return (this.powerOf(machine) ?? "running") !== "running";
  }

  /** Whether it is known to have no instance, or one that AWS is terminating. */
  public isTerminated(machine: ClusterMachine): boolean {
    return ["shutting-down", "terminated"].includes(this.powerOf(machine) ?? "");
  }

  /** Whether AWS confirms that its instance runs no process. A machine that only does not answer can still run tasks. */
  public isPoweredOff(machine: ClusterMachine): boolean {
    return ["stopped", "terminated"].includes(this.powerOf(machine) ?? "");
  }

  /** Whether its services can be running. Those of a machine in standby do. */
  public mayRun(machine: ClusterMachine): boolean {
    return !this.isOff(machine) || this.powerOf(machine) === "standby";
  }

  public reportOf(machine: ClusterMachine): Reading<MachineReport> {
    return this.reports.get(machine) ?? NOT_ASKED;
  }

  /** Whether a machine was asked, and could not be reached. One that is only busy has answered. */
  public isUnreachable(machine: ClusterMachine): boolean {
    const report = this.reports.get(machine);
    return report instanceof NoAnswer && !(report.error instanceof MachineBusy);
  }

  /** The settings that a machine runs with, or those of the stack if it does not answer. */
  public checksOf(machine: ClusterMachine): readonly HealthCheck[] {
    return ifAnswered(this.reportOf(machine))?.checks ?? machine.checks;
  }

  /** What a machine has reported about one of its services. */
  public serviceOf(machine: ClusterMachine, service: string): MachineReport["services"][number] | undefined {
    return ifAnswered(this.reportOf(machine))?.services.find(({ name }) => name === service);
  }

  /** Whether a machine reports a service as healthy. */
  public runs(machine: ClusterMachine, service: string): boolean {
    return (
      ifAnswered(this.reportOf(machine))?.services.some(({ name, problem }) => name === service && problem === null) === true
    );
  }

  /** The answer of the masters that these agents register with. */
  public mastersOf(nodes: Nodes): Answer<MesosReport> | undefined {
    const path = agentsOf(nodes)?.masters;
    return this.masters.find((answer) => answer.nodes.path === path);
  }

  /** `unknown` if the masters do not answer. Undefined if it has no agent, or if this app has no `access` to its masters. */
  public agentState(machine: ClusterMachine): AgentState | "not registered" | "unknown" | undefined {
    const masters = this.mastersOf(machine.nodes);
    // Only some of the existing hosts can have agents.
    if (masters?.nodes.access === undefined || (machine.nodes.kind === "hosts" && !machine.hasAgent)) {
      return undefined;
    }
    return masters.report instanceof NoAnswer ? "unknown" : (masters.report.agents.get(machine.fqdn) ?? "not registered");
  }

  /** Whether the masters report an agent that is not active. */
  public lacksAgent(machine: ClusterMachine): boolean {
    return !["active", "unknown", undefined].includes(this.agentState(machine));
  }

  /** Whether the masters have no connection to its agent. They do not tell that about a drained or deactivated one. */
  public isMissing(machine: ClusterMachine): boolean {
    const state = this.agentState(machine);
    return state === "not registered" || (state === "inactive" && !this.isHeld(machine));
  }

  /** Whether a drained agent is known to have tasks or operations. */
  public isDraining(machine: ClusterMachine): boolean {
    return ifAnswered(this.mastersOf(machine.nodes)?.report)?.draining.has(machine.fqdn) === true;
  }

  /** Whether the masters report that an operator has drained or deactivated its agent. */
  public isHeld(machine: ClusterMachine): boolean {
    return ifAnswered(this.mastersOf(machine.nodes)?.report)?.held.has(machine.fqdn) === true;
  }

  /** Who has drained its agent with the command `drain`, and has not used `--undo` since. */
  public operatorDrainOf(machine: ClusterMachine): OperatorDrain | undefined {
    const reports =
      this.mastersOf(machine.nodes)?.nodes.machines.flatMap((master) => ifAnswered(this.reportOf(master)) ?? []) ?? [];
    const entries = reports.flatMap(({ drains }) => drains[machine.fqdn] ?? []).sort((a, b) => b.time - a.time);
    // A master that was down has missed the change, so an entry needs the word of Mesos, or of all masters.
    const isAgreed = entries.length === reports.length && entries.every(({ isConfirmed }) => isConfirmed);
    return this.isHeld(machine) || isAgreed ? entries[0] : undefined;
  }

  /** Asks the first machine on which a service is healthy. */
  public async ask<Report>(
    nodes: Nodes,
    service: string,
    question: (machine: ClusterMachine) => Promise<Report>,
  ): Promise<Answer<Report>> {
    const from = nodes.machines.find((machine) => this.runs(machine, service));
    if (from === undefined) {
      const reason = nodes.access === undefined ? "its machines have no `access`" : "it is healthy on no machine";
      return { nodes, report: new NoAnswer(new Error(reason)) };
    }
    return { nodes, from, report: await readingOf(question(from)) };
  }

  /**
   * A framework without its instances on machines that are off. While the framework has no leader, its client tries all
   * instances, and would wait 30 seconds for each of these machines.
   */
  public withRunningInstances<Manifest extends FrameworkManifest>({ machines }: Nodes, framework: Manifest): Manifest {
    const off = machines.filter((machine) => this.isOff(machine));
    return withoutInstancesOn(off, framework);
  }

  private async readVolumes(): Promise<void> {
    const absent = this.quorums.flatMap(({ members, voting }) => [...members.keys()].filter((each) => !voting.includes(each)));
    this.missingVolumes =
      this.instances instanceof NoAnswer ? this.instances : await readingOf(missingVolumes([...new Set(absent)]));
    const young = this.quorums.filter((quorum) => mayBeNew(this, quorum));
    this.volumeTimes = await readingOf(creationTimes(young.flatMap(({ members }) => [...members.keys()])));
  }

  /** A machine can have begun to leave between the answers of AWS and of the masters. */
  private async noteDepartures(pool: ScalingPool): Promise<void> {
    const before = this.groupOf(pool);
    if (before instanceof NoAnswer || !this.runningIn(pool).some((member) => this.lacksAgent(member))) {
      return;
    }
    const after = await describeGroup(pool).catch(() => before);
    const phases = [...before.phases].map(
      ([member, phase]) => [member, phase === "running" ? (after.phases.get(member) ?? "leaving") : phase] as const,
    );
    this.groups.set(pool, { ...before, phases: new Map(phases) });
  }

  /** Asks Marathon again if agents are missing. Only then is it worth reading all tasks. */
  private async discountMissingAgents(): Promise<void> {
    const own = this.machines.filter((machine) => machine.hasAgent && (!this.mayRun(machine) || this.isMissing(machine)));
    // The masters also know the agents of other apps, and those that have left their Auto Scaling group.
    const others = this.masters
      .flatMap(({ report }) => ifAnswered(report) ?? [])
      .flatMap(({ agents, held, awaited = [] }) => [
        ...awaited,
        ...[...agents].flatMap(([name, state]) => (state === "inactive" && !held.has(name) ? name : [])),
      ]);
    const missing = [...new Set([...own.map(({ fqdn }) => fqdn), ...others])];
    if (missing.length > 0) {
      this.marathons = await Promise.all(
        this.marathons.map(async (answer) =>
          answer.from === undefined || answer.report instanceof NoAnswer
            ? answer
            : { ...answer, report: await readingOf(askMarathon(answer.from, answer.marathon, { missing, listsReleases: true })) },
        ),
      );
    }
  }

  /** A machine that commands cannot reach can still vote, so the other members' view counts too. */
  private statesOf(machines: readonly ClusterMachine[], service: string, kind: keyof typeof QUORUM_NAMES): Quorum["members"] {
    const reports = machines.flatMap((machine) => this.serviceOf(machine, service) ?? []);
    const stateOf = (machine: ClusterMachine) => {
      const seenBy = (some: typeof reports) =>
        MEMBER_STATES.find((state) => some.some(({ members }) => (members[machine.fqdn] ?? members[machine.address]) === state));
      // A master that is cut off still reports a recovered log, but it is not healthy, and the healthy masters get no answer from it.
      const isCutOff = kind === "mesos-master" && seenBy(reports.filter(({ problem }) => problem === null)) === "unknown";
      const state = seenBy(reports);
      return isCutOff && state === "follower" ? "unknown" : state;
    };
    return new Map(machines.map((machine) => [machine, this.isOff(machine) ? "down" : stateOf(machine)]));
  }

  private quorumsOf(nodes: Nodes): Quorum[] {
    const checks = new Map(
      [...nodes.machines].reverse().flatMap((machine) => machine.checks.map((check) => [check.service, check] as const)),
    );
    return [...checks.values()]
      .sort((a, b) => (a.service < b.service ? -1 : 1))
      .flatMap((check) => {
        if (check.kind !== "zookeeper" && check.kind !== "mesos-master") {
          return [];
        }
        const { service } = check;
        const machines = nodes.machines.filter((machine) => machine.checks.some((each) => each.service === service));
        const members = this.statesOf(machines, service, check.kind);
        const withState = (...states: MemberState[]) =>
          machines.filter((machine) => states.some((state) => state === members.get(machine)));
        const [leader] = withState("leader");
        const deployed = machines
          .flatMap((machine) => ifAnswered(this.reportOf(machine))?.checks ?? [])
          .flatMap((each) => (each.kind === check.kind ? each.quorum : []));
        return {
          name: QUORUM_NAMES[check.kind],
          service,
          nodes,
          needed: deployed.length > 0 ? Math.max(...deployed) : check.quorum,
          members,
          voting: withState("leader", "follower"),
          leader,
        };
      });
  }
}
