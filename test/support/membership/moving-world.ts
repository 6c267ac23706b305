import childProcess from "child_process";
import { EventEmitter } from "events";
import { mkdirSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { deflateSync } from "zlib";
import { App as CdkApp, TerraformStack, Testing } from "cdktf";
import * as mesos from "../../../lib";
import { Attributes } from "../../../lib/cli/cluster/state";
import { Terraform } from "../../../lib/cli/cluster/terraform";
import { App } from "../../../lib/cli/commands/reconfigure/app";
import { moveCluster } from "../../../lib/cli/commands/reconfigure/move";
import { Survey } from "../../../lib/cli/commands/reconfigure/move/survey";
import { ClusterHealth } from "../../../lib/cli/health/cluster-health";
import { CHECK_KINDS, Voters } from "../../../lib/cli/move/voters";
import { manifestsOf } from "../../../lib/cli/stacks/manifests";
import { readStacks } from "../../../lib/cli/stacks/stacks";
import { pythonProgram } from "../../../lib/core/program";
import { Stages, STAGES_CONTEXT } from "../../../lib/core/stages";
import { MesosMasterHealth, ZooKeeperHealth } from "../../../lib/machine/health-check";
import { canSplit, Quorum } from "./quorums";

type Check = ZooKeeperHealth | MesosMasterHealth;

export interface Layout {
  /** The numbers of old and of new voters. */
  readonly sizes: readonly [number, number];
  /** Whether the masters have other machines than ZooKeeper. */
  readonly areApart?: boolean;
  readonly myIds?: number[];
  readonly clientPort?: number;
}

const hostsOf = (prefix: string, block: number, size: number) => ({
  operatingSystem: mesos.OperatingSystem.DEBIAN_12,
  domainName: "example.internal",
  access: mesos.MachineAccess.ssh({ hostCertificateAuthority: "ssh-ed25519 AAAA", healthTimeout: mesos.Duration.seconds(1) }),
  hosts: Array.from({ length: size }, (_, n) => ({ hostname: `${prefix}-${n + 1}`, address: `10.${block}.0.${n + 1}` })),
});

function programOf({ sizes, areApart, myIds, clientPort }: Layout, isMoved: boolean, stages?: Stages): string {
  const stack = new TerraformStack(new CdkApp({ context: { [STAGES_CONTEXT]: stages } }), "mesos");
  const groupsOf = (age: string, block: number, size: number) => [
    hostsOf(age, block, size),
    hostsOf(`${age}-agent`, block + 1, 2),
    ...(areApart ? [hostsOf(`${age}-master`, block + 2, size)] : []),
  ];
  const [from, to] = [groupsOf("old", 10, sizes[0]), groupsOf("new", 20, sizes[1])];
  const [nodes, agents, apart = nodes] = (isMoved ? to : from).map(
    (props) => new mesos.ExistingHosts(stack, props.hosts[0].hostname, props),
  );
  const own = { myIds: myIds ?? nodes.hostnames.map((_, index) => index + 11), clientPort };
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, ...(isMoved && own) });
  const masters = new mesos.MesosMasters(stack, "Masters", { nodes: apart, zooKeeper });
  new mesos.MesosAgentPool(stack, "Agents", { nodes: agents, masters });
  new mesos.MarathonService(stack, "Marathon", { masters });
  if (isMoved) {
    new mesos.ClusterMove(stack, "Move", { masters, from });
  }
  return Testing.synth(stack);
}

const PROGRAMS = ["api.drain", ...["daemons", "network", "progress", "survey", "workload"].map((name) => `cli.move.${name}`)];

const OLD_AGENTS = ["old-agent-1", "old-agent-2"];

const synthesized = new Map<string, string>();

/**
 * A cluster on existing hosts that moves to other hosts. The command is real, and so is the synthesis. Terraform and the machines' programs are
 * imitated, and each of their changes checks the quorums.
 */
export class MovingWorld {
  /** The settings of the voters that run, by host name and service. */
  public readonly running = new Map<string, Check>();
  public readonly state = new Map<string, Attributes>();
  /** The changes so far. */
  public readonly events: string[] = [];
  public printed = "";
  /** Whether the code has the move. */
  public isMoved = false;
  /** The command dies before or after the change with this index. */
  public failure?: { readonly at: number; readonly isAfter: boolean };
  public volumes: Record<string, string[]> = {};
  public blocked: string[] = [];
  public takesOver = true;
  /** The old agents that register with the new masters. */
  public registering = OLD_AGENTS;
  /** Runs when the command has read everything, and would ask the user. */
  public beforeStart?: () => Promise<unknown>;
  public readonly surveys = new Map<string, Survey>();

  private record: { serial?: number; newNodes?: unknown[] } = {};
  private readonly app: App;

