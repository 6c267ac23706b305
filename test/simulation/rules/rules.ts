// What must hold in the cluster, whichever commands run, and whatever fails.
import { canSplit } from "../../support/steps/quorums";
import type { Run } from "../story/run";
import type { Code } from "../terraform/code";
import { configurationOf } from "../terraform/configuration";
import { Machine, TRAEFIK, Volume } from "../world/machine";
import { Data, Quorum } from "../world/quorum";
import { AGENT, Agent, Application } from "../world/workload";
import type { Actor, World } from "../world/world";
import { LOCK } from "../world/zookeeper";

/** No command can see a fault that happens between its last reading and its action. */
const SECONDS_TO_NOTICE = 50;
const SECONDS_TO_NOTICE_SLOWLY = 150;

const SERVICES_WITHOUT_QUORUM = ["marathon", TRAEFIK];

export interface Violation {
  readonly rule: string;
  readonly detail: string;
}

export class Rules {
  public violation?: Violation;
  /** Whether a fault has destroyed the data of a quorum, or the user has declared it lost. Its restore then stops all voters. */
  public isRestoreDue = false;
  /** Whether some machine has been slow to answer. */
  public areReadingsSlow = false;
  /** A result that a command has reported, and that must stay true. Returns the problem if it does not. */
  public lastingResult?: () => string | undefined;
  /** The ZooKeeper members that the tasks connect to, unless the user has been told about these tasks. */
  public serversOfTasks?: readonly string[];

  /** The healthy instances that each application has had at least, apart from the drains of commands. */
  private readonly floors = new Map<Application, number>();
  /** The applications that have fallen below their floor through the drain of a command, or while a command was in a step on an agent. */
  private readonly recovering = new Map<Application, { readonly faultAt: number }>();

  public constructor(private readonly world: World) {}

  public violate(rule: string, detail: string): void {
    if (this.violation === undefined) {
      this.violation = { rule, detail };
      this.world.note(`VIOLATION: ${detail}`);
    }
  }

  public noteStart({ words }: Run): void {
    // The user declares the loss of a quorum that is down.
    if (words.includes("--survivor") && this.world.quorums.some(({ isPossible }) => !isPossible)) {
      this.allowRestore();
    }
    if (words.includes("--accept-loss")) {
      this.acceptApplications();
    }
  }

  public noteEnd(run: Run): void {
    const { words, status } = run;
    if (words[0] === "reconfigure") {
      this.noteWarnings(run);
    }
    if (words.includes("--give-up") && status === 0) {
      this.acceptApplications();
    }
  }

  /** Call it after a fault has destroyed volumes. */
  public noteLostVolumes(): void {
    const { quorums, cloud } = this.world;
    for (const { service, acknowledged, members } of quorums) {
      const volumes = [...cloud.volumes.values()].filter(
        ({ tags, data }) => tags.Name.endsWith(` ${service}`) && data !== undefined,
      );
      const { check } = members.at(0)?.unit(service).settings ?? {};
      const needed = check !== undefined && "quorum" in check ? check.quorum : 2;
      const copies = volumes.filter(({ data }) => data?.lastWrite === acknowledged);
      const isOnHosts = members.some(({ instanceId }) => instanceId === undefined);
      if (!isOnHosts && (volumes.length < needed || copies.length === 0)) {
        this.allowRestore();
      }
    }
  }

  public checkChange(actor: Actor, apply: () => unknown): void {
    const { quorums } = this.world;
    if (actor.kind === "fault") {
      apply();
      return;
    }
    const working = quorums.filter((quorum) => quorum.isPossible && !this.isRestoreDue && !this.hasRecentFault(quorum.members));
    const wholeBefore = quorums.filter((quorum) => needsEveryMember(quorum));
    const sizes = quorums.map(({ members }) => members.length);
    const serving = SERVICES_WITHOUT_QUORUM.filter((service) => this.isServed(service));
    apply();
    serving.filter((service) => !this.isServed(service)).forEach((service) => this.checkOutage(actor, service));
    for (const quorum of working.filter(({ isPossible }) => !isPossible)) {
      // The plan announces that a restart pauses a quorum without a spare voter.
      const isRestart = quorum.members.length === sizes[quorums.indexOf(quorum)];
      if (!isRestart || !(wholeBefore.includes(quorum) || needsEveryMember(quorum))) {
        this.violate("no action costs a quorum", `${actor.name} has cost ${quorum.name} the quorum`);
      }
    }
    if (this.world.zooKeeper.members.length < sizes[0] && !this.isRestoreDue) {
      this.checkClients(actor);
    }
  }

