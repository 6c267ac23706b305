import { App as CdkApp, TerraformStack, Testing } from "cdktf";
import { Cluster } from "../../../cli/cluster/cluster";
import { ClusterHealth } from "../../../cli/health/cluster-health";
import { NoAnswer } from "../../../cli/health/reading";
import { moveCluster } from "../../../cli/move";
import { OldHostReport } from "../../../cli/move/old-hosts";
import { Progress } from "../../../cli/move/progress";
import { CHECK_KINDS, Voters } from "../../../cli/move/voters";
import { OperationOptions } from "../../../cli/operation/options";
import { manifestsOf } from "../../../cli/stacks/manifests";
import * as mesos from "../../../lib";
import { Stages, STAGES_CONTEXT } from "../../../lib/contracts/voters/stages";
import { zooKeeperArchive } from "../../support/zookeeper/archive";
import { Check, FakePlan, VoterWorld } from "./voter-world";

export interface Layout {
  /** The numbers of old and of new voters. */
  readonly sizes: readonly [number, number];
  /** Whether the masters and ZooKeeper run on different machines. */
  readonly hasSeparateMasters?: boolean;
  readonly myIds?: number[];
  readonly clientPort?: number;
  /** The ZooKeeper version of the new members. */
  readonly zooKeeperVersion?: string;
}

const hostsOf = (prefix: string, block: number, size: number) => ({
  operatingSystem: mesos.OperatingSystem.DEBIAN_12,
  domainName: "example.internal",
  access: mesos.MachineAccess.ssh({ hostCertificateAuthority: "ssh-ed25519 AAAA", healthTimeout: mesos.Duration.seconds(1) }),
  hosts: Array.from({ length: size }, (_, n) => ({ hostname: `${prefix}-${n + 1}`, address: `10.${block}.0.${n + 1}` })),
});

function programOf(
  { sizes, hasSeparateMasters, myIds, clientPort, zooKeeperVersion: version }: Layout,
  isMoved: boolean,
  stages?: Stages,
): string {
  const stack = new TerraformStack(new CdkApp({ context: { [STAGES_CONTEXT]: stages } }), "mesos");
  const groupsOf = (age: string, block: number, size: number) => [
    hostsOf(age, block, size),
    hostsOf(`${age}-agent`, block + 1, 2),
    ...(hasSeparateMasters ? [hostsOf(`${age}-master`, block + 2, size)] : []),
  ];
  const [from, to] = [groupsOf("old", 10, sizes[0]), groupsOf("new", 20, sizes[1])];
  const [nodes, agents, masterNodes = nodes] = (isMoved ? to : from).map(
    (props) => new mesos.ExistingHosts(stack, props.hosts[0].hostname, props),
  );
  const packages = version === undefined ? undefined : zooKeeperArchive(version);
  const newMemberProps = { myIds: myIds ?? nodes.hostnames.map((_, index) => index + 11), clientPort, packages };
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, ...(isMoved && newMemberProps) });
  const masters = new mesos.MesosMasters(stack, "Masters", {
    nodes: masterNodes,
    zooKeeper,
    security: mesos.ClusterSecurity.open(),
  });
  new mesos.MesosAgentPool(stack, "Agents", { nodes: agents, masters });
  new mesos.MarathonService(stack, "Marathon", { masters });
  if (isMoved) {
    new mesos.ClusterMove(stack, "Move", { masters, from });
  }
  return Testing.synth(stack);
}

const OLD_AGENTS = ["old-agent-1", "old-agent-2"];

/** A cluster on existing hosts that moves to other hosts. */
export class MovingWorld extends VoterWorld {
  /** Whether the user's code has the `ClusterMove`. */
  public isMoved = false;
  /** The persistent volumes of old agents. */
  public volumes: Record<string, string[]> = {};
  /** The old agents with tasks. */
  public readonly agentsWithTasks = new Set<string>();
  /** How many of the four instances of /web are healthy. */
  public healthyInstances = 4;
  /** The problems that the probe of connections reports. */
  public networkProblems: string[] = [];
  /** Whether an old Marathon leads, as long as the old instances run. */
  public hasMarathonLeader = true;
  /** Whether a new Marathon connects to the masters after an old one has stopped. */
  public newMarathonTakesOver = true;
  /** The frameworks that the masters list beside the old Marathon. */
  public otherFrameworks: object[] = [];
  /** The number of readings of the cluster's health in which no master is healthy. */
  public readingsWithoutMasters = 0;
  /** The old agents that register with the new masters. */
  public registeringAgents = OLD_AGENTS;
  public readonly reports = new Map<string, Omit<OldHostReport, "stopped">>();
  /** The content of move.json. */
  public record: Partial<Progress> = {};

