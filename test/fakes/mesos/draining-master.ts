import { once } from "events";
import { createServer, IncomingMessage, Server, ServerResponse } from "http";
import { AddressInfo } from "net";
import { text } from "stream/consumers";
import { decode, decodeCall } from "./decode";
import { Refusal } from "./fake-agent";

/** An agent as the master reports it. */
export interface ListedAgent {
  id: string;
  hostname: string;
  active: boolean;
  port: number;
  /** The address in its PID. */
  address?: string;
  domain?: object;
  attributes: Record<string, unknown>;
  used_resources: Record<string, unknown>;
  used_resources_full?: object[];
  reserved_resources_full?: Record<string, object[]>;
  drain_info?: { state: string; config?: object };
  deactivated?: boolean;
}

/** The `drain_info` of an agent that an update or a guarded step drains. Its grace period distinguishes it from an operator's drain. */
export const temporaryDrain = (state: string) => ({ state, config: { max_grace_period: { nanoseconds: 600_000_704_371 } } });

/** The fields of an agent with a persistent volume of Marathon. `name` is the application's ID with underscores. */
export function withVolume(name: string, isUsed = true): Partial<ListedAgent> {
  const volume = { name: "disk", disk: { persistence: { id: `${name}#data#00000001-b2f1-11ee-9d6a-0242ac110002` } } };
  return { reserved_resources_full: { marathon: [volume] }, used_resources_full: isUsed ? [volume] : [] };
}

/** What an agent reports about itself. */
interface SelfReport {
  flags: Record<string, string>;
  id?: string;
  /** The frameworks that have executors on it. */
  frameworks?: object[];
  /** The resources of its executors, which it shows whatever its ACLs hide. */
  allocated?: object;
  /** An HTTP status to return instead of 200. */
  refusal?: number;
}

interface Window {
  machine_ids: Array<{ hostname: string }>;
  unavailability: { start: { nanoseconds: number } };
}

/** A call of the v1 API that names an agent. */
interface AgentCall {
  agent_id: { value: string };
  max_grace_period?: { seconds?: number; nanos?: number };
}

type Answer = [number, string, Record<string, string>?];

/** A fake master and its agents, for tests of draining. Each agent has its own address. Tasks end on request, or never. */
export class DrainingMaster {
  public static async start(agents: Record<string, Partial<ListedAgent> & { selfReport?: SelfReport }>): Promise<DrainingMaster> {
    const master = new DrainingMaster();
    await master.listen("127.0.0.1", (request) => master.answer(request));
    for (const [hostname, { selfReport, ...listed }] of Object.entries(agents)) {
      const agent = {
        id: `id of ${hostname}`,
        hostname,
        active: true,
        port: 5051,
        attributes: {},
        used_resources: {},
        ...listed,
      };
      master.agents.push(agent);
      if (selfReport !== undefined) {
        const port = await master.listen(hostname, async ({ url }) => [
          selfReport.refusal ?? 200,
          JSON.stringify(
            {
              "/state": {
                id: selfReport.id ?? agent.id,
                frameworks: selfReport.frameworks,
                unreserved_resources_allocated: selfReport.allocated ?? { cpus: 0, mem: 0 },
              },
              "/flags": { flags: selfReport.flags },
              "/metrics/snapshot": master.metrics(agent),
            }[url ?? ""],
          ),
        ]);
        master.ports.set(hostname, port);
      }
    }
    return master;
  }

