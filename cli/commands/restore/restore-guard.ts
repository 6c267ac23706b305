import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { stageRecordsIn } from "../../cluster/stage-records";
import { Failure, Obstacle } from "../../failure";
import { ClusterHealth, Quorum } from "../../health/cluster-health";
import { CertainLoss, DataLoss, dataLosses, Finding, goneVolumes, isCertain, subjectOf } from "../../health/lost-data";
import { emptyZooKeepers, membersOf } from "../../health/lost-members";
import { NoAnswer, required } from "../../health/reading";
import { isSeenWorking, positionOf } from "../../health/voter-data";
import { cdkCommand } from "../../launcher";
import { Operation } from "../../operation/operation";
import { guardedCall } from "../../rolling/guarded-call";
import { quorumsOf } from "../../rolling/order";
import { bootSeconds } from "../../rolling/waiting";
import { disklessIn, doubtAbout, LossOptions } from "./quorum-losses";

/** How long a call waits for missing answers. */
export const SECONDS_TO_ANSWER = 180;

/** A guarded call. It gets the reading that has allowed it. */
type Call<Result> = (health: ClusterHealth) => Promise<Result>;

export const isSameQuorum = (a: Quorum, b: Quorum) => a.nodes === b.nodes && a.service === b.service;

export async function readAgain({ cluster }: Pick<ClusterHealth, "cluster">): Promise<ClusterHealth> {
  await Promise.all(cluster.stacks.map((stack) => stack.readState()));
  return ClusterHealth.of(cluster);
}

/**
 * The guarded calls of `restore --lost-quorum`. Each happens only if the cluster is still as the plan showed it, because a
 * snapshot can take hours.
 */
export class RestoreGuard {
  public readonly emptyZooKeepers: readonly ClusterMachine[];

  private readonly findings: readonly Finding[];
  /** The IDs that the state should have, by the volumes' stacks and Terraform addresses. */
  private readonly volumeIds = new Map<string, string | undefined>();
  /**
   * The members whose volumes were gone at the time of the plan. Later readings no longer ask EC2 about a volume that has left
   * the state.
   */
  private readonly diskless: ReadonlyMap<DataLoss, readonly ClusterMachine[]>;
  private readonly finished = new Set<ClusterMachine>();

  /** @param planned the reading of the plan. Nothing may have read the state since */
  public constructor(
    public readonly operation: Operation,
    public readonly planned: ClusterHealth,
    public readonly losses: readonly DataLoss[],
    private readonly options: LossOptions,
  ) {
    this.emptyZooKeepers = emptyZooKeepers(planned, losses);
    this.findings = dataLosses(planned);
    this.diskless = new Map(losses.map((loss) => [loss, disklessIn(planned, loss.quorum)]));
    membersOf(losses).forEach((machine) => machine.volumes.forEach(({ volume, id }) => this.expectVolume(machine, volume, id)));
  }

  /** Notes a change that this run has made to the state. */
  public expectVolume({ nodes }: ClusterMachine, address: string, id: string | undefined): void {
    this.volumeIds.set(`${nodes.stack.name} ${address}`, id);
  }

  /** Stops checking members, because this run has created their new instances. */
  public stopChecking(machines: readonly ClusterMachine[]): void {
    machines.forEach((machine) => this.finished.add(machine));
  }

  /** For the calls that stop survivors, and that take away the volumes and instances of lost members. */
  public whileLost<Result>(call: Call<Result>): Promise<Result> {
    return this.guarded((health) => this.certainLosses.map((loss) => this.doubtIn(health, loss)).find(Boolean), call);
  }

  /** For the calls that create volumes and instances, and that start survivors. */
  public whileLostMembersAreOff<Result>(call: Call<Result>): Promise<Result> {
    return this.guarded((health) => this.runningLostMembers(health), call);
  }

  /** For the call that creates machines whose ZooKeeper is empty. */
  public whileZooKeeperServes<Result>(machines: readonly ClusterMachine[], call: Call<Result>): Promise<Result> {
    const [first] = machines;
    const { cluster } = this.planned;
    if (first.nodes.access === undefined) {
      throw new Failure(
        `${namesOf(machines)} may start only while ZooKeeper has its quorum, and the command cannot check that without \`access\``,
        `check it yourself, and then run ${cdkCommand("deploy", first.nodes.stack.name)}`,
      );
    }
    const obstacleIn = (health: ClusterHealth) => {
      const [quorum] = quorumsOf(health, first).filter(({ name }) => name === "ZooKeeper");
      const absent = [...quorum.members.keys()].filter(
        (machine) => !quorum.voting.includes(machine) && !machines.includes(machine),
      );
      const restart = cluster.command(`restart ${quorum.service} ${absent.map(({ hostname }) => hostname).join(" ")}`);
      const what = `the quorum of ZooKeeper, from which ${namesOf(machines)} must copy its data`;
      return isSeenWorking(quorum)
        ? this.runningLostMembers(health)
        : { what, fix: `run ${restart}, and then this command again` };
    };
    return this.guarded(obstacleIn, call, bootSeconds(first));
  }

