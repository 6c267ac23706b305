import { isDeepStrictEqual } from "node:util";
import { Stage, StageRecord } from "../../../core/stages";
import { Cluster } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { shortList } from "../../cluster/names";
import { stageRecordsIn, stageRecordsOf } from "../../cluster/stage-records";
import { State } from "../../cluster/state";
import { Terraform } from "../../cluster/terraform";
import { Failure } from "../../failure";
import { ClusterHealth, Quorum } from "../../health/cluster-health";
import { ifAnswered } from "../../health/reading";
import { bootSeconds, poll } from "../../rolling/waiting";
import { manifestsOf } from "../../stacks/manifests";
import { readStacks, Stack } from "../../stacks/stacks";
import { confirm } from "../../terminal/confirm";
import { print } from "../../terminal/output";
import { withReminders } from "../../terminal/progress";
import { App, nameOf } from "./app";
import { VoterChange } from "./changes";
import { otherClientsOf } from "./other-clients";
import { stepText } from "./plan-text";
import { nextStage, onlyIn } from "./steps";

/** Takes one group to its goal. The record of a stage is written before its deployment, so a later run first repeats that deployment. */
export class Procedure {
  /** The clients about which the user has been asked. */
  private readonly accepted = new Set<string>();
  private synthesized: readonly Stack[] = [];
  /** The stage that the state must have. */
  private recorded?: Stage;

  /**
   * @param waiting the stages of the groups that change later
   * @param stacks those with the voters and their clients
   */
  public constructor(
    private readonly app: App,
    private readonly change: VoterChange,
    private readonly waiting: Readonly<Record<string, Stage>>,
    private readonly stacks: readonly string[],
  ) {}

  public async run(yes = false): Promise<void> {
    const { goal, begunIn } = this.change;
    let { now } = this.change;
    await this.synthesize(now);
    if (begunIn === undefined) {
      // From here on, ordinary plans fail.
      await this.record(now);
    } else {
      this.recorded = now;
      print("Finishing the step of the previous run.");
      await this.deploy();
    }
    for (;;) {
      const health = await this.waitFor((each) => this.obstacleIn(each));
      const next = nextStage(goal, now, this.leadersIn(health));
      if (next === undefined) {
        break;
      }
      await this.askAboutClients(health, onlyIn(now, next), yes);
      print(`Next: ${stepText(now, next)}.`);
      await this.synthesize(next);
      await this.start(onlyIn(next, now));
      await this.record(next);
      await this.deploy();
      now = next;
    }
    this.synthesized = await this.app.synthesize({ groups: { ...this.waiting, [this.change.path]: goal } });
    await this.deploy();
  }

  public async synthesize(stage: Stage): Promise<void> {
    const record: StageRecord = { nodes: this.change.path, stage, stacks: this.stacks };
    this.synthesized = await this.app.synthesize({ groups: { ...this.waiting, [record.nodes]: stage }, record });
  }

  /** The machines that lead ZooKeeper or the masters. */
  public leadersIn(health: ClusterHealth): string[] {
    return this.quorumsIn(health).flatMap(({ leader }) => leader?.hostname ?? []);
  }

  public quorumsIn({ quorums }: ClusterHealth): Quorum[] {
    return quorums.filter(({ nodes }) => nodes.path === this.change.path);
  }

  /** The machines of ZooKeeper's members. */
  public membersIn(health: ClusterHealth): ClusterMachine[] {
    return this.quorumsIn(health).flatMap(({ name, members }) => (name === "ZooKeeper" ? [...members.keys()] : []));
  }

  /** Why the next step must wait. A member votes only after it has caught up. */
  public obstacleIn(health: ClusterHealth): Pick<Failure, "what" | "fix"> | undefined {
    const [what] = this.quorumsIn(health).flatMap(({ name, members, voting, leader }) => {
      const absent = [...members.keys()].filter((machine) => !voting.includes(machine)).map(({ hostname }) => hostname);
      return absent.length > 0 ? `${name}: no vote from ${shortList(absent)}` : leader === undefined ? `${name}: no leader` : [];
    });
    return what === undefined
      ? undefined
      : { what, fix: `find the cause with ${health.cluster.command("status")}, and run this command again` };
  }

  public find(): Promise<Cluster> {
    return Cluster.find(this.app.options, this.stacks);
  }

  private async waitFor(obstacleIn: Procedure["obstacleIn"]): Promise<ClusterHealth> {
    const cluster = await this.find();
    const nodes = cluster.nodes.find(({ path }) => path === this.change.path);
    if (nodes === undefined) {
      throw new Failure(`the state has no machines of ${this.change.path}`, "check the backend, and run this command again");
    }
    return poll(() => ClusterHealth.of(cluster), obstacleIn, bootSeconds({ nodes }));
  }

