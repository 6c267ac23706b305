import { Machine } from "./machine";
import type { Actor, World } from "./world";

export const AGENT = "mesos-agent";

/** The masters give up an agent after this time without contact. */
const SECONDS_TO_UNREACHABLE = 75;

export interface Application {
  readonly id: string;
  readonly wanted: number;
  /** The masters see only the results of checks that Mesos runs. */
  readonly checkedBy: "mesos" | "marathon";
  /** Whether new instances run, but fail their health check. */
  failsToStart: boolean;
}

export interface Task {
  /** Undefined for a task that nothing restarts. */
  readonly application?: Application;
  health: "starting" | "healthy" | "failing";
}

/** An agent as the masters know it. It outlives its machine's instances, because its data is on a volume. */
export interface Agent {
  machine: Machine;
  /** `inactive` is out of contact, and keeps its tasks. */
  contact: "connected" | "inactive" | "unregistered";
  lostContactAt: number;
  /** An operator's drain is held. */
  drain?: { readonly by: Actor; readonly isHeld: boolean };
  tasks: Task[];
  persistentVolumes: string[];
}

/** The agents, and the tasks that Marathon keeps running on them. */
export class Workload {
  /** By host name. */
  public readonly agents = new Map<string, Agent>();

  public constructor(
    private readonly world: World,
    public readonly applications: readonly Application[],
  ) {}

  public get registered(): Agent[] {
    return [...this.agents.values()].filter(({ contact }) => contact !== "unregistered");
  }

  public get active(): Agent[] {
    return [...this.agents.values()].filter(({ contact, drain }) => contact === "connected" && drain === undefined);
  }

  public instancesOf(application: Application, agents: Iterable<Agent> = this.agents.values()): Task[] {
    return [...agents].flatMap(({ tasks }) => tasks).filter((task) => task.application === application);
  }

  public healthyCountOf(application: Application): number {
    return this.instancesOf(application).filter(({ health }) => health === "healthy").length;
  }

  public drain(agent: Agent, by: Actor, isHeld: boolean): void {
    const { world } = this;
    world.rules.checkDrain(by, agent);
    world.change(by, `drains ${agent.machine.hostname}`, () => (agent.drain = { by, isHeld }));
    this.endDrainedTasks(agent);
  }

  public reactivate(agent: Agent, by: Actor, isUndo: boolean): void {
    this.world.rules.checkReactivation(by, agent, isUndo);
    this.world.change(by, `reactivates ${agent.machine.hostname}`, () => (agent.drain = undefined));
  }

  /** Ends the tasks of a machine without a drain. */
  public endTasks(machine: Machine, by: Actor): void {
    const agent = this.agents.get(machine.hostname);
    if (agent?.machine === machine) {
      this.world.rules.checkEndOfTasks(by, agent);
      agent.tasks = [];
    }
  }

  public settle(): void {
    const { world } = this;
    if (world.masters.leader === undefined) {
      return;
    }
    for (const machine of world.machines.filter((each) => each.isConnected(AGENT))) {
      const known = this.agents.get(machine.hostname);
      const hasItsId = known !== undefined && known.machine.volumes.get(AGENT) === machine.volumes.get(AGENT);
      const agent = hasItsId ? known : { tasks: [], persistentVolumes: [], lostContactAt: 0 };
      this.agents.set(machine.hostname, Object.assign(agent, { machine, contact: "connected" as const }));
    }
    for (const agent of this.agents.values()) {
      this.checkContact(agent);
    }
    if (world.marathons[0].isConnected) {
      this.applications.forEach((application) => this.scale(application));
    }
  }

  /** A disconnected agent ends its tasks when it returns. */
  private endDrainedTasks(agent: Agent): void {
    const { world } = this;
    world.clock.after(world.random.between(1, 40), () => {
      if (agent.drain === undefined || agent.tasks.length === 0) {
        return;
      }
      if (agent.machine.isConnected(AGENT) || world.masters.leader === undefined) {
        world.rules.noteDrainedTasks(agent.drain.by, () => (agent.tasks = []));
        world.settle();
      } else {
        this.endDrainedTasks(agent);
      }
    });
  }

  private checkContact(agent: Agent): void {
    const { clock } = this.world;
    if (agent.contact === "connected" && !agent.machine.isConnected(AGENT)) {
      agent.contact = "inactive";
      agent.lostContactAt = clock.now;
      clock.after(SECONDS_TO_UNREACHABLE + 1, () => this.world.settle());
    } else if (agent.contact === "inactive" && clock.now > agent.lostContactAt + SECONDS_TO_UNREACHABLE) {
      agent.contact = "unregistered";
      agent.tasks = [];
    }
  }

  private scale(application: Application): void {
    const { world } = this;
    if (!application.failsToStart) {
      for (const agent of this.agents.values()) {
        agent.tasks = agent.tasks.filter((task) => task.application !== application || task.health !== "failing");
      }
    }
    for (let count = this.instancesOf(application).length; count < application.wanted && this.active.length > 0; count++) {
      const loadOf = (agent: Agent) => this.instancesOf(application, [agent]).length;
      const [emptiest] = this.active.sort((a, b) => loadOf(a) - loadOf(b));
      const task: Task = { application, health: "starting" };
      emptiest.tasks.push(task);
      world.clock.after(world.random.between(3, 30), () => {
        task.health = application.failsToStart ? "failing" : "healthy";
        world.settle();
      });
    }
  }
}
