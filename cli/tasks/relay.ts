import { ChildProcess, spawn } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { createInterface } from "node:readline";
import { PassThrough, Readable } from "node:stream";
import { pythonProgram } from "../../lib/bundler/program";
import { parseJson } from "../../lib/core/parse-json";
import { asRoot } from "../cluster/as-root";
import { ClusterMachine } from "../cluster/cluster-machine";
import { accessOf, reasonsIn, runProgram } from "../cluster/remote";
import { Failure } from "../failure";
import { signalAll } from "../subprocess/process-tree";
import { superviseProcess } from "../subprocess/subprocess";
import { namedIfSlow } from "../terminal/progress";
import { Client, Message, RelayRequest, RelayResponse, Undo } from "./relay-messages";
import { managedSession, pythonWords, requireSessionPlugin, Session, sshSession } from "./session";

const RELAY = "cli.relay.relay";
const PING_SECONDS = 10;
/** The number of unanswered pings after which the connection counts as lost. */
const MAX_PINGS = 6;
const SECONDS_TO_CLOSE = 5;

/** What the plugin of Systems Manager prints in every session, and pieces of messages, which can contain secrets. */
const NO_REASON = /^(Starting|Exiting) session with |^\{|\}$/;

/** A session has ended before its relay answered. */
export class NoSession extends Error {}

interface Exchange {
  readonly body: PassThrough;
  received: number;
  readonly resolve: (response: RelayResponse) => void;
  readonly reject: (error: Error) => void;
}

/**
 * The connection to `programs/cli/relay/relay.py` on a machine. All requests share one SSH connection, or one session of Systems Manager. Neither opens
 * a port on this computer, and the machine's credentials stay on the machine.
 */
export class Relay {
  public static open(machine: ClusterMachine): Promise<Relay> {
    const open = async (): Promise<Relay> => {
      const { session, key } = await sessionWith(machine);
      return new Promise((resolve, reject) => {
        const relay: Relay = new Relay(machine, session, key, () => resolve(relay));
        void relay.ended.then((error) => reject(error instanceof Failure ? error : new NoSession(error.message)));
      });
    };
    return namedIfSlow(machine.hostname, open, "a connection to");
  }

  /** Set when the connection has ended. */
  public failure?: Error;

  private readonly ended: Promise<Error>;
  private readonly exchanges = new Map<number, Exchange>();
  private child?: ChildProcess;
  private watchdog?: ChildProcess;
  private lastId = 0;
  private pings = 0;
  /** The last lines of the session's own program. */
  private notes = "";

  private constructor(
    public readonly machine: ClusterMachine,
    { program, args }: Session,
    key: string,
    private readonly onReady: () => void,
  ) {
    const timer = setInterval(() => (++this.pings > MAX_PINGS ? this.kill() : this.write({ ping: true })), PING_SECONDS * 1000);
    const onExit = () => this.hangUp();
    process.on("exit", onExit);
    // In its own process group, the session survives Ctrl-C, so the command can still clean up.
    this.ended = superviseProcess(program, args, { detached: true }, (child) => this.attach(child, key))
      .then(() => new Error(`${machine.hostname}: ${reasonsIn(this.notes).join("; ") || "the connection ended"}`))
      .catch((error: Error) => error)
      .then((error) => {
        clearInterval(timer);
        this.watchdog?.kill();
        process.off("exit", onExit);
        [...this.exchanges.keys()].forEach((id) => this.finish(id, error));
        return (this.failure = error);
      });
  }

  public send(request: RelayRequest): Promise<RelayResponse> {
    return new Promise((resolve, reject) => {
      if (this.failure !== undefined) {
        throw this.failure;
      }
      const id = ++this.lastId;
      const body = new PassThrough();
      body.on("error", () => undefined).on("close", () => this.exchanges.delete(id) && this.write({ cancel: id }));
      this.exchanges.set(id, { body, received: 0, resolve, reject });
      if ("undo" in request && request.undo !== undefined) {
        this.watchdog ??= this.hangUpIfKilled();
      }
      this.write({ ...request, id });
    });
  }