  private runningLostMembers(health: ClusterHealth): Obstacle | undefined {
    const isLost = (machine: ClusterMachine) => this.certainLosses.some(({ lost }) => lost.includes(machine));
    const running = this.checkedMembers.filter((machine) => isLost(machine) && !health.isOff(machine));
    return running.length === 0 ? undefined : { what: `the end of ${namesOf(running)}`, fix: "run the command again" };
  }

  private get checkedMembers(): ClusterMachine[] {
    return membersOf(this.losses).filter((machine) => !this.finished.has(machine));
  }

  private get certainLosses(): CertainLoss[] {
    return this.losses.filter(isCertain);
  }

  private guarded<Result>(
    obstacleIn: (health: ClusterHealth) => Obstacle | undefined,
    call: Call<Result>,
    seconds = SECONDS_TO_ANSWER,
  ): Promise<Result> {
    const conditions = {
      read: () => readAgain(this.planned),
      obstacleIn: (health: ClusterHealth) => {
        const silent = [health.instances, health.missingVolumes, health.volumeTimes].find((answer) => answer instanceof NoAnswer);
        if (silent !== undefined) {
          return { what: `EC2: ${silent.error.message}`, fix: "run the command again" };
        }
        this.checkedMembers.forEach((machine) => this.checkSameMachine(health, machine));
        return obstacleIn(health);
      },
      seconds,
    };
    return guardedCall(this.operation, conditions, call);
  }

  /**
   * Throws an error if somebody else has given the machine a new instance or a different volume. An instance that has only ended
   * is fine.
   */
  private checkSameMachine(health: ClusterHealth, machine: ClusterMachine): void {
    const { hostname, nodes, volumes } = machine;
    const instance = health.instanceOf(machine);
    if (instance !== undefined && instance.id !== this.planned.instanceOf(machine)?.id) {
      throw this.changedFailure(`${hostname} has got a new instance`);
    }
    const replaced = volumes.find(({ volume, id }) => {
      const expected = this.volumeIds.get(`${nodes.stack.name} ${volume}`);
      // An apply removes lost volumes from the state, even those of other services.
      const isDropped = id === undefined && required(this.planned.missingVolumes).has(String(expected));
      return id !== expected && !isDropped;
    });
    if (replaced !== undefined) {
      throw this.changedFailure(`the volume ${replaced.name} of ${hostname} has been replaced`);
    }
  }

  /**
   * Throws an error if the quorum is back, or if a survivor's data has changed. Returns an obstacle if the reading leaves doubt
   * about the loss.
   */
  private doubtIn(health: ClusterHealth, loss: CertainLoss): Obstacle | undefined {
    const [quorum] = health.quorums.filter((candidate) => isSameQuorum(candidate, loss.quorum));
    const { service } = quorum;
    if (isSeenWorking(quorum) && !isSeenWorking(loss.quorum)) {
      throw this.changedFailure(`${subjectOf(quorum)} has regained its quorum`);
    }
    for (const survivor of loss.survivors) {
      const before = positionOf(this.planned, survivor, service)?.join() ?? "";
      const now = positionOf(health, survivor, service)?.join() ?? "";
      const hasAdvanced = before !== "" && now !== "" && before !== now;
      if (hasAdvanced && stageRecordsIn(quorum.nodes.stack.state).length > 0) {
        throw new Failure(
          `the restore has stopped, because the data of ${service} on ${survivor.hostname} has changed, probably because a new voter completes its quorum`,
          `put the new voters back into the code if you have removed them, and run ${health.cluster.command("reconfigure")}`,
        );
      }
      if (hasAdvanced || goneVolumes(health, survivor).includes(service)) {
        throw this.changedFailure(`the data of ${service} on ${survivor.hostname} has changed`);
      }
    }
    const doubt = doubtAbout(health, { ...loss, quorum }, this.options, this.diskless.get(loss));
    if (doubt !== undefined) {
      return { what: `answers: ${doubt.what}`, fix: doubt.fix };
    }
    // Once this run has removed the lost volumes from the state, only the checks above can show a change.
    const isForgotten = loss.lost.every((machine) => goneVolumes(health, machine).includes(service));
    if (isForgotten || this.isFoundAgain(health, loss)) {
      return undefined;
    }
    return {
      what: `${subjectOf(quorum)}, which no longer shows the loss of the plan`,
      fix: `follow the steps of ${health.cluster.command("status")}`,
    };
  }

  /** Whether the proof or the suspicion behind a loss still holds. The user can also have declared a loss without either. */
  private isFoundAgain(health: ClusterHealth, loss: CertainLoss): boolean {
    const [before, now] = [this.findings, dataLosses(health)].map((all) =>
      all.find(({ quorum }) => isSameQuorum(quorum, loss.quorum)),
    );
    if (before === undefined) {
      return true;
    }
    const isStrongEnough = now?.kind === "proven" || (now?.kind === "suspected" && loss.kind === "declared");
    return isStrongEnough && before.lost.every((machine) => now.lost.includes(machine));
  }

  private changedFailure(what: string): Failure {
    const status = this.planned.cluster.command("status");
    return new Failure(`the restore has stopped, because ${what} in the meantime`, `follow the steps of ${status}`);
  }
}
