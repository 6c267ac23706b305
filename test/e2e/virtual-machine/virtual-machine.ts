import { ChildProcess } from "child_process";
import { once } from "events";
import { createWriteStream } from "fs";
import { AddressInfo, createServer } from "net";
import { join } from "path";
import { setTimeout } from "timers/promises";
import { Address4 } from "ip-address";
import { KeyPair } from "../../support/keys/ssh-keys";
import { Vpc } from "../../support/machine";
import { Ran, run, spawnTied } from "../../support/machine/process";
import { MIB_PER_GIB } from "../../support/plan/planned-vpc";
import { output } from "../../support/tools";
import { debianImage, Image } from "./debian-image";
import { Options } from "./options";
import { serialOf, writeSeed } from "./seed";

export interface VirtualMachineProps extends Options {
  /** Its first machine boots. */
  readonly vpc: Vpc;
  readonly key: KeyPair;
  /** The port of the package server on this computer. */
  readonly serverPort: number;
}

/** A machine in QEMU, with software emulation. It can connect only to the package server, and ends with this process. */
export class VirtualMachine {
  /** Starts the machine, with its disks and the file `console` in a folder. */
  public static async start(folder: string, props: VirtualMachineProps): Promise<VirtualMachine> {
    const { vpc, key, serverPort, cloudImage, mesosDeb } = props;
    const [{ privateIp, subnet, volumes }] = vpc.machines;
    const { file: image, kernel = [] }: Image = cloudImage ?? debianImage(mesosDeb);
    const { format } = JSON.parse(output("qemu-img", ["info", "--output=json", image])) as { format: string };
    const disk = (name: string, gibibytes: number, ...create: string[]) => {
      output("qemu-img", ["create", "-q", "-f", "qcow2", ...create, join(folder, name), `${gibibytes}G`]);
      return ["-drive", `if=none,id=${name},file=${name},cache=unsafe`, "-device", `virtio-blk,drive=${name},serial=${name}`];
    };
    // AWS reserves the first four addresses of a subnet, so the machine never has one of these.
    const first = new Address4(subnet).startAddress().bigInt();
    const [gateway, resolver, serverAddress] = [1n, 2n, 3n].map((offset) => Address4.fromBigInt(first + offset).address);
    const seed = writeSeed(folder, { ...props, serverAddress, publicKey: key.publicKey });
    const sshPort = await freePort();
    const network = [
      `user,model=virtio,restrict=on,ipv6=off,net=${subnet},host=${gateway},dns=${resolver},dhcpstart=${privateIp}`,
      `hostfwd=tcp:127.0.0.1:${sshPort}-${privateIp}:22`,
      `guestfwd=tcp:${serverAddress}:80-cmd:socat - TCP:127.0.0.1:${serverPort}`,
    ];
    const qemu = spawnTied([
      ...["env", `--chdir=${folder}`, "qemu-system-x86_64", "-accel", "tcg", "-m", "4G"],
      ...["-nodefaults", "-display", "none", "-serial", "stdio", "-device", "virtio-rng", "-nic", network.join(",")],
      ...kernel,
      ...disk("root", 20, "-b", image, "-F", format),
      ...volumes.flatMap(({ id, sizeMiB }) => disk(serialOf(id), sizeMiB / MIB_PER_GIB)),
      ...["-drive", `if=none,id=seed,file=${seed},format=raw,readonly=on`, "-device", "virtio-blk,drive=seed"],
    ]);
    const console = createWriteStream(join(folder, "console"));
    qemu.stdout?.pipe(console, { end: false });
    qemu.stderr?.pipe(console, { end: false });
    return new VirtualMachine(folder, qemu, sshPort, key);
  }

  private constructor(
    private readonly folder: string,
    private readonly qemu: ChildProcess,
    /** The port on this computer's loopback address that leads to the machine's SSH server. */
    public readonly sshPort: number,
    private readonly key: KeyPair,
  ) {}

  /** Waits until cloud-init has finished, and returns its errors. */
  public async booted(seconds: number): Promise<string[]> {
    for (const end = Date.now() + seconds * 1000; Date.now() < end && this.isRunning; await setTimeout(10_000)) {
      const { status, output: result } = await this.try("cat /run/cloud-init/result.json");
      if (status === 0) {
        return (JSON.parse(result) as { v1: { errors: string[] } }).v1.errors;
      }
    }
    throw new Error(this.isRunning ? `the machine has not booted after ${seconds} s` : "QEMU has exited");
  }

  /** Runs a script as root. All scripts share one connection, because a login is slow under emulation. */
  public try(script: string): Promise<Ran> {
    const options = [
      ...["BatchMode=yes", "IdentitiesOnly=yes", "LogLevel=ERROR", "ConnectTimeout=60"],
      ...["StrictHostKeyChecking=accept-new", `UserKnownHostsFile=${this.folder}/known_hosts`],
      ...["ControlMaster=auto", "ControlPersist=yes", `ControlPath=${this.folder}/ssh`],
    ].map((option) => `-o${option}`);
    const ssh = ["ssh", "-F", "none", ...options, "-i", this.key.privateKeyPath, "-p", `${this.sshPort}`, "root@127.0.0.1"];
    return run([...ssh, script], { timeoutSeconds: 600 });
  }

  /** The output of a script that must succeed. */
  public async run(script: string): Promise<string> {
    const { status, output: printed } = await this.try(`set -eo pipefail\n${script}`);
    if (status !== 0) {
      throw new Error(`${script}\nended with ${status}: ${printed.slice(-4000)}`);
    }
    return printed.trim();
  }

  public async stop(): Promise<void> {
    if (this.isRunning && this.qemu.kill()) {
      await once(this.qemu, "exit");
    }
  }

  private get isRunning(): boolean {
    return this.qemu.exitCode === null && this.qemu.signalCode === null;
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
