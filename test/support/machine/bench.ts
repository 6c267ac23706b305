import { ChildProcess } from "child_process";
import { once } from "events";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join, relative } from "path";
import { createInterface } from "readline";
import { text } from "stream/consumers";
import { Address4 } from "ip-address";
import { WORK } from "../../../embedded-aws/folders";
import { buildBase, PackageFormat } from "./base";
import { nftables } from "./firewall";
import { INTERNET, LINK_LOCAL } from "./internet";
import { Machine } from "./machine";
import { run, scriptPath, spawnTied } from "./process";
import { unbound } from "./resolver";
import { VendorRepository } from "./vendor";
import { Vpc, VpcMachine } from "./vpc";

export interface BenchOptions {
  /** @default "apt": Debian 12 */
  readonly format?: PackageFormat;
  /** Repository at http://packages.example.com/vendor. */
  readonly vendor?: VendorRepository;
  /** The cgroup version that machines see. Version 2 has no controllers if the host's are bound to version 1. @default 1 */
  readonly cgroupVersion?: 1 | 2;
  /** Size of the machines' root disks. @default - half of the memory */
  readonly rootSizeMiB?: number;
  /** A folder with files that extend or override the base image. */
  readonly image?: string;
  /** A folder with a file for each snapshot that volumes start with, named after its ID. */
  readonly snapshots?: string;
}

/**
 * Machines that boot on this host with the real cloud-init and systemd. A router simulates their VPC: it enforces security groups,
 * serves DNS records, and routes to a package repository. Everything disappears with this process.
 */
export class Bench {
  public static async start(vpc: Vpc, options: BenchOptions = {}): Promise<Bench> {
    const base = await buildBase(options.format);
    const job = mkdtempSync(join(tmpdir(), "bench-"));
    try {
      writeJob(job, vpc, base, options);
    } catch (error) {
      rmSync(job, { recursive: true, force: true });
      throw error;
    }
    const child = spawnTied([scriptPath("bench.sh"), job]);
    child.stdin?.end();
    // The bench exits with this process, even if no test stops it.
    child.unref();
    const errors = child.stderr ? text(child.stderr) : Promise.resolve("");
    if (child.stdout) {
      for await (const line of createInterface(child.stdout)) {
        return new Bench(job, child, line.trim(), vpc);
      }
    }
    throw new Error(`the bench does not start: ${await errors}`);
  }

  /** The machines that Terraform creates. */
  public readonly machines: readonly Machine[];

  /** One machine for each Auto Scaling group. `powerOn()` of the bench does not start them. */
  public readonly launched: readonly Machine[];

  private constructor(
    private readonly job: string,
    private readonly process: ChildProcess,
    private readonly router: string,
    private readonly vpc: Vpc,
  ) {
    const all = vpc.machines.map((machine) => {
      const { hostname } = machine;
      return new Machine(machine, join(job, "machines", hostname), (script, args, runOptions) =>
        run([...this.enter(), scriptPath(script), job, hostname, ...args], runOptions),
      );
    });
    this.machines = all.filter(({ launchedIn }) => launchedIn === undefined);
    this.launched = all.filter(({ launchedIn }) => launchedIn !== undefined);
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
    const process = `/proc/${this.router}`;
    return { router: `${process}/ns/net`, internet: `${process}/root/run/netns/internet` };
  }