  /** The agents and frameworks that have stopped for good, by host name and service. */
  private readonly stopped = new Set<string>();

  public constructor(
    folder: string,
    private readonly layout: Layout,
  ) {
    super(folder);
    const machines = this.synthesize()
      .flatMap(manifestsOf)
      .flatMap(({ operations }) => operations.machines);
    const servers = Object.fromEntries(Array.from({ length: 9 }, (_, n) => [n + 1, `old-${n + 1}.example.internal:2888:3888`]));
    for (const { hostname, checks } of machines) {
      const versions = { zookeeper: "3.8.0", "mesos-master": "1.11.0", marathon: "1.11.24" };
      this.reports.set(hostname, { checks, versions, servers, hasSecretConfig: false, secrets: {} });
      checks.forEach((check) => "quorum" in check && this.running.set(`${hostname} ${check.service}`, check));
    }
    this.deploy([]);
    this.fakeVoters();
    jest.spyOn(ClusterHealth, "of").mockImplementation(async (cluster) => this.healthOf(cluster));
    this.isMoved = true;
  }

  public async reconfigure(options: OperationOptions = { yes: true }): Promise<boolean> {
    const goal = this.synthesize();
    return moveCluster(this.app, goal, goal, options);
  }

  protected get code(): unknown {
    return [this.layout, this.isMoved];
  }

  protected programOf(stages?: Stages): string {
    return programOf(this.layout, this.isMoved, stages);
  }

  protected plan(targets: readonly string[]): FakePlan {
    const event = ["deploy", "finish", "finish"][targets.length] ?? "create";
    return { changes: [], apply: () => this.change(event, () => this.deploy(targets)) };
  }

  protected awsOutput(): never {
    throw new Error("a move between existing hosts needs no AWS");
  }

  protected programReport(address: string, [program, action, ...services]: readonly string[], input: object): unknown {
    const [, block, , number] = address.split(".");
    const hostname = `${block[0] === "1" ? "old" : "new"}${["", "-agent", "-master"][Number(block[1])]}-${number}`;
    const { next, targets, agents } = input as { next?: Progress; targets?: unknown[]; agents: string };
    switch (program) {
      case "survey": {
        const stopped = [...this.stopped].flatMap((key) => (key.startsWith(`${hostname} `) ? key.split(" ")[1] : []));
        return { ...this.reports.get(hostname), stopped };
      }
      case "progress":
        return next === undefined ? this.record : this.writeRecord(next);
      case "network":
        return { listening: [], problems: targets === undefined ? [] : this.networkProblems };
      case "releases":
        return { releasing: this.releasing };
      case "workload":
        return this.workload(hostname, agents);
      case "drain":
        return this.change(`drain ${agents.split(".")[0]}`, () => this.agentsWithTasks.delete(agents.split(".")[0]));
      case "daemons":
        return this.changeDaemon(action, `${hostname} ${services.join(" ")}`);
      default:
        throw new Error(`the program ${program} has no fake`);
    }
  }

  private changeDaemon(action: string, key: string): void {
    this.change(`${action} ${key}`, () => (action === "stop" ? this.stopped.add(key) : this.stopped.delete(key)));
  }

  private writeRecord(next: Progress): Progress {
    if (next.serial !== Number(this.record.serial) + 1 && (next.serial !== 0 || this.record.newNodes?.length)) {
      throw new Error("a different run has changed the move");
    }
    this.change("record", () => (this.record = next));
    return next;
  }

