import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { setTimeout } from "timers/promises";
import { gzipSync } from "zlib";
import { FileTree } from "./file-tree";
import { Ran, RunOptions, scriptPath } from "./process";
import { ServiceState, serviceStates } from "./service-states";
import { checkSoundness, CLOUD_INIT_ENDED } from "./soundness";
import { Volume, VpcMachine } from "./vpc";

/** The results of cloud-init after a boot. */
export interface CloudInit {
  /** The failures in `v1.errors` of result.json. Empty after a successful boot. */
  readonly errors: readonly string[];
  /** /var/log/cloud-init.log */
  readonly log: string;
  /** /var/log/cloud-init-output.log */
  readonly output: string;
}

type Runner = (words: readonly string[], options: RunOptions) => Promise<Ran>;

/** The container of a bench. */
export interface Container {
  /** The path of the emulator's files on this host. */
  readonly state: string;
  readonly run: Runner;
  readonly runInCgroups: Runner;
  /** Applies the current descriptions of all machines. */
  update(): void;
}

const SCRIPTS = "/emulator/machines";

/** The boot timeout in seconds. It is far longer than a boot takes, even if several machines boot on a busy host. */
const WHOLE_BOOT = 800;

/** Lets systemd report the end of the boot. Polling would take CPU time from all booting machines. */
const BOOTED = "until systemctl is-system-running --wait 2> /dev/null | grep -qxE 'running|degraded'; do sleep 0.5; done";

/**
 * One machine of a bench, with a root disk, volumes, an address, and a power switch.
 *
 * The first wait for the boot of an instance also calls `checkSoundness()`, unless the test has called `expectBrokenBoot()`.
 */
export class Machine {
  public readonly hostname: string;
  public readonly privateIp: string;
  /** See `VpcMachine.launchedIn`. */
  public readonly launchedIn?: string;
  private incarnation = 1;
  /** The check of the current instance's first boot. */
  private firstCheck?: Promise<void>;

  public constructor(
    private current: VpcMachine,
    private readonly container: Container,
  ) {
    this.hostname = current.hostname;
    this.privateIp = current.privateIp;
    this.launchedIn = current.launchedIn;
  }

  /** Its own fields of `Machine` in emulator/machines/model.py. */
  public get description(): object {
    const { hostname: name, launchedIn: zone, userData } = this;
    const bytes = zone === undefined ? Buffer.from(userData) : gzipSync(userData);
    return { ...this.current, name, zone, instanceId: `i-${name}-${this.incarnation}`, userData: bytes.toString("base64") };
  }

  /** The user data that the current instance booted with. */
  public get userData(): string {
    return this.current.userData;
  }

  /** What the current instance has printed on its console. */
  public get console(): string {
    const file = join(this.container.state, "machines", this.hostname, "console");
    return existsSync(file) ? readFileSync(file, "utf8") : "";
  }

  public async powerOn(): Promise<void> {
    await this.must([`${SCRIPTS}/power-on.sh`, this.hostname], this.container.runInCgroups);
  }

  /** Kills every process at once. Peers are not notified that connections have closed. */
  public async cutPower(): Promise<void> {
    await this.must([`${SCRIPTS}/power-off.sh`, this.hostname]);
  }

  /** Reboots from inside the machine. Resolves when the next boot has begun. */
  public async reboot(): Promise<void> {
    const bootId = "cat /proc/sys/kernel/random/boot_id";
    const before = await this.run(bootId);
    await this.try("systemctl reboot", { timeoutSeconds: 60 });
    const end = Date.now() + WHOLE_BOOT * 1000;
    for (let now = before; now === before || now === "";) {
      if (Date.now() > end) {
        throw new Error(`${this.hostname} did not come back in ${WHOLE_BOOT} s`);
      }
      await setTimeout(500);
      // A command that enters a machine during its shutdown can hang forever.
      const { status, output } = await this.try(bootId, { timeoutSeconds: 10 });
      now = status === 0 ? output : "";
    }
  }

  /**
   * Replaces the instance as Terraform does. The root disk and instance ID are new, but the interface and volumes stay.
   *
   * @param newVolumes the new volumes, by the IDs of those that they replace
   */
  public async replace(
    userData = this.userData,
    newVolumes: Readonly<Record<string, Omit<Volume, "sizeMiB">>> = {},
  ): Promise<void> {
    await this.terminate();
    const volumes = this.current.volumes.map((old) => ({ sizeMiB: old.sizeMiB, ...(newVolumes[old.id] ?? old) }));
    this.incarnation++;
    this.change({ userData, volumes });
    await this.powerOn();
  }

  /** Cuts the power, and deletes the root disk. */
  public async terminate(): Promise<void> {
    await this.cutPower();
    await this.must([`${SCRIPTS}/discard.sh`, this.hostname]);
    this.firstCheck = undefined;
  }

  /** Keeps the current content of a volume, with which `replace()` can fill a new one. */
  public async snapshot(volumeId: string, snapshotId: string): Promise<void> {
    await this.must(["python3", `${SCRIPTS}/volumes.py`, volumeId, snapshotId]);
  }

  /** Attaches a new volume with the content of a snapshot of the first volume. */
  public attachSnapshot(id: string, snapshotId: string): void {
    const { volumes } = this.current;
    this.change({ volumes: [...volumes, { id, snapshotId, sizeMiB: volumes[0].sizeMiB }] });
  }

