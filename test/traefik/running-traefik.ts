import { ChildProcess, execFileSync, spawn } from "child_process";
import { once } from "events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "fs";
import { createServer, IncomingHttpHeaders, IncomingMessage, request, RequestListener, Server, ServerResponse } from "http";
import { createServer as createTlsServer, request as tlsRequest, RequestOptions } from "https";
import { AddressInfo } from "net";
import { tmpdir } from "os";
import { dirname, join } from "path";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { eventually } from "../support/eventually";
import { Certificate } from "../support/keys/certificate";
import { pythonPath } from "../support/programs/pythons";
import { realTraefikFor } from "../support/services/real-traefik";
import { filled } from "./traefik";

export interface Answer {
  readonly status: number;
  readonly body: string;
  readonly headers: IncomingHttpHeaders;
}

/** An application as Marathon has it, with the ports of its task. */
export interface RunningApplication {
  readonly id: string;
  readonly labels?: Record<string, string>;
  /** The tasks in `ports` and `stopped` pass these checks. */
  readonly healthChecks?: readonly object[];
  readonly ports?: readonly number[];
  /** Ports of a second task, which Marathon still lists. */
  readonly stopped?: readonly number[];
  /** Complete tasks, instead of `ports`. */
  readonly tasks?: readonly object[];
}

/** Real Traefik processes, a fake Marathon, and tasks, all on the loopback address. */
export class LoopbackCluster {
  public applications: RunningApplication[] = [];
  /** Everything that the processes have printed. */
  public log = "";
  public filterPort = 0;
  public hasLeader = true;
  /** How often Marathon has listed its applications. */
  public readings = 0;
  private filter?: ChildProcess;
  private readonly folder = mkdtempSync(join(tmpdir(), "traefik-"));
  private readonly servers: Server[] = [];
  private readonly processes: ChildProcess[] = [];
  private readonly streams: ServerResponse[] = [];

  /** Starts a task that answers with its name, and repeats the request in the header `x-request`. */
  public task(name: string): Promise<number> {
    return this.listen(({ url, headers }, response) => {
      response.setHeader("x-request", JSON.stringify({ url, ...headers })).end(name);
    });
  }

  /** Starts Marathon. With a login, it refuses other clients. */
  public marathon(login?: string, tls?: Certificate): Promise<number> {
    return this.listen(({ url = "", headers }, response) => {
      if (login !== undefined && headers.authorization !== `Basic ${Buffer.from(login).toString("base64")}`) {
        response.writeHead(401).end("{}");
      } else if (!this.hasLeader) {
        response.writeHead(503).end("{}");
      } else if (url.startsWith("/v2/events")) {
        response.writeHead(200, { "content-type": "text/event-stream" }).write("\n");
        this.streams.push(response);
      } else {
        this.readings++;
        const task = (ports: readonly number[], { healthChecks }: RunningApplication) => ({
          id: ports.join(),
          state: "TASK_RUNNING",
          host: "127.0.0.1",
          ports,
          healthCheckResults: healthChecks?.map(() => ({ alive: true })),
        });
        response.end(
          JSON.stringify({
            apps: this.applications.map(({ ports, stopped, ...app }) => ({
              tasks: [ports, stopped].flatMap((each) => (each ? task(each, app) : [])),
              ...app,
            })),
          }),
        );
      }
    }, tls);
  }

  /** Ends the event streams, as a change of the leader does. */
  public endStreams(): void {
    this.streams.splice(0).forEach((stream) => stream.end());
  }

  /** Tells the clients of Marathon that the applications have changed. */
  public announce(times = 1): void {
    const event = 'event: deployment_success\ndata: {"eventType":"deployment_success"}\n\n';
    this.streams.forEach((stream) => stream.write(event.repeat(times)));
  }

  /**
   * Writes the files of a machine below /etc/traefik to a folder, and starts its filter for tasks.
   *
   * @param texts replacements, such as the address of Marathon
   */
  public async install(
    files: Readonly<Record<string, string>>,
    texts: Readonly<Record<string, string>> = {},
    python?: string,
  ): Promise<void> {
    this.filterPort = await freePorts(1);
    const local = {
      'address = ":': 'address = "127.0.0.1:',
      ":18088": `:${this.filterPort}`,
      "/etc/traefik": this.path(""),
      "/run/traefik": this.path("/run-traefik"),
      "/var/lib/task-filter": this.path(""),
    };
    const replacements = Object.entries({ ...texts, ...local });
    for (const [path, content] of Object.entries(files).filter(([name]) => name.startsWith("/etc/traefik/"))) {
      const target = this.path(path.slice("/etc/traefik".length));
      mkdirSync(dirname(target), { recursive: true });
      writeFileSync(
        target,
        replacements.reduce((text, [from, to]) => text.replaceAll(from, to), content),
      );
    }
    await this.startFilter(python);
  }

