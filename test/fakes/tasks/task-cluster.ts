import { ChildProcessWithoutNullStreams, execFile, spawn } from "child_process";
import { once } from "events";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "fs";
import * as http from "http";
import * as https from "https";
import { AddressInfo } from "net";
import { dirname, join } from "path";
import { promisify } from "util";
import { TerraformStack } from "cdktf";
import type { MesosMasterHealth } from "../../../lib/machine/health-check";
import { eventually } from "../../support/eventually";
import { newCertificate } from "../../support/keys/certificate";
import { pythonPath } from "../../support/programs/pythons";
import { Ended } from "../../support/projects/project";
import { FakeCluster } from "../operations/fake-cluster";
import { DOMAIN, FakeServices, LOGINS, POOL_DOMAIN } from "./fake-services";

/** Runs a session's command on this computer. */
const RUN_HERE = String.raw`here() { exec sh -c "$(printf %s "$1" | sed "s|/usr/bin/python3|$MACHINE_PYTHON|")"; }`;

const SSH = String.raw`#!/bin/sh
${RUN_HERE}
address=$(sed -n 's/^HostName "\(.*\)"/\1/p' "$2")
echo "$$ ssh $address $3" >> "$HOME/sessions"
case " $UNREACHABLE " in *" $address "*) echo "ssh: connect to host $address port 22: Connection timed out" >&2; exit 255 ;; esac
echo "Welcome from a login script" >&2
[ $# -gt 4 ] && here "$5"
exec sh
`;

/** Connects standard input and output to a port on loopback, like the plugin of Systems Manager. */
const FORWARD = String.raw`
import json, os, select, socket, sys
link = socket.socket()
link.connect(("127.0.0.1", int(json.loads(sys.argv[1])["portNumber"][0])))
while True:
    for source in select.select([0, link.fileno()], [], [])[0]:
        data = os.read(source, 1024)
        if not data: sys.exit()
        os.write(1, data) if source else link.sendall(data)`;

const AWS = String.raw`#!/bin/sh
${RUN_HERE}
[ "$2" = start-session ] || exec "$HOME/other-aws" "$@"
echo "$$ aws $4 $6 $8" >> "$HOME/sessions"
printf '\nStarting session with SessionId: operator-1\n'
[ -z "$SESSION_ERROR" ] || exec printf '\n\n%s\n\nExiting session with sessionId: operator-1.\n\n' "$SESSION_ERROR"
[ $# -gt 6 ] || exec sh
shift 7
case $1 in
  AWS-StartSSHSession) exec "$MACHINE_PYTHON" -S -c '${FORWARD}' "$3" ;;
  AWS-StartInteractiveCommand) here "$("$MACHINE_PYTHON" -S -c 'import json, sys; print(json.loads(sys.argv[1])["command"][0])' "$3")" ;;
esac
`;

/** A command that still runs. */
export class RunningCommand {
  public stderr = "";
  public readonly ended: Promise<Ended>;
  private readonly parts: Buffer[] = [];

  public constructor(public readonly child: ChildProcessWithoutNullStreams) {
    child.stdout.on("data", (data) => this.parts.push(data));
    child.stderr.setEncoding("utf8").on("data", (data) => (this.stderr += data));
    this.ended = once(child, "close").then(([status]) => ({
      status: status ?? -1,
      stdout: this.stdout,
      stderr: this.stderr.replace(/^still waiting for .*\n/gm, ""),
    }));
  }

  /** The standard output so far. */
  public get bytes(): Buffer {
    return Buffer.concat(this.parts);
  }

  public get stdout(): string {
    return this.bytes.toString();
  }

  public async waitForOutput(text: string): Promise<void> {
    await eventually(60, async () => expect(this.stdout + this.stderr).toContain(text));
  }

  /** Sends a signal to the whole process group, as Ctrl-C does. */
  public signal(signal: NodeJS.Signals = "SIGINT"): Promise<Ended> {
    process.kill(-Number(this.child.pid), signal);
    return this.ended;
  }
}

/** A fake cluster whose sessions run the real programs of the machines on this computer, where all hosts lead to `services`. */
export class TaskCluster {
  public static async start(fill: (stack: TerraformStack) => void): Promise<TaskCluster> {
    const cluster = await FakeCluster.start();
    try {
      cluster.deploy(fill);
    } catch (error) {
      // Its servers would keep jest running.
      cluster.stop();
      throw error;
    }
    const tasks = new TaskCluster(cluster);
    await once(tasks.server.listen(0, "127.0.0.1"), "listening");
    tasks.reset();
    return tasks;
  }

  public services!: FakeServices;
  /** The scripts that Run Command has stored, and their output. */
  public storedTexts: string[] = [];
  public readonly folder: string;
  public readonly environment: Record<string, string>;

  private readonly server: http.Server;
  private readonly master: MesosMasterHealth;
  private commands: RunningCommand[] = [];

