import type { Status } from "../../../../cli/commands/status/status";
import { eventually } from "../../../support/eventually";
import { Machine } from "../../../support/machine";
import { printFigure } from "../figures";
import { Run } from "../operator";
import { DOMAIN } from "../security/closed-cluster";
import { Platform } from "./platform";
import { AGENTS, SHOP, VOTERS } from "./stack";
import { Traffic } from "./traffic";

/** An agent in the masters' `/slaves`. */
export interface Agent {
  readonly id: string;
  readonly active: boolean;
  readonly deactivated: boolean;
  readonly drain_info?: { readonly state: string };
  readonly attributes: { readonly rack: string };
}

export type Scenario = (session: Session) => Promise<void>;

/** An operator's commands, and what a test sees without them. */
export class Session {
  public constructor(
    public readonly platform: Platform,
    public readonly run: Run,
  ) {}

  public machine(hostname: string): Machine {
    return this.platform.running.machine(hostname);
  }

  /** Runs a command that must succeed, and returns all that it has printed. */
  public async succeed(...args: readonly string[]): Promise<string> {
    const start = Date.now();
    const { status, stdout, stderr } = await this.run(...args);
    expect(status === 0 ? "" : `${args.join(" ")} exited with ${status}:\n${stdout}${stderr}`).toBe("");
    printFigure(`${args.join(" ")}: ${Math.round((Date.now() - start) / 1000)} s`);
    return stdout + stderr;
  }

  public async status(...args: readonly string[]): Promise<Status> {
    const { stdout, stderr } = await this.run("status", "--json", ...args);
    expect(stdout === "" ? stderr : "").toBe("");
    return JSON.parse(stdout);
  }

  /** The problems in `status`, each as `subject: what; next`. */
  public async problems(): Promise<string[]> {
    return (await this.status()).problems.map(({ subject, what, next }) => `${subject}: ${what}; ${next}`);
  }

  /** Sends requests to the shop during an action. None of them may fail. */
  public async losingNoRequest(what: string, action: () => Promise<void>): Promise<void> {
    const traffic = await Traffic.start(this.platform.running, SHOP);
    try {
      await action();
    } finally {
      await traffic.stop();
      printFigure(`${what}: ${traffic.failures.length} of ${traffic.requests.length} requests failed`);
    }
    expect(traffic.failures.slice(0, 20)).toEqual([]);
  }

  public async agent(hostname: string): Promise<Agent> {
    const { slaves } = await this.askMasters<{ slaves: Array<Agent & { hostname: string }> }>("/slaves");
    const found = slaves.filter((agent) => agent.hostname === `${hostname}.${DOMAIN}`);
    expect(found).toHaveLength(1);
    return found[0];
  }

  /** Marathon's ID, and the IDs of its running tasks, as the masters know them. */
  public async framework(): Promise<{ id: string; tasks: string[] }> {
    type Framework = { id: string; name: string; tasks: Array<{ id: string; state: string }> };
    const { frameworks } = await this.askMasters<{ frameworks: Framework[] }>("/frameworks");
    const found = frameworks.filter(({ name }) => name === "marathon");
    expect(found).toHaveLength(1);
    return { id: found[0].id, tasks: found[0].tasks.flatMap(({ id, state }) => (state === "TASK_RUNNING" ? id : [])).sort() };
  }

  /** The shop's processes, each as `agent pid`. */
  public async shopProcesses(): Promise<string[]> {
    const found = AGENTS.map(async (name) => {
      const pids = await this.machine(name).run("pgrep -u tasks -f '^python3 -c' || :");
      return (pids.match(/\d+/g) ?? []).map((pid) => `${name} ${pid}`);
    });
    return (await Promise.all(found)).flat();
  }

  /** The masters that were elected since a time in milliseconds, each as often as it won. Journals outlast reboots. */
  public async electionsSince(time: number): Promise<string[]> {
    const journal = `journalctl --merge --quiet --output=cat --since=@${Math.floor(time / 1000)}`;
    const won = VOTERS.map(async (name) => {
      const count = await this.machine(name).run(`${journal} | grep -ciE '\\] elected as (the )?leading master' || :`);
      return Array<string>(Number(count)).fill(name);
    });
    return (await Promise.all(won)).flat();
  }

  /** The boot IDs of all machines, by host name. */
  public async boots(): Promise<Record<string, string>> {
    const { machines } = this.platform.running.bench;
    const ids = machines.map(async (machine) => [machine.hostname, await machine.run("cat /proc/sys/kernel/random/boot_id")]);
    return Object.fromEntries(await Promise.all(ids));
  }

  public async rebootedSince(boots: Readonly<Record<string, string>>): Promise<string[]> {
    return Object.entries(await this.boots()).flatMap(([name, id]) => (id === boots[name] ? [] : name));
  }

  private askMasters<T>(path: string): Promise<T> {
    const [first] = VOTERS;
    const login = `admin:${this.platform.parameters["/c/principals/admin"]}`;
    const curl = `curl -fsSkL -m 30 --location-trusted -u '${login}' https://${first}.${DOMAIN}:5050${path}`;
    return eventually(120, async () => JSON.parse(await this.machine(first).run(curl)));
  }
}