  /** Makes the relay responsible for a run that has already started. */
  public async hold(client: Client, undo: Undo): Promise<void> {
    (await this.send({ client, undo })).body.resume();
  }

  public async close(): Promise<void> {
    this.hangUp();
    const timer = setTimeout(() => this.kill(), SECONDS_TO_CLOSE * 1000);
    await this.ended;
    clearTimeout(timer);
  }

  private attach(child: ChildProcess, key: string): void {
    this.child = child;
    // A remaining child, such as the plugin of Systems Manager, would keep the pipes open.
    child.once("exit", () => this.killGroup());
    child.stdin?.on("error", () => undefined).write(key);
    child.stderr?.on("data", (data) => this.note(String(data)));
    createInterface({ input: child.stdout as Readable }).on("line", (line) => {
      const message = line.startsWith('{"') ? parseJson<Message>(line) : undefined;
      if (message !== undefined) {
        this.receive(message);
      } else if (!NO_REASON.test(line)) {
        // The plugin of Systems Manager prints its errors here.
        this.note(`${line}\n`);
      }
    });
  }

  private receive({ id = 0, ready, status, headers = [], data, end, error }: Message): void {
    this.pings = 0;
    const exchange = this.exchanges.get(id);
    if (ready) {
      // The lines of a login script explain no later failure.
      this.notes = "";
      this.onReady();
    } else if (exchange === undefined) {
      return;
    } else if (status !== undefined) {
      exchange.resolve({ status, headers: headers.map(([name, value]) => [name.toLowerCase(), value]), body: exchange.body });
    } else if (data !== undefined) {
      const part = Buffer.from(data, "base64");
      exchange.received += part.length;
      exchange.body.write(part);
    } else {
      this.finish(id, end === exchange.received ? undefined : new Error(error ?? "a part of the response was lost"));
    }
  }

  private finish(id: number, error?: Error): void {
    const exchange = this.exchanges.get(id);
    this.exchanges.delete(id);
    if (error === undefined) {
      exchange?.body.end();
    } else {
      exchange?.reject(error);
      exchange?.body.destroy(error);
    }
  }

  private write(message: object): void {
    this.child?.stdin?.write(`${JSON.stringify(message)}\n`);
  }

  /** An empty line ends the relay, even if the session does not pass on the end of its input. */
  private hangUp(): void {
    if (this.child?.stdin?.writable === true) {
      this.child.stdin.end("\n");
    }
  }

  /** A killed command cannot hang up, and its relay would take that for a lost connection. This process outlives the command. */
  private hangUpIfKilled(): ChildProcess | undefined {
    const input = this.child?.stdin;
    return input?.writable === true
      ? spawn("sh", ["-c", "read -r _; echo >&3"], { stdio: ["pipe", "ignore", "ignore", input], detached: true }).on(
          "error",
          () => undefined,
        )
      : undefined;
  }

  private note(text: string): void {
    this.notes = (this.notes + text).slice(-4000);
  }

  private kill(): void {
    this.note("\nit does not answer\n");
    this.killGroup();
  }

  private killGroup(): void {
    signalAll(this.child?.pid === undefined ? [] : [-this.child.pid], "SIGKILL");
  }
}

async function sessionWith(machine: ClusterMachine): Promise<{ session: Session; key: string }> {
  const { ssh } = accessOf(machine);
  if (ssh !== undefined) {
    return { session: await sshSession(machine, ssh, asRoot(pythonWords(machine, RELAY))), key: "" };
  }
  await requireSessionPlugin();
  const key = randomBytes(32).toString("hex");
  const call = { program: pythonProgram(RELAY), args: [createHash("sha256").update(key).digest("hex")], input: () => ({}) };
  const output = await runProgram(machine, call, { seconds: 60, awaits: "a connection to" });
  const port = /^port (\d+)\s*$/m.exec(output)?.[1];
  if (port === undefined) {
    throw new Error(`${machine.hostname}: its answer is incomplete`);
  }
  // Despite its name, this document connects standard input and output to any port of the machine.
  return { session: await managedSession(machine, { name: "AWS-StartSSHSession", parameters: { portNumber: [port] } }), key };
}