  public checkState(): void {
    const { quorums, workload } = this.world;
    for (const quorum of quorums) {
      const rules = quorum.members.map((member) => quorum.ruleOf(member));
      if (rules.some((a) => rules.some((b) => canSplit(a, b)))) {
        this.violate("no action allows two quorums", `two separate sets of ${quorum.name} could each be a quorum`);
      }
    }
    if (!this.world.zooKeeper.commits) {
      this.violate("no action costs a quorum", "the leader of ZooKeeper commits no writes");
    }
    this.isRestoreDue &&= quorums.some(({ leader }) => leader === undefined);
    for (const application of workload.applications) {
      const healthy = workload.healthyCountOf(application);
      const floor = this.floors.get(application) ?? healthy;
      if (healthy >= floor) {
        this.recovering.delete(application);
      } else if (this.hasUnfinishedAgentStep && !this.recovering.has(application)) {
        this.recovering.set(application, { faultAt: this.world.clock.now });
      }
      this.floors.set(application, this.recovering.has(application) ? floor : Math.min(floor, healthy));
    }
    const problem = this.lastingResult?.();
    if (problem !== undefined) {
      this.violate("what is done stays done", problem);
    }
  }

  public checkElection(quorum: Quorum, leader: Machine, { lastWrite }: Data): void {
    if (lastWrite !== quorum.acknowledged && !quorum.mayLoseWrites) {
      const detail = `${leader.hostname} leads ${quorum.name} with write ${lastWrite}, but ${quorum.acknowledged} was acknowledged`;
      this.violate("no acknowledged write is lost", detail);
    }
  }

  /** After a revert, a resize may finish a deletion only if the voter does not vote, or has only just begun to. */
  public checkDeletion({ name }: Actor, machine: Machine, code: Code): void {
    const { hostname, units } = machine;
    const isWanted = configurationOf(code).machines.some((each) => each.hostname === hostname);
    const quorums = this.world.quorums.filter(({ service }) => units.has(service));
    // A new machine that no step has recorded is created anew, as the command says.
    const isMember = quorums.length > 0 && machine.recordedChecks !== undefined;
    const isVoting = isMember && quorums.every(({ synchronized }) => synchronized.includes(machine));
    const worksSince = Math.max(...[...units.values()].map(({ startedAt }) => startedAt));
    const isEvident = !this.isRecent(worksSince) && !this.hasRecentFault(this.world.machines);
    if (isWanted && isVoting && isEvident) {
      this.violate("no wanted voter is deleted", `${name} deletes ${hostname}, which votes and is in its code`);
    }
  }

  /** Terraform would give the next instance a different volume. */
  public checkForgottenVolume(actor: Actor, volume: Volume): void {
    for (const quorum of this.world.quorums) {
      const owner = quorum.synchronized.find(({ volumes }) => volumes.get(quorum.service) === volume);
      if (owner !== undefined && !this.isRestoreDue) {
        this.violate("no acknowledged write is lost", `${actor.name} has set aside the data of ${owner.hostname}, which votes`);
      }
    }
  }

  public checkEndOfTasks(actor: Actor, { machine, tasks, persistentVolumes, contact }: Agent): void {
    const isAnnounced = /can end without a drain|can kill tasks on|TASKS END/.test(actor.output) && contact !== "connected";
    if (actor.kind === "fault" || actor.kind === "person" || isAnnounced || this.hasRecentFault([machine])) {
      return;
    }
    if (tasks.length > 0) {
      this.violate("no task ends without a drain", `${actor.name} has ended ${tasks.length} tasks on ${machine.hostname}`);
    }
    if (persistentVolumes.length > 0 && machine.unit(AGENT).isMasked) {
      this.violate("no task ends without a drain", `${actor.name} has left a persistent volume on ${machine.hostname}`);
    }
  }

  /** A deployment cannot see Marathon's own health checks, so this rule is only for commands. */
  public checkDrain(actor: Actor, agent: Agent): void {
    const { workload } = this.world;
    // Within a batch, an application only keeps its last healthy instance.
    const continuesBatch = this.world.code.pool !== undefined && workload.registered.some(({ drain }) => drain?.by === actor);
    for (const [application, { faultAt }] of actor.kind === "command" && !continuesBatch ? this.recovering : []) {
      const endsInstance = workload.instancesOf(application, [agent]).some(({ health }) => health === "healthy");
      if (agent.drain === undefined && endsInstance && !this.isRecent(faultAt)) {
        const counts = `${workload.healthyCountOf(application)} of ${this.floors.get(application)} instances`;
        const detail = `${actor.name} drains ${agent.machine.hostname}, although ${application.id} has only ${counts}`;
        this.violate("no application gets worse from run to run", detail);
      }
    }
  }