  /** Paths that machines requested from the web server, in order. */
  public get requests(): string[] {
    return readFileSync(join(this.job, "web-server.log"), "utf8").match(/(?<="GET )\S+/g) ?? [];
  }

  /** Copies the only volume of a powered-off machine to a file. */
  public async copyVolume(hostname: string, file: string): Promise<void> {
    const [{ id }] = this.vpc.machines.flatMap((machine) => (machine.hostname === hostname ? machine.volumes : []));
    const copy = [scriptPath("copy-volume.sh"), `/run/bench/${diskId(id)}.device`, file];
    const { status, output } = await run([...this.enter(), ...copy], { timeoutSeconds: 300 });
    if (status !== 0) {
      throw new Error(`cannot copy the volume of ${hostname}: ${output}`);
    }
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
      if (existsSync(join(this.job, "log"))) {
        copyFileSync(join(this.job, "log"), join(folder, "router"));
      }
      const failure = error instanceof Error ? error : new Error(String(error));
      failure.message += `\nlogs of the machines: ${relative(process.cwd(), folder)}`;
      failure.stack = `${failure.message}\n${failure.stack ?? ""}`;
      throw failure;
    }
  }

  public async stop(): Promise<void> {
    this.process.ref();
    (globalThis as { countCpuOfMachines?: (seconds: number) => void }).countCpuOfMachines?.(this.cpuSeconds());
    if (this.process.exitCode === null && this.process.kill()) {
      await once(this.process, "exit");
    }
  }

  /** Nobody waits for the processes of machines, so only their control group knows their CPU time. It is 0 after `stop()`. */
  private cpuSeconds(): number {
    const read = (file: string) => (existsSync(file) ? readFileSync(file, "utf8") : "");
    const groups = read(join(this.job, "groups")).match(/.+/g) ?? [];
    return groups.reduce((sum, group) => sum + Number(read(join(group, "cpuacct.usage"))), 0) / 1e9;
  }

  private enter(): string[] {
    return ["nsenter", `--target=${this.router}`, "--mount", "--uts", "--ipc", "--net", "--pid"];
  }
}

function writeJob(
  job: string,
  vpc: Vpc,
  base: string,
  { vendor, cgroupVersion = 1, rootSizeMiB, image, snapshots }: BenchOptions,
): void {
  const block = new Address4(vpc.cidrBlock);
  const resolvers = [address(block, 2), LINK_LOCAL.resolver];
  const gateways = vpc.machines.map(({ subnet }) => address(new Address4(subnet), 1));
  const search = vpc.domainName === undefined ? "" : `search ${vpc.domainName}\n`;
  const write = (name: string, content: string) => writeFileSync(join(job, name), content);
  write("nftables", nftables(vpc));
  write("unbound", unbound(vpc, resolvers));
  write(
    "volumes",
    vpc.machines
      .flatMap(({ volumes }) => volumes.map(({ id, sizeMiB, snapshotId = "" }) => `${diskId(id)} ${sizeMiB} ${snapshotId}\n`))
      .join(""),
  );
  write(
    "settings",
    shellVariables({
      BASE: base,
      SNAPSHOTS: snapshots ?? "",
      VENDOR: vendor?.folder ?? "",
      ROUTER_ADDRESSES: [...new Set([...resolvers, LINK_LOCAL.metadata, ...gateways])].join(" "),
      INTERNET: INTERNET.cidrBlock,
      WEB_SERVER: INTERNET.webServer,
      AWS: INTERNET.aws,
      OPERATOR: INTERNET.operator,
      LOAD_BALANCER: INTERNET.loadBalancer,
    }),
  );
  vpc.machines.forEach((machine, index) => {
    mkdirSync(join(job, "machines", machine.hostname), { recursive: true });
    const settings = {
      IMAGE: image === undefined ? base : `${image}:${base}`,
      WIRE: `wire${index}`,
      ...wiring(machine, gateways[index]),
      VOLUMES: machine.volumes.map(({ id }) => diskId(id)).join(" "),
      CGROUP_VERSION: String(cgroupVersion),
      ROOT_SIZE: rootSizeMiB === undefined ? "" : `${rootSizeMiB}m`,
      RESOLV_CONF: `nameserver ${resolvers[0]}\n${search}`,
    };
    write(join("machines", machine.hostname, "settings"), shellVariables(settings));
  });
}

function wiring({ privateIp, subnet }: VpcMachine, gateway: string): Record<string, string> {
  return { ADDRESS: privateIp, PREFIX: subnet.split("/")[1], GATEWAY: gateway };
}

/** The address at an offset in a network. EC2 has its router at 1 and its resolver at 2. */
function address(block: Address4, offset: number): string {
  return Address4.fromBigInt(block.startAddress().bigInt() + BigInt(offset)).address;
}

function diskId(volume: string): string {
  return volume.replace("-", "");
}

function shellVariables(values: Record<string, string>): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}='${value}'\n`)
    .join("");
}
