import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join, relative } from "path";
import { Duration, MachineAccess } from "../../../lib";
import { EmbeddedAws } from "../../../scripts/embedded-aws/embedded-aws";
import { WORK } from "../../../scripts/embedded-aws/folders";
import { newKeyPair } from "../../support/keys/ssh-keys";
import { Ran } from "../../support/machine/process";
import { checkSoundness } from "../../support/machine/soundness";
import { acceptZooKeeperAt } from "../../support/machine/zookeeper-release";
import { appliedVpc } from "../../support/plan/planned-vpc";
import { Terraform } from "../../support/terraform/terraform";
import { printFigure } from "../machines/figures";
import { mirror } from "../machines/software/mirror";
import { Options } from "./options";
import { PackageServer } from "./package-server";
import { HOSTNAME, oneMachineStack, Settings, Surroundings, WORK_DIR } from "./stack";
import { VirtualMachine } from "./virtual-machine";

/** A cloud image installs Java and Docker under emulation. */
const SECONDS_TO_BOOT = 3600;

/** A stack that Terraform created in the emulated AWS. Its only instance runs in QEMU, and Terraform updates it over SSH. */
export class Deployment {
  private readonly folder = mkdtempSync(join(tmpdir(), "virtual-machine-"));
  private aws?: EmbeddedAws;
  private server?: PackageServer;
  private started?: VirtualMachine;
  private update?: (settings: Settings) => Promise<Ran>;

  public constructor(private readonly options: Options) {}

  public get machine(): VirtualMachine {
    if (this.started === undefined) {
      throw new Error("the machine has not started");
    }
    return this.started;
  }

  /** Creates the stack without access, and waits until its machine has booted. */
  public async boot(settings: Settings): Promise<void> {
    const { folder, options } = this;
    const begun = Date.now();
    this.server = await PackageServer.start(folder, options);
    acceptZooKeeperAt(this.server.uri);
    this.aws = await EmbeddedAws.start();
    const surroundings: Surroundings = { operatingSystem: options.operatingSystem, repository: mirror(this.server) };
    const terraform = new Terraform(folder, this.aws);
    terraform.write(oneMachineStack(settings, surroundings));
    await terraform.apply();

    const vpc = appliedVpc(await terraform.resources(), this.aws.machines(), { hasS3: false });
    const key = newKeyPair(folder);
    this.started = await VirtualMachine.start(folder, { ...options, vpc, key, serverPort: this.server.port });
    expect(await this.machine.booted(SECONDS_TO_BOOT)).toEqual([]);
    await checkSoundness(HOSTNAME, (script) => this.machine.try(script));
    printFigure(`the virtual machine booted after ${Math.round((Date.now() - begun) / 1000)} s`);

    // Terraform connects to the private address, which only the machine itself can reach. So it is its own bastion.
    const hostKey = await this.machine.run("cut -d ' ' -f 1,2 /etc/ssh/ssh_host_*_key.pub");
    const access = MachineAccess.ssh({
      strictHostKeyChecking: false,
      user: "root",
      privateKeyPath: key.privateKeyPath,
      hostKeys: { [HOSTNAME]: hostKey },
      bastion: { host: "127.0.0.1", port: this.machine.sshPort, hostKey },
      healthTimeout: Duration.minutes(10),
    });
    this.update = async (next) => {
      terraform.write(oneMachineStack(next, { ...surroundings, access }));
      const { status, output, errors } = await terraform.try("apply", "-auto-approve", "-refresh=false");
      return { status: status ?? 1, output: output + errors };
    };
  }

  /** Runs `terraform apply` with access to the machine. */
  public async tryApply(settings: Settings): Promise<Ran> {
    if (this.update === undefined) {
      throw new Error("the machine has not booted");
    }
    const begun = Date.now();
    const applied = await this.update(settings);
    printFigure(`an update of the virtual machine took ${Math.round((Date.now() - begun) / 1000)} s`);
    return applied;
  }

  /** Like `tryApply`, but the apply must succeed. */
  public async apply(settings: Settings): Promise<void> {
    const { status, output } = await this.tryApply(settings);
    expect(status === 0 ? "" : output.slice(-4000)).toBe("");
  }

  /** Runs the body of a test. If it fails, saves the machine's logs and adds their folder to the error. */
  public async keepingLogs(name: string, body: () => Promise<void>): Promise<void> {
    try {
      await body();
    } catch (error) {
      if (this.started === undefined) {
        throw error;
      }
      const logs = join(WORK, "virtual-machine", "logs", name.replace(/\W+/g, "-"));
      mkdirSync(logs, { recursive: true });
      copyFileSync(join(this.folder, "console"), join(logs, "console"));
      for (const [file, script] of Object.entries(LOGS)) {
        writeFileSync(join(logs, file), (await this.machine.try(script)).output);
      }
      throw new Error(`${(error as Error).stack}\nlogs of the machine: ${relative(process.cwd(), logs)}`, { cause: error });
    }
  }

  public async stop(): Promise<void> {
    await this.started?.stop();
    await this.aws?.stop();
    this.server?.stop();
    rmSync(this.folder, { recursive: true });
  }
}

const LOGS = {
  journal: "journalctl --no-pager",
  "cloud-init": "cat /var/log/cloud-init-output.log",
  tasks: "tail -v -n 50 /run/task-*.log",
  sandboxes: `find ${WORK_DIR}/slaves -name 'std???' -exec tail -v -n 50 {} +`,
};
