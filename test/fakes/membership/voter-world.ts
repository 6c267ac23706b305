import childProcess from "child_process";
import { EventEmitter } from "events";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "fs";
import os from "os";
import { join } from "path";
import timers from "timers/promises";
import { runInThisContext } from "vm";
import { deflateSync } from "zlib";
import { Plan } from "../../../cli/cluster/plan";
import { Attributes } from "../../../cli/cluster/state";
import { Terraform } from "../../../cli/cluster/terraform";
import { MemberState } from "../../../cli/health/reports";
import { OperationRecord } from "../../../cli/operation/record";
import { readStacks, Stack } from "../../../cli/stacks/stacks";
import { App } from "../../../cli/voters/app";
import { pythonProgram } from "../../../lib/bundler/program";
import { Stages } from "../../../lib/contracts/voters/stages";
import { MesosMasterHealth, ZooKeeperHealth } from "../../../lib/machine/health-check";
import { canSplit, Quorum } from "../../support/steps/quorums";

export type Check = ZooKeeperHealth | MesosMasterHealth;

/** A saved plan, and what its apply does. */
export interface FakePlan extends Pick<Plan, "changes"> {
  readonly apply: () => void;
}

/** The library runs outside of jest's sandbox, which has its own `Date`. */
const realGlobals: typeof globalThis = runInThisContext("globalThis");

/** The short name of each program, such as `drain`, by its source text. */
const PROGRAMS = new Map(
  [
    ...["api.drain", "cli.operation.record"],
    ...["machine", "mesos", "releases"].map((name) => `cli.status.${name}`),
    ...["daemons", "network", "progress", "survey", "workload"].map((name) => `cli.move.${name}`),
  ].map((name) => [pythonProgram(name).trimEnd(), name.replace(/.*\./, "")]),
);

const synthesisCache = new Map<string, string>();

/** Removes the machines' files and the steps' programs from a stack. The command reads it at each step, and needs neither. */
function withoutLongValues(text: string): string {
  const { locals, ...stack } = JSON.parse(text);
  const manifests = Object.entries<object>(locals).filter(([, local]) =>
    /^mesosConstructs(?!Machine)/.test(Object.keys(local)[0]),
  );
  const isLong = (key: string) => /^(provisioner|triggers|software|user_data.*|content.*)$/.test(key);
  return JSON.stringify({ ...stack, locals: Object.fromEntries(manifests) }, (key, value) => (isLong(key) ? {} : value));
}

/** A fake cluster whose voters `reconfigure` changes. The command and the synthesis are real. Terraform and SSH are fakes, and pauses take no time. */
export abstract class VoterWorld {
  /** The settings of the voters that have started, by host name and service. */
  public readonly running = new Map<string, Check>();
  /** The voters that have failed, whose probes time out, that have not caught up, or that reach no other voter, by host name and service. */
  public readonly faults = new Map<string, "down" | "unknown" | "waiting" | "cut off">();
  /** Terraform's state, by address. */
  public readonly state = new Map<string, Attributes>();
  /** The changes so far. */
  public readonly events: string[] = [];
  public stdout = "";
  /** The command fails before or after the change with this index. */
  public failure?: { readonly at: number; readonly isAfter: boolean };
  /** Runs before each change, and can make it fail. */
  public beforeChange: (event: string) => void = () => undefined;
  /** Runs after Terraform has saved a plan. */
  public afterPlan: (plan: FakePlan) => unknown = () => undefined;
  /** Runs when the command has read the cluster, just before it would ask for confirmation. */
  public beforeStart?: () => Promise<unknown>;
  /** The addresses that are connected to ZooKeeper. */
  public clients: string[] = [];
  /** The applications with an unfinished release. */
  public releasing: string[] = [];
  /** The znode with the lock. */
  public lock: { version: number; record: OperationRecord } = { version: -1, record: {} };
  /** Whether ZooKeeper refuses to serve the lock. */
  public isLockUnavailable: () => boolean = () => false;

  protected readonly app: App;

  protected constructor(private readonly folder: string) {
    mkdirSync(join(folder, "mesos"), { recursive: true });
    writeFileSync(join(folder, "manifest.json"), JSON.stringify({ stacks: { mesos: { workingDirectory: "mesos" } } }));
    this.app = { options: { output: folder }, synthesize: async (stages?: Stages) => this.synthesize(stages) } as unknown as App;
    this.fakeProcess();
    this.fakeTerraform();
  }

  /** Each voter with its members and its quorum. */
  public get voters(): string[] {
    return [...this.running].map(([name, { members, quorum }]) => `${name}: ${quorum} of ${members.join(", ")}`).sort();
  }

  /** The stack of the last synthesis. */
  public get stack(): Stack {
    return readStacks({ output: this.folder }, [])[0];
  }

  /** Lets the command fail just before the first change that matches. */
  public failBefore(pattern: RegExp): void {
    this.beforeChange = (event) => {
      if (pattern.test(event)) {
        this.beforeChange = () => undefined;
        throw new Error("interrupted");
      }
    };
  }

  /** Everything that the result of a synthesis depends on. */
  protected abstract get code(): unknown;

  protected abstract programOf(stages?: Stages): string;

  protected abstract plan(targets: readonly string[]): FakePlan;

  /** The report of a program on a machine. */
  protected abstract programReport(address: string, words: readonly string[], input: object): unknown;

  /** The output of the AWS CLI. */
  protected abstract awsOutput(args: readonly string[]): unknown;

  protected synthesize(stages?: Stages): Stack[] {
    const key = JSON.stringify([this.code, stages]);
    synthesisCache.set(key, synthesisCache.get(key) ?? withoutLongValues(this.programOf(stages)));
    writeFileSync(join(this.folder, "mesos/cdk.tf.json"), String(synthesisCache.get(key)));
    return readStacks({ output: this.folder }, []);
  }

