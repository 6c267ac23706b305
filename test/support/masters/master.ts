import { ChildProcess, execFile, spawn } from "child_process";
import { once } from "events";
import { mkdirSync, readFileSync, writeFileSync } from "fs";
import { request } from "https";
import { dirname, join } from "path";
import { text } from "stream/consumers";
import { setTimeout } from "timers/promises";
import { program } from "../../../lib/bundler/program";
import { HealthCheck } from "../../../lib/machine/health-check";
import { MachineConfig } from "../../../lib/machine/merge";
import { settingsOf } from "../formats/unit-file";
import { Certificate } from "../keys/certificate";

export const MASTER_PORT = 25_050;
export const ZK_PASSWORD = "p@ss word";

/** The address of every machine in `machineConfigs()`. */
const SAMPLE_ADDRESS = "10.20.0.5";
const TLS = "/etc/mesos/tls/mesos-master";
const MACHINE_PATHS = /\/(etc|run|var\/lib|var\/log|usr\/local)\//g;

export interface MasterSetup {
  /** Has the unpacked package, and gets a subfolder for each master. */
  readonly folder: string;
  /** The first three numbers of the loopback addresses. */
  readonly network: string;
  /** Valid for all masters, and its own authority. */
  readonly certificate: Certificate;
}

/** A master on a loopback address, with the files of its machine. This class plays systemd, and follows the unit's drop-ins. */
export class Master {
  public readonly address: string;
  /** The names of drop-ins to ignore. */
  public without: readonly string[] = [];
  public aborts = 0;
  /** When the running process has recovered the registry as the leader, by `performance.now()`. */
  public leadsSince?: number;

  private daemon?: ChildProcess;
  private supervision?: Promise<void>;
  private isWanted = false;

  public constructor(
    private readonly setup: MasterSetup,
    private readonly machine: MachineConfig,
  ) {
    this.address = `${setup.network}.${machine.hostname.replace("host-", "")}`;

    const { certificate, privateKey } = setup.certificate;
    const url = machine.secretFiles.find(({ path }) => path === "/etc/mesos/zk")?.content ?? [];
    const files = [
      ...machine.files.map(({ path, content }) => [path, this.here(content)]),
      ["/etc/mesos/zk", this.here(url.map((part) => (typeof part === "string" ? part : ZK_PASSWORD)).join(""))],
      ["/run/start-mesos", this.here(program("installed/start-mesos.sh"))],
      [`${TLS}/key.pem`, privateKey],
      [`${TLS}/certificate.pem`, certificate],
      [`${TLS}/authority.pem`, certificate],
    ];
    for (const [path, content] of files) {
      const place = join(setup.folder, this.address, path);
      mkdirSync(dirname(place), { recursive: true });
      writeFileSync(place, content, { mode: 0o700 });
    }
  }

  /** The health checks that its machine would get. */
  public get health(): HealthCheck[] {
    return JSON.parse(this.here(JSON.stringify(this.machine.health))) as HealthCheck[];
  }

  public start(): void {
    this.isWanted = true;
    this.supervision = this.supervise();
  }

  /** Returns when the unit's last command has ended. */
  public async stop(signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    this.isWanted = false;
    this.daemon?.kill(signal);
    await this.supervision;
  }

  /** Sends a GET, or a PUT if there is a body. */
  public async ask(path: string, body?: unknown): Promise<{ status?: number; text: string }> {
    const { certificate: cert, privateKey: key } = this.setup.certificate;
    // A real master can leave a request unanswered that arrives during its start.
    const signal = AbortSignal.timeout(body === undefined ? 30_000 : 120_000);
    const options = { method: body === undefined ? "GET" : "PUT", ca: cert, cert, key, agent: false, signal };
    const sent = request(`https://${this.address}:${MASTER_PORT}${path}`, options).end(JSON.stringify(body));
    const [response] = await once(sent, "response");
    return { status: response.statusCode, text: await text(response) };
  }

  private async supervise(): Promise<void> {
    while (this.isWanted) {
      const status = await this.runDaemon();
      this.aborts += status === "ABRT" ? 1 : 0;

      const env = { ...this.environment(), EXIT_STATUS: status };
      for (const command of this.settings("ExecStopPost")) {
        await once(execFile("sh", ["-c", command.replace(/^-/, "").replaceAll("$$", "$")], { env }), "close");
      }

      if (this.isWanted) {
        await setTimeout(1000 * Number(this.settings("RestartSec")[0]));
      }
    }
  }

  /** Returns systemd's `$EXIT_STATUS`. */
  private async runDaemon(): Promise<string> {
    const { folder } = this.setup;
    this.daemon = spawn("bash", [this.here("/run/start-mesos"), join(folder, "usr"), "mesos-master"], {
      cwd: folder,
      env: { ...this.environment(), SIMULATED_LOST_FETCH: "1" },
      stdio: ["ignore", "ignore", "pipe"],
    });
    let log = "";
    this.daemon.stderr?.on("data", (data) => {
      log = log.slice(-100) + String(data);
      if (/Successfully recovered registrar|recovered the registry/.test(log)) {
        this.leadsSince ??= performance.now();
      }
    });

    const [code, signal] = await once(this.daemon, "close");
    this.leadsSince = undefined;
    return String(signal ?? code).replace("SIG", "");
  }

  private environment(): NodeJS.ProcessEnv {
    // The flag creates an optional file that is missing.
    const files = this.settings("EnvironmentFile").map((path) => readFileSync(path.replace(/^-/, ""), { flag: "a+" }));
    const lines = [...this.settings("Environment"), ...files].join("\n").split("\n").filter(Boolean);
    return { PATH: "/usr/bin:/bin", ...Object.fromEntries(lines.map((line) => line.split("="))) };
  }

  private settings(name: string): string[] {
    return this.machine.dropIns
      .filter((dropIn) => dropIn.unit === "mesos-master.service" && !this.without.includes(dropIn.name))
      .flatMap(({ content }) => settingsOf(this.here(content), "Service", name));
  }

  /** Moves the paths in a text into the master's folder, and the hosts to their loopback addresses. */
  private here(content: string): string {
    const { folder, network } = this.setup;
    return content
      .replace(MACHINE_PATHS, (path) => join(folder, this.address, path))
      .replace(/host-(\d)\.example\.internal/g, `${network}.$1`)
      .replaceAll(SAMPLE_ADDRESS, this.address);
  }
}
