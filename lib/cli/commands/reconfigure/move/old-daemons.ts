import type { MoveManifest } from "../../../../move/manifest";
import { Cluster } from "../../../cluster/cluster";
import { ClusterMachine } from "../../../cluster/cluster-machine";
import { shortList } from "../../../cluster/names";
import { CONNECTIONS } from "../../../cluster/update-script";
import { Failure, TRY_AGAIN } from "../../../failure";
import { agentsOf, ClusterHealth } from "../../../health/cluster-health";
import { NoAnswer, Reading, readingOf } from "../../../health/reading";
import { mastersInput } from "../../../health/reports";
import { oldNodes } from "../../../move/machines";
import { askOn, runOn } from "../../../move/programs";
import { Progress } from "../../../move/progress";
import { changeAgents } from "../../../rolling/draining";
import { bootSeconds, poll } from "../../../rolling/waiting";
import { mapConcurrently } from "../../../subprocess/subprocess";
import { print } from "../../../terminal/output";
import { hostsWith, OldHost, servicesOf } from "./survey";

/** What `programs/cli/move/workload.py` reports. */
export interface Workload {
  /** The registered old agents, by the names that they announce. */
  readonly agents: Readonly<Record<string, { readonly volumes: string[]; readonly hasTasks: boolean }>>;
  /** The applications whose instances are all on one old agent. */
  readonly onOneAgent: readonly string[];
  /** `host` is the address or the name of the scheduler's machine. */
  readonly frameworks: ReadonlyArray<Readonly<Record<"id" | "name" | "host", string>> & { readonly isConnected: boolean }>;
}

/** The agents and the frameworks on the old hosts. */
export class OldDaemons {
  private readonly agents: readonly OldHost[];

  /** @param master a master whose check names all others */
  public constructor(
    private readonly hosts: readonly OldHost[],
    private readonly master: ClusterMachine,
  ) {
    this.agents = hostsWith("agents", hosts);
  }

  /** Waits until all old agents have registered, because the masters know neither the tasks nor the volumes of the others. */
  public async workload(seconds = bootSeconds(this.master)): Promise<Workload> {
    const obstacleIn = (answer: Reading<Workload>) => {
      if (answer instanceof NoAnswer) {
        return { what: `the masters: ${answer.error.message}`, fix: TRY_AGAIN };
      }
      const absent = this.agents.map(agentName).filter((name) => !Object.hasOwn(answer.agents, name));
      const fix = "check that these agents run and that the masters accept their login, or remove a dead one from `from`";
      return absent.length === 0 ? undefined : { what: `the registration of ${shortList(absent)}`, fix };
    };
    return (await poll(() => this.read(), obstacleIn, seconds)) as Workload;
  }

  /** A sentence for each old agent that must not be drained. */
  public volumesIn({ agents }: Workload): string[] {
    return Object.entries(agents).flatMap(([name, { volumes }]) =>
      volumes.length > 0 ? `${name} has ${shortList(volumes)}` : [],
    );
  }

  /** The frameworks whose schedulers the move stops. */
  public frameworksIn({ frameworks }: Workload, services: readonly string[]): Progress["frameworks"] {
    const own = this.hosts.filter((host) => servicesOf("services", host).some((service) => services.includes(service)));
    const names = own.flatMap(({ machine }) => [machine.address, machine.fqdn, machine.hostname]);
    return frameworks
      .filter(({ host, isConnected }) => isConnected && names.includes(host))
      .map(({ id, name }) => ({ id, name }));
  }