  /** Copies the first volume of a powered-off machine to a file. */
  public async copyVolume(file: string): Promise<void> {
    await this.snapshot(this.current.volumes[0].id, this.hostname);
    copyFileSync(join(this.container.state, "snapshots", this.hostname), file);
  }

  /** Doubles the size of the volume behind a device of the machine. */
  public enlargeVolume(device: string): void {
    const factor = ({ id }: Volume) => (device.endsWith(`_${id.replace("-", "")}`) ? 2 : 1);
    this.change({ volumes: this.current.volumes.map((each) => ({ ...each, sizeMiB: each.sizeMiB * factor(each) })) });
  }

  /** Runs a shell script on the machine as root. The exit status is 124 on a timeout. */
  public async try(script: string, { timeoutSeconds = 300 } = {}): Promise<Ran> {
    return this.container.run([`${SCRIPTS}/run.sh`, this.hostname, String(timeoutSeconds)], {
      input: script,
      timeoutSeconds: timeoutSeconds + 10,
    });
  }

  /** The output of a shell script that must succeed. */
  public async run(script: string, options = {}): Promise<string> {
    const { status, output } = await this.try(script, options);
    if (status !== 0) {
      throw new Error(`on ${this.hostname}, exit status ${status}: ${script}\n${output.slice(-4000)}`);
    }
    return output;
  }

  /** Waits until cloud-init has ended in this boot. */
  public async cloudInit(timeoutSeconds = WHOLE_BOOT): Promise<CloudInit> {
    await this.run("until [ -e /run/cloud-init/result.json ]; do sleep 0.3; done", { timeoutSeconds });
    await this.checkFirstBoot();
    const [result, log, output] = await Promise.all(
      ["/run/cloud-init/result.json", "/var/log/cloud-init.log", "/var/log/cloud-init-output.log"].map((path) =>
        this.run(`cat ${path}`),
      ),
    );
    const { errors } = (JSON.parse(result) as { v1: { errors: string[] } }).v1;
    return { errors, log, output };
  }

  /**
   * Waits until cloud-init's last stage has succeeded or failed. Works with a full disk, where cloud-init cannot write its
   * result.
   */
  public async cloudInitEnded(timeoutSeconds = WHOLE_BOOT): Promise<void> {
    await this.run(`${BOOTED}; until ${CLOUD_INIT_ENDED}; do sleep 0.3; done`, { timeoutSeconds });
    await this.checkFirstBoot();
  }

  /** Waits until systemd has booted and has nothing more to do. */
  public async settled(timeoutSeconds = WHOLE_BOOT): Promise<void> {
    await this.run(`${BOOTED}; until [ -z "$(systemctl list-jobs --no-legend)" ]; do sleep 0.3; done`, { timeoutSeconds });
    await this.checkFirstBoot();
  }

  /** Fails if a unit has failed, or if apt no longer works. */
  public checkSoundness(): Promise<void> {
    return checkSoundness(this.hostname, (script) => this.try(script));
  }

  /** Declares that the test breaks the first boot of the current instance on purpose. After `replace()`, call it again. */
  public expectBrokenBoot(): void {
    this.firstCheck = Promise.resolve();
  }

  /** Checks an instance that has booted, if the test has never waited for that. */
  public async checkUnobservedBoot(): Promise<void> {
    if (this.firstCheck === undefined && (await this.try(CLOUD_INIT_ENDED, { timeoutSeconds: 30 })).status === 0) {
      await this.checkFirstBoot();
    }
  }

  private checkFirstBoot(): Promise<void> {
    return (this.firstCheck ??= this.checkSoundness());
  }

  /** The states of the machine's services, keyed by name without the suffix. Services that it lacks are omitted. */
  public async services(): Promise<Record<string, ServiceState>> {
    const [files, units] = await Promise.all([
      this.run("systemctl list-unit-files --type=service --output=json"),
      this.run("systemctl list-units --all --type=service --output=json"),
    ]);
    return serviceStates(files, units);
  }

  /** The listening TCP ports, except for sshd's. */
  public async listeningPorts(): Promise<number[]> {
    const output = await this.run("ss -Hltn | awk '{print $4}' | sed 's/.*://' | sort -un");
    return output
      .trim()
      .split("\n")
      .filter(Boolean)
      .map(Number)
      .filter((port) => port !== 22);
  }

  /** Files below some folders, volumes included. */
  public async files(...paths: string[]): Promise<FileTree> {
    const folder = mkdtempSync(join(tmpdir(), "files-"));
    try {
      await this.must([
        scriptPath("collect.sh"),
        this.hostname,
        folder,
        "etc/passwd",
        "etc/group",
        ...paths.map((path) => path.slice(1)),
      ]);
      return FileTree.read(folder);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }

  /** Writes the console, the journal and /var/log into a folder. */
  public async keepLogs(folder: string): Promise<void> {
    mkdirSync(folder, { recursive: true });
    await this.container.run([scriptPath("collect.sh"), this.hostname, folder, "var/log", "var/lib/cloud/data"], {
      timeoutSeconds: 300,
    });
    writeFileSync(join(folder, "journal"), (await this.try("journalctl --no-pager --output=short-precise")).output);
    writeFileSync(join(folder, "console"), this.console);
  }

  private change(fields: Partial<VpcMachine>): void {
    this.current = { ...this.current, ...fields };
    this.container.update();
  }

  private async must(words: readonly string[], run = this.container.run): Promise<void> {
    const { status, output } = await run(words, { timeoutSeconds: 600 });
    if (status !== 0) {
      throw new Error(`${words.join(" ")} ended with ${status}: ${output}`);
    }
  }
}