  /** Starts or restarts the filter for tasks. */
  public async startFilter(python?: string): Promise<void> {
    if (this.filter?.kill("SIGKILL") === true) {
      await once(this.filter, "exit");
    }
    this.filter = this.run(pythonPath(python), [this.path("/task-filter.py"), this.path("/task-filter.json")]);
    await eventually(30, async () => expect((await get(this.filterPort, "localhost", "/ping")).body).toBe("pong"));
  }

  /** Installs the files of a role. */
  public installRole({ files = [], secretFiles = [] }: MachineFragment, python?: string): Promise<void> {
    const contents = [
      ...files.map(({ path, content }) => [path, content]),
      ...secretFiles.map((file) => [file.path, filled(file)]),
    ];
    return this.install(Object.fromEntries(contents), {}, python);
  }

  /** Runs the commands of a systemd unit. */
  public start(unit: string): ChildProcess {
    const text = unit.replaceAll("/etc/traefik", this.path("")).replaceAll("/run/traefik", this.path("/run-traefik"));
    for (const [, name] of text.matchAll(/^RuntimeDirectory=(.*)/gm)) {
      mkdirSync(this.path(`/run-${name}`), { recursive: true });
    }
    for (const [, command] of text.matchAll(/^ExecStartPre=(.*)/gm)) {
      const [program, ...words] = command.split(" ");
      execFileSync(program, words, { stdio: "pipe" });
    }
    const [, ...args] = /^ExecStart=(.*)/m.exec(text)?.[1].split(" ") ?? [];
    const env = Object.fromEntries([...text.matchAll(/^Environment=(\w+)=(.*)/gm)].map(([, name, value]) => [name, value]));
    return this.run(realTraefikFor(unit), args, env);
  }

  public async stop(): Promise<void> {
    const running = this.processes.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null);
    await Promise.all(running.map((child) => child.kill("SIGKILL") && once(child, "exit")));
    this.servers.forEach((server) => server.close().closeAllConnections());
    rmSync(this.folder, { recursive: true });
  }

  private run(program: string, args: readonly string[], env?: NodeJS.ProcessEnv): ChildProcess {
    const child = spawn(program, args, { env, cwd: this.folder });
    [child.stdout, child.stderr].forEach((stream) => stream.on("data", (data) => (this.log += String(data))));
    this.processes.push(child);
    return child;
  }

  public path(name: string): string {
    return `${this.folder}${name}`;
  }

  public async listen(listener: RequestListener, tls?: Certificate): Promise<number> {
    const server =
      tls === undefined ? createServer(listener) : createTlsServer({ cert: tls.certificate, key: tls.privateKey }, listener);
    this.servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    return (server.address() as AddressInfo).port;
  }
}

/**
 * Returns the first of several consecutive free ports, below the range that the system assigns. A socket with each port's name reserves it among all tests
 * until this process ends, because the program that will listen there starts only later.
 */
export async function freePorts(count: number): Promise<number> {
  const first = 20_000 + Math.floor(Math.random() * 9000);
  const ports = Array.from({ length: count }, (_, index) => first + index);
  const reservations = ports.map((port) => createServer().listen(`\0test-port-${port}`).unref());
  const servers = ports.map((port) => createServer().listen(port, "127.0.0.1"));
  const results = await Promise.allSettled([...reservations, ...servers].map((server) => once(server, "listening")));
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return results.every(({ status }) => status === "fulfilled") ? first : freePorts(count);
}

/** The name of the task that answers, or else the status. */
export async function answer(...args: Parameters<typeof get>): Promise<string | number> {
  const { status, body } = await get(...args);
  return status === 200 ? body : status;
}

/** Sends a request with exactly this path. With `ca`, it uses TLS. */
export async function get(port: number, host: string, path = "/", options: RequestOptions = {}): Promise<Answer> {
  const send = options.ca === undefined ? request : tlsRequest;
  const sent = send({ ...options, host: "127.0.0.1", port, path, agent: false, headers: { ...options.headers, host } }).end();
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  return { status: response.statusCode ?? 0, body: (await response.toArray()).join(""), headers: response.headers };
}