  public readonly agents: ListedAgent[] = [];
  /** The bodies of the requests that changed something. */
  public readonly calls: string[] = [];
  /** The number of requests for the list of agents. */
  public agentListRequests = 0;
  public schedule = '{"windows":[]}';
  /** How many agents must be asked to drain before any of their tasks end. */
  public drainsBeforeTasksEnd = 1;
  /**
   * The state of the framework that owns all tasks. Only a running framework acknowledges that a task ended. Masters forget the tasks of
   * a removed framework.
   */
  public framework: "running" | "stopped" | "removed" = "running";
  /** Whether the master still counts resources after the tasks have ended: those of an idle executor, or because an update is late. */
  public keepsResources = false;
  /** Whether the ACLs deny `DEACTIVATE_AGENT`. */
  public deniesDeactivation = false;
  /** How many schedule changes the master accepts and then loses. */
  public lostScheduleChanges = 0;
  /** How many polls it takes until the agents have registered again after a change of leader. */
  public pollsUntilRegistered = 0;

  /** How many requests it takes until the leader has recovered its registry. Until then, it lists no agents. */
  public requestsUntilRecovered = 0;

  /** Called before each request for the list of agents. */
  public beforeAgentList: () => void | Promise<void> = () => undefined;

  /** Returns the response of /frameworks. `leaving` has the host names of the agents that were asked to end their tasks. */
  public listFrameworks: (leaving: ReadonlySet<string>) => object | undefined = () => ({
    frameworks: [
      {
        id: "framework-1",
        name: "batch",
        active: true,
        tasks: this.agents.map(({ id }) => ({ id: `task on ${id}`, name: "task", slave_id: id, state: "TASK_RUNNING" })),
      },
    ],
  });

  private readonly servers: Server[] = [];
  /** The host names of the agents that were asked to end their tasks. */
  private readonly leaving = new Set<string>();
  /** Agents whose tasks have ended. */
  private readonly agentsWithoutTasks = new Set<string>();
  private readonly disconnected = new Set<ListedAgent>();
  private readonly ports = new Map<string, number>();

  private constructor() {}

  public get port(): number {
    return (this.servers[0].address() as AddressInfo).port;
  }

  public get windows(): Window[] {
    return (JSON.parse(this.schedule) as { windows: Window[] }).windows;
  }

  /** The agent keeps its tasks, and learns of a drain only when it returns. */
  public disconnect(agent: ListedAgent): void {
    this.disconnected.add(agent);
    agent.active = false;
  }

  public reconnect(agent: ListedAgent): void {
    this.disconnected.delete(agent);
    agent.active = agent.deactivated !== true;
    this.requestEndOfTasks();
  }

  public async stop(): Promise<void> {
    for (const server of this.servers) {
      server.close();
      server.closeAllConnections();
      await once(server, "close");
    }
  }

  private async listen(host: string, answer: (request: IncomingMessage) => Promise<Answer>): Promise<number> {
    const server = createServer((request: IncomingMessage, response: ServerResponse) => {
      void answer(request)
        .catch((error): Answer => [error instanceof Refusal ? error.status : 500, String(error)])
        .then(([status, body, headers = {}]) => response.writeHead(status, headers).end(body));
    });
    server.listen(0, host);
    await once(server, "listening");
    this.servers.push(server);
    return (server.address() as AddressInfo).port;
  }