  /** Drains the old agents in batches. Throws an error afterwards if one had to stay. */
  public async drainAgents(move: MoveManifest, cluster: Cluster): Promise<void> {
    const pools = cluster.allNodes
      .flatMap((nodes) => agentsOf(nodes) ?? [])
      .filter(({ masters }) => masters === move.masters.nodes);
    const agents = {
      kind: "agents",
      masters: move.masters.nodes,
      grace: Math.max(0, ...pools.map(({ grace }) => grace)),
      drains: true,
    } as const;
    const canDrain = pools.some(({ drains }) => drains);
    const hostOf = (name: string) => this.agents.find(({ machine }) => machine.hostname === name);
    const busy: string[] = [];
    for (const group of move.from) {
      const hosts = group.hosts.flatMap((host) =>
        [hostOf(host.hostname) ?? []].flat().map((old) => ({ ...host, fqdn: agentName(old) })),
      );
      const { machines } = oldNodes({ ...group, hosts }, this.master.nodes.stack, undefined, [agents]);
      let workload = await this.workload();
      const movable = machines.filter(({ fqdn }) => workload.agents[fqdn].volumes.length === 0);
      for (let first = 0; first < movable.length; first += group.batchSize) {
        const batch = movable.slice(first, first + group.batchSize);
        if (canDrain) {
          const advice = `Add agents or scale down the applications that do not fit, and ${TRY_AGAIN}`;
          const health = await ClusterHealth.of(cluster);
          await changeAgents("drain", health, batch, batch, { reason: "the cluster moves", held: true, advice });
          workload = await this.workload();
        }
        busy.push(...batch.filter(({ fqdn }) => workload.agents[fqdn].hasTasks).map(({ hostname }) => hostname));
      }
    }
    await this.checkEmpty(busy);
  }

  /** Stops the old agents, frameworks, and proxies. Starts the last two again unless new frameworks take over the IDs. */
  public async handOver(frameworks: Progress["frameworks"]): Promise<void> {
    await this.change("stop", "agents");
    await this.change("stop", "services");
    const obstacleIn = (answer: Reading<Workload>) => {
      const connected = answer instanceof NoAnswer ? [] : answer.frameworks.filter(({ isConnected }) => isConnected);
      const absent = frameworks.filter(({ id }) => !connected.some((each) => each.id === id));
      const fix =
        "the old instances run again, so give the new ones the same zkPath, name, role, and principal, and run this command again";
      const names = shortList(absent.map(({ name, id }) => `${name} (${id})`));
      return absent.length === 0 ? undefined : { what: `a new instance to take over ${names}`, fix };
    };
    await poll(() => this.read(), obstacleIn, bootSeconds(this.master)).catch(async (error) => {
      await this.change("start", "services");
      throw error;
    });
  }

  private async checkEmpty(busy: readonly string[]): Promise<void> {
    const volumes = this.volumesIn(await this.workload());
    if (volumes.length > 0) {
      throw new Failure(
        `cannot drain agents with persistent volumes, whose data would stay behind: ${shortList(volumes)}`,
        "copy that data to an application on the new agents, delete the old application with its volumes, and run this command again",
      );
    }
    if (busy.length > 0) {
      throw new Failure(
        `tasks still run on ${shortList(busy)}, and Mesos drains agents only since version 1.9`,
        "move them yourself, for example with constraints, and run this command again",
      );
    }
  }

  private async change(action: "start" | "stop", role: "agents" | "services"): Promise<void> {
    const hosts = hostsWith(role, this.hosts);
    if (hosts.length > 0) {
      const services = new Set(hosts.flatMap((host) => servicesOf(role, host)));
      print(`Next: ${action} ${[...services].join(" and ")} on ${shortList(hosts.map(({ machine }) => machine.hostname))}.`);
    }
    await mapConcurrently(
      hosts,
      (host) => runOn(host.machine, ["daemons", action, ...servicesOf(role, host)], {}, 600),
      CONNECTIONS,
    );
  }

  private read(): Promise<Reading<Workload>> {
    const input = {
      masters: mastersInput(this.master, this.master.checks),
      acls: ["getEndpoints"],
      agents: this.agents.map(agentName),
    };
    return readingOf(askOn<Workload>(this.master, ["workload"], input));
  }
}

function agentName({ checks, machine }: OldHost): string {
  return checks.flatMap((check) => (check.kind === "mesos-agent" ? check.hostname : []))[0] ?? machine.fqdn;
}