  /** Boots new machines before the old members count them. If one fails, the old quorum is still whole, and can go back at once. */
  private async start(hostnames: readonly string[]): Promise<void> {
    if (hostnames.length === 0) {
      return;
    }
    const [{ resources, operations }] = this.synthesized.flatMap(manifestsOf).filter(({ path }) => path === this.change.path);
    const targets = operations.machines.flatMap(({ hostname, volumes }, index) =>
      hostnames.includes(hostname) ? [resources[index], ...volumes.map(({ attachment }) => attachment)] : [],
    );
    await this.apply(this.change.stack, `creates ${shortList(hostnames)}`, targets);
    await this.waitFor((health) => {
      const [what] = this.quorumsIn(health).flatMap((quorum) => newMemberProblems(health, quorum, hostnames));
      const fix = `find the cause with ${health.cluster.command("status")}. This command then creates the machine again, or goes back if you revert the code`;
      return what === undefined ? undefined : { what, fix };
    });
  }

  private async askAboutClients(health: ClusterHealth, removed: readonly string[], yes: boolean): Promise<void> {
    const members = this.membersIn(health);
    // A client of a member that stays has a server that stays.
    const doomed = members.filter(({ hostname }) => !this.change.goal.machines.includes(hostname));
    const found = members.some(({ hostname }) => removed.includes(hostname)) ? await otherClientsOf(health, doomed) : [];
    const clients = found.filter((address) => !this.accepted.has(address));
    if (clients.length > 0) {
      const servers = members.filter((machine) => !doomed.includes(machine)).map(({ fqdn }) => fqdn);
      const text = `The next steps can stop the last server of ZooKeeper's clients on ${clients.join(", ")}. First give them ${servers.join(", ")}.`;
      await confirm(text, yes).catch(() => {
        throw new Failure(`stopped before ${shortList(removed)} was deleted`, "move those clients, and run this command again");
      });
      clients.forEach((address) => this.accepted.add(address));
    }
  }

  private async record(stage: Stage): Promise<void> {
    const own = this.synthesized.filter((stack) => nameOf(stack) === this.change.stack);
    await this.apply(this.change.stack, "records the step", [...stageRecordsOf(own[0].json.resource).keys()]);
    this.recorded = stage;
  }

  /** The voters come first. Clients get a list only while all its members vote, so a stack can follow later. */
  private async deploy(): Promise<void> {
    for (const name of new Set([this.change.stack, ...this.stacks])) {
      await this.apply(name, `deploys ${name}`);
    }
  }

  /** Terraform applies a saved plan only to the state that it was made from, so no other run can come between the checks and the apply. */
  private apply(name: string, activity: string, targets: readonly string[] = []): Promise<void> {
    const [{ directory, json }] = this.synthesized.filter((each) => nameOf(each) === name);
    const flags = targets.map((address) => `-target=${address}`);
    const run = () =>
      new Terraform(String(directory)).withPlan(flags, ({ state }, apply) => {
        const [onDisk] = readStacks({ output: this.app.options.output }, [name]);
        if (!isDeepStrictEqual(onDisk.json.resource, json.resource)) {
          throw new Failure(
            `a different program has synthesized ${name} during this step`,
            "run this command again, and nothing else in its folder",
          );
        }
        if (name === this.change.stack && !this.isExpected(state)) {
          throw new Failure(
            `a different run has changed the voters of ${this.change.path}`,
            "wait for its end, and run this command again",
          );
        }
        return apply();
      });
    return withReminders(`Terraform ${activity}`, run);
  }

  private isExpected(state: State): boolean {
    const { path, records } = this.change;
    const { stage } = stageRecordsIn(state).find(({ nodes }) => nodes === path) ?? {};
    return this.recorded === undefined
      ? stage === undefined && [...records].every(([address, value]) => state.get(address)?.value === value)
      : JSON.stringify(stage) === JSON.stringify(this.recorded);
  }
}

/** A new master catches up by itself. A new member of ZooKeeper can only run, until the others know it. */
function newMemberProblems(
  health: ClusterHealth,
  { name, service, members, voting }: Quorum,
  hostnames: readonly string[],
): string[] {
  const old = [...members.keys()].filter(({ hostname }) => !hostnames.includes(hostname));
  return [...members].flatMap(([machine, state]) => {
    if (old.includes(machine)) {
      return voting.includes(machine) ? [] : `${name}: no vote from ${machine.hostname}`;
    }
    const view = ifAnswered(health.reportOf(machine))?.services.find((each) => each.name === service)?.members;
    const unseen = old.filter(({ fqdn }) => !["leader", "follower"].includes(view?.[fqdn] ?? ""));
    if (view === undefined || (name === "Masters" ? !voting.includes(machine) : (state ?? "down") === "down")) {
      return `${name}: ${machine.hostname} has not started`;
    }
    return unseen.length === 0 ? [] : `${name}: ${machine.hostname} does not reach ${shortList(unseen.map(({ fqdn }) => fqdn))}`;
  });
}