  private async answer(request: IncomingMessage): Promise<Answer> {
    const route = `${request.method} ${request.url}`;
    const body = await text(request);
    const call = route === "POST /api/v1" ? (decodeCall(body) as Record<string, AgentCall>) : {};
    const type = String(call.type ?? route);
    const argument: AgentCall | undefined = call[type.toLowerCase()];
    const agent = this.agents.find(({ id }) => id === argument?.agent_id.value) as ListedAgent;
    const { seconds = 0, nanos = 0 } = argument?.max_grace_period ?? {};
    const isRecovered = --this.requestsUntilRecovered < 0;
    switch (type) {
      case "GET /redirect":
        return [307, "", { Location: `//127.0.0.1:${this.port}` }];
      case "GET_HEALTH":
        return isRecovered ? [200, '{"healthy":true}'] : [503, "Master has not finished recovery"];
      case "GET /slaves":
        return [200, JSON.stringify(isRecovered ? await this.slaves() : { slaves: [] })];
      case "GET /state-summary":
        return [200, JSON.stringify({ frameworks: this.frameworks() })];
      case "GET /frameworks": {
        const listed = this.listFrameworks(this.leaving);
        return listed === undefined ? [503, "No leader elected"] : [200, JSON.stringify(listed)];
      }
      case "GET /maintenance/schedule":
        return [200, this.schedule];
      case "POST /maintenance/schedule":
        decode("Schedule", body);
        if (--this.lostScheduleChanges < 0) {
          this.schedule = body;
          this.requestEndOfTasks(...this.windows.flatMap(({ machine_ids: ids }) => ids.map(({ hostname }) => hostname)));
        }
        break;
      case "DRAIN_AGENT":
        if (this.windows.some(({ machine_ids: ids }) => ids.some(({ hostname }) => hostname === agent.hostname))) {
          return [400, `Agent ${agent.id} is part of a maintenance schedule under Machine ${agent.hostname}`];
        }
        // Masters check whether an agent is drained on this call and on acknowledgements, but not when they remove a framework.
        agent.drain_info = {
          state: this.framework === "removed" && this.isIdle(agent) ? "DRAINED" : "DRAINING",
          config: { max_grace_period: { nanoseconds: seconds * 1e9 + nanos } },
        };
        Object.assign(agent, { active: false, deactivated: true });
        this.requestEndOfTasks(agent.hostname);
        break;
      case "DEACTIVATE_AGENT":
        if (this.deniesDeactivation) {
          return [403, ""];
        }
        Object.assign(agent, { active: false, deactivated: true });
        break;
      case "REACTIVATE_AGENT":
        if (agent.drain_info?.state === "DRAINING") {
          return [400, "still draining"];
        }
        delete agent.drain_info;
        Object.assign(agent, { active: true, deactivated: false });
        break;
      default:
        return [404, route];
    }
    this.calls.push(body);
    return [200, ""];
  }

  private isIdle({ hostname, used_resources: used }: ListedAgent): boolean {
    return this.agentsWithoutTasks.has(hostname) || Object.keys(used).length === 0;
  }

  private metrics(agent: ListedAgent): object {
    const tasks = { staging: 0, starting: 0, running: this.isIdle(agent) ? 0 : 1, killing: 0 };
    return {
      "slave/registered": 1,
      ...Object.fromEntries(Object.entries(tasks).map(([state, count]) => [`slave/tasks_${state}`, count])),
    };
  }

  private frameworks(): object[] {
    const listed = {
      id: "framework-1",
      name: "batch",
      connected: this.framework === "running",
      slave_ids: this.agents.map(({ id }) => id),
    };
    return this.framework === "removed" ? [] : [listed];
  }

  private async slaves(): Promise<object> {
    this.agentListRequests++;
    await this.beforeAgentList();
    if (--this.pollsUntilRegistered >= 0) {
      return {
        slaves: [],
        recovered_slaves: this.agents.map((agent) => ({ ...agent, port: this.ports.get(agent.hostname) ?? 1 })),
      };
    }
    return {
      slaves: this.agents.map((agent) => ({
        ...agent,
        pid: `slave(1)@${agent.address ?? "10.20.0.5"}:${this.ports.get(agent.hostname) ?? 1}`,
      })),
    };
  }

  private requestEndOfTasks(...hostnames: string[]): void {
    hostnames.forEach((hostname) => this.leaving.add(hostname));
    if (this.leaving.size < this.drainsBeforeTasksEnd) {
      return;
    }
    for (const agent of this.agents.filter((each) => this.leaving.has(each.hostname) && !this.disconnected.has(each))) {
      this.agentsWithoutTasks.add(agent.hostname);
      agent.used_resources = this.keepsResources ? agent.used_resources : {};
      if (this.framework === "running") {
        agent.drain_info &&= { ...agent.drain_info, state: "DRAINED" };
      }
    }
  }
}
