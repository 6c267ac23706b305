import { ChildProcess } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { createInterface } from "node:readline";
import { PassThrough, Readable } from "node:stream";
import { pythonProgram } from "../../core/program";
import { asRoot } from "../cluster/as-root";
import { ClusterMachine } from "../cluster/cluster-machine";
import { accessOf, reasonsIn, runProgram } from "../cluster/remote";
import { signalAll } from "../subprocess/process-tree";
import { superviseProcess } from "../subprocess/subprocess";
import { namedIfSlow } from "../terminal/progress";
import { managedSession, pythonWords, requireSessionPlugin, Session, sshSession } from "./session";

const RELAY = "cli.relay.relay";
const PING_SECONDS = 10;
/** The number of unanswered pings after which the connection counts as lost. */
const MAX_PINGS = 6;
const SECONDS_TO_CLOSE = 5;

/** The files with which the relay logs in to a service and verifies it. */
export interface Client {
  readonly login?: { readonly file: string; readonly variable?: string; readonly field?: string };
  /** Frameworks have a `trusted` certificate, and Mesos has an `authority`. */
  readonly tls?: { readonly authority?: string; readonly trusted?: string; readonly certificate?: string; readonly key?: string };
}

export interface HttpCall {
  readonly method: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** In base64. */
  readonly body?: string;
  /** Turns the response to GET_TASKS into the list of the tasks whose IDs match this expression. */
  readonly tasks?: string;
  /** The relay sends this request when the command ends or falls silent. `{id}` stands for that field of the response. */
  readonly undo?: { readonly method: string; readonly endpoints: readonly string[]; readonly path: string };
}

export type RelayRequest = (HttpCall & { readonly client: Client; readonly url: string }) | { readonly script: string };

export interface RelayResponse {
  readonly status: number;
  /** The names are in lower case. */
  readonly headers: ReadonlyArray<readonly [name: string, value: string]>;
  /** Destroying it cancels the request. */
  readonly body: Readable;
}

interface Message extends Partial<Omit<RelayResponse, "body">> {
  readonly id?: number;
  readonly ready?: true;
  readonly data?: string;
  readonly error?: string;
}

interface Exchange {
  readonly body: PassThrough;
  readonly resolve: (response: RelayResponse) => void;
  readonly reject: (error: Error) => void;
}

/**
 * The connection to `programs/cli/relay/relay.py` on a machine. All requests share one SSH connection, or one session of Systems Manager. Neither opens
 * a port on this computer, and the machine's logins stay on the machine.
 */
export class Relay {
  public static open(machine: ClusterMachine): Promise<Relay> {
    return namedIfSlow(machine.hostname, async () => {
      const { session, key } = await sessionWith(machine);
      return new Promise((resolve, reject) => {
        const relay: Relay = new Relay(machine, session, key, () => resolve(relay));
        void relay.ended.then(reject);
      });
    });
  }

  /** Set when the connection has ended. */
  public failure?: Error;

  private readonly ended: Promise<Error>;
  private readonly exchanges = new Map<number, Exchange>();
  private child?: ChildProcess;
  private lastId = 0;
  private pings = 0;
  private stderr = "";

  private constructor(
    public readonly machine: ClusterMachine,
    { program, args, env }: Session,
    key: string,
    private readonly onReady: () => void,
  ) {
    const timer = setInterval(() => (++this.pings > MAX_PINGS ? this.kill() : this.write({ ping: true })), PING_SECONDS * 1000);
    const onExit = () => this.hangUp();
    process.on("exit", onExit);
    // In its own process group, the session survives Ctrl-C, so the command can still clean up.
    this.ended = superviseProcess(program, args, { env, detached: true }, (child) => this.attach(child, key))
      .then(() => new Error(`${machine.hostname}: ${reasonsIn(this.stderr).join("; ") || "the connection ended"}`))
      .catch((error: Error) => error)
      .then((error) => {
        clearInterval(timer);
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
      this.exchanges.set(id, { body, resolve, reject });
      this.write({ ...request, id });
    });
  }

  public async close(): Promise<void> {
    this.hangUp();
    const timer = setTimeout(() => this.kill(), SECONDS_TO_CLOSE * 1000);
    await this.ended;
    clearTimeout(timer);
  }

  private attach(child: ChildProcess, key: string): void {
    this.child = child;
    child.stdin?.on("error", () => undefined).write(key);
    child.stderr?.on("data", (data) => (this.stderr = (this.stderr + data).slice(-4000)));
    createInterface({ input: child.stdout as Readable }).on("line", (line) => {
      // Login scripts and the plugin of Systems Manager print lines too.
      if (/^\{".*\}$/.test(line)) {
        this.receive(JSON.parse(line));
      }
    });
  }

  private receive({ id = 0, ready, status, headers = [], data, error }: Message): void {
    this.pings = 0;
    const exchange = this.exchanges.get(id);
    if (ready) {
      this.onReady();
    } else if (status !== undefined) {
      exchange?.resolve({ status, headers: headers.map(([name, value]) => [name.toLowerCase(), value]), body: exchange.body });
    } else if (data !== undefined) {
      exchange?.body.write(Buffer.from(data, "base64"));
    } else {
      this.finish(id, error === undefined ? undefined : new Error(error));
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

  private kill(): void {
    this.stderr += "\nit does not answer";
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
  const output = await runProgram(machine, call, { seconds: 60 });
  const port = /^port (\d+)\s*$/m.exec(output)?.[1];
  if (port === undefined) {
    throw new Error(`${machine.hostname}: its answer is incomplete`);
  }
  // Despite its name, this document connects standard input and output to any port of the machine.
  return { session: await managedSession(machine, { name: "AWS-StartSSHSession", parameters: { portNumber: [port] } }), key };
}