  private workload(master: string, wanted: string | readonly string[]): object {
    const registered = (master.startsWith("old") ? OLD_AGENTS : this.registeringAgents).filter(
      (name) => wanted.includes(`${name}.example.internal`) && !this.stopped.has(`${name} mesos-agent`),
    );
    const agentOf = (name: string) => [
      `${name}.example.internal`,
      { volumes: this.volumes[name] ?? [], hasTasks: this.agentsWithTasks.has(name) },
    ];
    const hasStopped = [...this.stopped].some((key) => key.endsWith(" marathon"));
    const old = {
      host: this.layout.hasSeparateMasters ? "10.12.0.1" : "10.10.0.1",
      isConnected: !hasStopped && this.hasMarathonLeader,
    };
    const scheduler = hasStopped && this.newMarathonTakesOver ? { host: "10.20.0.1", isConnected: true } : old;
    return {
      agents: Object.fromEntries(registered.map(agentOf)),
      onOneAgent: ["/single of marathon"],
      frameworks: [{ id: "F-1", name: "marathon", ...scheduler }, ...this.otherFrameworks],
    };
  }

  /** The parts of a reading that drains need. */
  private healthOf(cluster: Cluster): ClusterHealth {
    const [nodes] = cluster.nodes.filter(({ services }) => services.some(({ kind }) => kind === "marathon"));
    const hasMasters = this.readingsWithoutMasters-- <= 0;
    const mesosReport = {
      agents: new Map(),
      held: new Set(),
      draining: new Set(),
      frameworks: [],
      disks: [],
      certificates: [],
      silent: 0,
    };
    const listed = [["/web", this.healthyInstances, 4, this.healthyInstances]];
    const marathonReport = { leader: "new-1", applications: 1, listed, unhealthy: [], unhealthyCount: 0 };
    return Object.assign(Reflect.construct(ClusterHealth, [cluster, {}]) as ClusterHealth, {
      masters: [{ nodes, report: hasMasters ? mesosReport : new NoAnswer(new Error("it is healthy on no machine")) }],
      marathons: [{ nodes, marathon: nodes.services.find(({ kind }) => kind === "marathon"), report: marathonReport }],
      runs: () => hasMasters,
    });
  }

  private deploy(targets: readonly string[]): void {
    const { stack } = this;
    if (targets.length === 0) {
      this.state.clear();
      const machines = manifestsOf(stack).flatMap(({ operations }) => operations.machines);
      // A rolling update with different members would undo the work of the command.
      for (const { hostname, checks } of machines) {
        for (const { service, members, quorum } of checks.filter((each): each is Check => "quorum" in each)) {
          expect(this.running.get(`${hostname} ${service}`)).toMatchObject({ members, quorum });
        }
      }
    }
    for (const [type, blocks] of Object.entries(stack.json.resource ?? {})) {
      for (const [name, { input }] of Object.entries(blocks)) {
        if (targets.length === 0 || targets.includes(`${type}.${name}`)) {
          this.state.set(`${type}.${name}`, { input: { value: input } });
        }
      }
    }
  }

  private fakeVoters(): void {
    const world = this; // eslint-disable-line @typescript-eslint/no-this-alias
    const serviceOf = ({ kind }: Voters) => CHECK_KINDS[kind];
    jest.spyOn(Voters.prototype, "states").mockImplementation(async function (this: Voters, stage, hostnames = stage.machines) {
      const service = serviceOf(this);
      const isStopped = (name: string) => !world.running.has(`${name} ${service}`);
      return new Map(
        hostnames.map((name) => [name, { state: world.stateOf(name, service), isStopped: isStopped(name), problem: null }]),
      );
    });
    jest.spyOn(Voters.prototype, "stop").mockImplementation(async function (this: Voters, hostname) {
      const key = `${hostname} ${serviceOf(this)}`;
      world.change(`stop ${key}`, () => world.running.delete(key));
    });
    jest.spyOn(Voters.prototype, "update").mockImplementation(async function (this: Voters, hostname, stage) {
      world.updateVoter(`${hostname} ${serviceOf(this)}`, this.checkOf(hostname, stage) as Check);
    });
  }

  private updateVoter(key: string, check: Check): void {
    const settingsOf = (each?: Check) => JSON.stringify(each?.kind === "zookeeper" ? [each.members, each.leaving] : each?.quorum);
    if (this.faults.get(key) === "down") {
      this.change(`start ${key}`, () => this.faults.delete(key));
    } else if (settingsOf(this.running.get(key)) !== settingsOf(check)) {
      this.change(`update ${key}`, () => this.running.set(key, check));
    }
    this.running.set(key, check);
  }
}