  /** Applies and records a change, unless `failure` prevents it. Checks that the command has the lock, and that the quorums stay safe. */
  protected change(event: string, action = () => {}): void {
    this.beforeChange(event);
    expect({ event, isLocked: this.lock.record.holder !== undefined || this.isLockUnavailable() }).toEqual({
      event,
      isLocked: true,
    });
    const failure = this.failure?.at === this.events.length ? this.failure : undefined;
    if (failure?.isAfter !== false) {
      this.events.push(event);
      action();
      this.checkQuorums("zookeeper");
      this.checkQuorums("mesos-master");
    }
    if (failure !== undefined) {
      this.failure = undefined;
      throw new Error("interrupted");
    }
  }

  /** The first voter without a fault leads. */
  protected stateOf(hostname: string, service: string): MemberState {
    const names = this.namesOf(service);
    if (!names.includes(hostname)) {
      return "down";
    }
    const leader = names.find((name) => !this.faults.has(`${name} ${service}`));
    const fault = this.faults.get(`${hostname} ${service}`);
    if (fault !== undefined && fault !== "cut off") {
      return fault;
    }
    return hostname === leader ? "leader" : "follower";
  }

  private namesOf(service: string): string[] {
    return [...this.running.keys()].filter((key) => key.endsWith(` ${service}`)).map((key) => key.split(" ")[0]);
  }

  private checkQuorums(service: string): void {
    const names = this.namesOf(service);
    const quorums = names.map((name): Quorum => {
      const { members, quorum } = this.running.get(`${name} ${service}`) as Check;
      const among = members.map((member) => member.split(" ")[0]);
      // Masters count every master that runs.
      return service === "zookeeper" ? { among, size: Math.floor(among.length / 2) + 1 } : { among: names, size: quorum };
    });
    // ZooKeeper has a majority even while one member restarts.
    const spare = service === "zookeeper" ? 1 : 0;
    expect({
      hasVoters: names.length > 0,
      splitting: quorums.filter((a) => quorums.some((b) => canSplit(a, b))),
      lacking: quorums.filter(({ among, size }) => among.filter((name) => names.includes(name)).length - spare < size),
    }).toEqual({ hasVoters: true, splitting: [], lacking: [] });
  }

  private lockReport({ write }: { write?: { version: number; record?: OperationRecord } }): object {
    if (this.isLockUnavailable()) {
      return { problem: "no server serves" };
    }
    const isWritten = write?.version === this.lock.version;
    if (isWritten) {
      this.lock = { version: this.lock.version + 1, record: write.record ?? this.lock.record };
    }
    return { ...this.lock, age: 0, isWritten, claims: [] };
  }

  private runScript(address: string, script: string): string {
    if (script.includes("/proc/net/tcp")) {
      return this.clients
        .map((client) => Buffer.from(client.split(".").reverse().map(Number)).toString("hex").toUpperCase())
        .join("\n");
    }
    const [, args = "", text, json = "{}"] = /\/dev\/fd\/3 (.*?) ?3<<.*\n([^]*)\nPROGRAM\n(.*)/.exec(script) ?? [];
    const program = PROGRAMS.get(text) ?? "";
    const input = JSON.parse(json);
    const report =
      program === "record" ? this.lockReport(input) : this.programReport(address, [program, ...args.split(" ")], input);
    return report ? `report ${deflateSync(JSON.stringify(report)).toString("base64")}` : "";
  }

  private spawn(name: string, args: readonly string[]): EventEmitter {
    const [, address] = (name === "ssh" && /HostName "(.*)"/.exec(readFileSync(args[1], "utf8"))) || [];
    const [child, stdout, stderr] = [new EventEmitter(), new EventEmitter(), new EventEmitter()];
    const run = (script: string) => {
      try {
        stdout.emit("data", Buffer.from(name === "ssh" ? this.runScript(address, script) : JSON.stringify(this.awsOutput(args))));
        child.emit("close", 0);
      } catch (error) {
        stderr.emit("data", Buffer.from((error as Error).message.replace(/\s+/g, " ")));
        child.emit("close", 1);
      }
    };
    const stdin = { on: () => ({ end: (script: string) => setImmediate(run, script) }) };
    return Object.assign(child, { stdout, stderr, stdin });
  }

  private fakeProcess(): void {
    let now = Date.now();
    // Each program gets a private folder, and removing one from a disk can take milliseconds.
    jest.spyOn(os, "tmpdir").mockReturnValue(existsSync("/dev/shm") ? "/dev/shm" : this.folder);
    jest.spyOn(realGlobals.Date, "now").mockImplementation(() => now);
    jest.spyOn(timers, "setTimeout").mockImplementation(async (milliseconds = 0) => void (now += milliseconds));
    jest.spyOn(childProcess, "spawn").mockImplementation((name, args) => this.spawn(name, args as string[]) as never);
    jest.spyOn(process.stdout, "write").mockImplementation((text) => Boolean((this.stdout += text)));
    jest.spyOn(process.stderr, "write").mockReturnValue(true);
  }

  private fakeTerraform(): void {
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
    jest.spyOn(Terraform.prototype, "withPlan").mockImplementation(async (flags, action) => {
      const plan = this.plan(flags.map((flag) => flag.replace("-target=", "")));
      await this.afterPlan(plan);
      return action({ changes: plan.changes, state: new Map(this.state) }, async () => {
        // Otherwise, the update steps would wait for the command that has started them.
        expect(this.lock.record.holder?.allowsUpdates === true || this.isLockUnavailable()).toBe(true);
        plan.apply();
      });
    });
  }
}