  public constructor(
    private readonly folder: string,
    private readonly layout: Layout,
  ) {
    mkdirSync(join(folder, "mesos"), { recursive: true });
    writeFileSync(join(folder, "manifest.json"), JSON.stringify({ stacks: { mesos: { workingDirectory: "mesos" } } }));
    this.app = { options: { output: folder }, synthesize: async (stages?: Stages) => this.synthesize(stages) } as unknown as App;
    const machines = this.synthesize()
      .flatMap(manifestsOf)
      .flatMap(({ operations }) => operations.machines);
    const servers = Object.fromEntries(Array.from({ length: 9 }, (_, n) => [n + 1, `old-${n + 1}.example.internal:2888:3888`]));
    for (const { hostname, checks } of machines) {
      const versions = { zookeeper: "3.8.0", "mesos-master": "1.11.0", marathon: "1.11.24" };
      this.surveys.set(hostname, { checks, versions, servers, hasSecretConfig: false, secrets: {} });
      checks.forEach((check) => "quorum" in check && this.running.set(`${hostname} ${check.service}`, check));
    }
    this.deploy([]);
    this.imitate();
    this.imitateVoters();
    this.isMoved = true;
  }

  public async reconfigure(yes = true): Promise<boolean> {
    const goal = this.synthesize();
    return moveCluster(this.app, goal, goal, yes);
  }

  /** Each voter with its members and its quorum. */
  public get voters(): string[] {
    return [...this.running].map(([name, { members, quorum }]) => `${name}: ${quorum} of ${members.join(", ")}`).sort();
  }

  private synthesize(stages?: Stages) {
    const key = JSON.stringify([this.layout, this.isMoved, stages]);
    synthesized.set(key, synthesized.get(key) ?? programOf(this.layout, this.isMoved, stages));
    writeFileSync(join(this.folder, "mesos/cdk.tf.json"), String(synthesized.get(key)));
    return readStacks({ output: this.folder }, []);
  }

  private deploy(targets: readonly string[]): void {
    const [stack] = readStacks({ output: this.folder }, []);
    if (targets.length === 0) {
      this.state.clear();
      const machines = manifestsOf(stack).flatMap(({ operations }) => operations.machines);
      // A rolling update with different members would undo the work of the command.
      for (const { hostname, checks } of machines) {
        for (const check of checks.filter((each): each is Check => "quorum" in each)) {
          expect(this.running.get(`${hostname} ${check.service}`)).toMatchObject({
            members: check.members,
            quorum: check.quorum,
          });
        }
      }
    }
    for (const [type, blocks] of Object.entries(stack.json.resource ?? {})) {
      for (const [name, { input }] of Object.entries(blocks)) {
        if (targets.length === 0 || targets.includes(`-target=${type}.${name}`)) {
          this.state.set(`${type}.${name}`, { input: { value: input } });
        }
      }
    }
  }

  private change(event: string, action = () => {}): void {
    const fails = this.failure?.at === this.events.length ? this.failure : undefined;
    if (fails?.isAfter !== false) {
      this.events.push(event);
      action();
      this.checkQuorums();
    }
    if (fails !== undefined) {
      this.failure = undefined;
      throw new Error("interrupted");
    }
  }

  private namesOf(service: string): string[] {
    return [...this.running.keys()].filter((key) => key.endsWith(` ${service}`)).map((key) => key.split(" ")[0]);
  }

  /** Masters count every master that runs. */
  private quorumsOf(service: string): Quorum[] {
    const names = this.namesOf(service);
    return names.map((name) => {
      const { members, quorum } = this.running.get(`${name} ${service}`) as Check;
      const among = members.map((member) => member.split(" ")[0]);
      return service === "zookeeper" ? { among, size: Math.floor(among.length / 2) + 1 } : { among: names, size: quorum };
    });
  }

  private checkQuorums(): void {
    for (const service of ["zookeeper", "mesos-master"]) {
      const [quorums, names] = [this.quorumsOf(service), this.namesOf(service)];
      expect(quorums.filter((a) => quorums.some((b) => canSplit(a, b)))).toEqual([]);
      // ZooKeeper has a majority even while one member restarts.
      const spare = Number(service === "zookeeper");
      const lacking = quorums.filter(({ among, size }) => among.filter((name) => names.includes(name)).length - spare < size);
      expect([names.length > 0, lacking]).toEqual([true, []]);
    }
  }

  private answer(hostname: string, [program, action, ...services]: readonly string[], input: object): unknown {
    const { next, targets, agents } = input as { next?: { serial: number }; targets: unknown[]; agents: string };
    if (program === "progress" && next !== undefined) {
      if (next.serial !== Number(this.record.serial) + 1 && (next.serial !== 0 || this.record.newNodes?.length)) {
        throw new Error("a different run has changed the move");
      }
      this.change("record", () => (this.record = JSON.parse(JSON.stringify(next))));
    } else if (program === "drain") {
      this.change(`drain ${agents.split(".")[0]}`);
    } else if (program === "daemons") {
      this.change(`${action} ${hostname} ${services.join(" ")}`);
    }
    const hasStopped =
      this.events
        .filter((event) => event.endsWith(" marathon"))
        .at(-1)
        ?.startsWith("stop") === true;
    const agent = (name: string) => [`${name}.example.internal`, { volumes: this.volumes[name] ?? [], hasTasks: false }];
    return {
      survey: this.surveys.get(hostname),
      progress: this.record,
      network: { listening: [], problems: targets === undefined ? [] : this.blocked },
      workload: {
        agents: Object.fromEntries((hostname.startsWith("old") ? OLD_AGENTS : this.registering).map(agent)),
        onOneAgent: ["/single of marathon"],
        frameworks: [
          {
            id: "F-1",
            name: "marathon",
            host: this.layout.areApart ? "10.12.0.1" : "10.10.0.1",
            isConnected: this.takesOver || !hasStopped,
          },
        ],
      },
    }[program];
  }