  public noteDrainedTasks(actor: Actor, endTasks: () => void): void {
    const { workload } = this.world;
    endTasks();
    for (const [application, floor] of actor.kind === "command" ? this.floors : []) {
      if (workload.healthyCountOf(application) < floor) {
        this.recovering.set(application, { faultAt: -Infinity });
      }
    }
  }

  /** The next command starts from the applications as they are, because the last one has ended, or the user has accepted a loss. */
  public acceptApplications(): void {
    this.floors.clear();
    this.recovering.clear();
    this.checkState();
  }

  /** @param isUndo whether the user has named the agent in `drain --undo` */
  public checkReactivation(actor: Actor, { machine, drain }: Agent, isUndo: boolean): void {
    if (drain === undefined || drain.by === actor) {
      return;
    }
    const isInUse = drain.by.isRunning && !drain.isHeld;
    const isForeign = !isUndo && (drain.isHeld || drain.by.kind !== actor.kind);
    if (isInUse || isForeign) {
      const detail = `${actor.name} reactivates ${machine.hostname}, which ${drain.by.name} has drained`;
      this.violate("nobody reactivates the other's agents", detail);
    }
  }

  private get hasUnfinishedAgentStep(): boolean {
    return this.world.zooKeeper.znodes?.get(LOCK)?.text.includes('"isVoter":false') === true;
  }

  /** The health check of a Traefik that is cut off still passes, as the manual says. */
  private isServed(service: string): boolean {
    return this.world.machines.some((machine) =>
      service === TRAEFIK ? machine.units.get(service)?.state === "running" : machine.isConnected(service),
    );
  }

  private checkOutage({ name, kind, output }: Actor, service: string): void {
    const machines = this.world.machines.filter(({ units }) => units.has(service));
    const isAnnounced = new RegExp(`INTERRUPTION: .*${service}`).test(output);
    if (kind === "command" && !isAnnounced && !this.isRestoreDue && !this.hasRecentFault(machines)) {
      this.violate("no service goes down without a warning", `${name} has stopped the last instance of ${service}`);
    }
  }

  private allowRestore(): void {
    const lost = this.world.quorums.filter(({ leader }) => leader === undefined);
    lost.forEach((quorum) => (quorum.mayLoseWrites = true));
    this.isRestoreDue = lost.length > 0;
  }

  /** A user who gets the address of an agent as that of a client gives its tasks the new servers. */
  private noteWarnings({ output }: Actor): void {
    if (this.world.workload.registered.some(({ machine }) => output.includes(machine.address))) {
      this.serversOfTasks = undefined;
    }
  }

  private checkClients(actor: Actor): void {
    this.noteWarnings(actor);
    const { machines, zooKeeper } = this.world;
    const existing = zooKeeper.members.map(({ hostname }) => hostname);
    const lacksServer = (servers: readonly string[]) => !servers.some((name) => existing.includes(name));
    const rule = "no client loses its last server without a warning";
    if (this.serversOfTasks !== undefined && lacksServer(this.serversOfTasks)) {
      this.violate(rule, `${actor.name} has removed the last ZooKeeper server of the tasks`);
    }
    for (const { hostname, units } of machines) {
      for (const [service, { state, settings }] of units) {
        if (service !== "zookeeper" && service !== TRAEFIK && state === "running" && lacksServer(settings.servers)) {
          this.violate(rule, `${actor.name} has removed the last ZooKeeper server of ${service} on ${hostname}`);
        }
      }
    }
  }

  private hasRecentFault(machines: readonly Machine[]): boolean {
    return machines.some(({ lastFaultAt }) => this.isRecent(lastFaultAt));
  }

  private isRecent(time: number): boolean {
    return this.world.clock.now < time + (this.areReadingsSlow ? SECONDS_TO_NOTICE_SLOWLY : SECONDS_TO_NOTICE);
  }
}

function needsEveryMember({ members, service }: Quorum): boolean {
  return members.some((member) => {
    const { check } = member.unit(service).settings;
    return check.kind === "mesos-master" && check.quorum >= Math.min(check.members.length, members.length);
  });
}
