import { ChildProcess, spawn } from "child_process";
import { randomBytes } from "crypto";
import { once } from "events";
import { existsSync, mkdirSync, readFileSync, rmSync } from "fs";
import { join, relative } from "path";
import { createInterface } from "readline";
import { text } from "stream/consumers";
import { emulatorArguments } from "../../../cli/commands/local/images";
import { WORK } from "../../../scripts/embedded-aws/folders";
import { output } from "../tools";
import { buildBase, PackageFormat } from "./base";
import { engine, sharedFolders } from "./container";
import { INTERNET } from "./internet";
import { Container, Machine } from "./machine";
import { run, scriptPath } from "./process";
import { deferFault } from "./soundness";
import { VendorRepository } from "./vendor";
import { EC2_DOMAIN, ec2Hostname, Vpc } from "./vpc";

/** Tests describe only subnets, so the machines of a subnet get this zone while they are cut off. */
const CUT_OFF = "cut-off";

const STATE = "/var/lib/emulator";

export interface BenchOptions {
  /** @default "apt": Debian 12 */
  readonly format?: PackageFormat;
  /** The root file system, such as that of `buildDebian13()`. @default - the one for `format` */
  readonly base?: string;
  /** Repository at http://packages.example.com/vendor. */
  readonly vendor?: VendorRepository;
  /** The cgroup version that machines see. Version 2 has no controllers if the host's are bound to version 1. @default - the host's */
  readonly cgroupVersion?: 1 | 2;
  /** Size of the machines' root disks. @default - half of the memory */
  readonly rootSizeMiB?: number;
  /** A folder with files that extend or override the base image. */
  readonly image?: string;
  /** A folder with a file for each snapshot that volumes start with, named after its ID. */
  readonly snapshots?: string;
}

/**
 * Machines that boot in the container of `mesos-constructs local`, with its router, resolver, and volumes. Here, a test describes the VPC instead
 * of the emulated AWS, and the internet has only the test's servers. Everything disappears with this process.
 */
export class Bench {
  public static async start(vpc: Vpc, options: BenchOptions = {}): Promise<Bench> {
    const [found, base] = [await engine(), options.base ?? (await buildBase(options.format))];
    const name = `bench-${randomBytes(6).toString("hex")}`;
    const snapshots = options.snapshots === undefined ? [] : [`--volume=${options.snapshots}:${STATE}/snapshots`];
    const settings = [
      "--rm",
      "--interactive",
      "--network=none",
      `--name=${name}`,
      `--tmpfs=${STATE}`,
      // Without systemd's slices, all containers together would get as much CPU time as one busy test.
      ...(existsSync("/run/systemd/system") ? [] : ["--cgroup-parent=/"]),
      ...snapshots,
      ...sharedFolders(),
    ];
    const server = [scriptPath("web-server.sh"), INTERNET.webServer, base, options.vendor?.folder ?? ""];
    const [program, ...args] = [...found.words, ...(await emulatorArguments(found, settings, server))];
    // The container ends with its input, so with this process, even if no test stops it.
    const child = spawn(program, args, { detached: true });
    child.stdin.write(`${JSON.stringify({ ...networkOf(vpc), machines: [] })}\n`);
    child.unref();
    const errors = text(child.stderr);
    if ((await createInterface(child.stdout)[Symbol.asyncIterator]().next()).done === true) {
      throw new Error(`the bench does not start: ${await errors}`);
    }
    const pid = await found.run("inspect", "--format={{.State.Pid}}", name);
    const image = [options.image, base].filter(Boolean).join(":");
    return new Bench(name, child, pid, found.words, vpc, { ...options, image });
  }

  private all: Machine[] = [];
  private vpcs: Vpc[] = [];
  /** The subnet of the zone that is cut off. */
  private cutOff?: string;
  private readonly container: Container;

  private constructor(
    /** The name of its container. */
    public readonly name: string,
    private readonly process: ChildProcess,
    private readonly pid: string,
    engineWords: readonly string[],
    vpc: Vpc,
    { image, rootSizeMiB, cgroupVersion }: BenchOptions,
  ) {
    // This is much faster than the engine, but leaves the process in the test's own cgroups.
    const enter = [`--target=${pid}`, "--mount", "--uts", "--ipc", "--net", "--pid", "env", "-i", "PATH=/usr/sbin:/usr/bin"];
    const rootSize = rootSizeMiB === undefined ? "50%" : `${rootSizeMiB}m`;
    const common = { image, rootSize, cgroupVersion, login: "admin" };
    const describe = (machine: Machine) => {
      const own = this.vpcs.find(({ machines }) => machines.some(({ privateIp }) => privateIp === machine.privateIp)) ?? vpc;
      const zone = this.cutOff !== undefined && this.subnetOf(machine) === this.cutOff ? { zone: CUT_OFF } : {};
      return { ...common, vpcBlock: own.cidrBlock, domainName: own.domainName, ...machine.description, ...zone };
    };
    this.container = {
      state: this.path(STATE),
      run: (words, options) => run(["nsenter", ...enter, ...words], options),
      runInCgroups: (words, options) => run([...engineWords, "exec", name, ...words], options),
      update: () => {
        const input = JSON.stringify({ ...networkOf(...this.vpcs), cutOff: [CUT_OFF], machines: this.all.map(describe) });
        output("nsenter", [...enter, "python3", "/emulator/machines/vpc.py"], { input });
      },
    };
    this.connect(vpc);
  }

  /** The machines that Terraform creates. */
  public get machines(): readonly Machine[] {
    return this.all.filter(({ launchedIn }) => launchedIn === undefined);
  }

  /** One machine for each Auto Scaling group. `powerOn()` of the bench does not start them. */
  public get launched(): readonly Machine[] {
    return this.all.filter(({ launchedIn }) => launchedIn !== undefined);
  }