  private imitateVoters(): void {
    const world = this; // eslint-disable-line @typescript-eslint/no-this-alias
    const serviceOf = ({ kind }: Voters) => CHECK_KINDS[kind];
    jest.spyOn(Voters.prototype, "states").mockImplementation(async function (this: Voters, stage, hostnames = stage.machines) {
      const names = world.namesOf(serviceOf(this));
      const stateOf = (name: string) => (names[0] === name ? "leader" : names.includes(name) ? "follower" : "down");
      return new Map(hostnames.map((name) => [name, { state: stateOf(name), isStopped: !names.includes(name), problem: null }]));
    });
    jest.spyOn(Voters.prototype, "stop").mockImplementation(async function (this: Voters, hostname) {
      const key = `${hostname} ${serviceOf(this)}`;
      world.change(`stop ${key}`, () => world.running.delete(key));
    });
    jest.spyOn(Voters.prototype, "update").mockImplementation(async function (this: Voters, hostname, stage) {
      const [key, check] = [`${hostname} ${serviceOf(this)}`, this.checkOf(hostname, stage) as Check];
      const settings = (each?: Check) => JSON.stringify(each?.kind === "zookeeper" ? [each.members, each.leaving] : each?.quorum);
      const set = () => world.running.set(key, check);
      void (settings(world.running.get(key)) === settings(check) ? set() : world.change(`update ${key}`, set));
    });
  }

  /** Imitates the process of `ssh`. */
  private ssh([, configuration]: readonly string[]): EventEmitter {
    const [, block, number] = /HostName "10\.(\d+)\.0\.(\d+)"/.exec(readFileSync(configuration, "utf8")) ?? [];
    const hostname = `${block[0] === "1" ? "old" : "new"}${["", "-agent", "-master"][Number(block[1])]}-${number}`;
    const [child, stdout, stderr] = [new EventEmitter(), new EventEmitter(), new EventEmitter()];
    const run = (script: string) => {
      const [, args = "", text, input = "{}"] = /\/dev\/fd\/3 (.*?) ?3<<.*\n([^]*)\nPROGRAM\n(.*)/.exec(script) ?? [];
      const program = PROGRAMS.find((name) => pythonProgram(name).trimEnd() === text)?.replace(/.*\./, "") ?? "";
      try {
        const report = this.answer(hostname, [program, ...args.split(" ")], JSON.parse(input));
        stdout.emit("data", Buffer.from(report ? `report ${deflateSync(JSON.stringify(report)).toString("base64")}` : ""));
        child.emit("close", 0);
      } catch (error) {
        stderr.emit("data", Buffer.from((error as Error).message.replace(/\s+/g, " ")));
        child.emit("close", 1);
      }
    };
    return Object.assign(child, {
      stdout,
      stderr,
      stdin: { on: () => ({ end: (script: string) => setImmediate(run, script) }) },
    });
  }

  private imitate(): void {
    const master = { fqdn: "", nodes: { access: { ssh: {} }, operatingSystem: "Debian 12" }, address: "10.20.0.1" };
    const checks = [{ kind: "mesos-master", url: "http://new-1:5050", names: [] }];
    const health = { mastersOf: () => ({ nodes: { machines: [master] } }), runs: () => true, checksOf: () => checks };
    jest.spyOn(childProcess, "spawn").mockImplementation((_, args) => this.ssh(args as string[]) as never);
    jest.spyOn(process.stdout, "write").mockImplementation((text) => Boolean((this.printed += text)));
    jest.spyOn(process.stderr, "write").mockReturnValue(true);
    jest.spyOn(ClusterHealth, "of").mockResolvedValue(health as never);
    jest.spyOn(Terraform.prototype, "state").mockImplementation(async () => new Map(this.state));
    jest.spyOn(Terraform.prototype, "preview").mockImplementation(async () => {
      const { beforeStart } = this;
      this.beforeStart = undefined;
      await beforeStart?.();
      return { changes: [], state: new Map() };
    });
    jest
      .spyOn(Terraform.prototype, "forget")
      .mockImplementation(async (addresses) => this.change("forget", () => addresses.forEach((each) => this.state.delete(each))));
    jest.spyOn(Terraform.prototype, "withPlan").mockImplementation((flags, action) => {
      const apply = async () =>
        this.change(flags.length > 2 ? "create" : flags.length > 0 ? "finish" : "deploy", () => this.deploy(flags));
      return action({ changes: [], state: this.state }, apply);
    });
  }
}