  private constructor(public readonly cluster: FakeCluster) {
    ({ folder: this.folder, environment: this.environment } = cluster.project);
    this.master = cluster.machine("node-1").checks.find(({ kind }) => kind === "mesos-master") as MesosMasterHealth;
    const handle: http.RequestListener = (request, response) => void this.services.handle(request, response);
    this.server = this.master.tls === undefined ? http.createServer(handle) : https.createServer(this.writeSecrets(), handle);
    ["", ".socket"].forEach((suffix) => renameSync(join(this.folder, `aws${suffix}`), join(this.folder, `other-aws${suffix}`)));
    this.install("aws", AWS);
    this.install("ssh", SSH);
    this.install("sudo", '#!/bin/sh\nshift\nexec "$@"\n');
    // Run Command polls with pauses.
    this.install("sleep", '#!/bin/sh\n[ -n "$INSTANCE" ] || exec /bin/sleep "$@"\n');
    cluster.runProgram = async (script) => {
      const local = script.replace("/usr/bin/python3", this.environment.MACHINE_PYTHON);
      const { stdout } = await promisify(execFile)("sh", ["-c", local], { env: this.environment });
      this.storedTexts.push(script, stdout);
      return stdout;
    };
  }

  /** The process ID and the description of each session so far. */
  public get sessions(): Array<{ pid: number; text: string }> {
    const path = join(this.folder, "sessions");
    const lines = existsSync(path) ? readFileSync(path, "utf8").trim().split("\n") : [];
    return lines.map((line) => ({ pid: parseInt(line), text: line.replace(/^\d+ /, "").trim() }));
  }

  public install(name: string, script: string): void {
    writeFileSync(join(this.folder, name), script, { mode: 0o755 });
  }

  /** Sets the clocks of the machines this far ahead. */
  public setClock(seconds: number): void {
    symlinkSync(String(seconds), join(this.folder, "next-clock"));
    renameSync(join(this.folder, "next-clock"), join(this.folder, "clock"));
  }

  public reset(python = "python3"): void {
    this.endProcesses();
    this.services = new FakeServices(join(this.folder, "sandboxes"), this.master.tls !== undefined);
    this.storedTexts = [];
    this.setClock(0);
    rmSync(join(this.folder, "sessions"), { force: true });
    this.install("session-manager-plugin", "#!/bin/sh\n");
    Object.assign(this.environment, {
      MACHINE_FILES: this.folder,
      MACHINE_PYTHON: pythonPath(python),
      PYTHONDONTWRITEBYTECODE: "1",
      PYTHONPATH: __dirname,
      SERVICES_PORT: String((this.server.address() as AddressInfo).port),
      SESSION_ERROR: "",
      UNREACHABLE: "",
      // For computer.js.
      QUICK_PINGS: "",
      TERMINALS: "",
    });
  }

  public start(...args: readonly string[]): RunningCommand {
    const options = { cwd: this.folder, env: this.environment, detached: true };
    const command = new RunningCommand(
      spawn(process.execPath, ["--require", join(__dirname, "computer.js"), this.cluster.project.program, ...args], options),
    );
    this.commands.push(command);
    return command;
  }

  public run(...args: readonly string[]): Promise<Ended> {
    return this.start(...args).ended;
  }

  public stop(): void {
    this.endProcesses();
    this.server.close().closeAllConnections();
    this.cluster.stop();
  }

  private endProcesses(): void {
    this.commands.splice(0).forEach(({ child }) => child.kill() && child.kill("SIGCONT"));
    this.services?.stop();
  }

  /** Writes the files of a hardened cluster's machines. Returns the server's certificate. */
  private writeSecrets(): https.ServerOptions {
    const { certificate: cert, privateKey: key } = newCertificate([`*.${DOMAIN}`, `*.${POOL_DOMAIN}`]);
    const write = (path: string | undefined, content: string) => {
      if (path !== undefined) {
        mkdirSync(dirname(this.folder + path), { recursive: true });
        writeFileSync(this.folder + path, content);
      }
    };
    const credential = (login: string) => ({ principal: login.split(":")[0], secret: login.split(":")[1] });
    const { tls, credential: operator } = this.master;
    [tls?.authority, tls?.certificate].forEach((path) => write(path, cert));
    write(tls?.key, key);
    this.cluster.machines
      .flatMap(({ checks }) => checks)
      .forEach((check) => check.kind === "http" && write(check.tls?.authority, cert));
    write(operator, JSON.stringify({ ...credential(LOGINS.master), agents: credential(LOGINS.agent) }));
    for (const service of this.cluster.machines.flatMap(({ manifest }) => manifest.operations.services)) {
      const { certificate, credentials } = ("client" in service ? service.client : {}) as {
        certificate?: string;
        credentials?: Record<string, string>;
      };
      write(certificate, cert);
      write(credentials?.file, `${credentials?.variable}=${JSON.stringify(LOGINS.marathon)}\n`);
    }
    return { cert, key };
  }
}