  /** Adds a network with routes and names to and from the others, or updates the one with its block. Returns its new machines, which are off. */
  public connect(vpc: Vpc): Machine[] {
    const index = this.vpcs.findIndex(({ cidrBlock }) => cidrBlock === vpc.cidrBlock);
    this.vpcs[index < 0 ? this.vpcs.length : index] = vpc;
    const added = vpc.machines
      .filter(({ privateIp }) => !this.all.some((machine) => machine.privateIp === privateIp))
      .map((machine) => new Machine(machine, this.container));
    this.all.push(...added);
    this.container.update();
    return added;
  }

  /** Removes a network, and terminates its machines. */
  public async disconnect(cidrBlock: string): Promise<void> {
    const own = this.vpcs.filter((vpc) => vpc.cidrBlock === cidrBlock).flatMap(({ machines }) => machines);
    const gone = this.all.filter((machine) => own.some(({ privateIp }) => privateIp === machine.privateIp));
    await Promise.all(gone.map((machine) => machine.terminate()));
    this.all = this.all.filter((machine) => !gone.includes(machine));
    this.vpcs = this.vpcs.filter((vpc) => vpc.cidrBlock !== cidrBlock);
    this.container.update();
  }

  /** The machines in the zone of this one keep running, and reach only each other. Without a machine, all zones are connected again. */
  public cutOffZoneOf(machine?: Machine): void {
    this.cutOff = machine && this.subnetOf(machine);
    this.container.update();
  }

  private subnetOf({ privateIp }: Machine): string | undefined {
    return this.vpcs.flatMap(({ machines }) => machines).find((each) => each.privateIp === privateIp)?.subnet;
  }

  public machine(hostname: string): Machine {
    const found = this.machines.find((machine) => machine.hostname === hostname);
    if (found === undefined) {
      throw new Error(`no machine ${hostname}; there are ${this.machines.map((machine) => machine.hostname).join(", ")}`);
    }
    return found;
  }

  /** The paths of the network namespaces outside the machines, where tests can start servers. */
  public get namespaces(): { readonly router: string; readonly internet: string } {
    return { router: this.path("/run/netns/router"), internet: this.path("/run/netns/internet") };
  }

  /** Paths that machines requested from the web server, in order. */
  public get requests(): string[] {
    return readFileSync(this.path("/run/web-server.log"), "utf8").match(/(?<="GET )\S+/g) ?? [];
  }

  /** Powers on all machines at once. */
  public async powerOn(): Promise<void> {
    await Promise.all(this.machines.map((machine) => machine.powerOn()));
  }

  /** Runs the body of a test. If it fails, saves the logs of all machines and adds their folder to the error. */
  public async keepingLogs<T>(name: string, body: () => Promise<T>): Promise<T> {
    try {
      return await body();
    } catch (error) {
      const folder = join(WORK, "machine", "logs", name.replace(/\W+/g, "-"));
      rmSync(folder, { recursive: true, force: true });
      mkdirSync(folder, { recursive: true });
      // A failure to collect logs must not hide the original error.
      await Promise.allSettled(
        [...this.machines, ...this.launched].map((machine) => machine.keepLogs(join(folder, machine.hostname))),
      );
      const failure = error instanceof Error ? error : new Error(String(error));
      failure.message += `\nlogs of the machines: ${relative(process.cwd(), folder)}`;
      failure.stack = `${failure.message}\n${failure.stack ?? ""}`;
      throw failure;
    }
  }

  /** Ends all machines. It first checks those whose boot no test has waited for. */
  public async stop(): Promise<void> {
    await Promise.all(this.isRunning ? this.all.map((machine) => machine.checkUnobservedBoot().catch(deferFault)) : []);
    this.process.ref();
    (globalThis as { countCpuOfMachines?: (seconds: number) => void }).countCpuOfMachines?.(this.cpuSeconds());
    if (this.isRunning) {
      this.process.stdin?.end();
      await once(this.process, "exit");
    }
  }

  private get isRunning(): boolean {
    return this.process.exitCode === null && this.process.signalCode === null;
  }

  /** Nobody waits for the processes of machines, so only their control group knows their CPU time. It is 0 after `stop()`. */
  private cpuSeconds(): number {
    const read = (file: string) => (existsSync(this.path(file)) ? readFileSync(this.path(file), "utf8") : "");
    const [, microseconds = 0] = /^usage_usec (\d+)/.exec(read("/sys/fs/cgroup/cpu.stat")) ?? [];
    return Number(read("/sys/fs/cgroup/cpuacct/cpuacct.usage")) / 1e9 + Number(microseconds) / 1e6;
  }

  /** A file of the container. */
  private path(inside: string): string {
    return `/proc/${this.pid}/root${inside}`;
  }
}

/** `Vpc` of emulator/machines/model.py, without its machines. */
function networkOf(...vpcs: readonly Vpc[]): object {
  const all = <Item>(listOf: (vpc: Vpc) => readonly Item[]) => vpcs.flatMap(listOf);
  const [zones, records, rules] = [all((vpc) => vpc.zones), all((vpc) => vpc.records), all((vpc) => vpc.rules)];
  const machines = all((vpc) => vpc.machines);
  const ofEc2 = machines.map(({ privateIp }) => [`${ec2Hostname(privateIp)}.${EC2_DOMAIN}`, privateIp]);
  const others = [...Object.entries(INTERNET.names), ...ofEc2].map(([name, address]) => ({ name, type: "A", values: [address] }));
  const internet = [INTERNET.operator, INTERNET.webServer, INTERNET.aws, INTERNET.loadBalancer];
  return { zones, records: [...records, ...others], rules, internet };
}
