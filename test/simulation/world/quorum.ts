import type { Quorum as VotingRule } from "../../support/steps/quorums";
import { Machine } from "./machine";
import type { World } from "./world";

/** A node in ZooKeeper. Its time is in seconds since 1970. */
export interface Znode {
  readonly text: string;
  readonly version: number;
  readonly modified: number;
}

/** What a voter has on its disk. */
export interface Data {
  readonly epoch: number;
  /** The number of its last write. No two writes have the same number, and later ones have higher numbers. */
  readonly lastWrite: number;
  readonly written: number;
  /** The time of the ensemble's first transaction, on the members that took part in it. */
  readonly began?: number;
  readonly znodes: ReadonlyMap<string, Znode>;
}

/** ZooKeeper's members, or the masters. Clients write to them all the time. */
export abstract class Quorum {
  public abstract readonly name: string;
  public abstract readonly service: string;

  public leader?: Machine;
  /** The leader and its followers. */
  public synchronized: readonly Machine[] = [];
  /** The number of the last write that a client has seen succeed. */
  public acknowledged = 0;
  /** Whether the user has agreed to lose the writes so far, or a fault has destroyed them. */
  public mayLoseWrites = false;

  private isElecting = false;

  public constructor(protected readonly world: World) {}

  /** The machines that run the service, or would run it after a boot. */
  public get members(): Machine[] {
    return this.world.machines.filter((machine) => machine.isEnabled(this.service));
  }

  /** Whether enough members run to have a leader, now or after an election. */
  public get isPossible(): boolean {
    const connected = this.connected;
    return connected.some((machine) => this.canLead(machine, connected));
  }

  public dataOf(machine: Machine): Data | undefined {
    return machine.volumes.get(this.service)?.data;
  }

  /** The sets of machines that a member accepts as a quorum. */
  public abstract ruleOf(member: Machine): VotingRule;

  /** Whether a member votes, as its own answer to a probe shows. */
  public abstract votes(member: Machine): boolean;

  /** Follows a change of the machines. */
  public settle(): void {
    const connected = this.connected;
    if (
      this.leader !== undefined &&
      !(connected.includes(this.leader) && this.canLead(this.leader, connected) && this.canElect)
    ) {
      this.leader = undefined;
    }
    this.synchronized = this.leader === undefined ? [] : this.followersOf(this.leader, connected);
    this.write();
    if (this.leader === undefined && !this.isElecting && this.canElect && this.isPossible) {
      this.isElecting = true;
      this.world.clock.after(this.world.random.between(1, 12), () => this.elect());
    }
  }

  /** A client's write. Followers that were behind catch up with it. */
  public write(znodes?: Data["znodes"]): void {
    const latest = this.leader && this.dataOf(this.leader);
    if (latest === undefined) {
      return;
    }
    const { epoch } = latest;
    this.acknowledged++;
    this.mayLoseWrites = false;
    for (const member of this.synchronized) {
      const { began } = this.dataOf(member) ?? {};
      const written = this.world.clock.now;
      this.store(member, { epoch, lastWrite: this.acknowledged, written, began, znodes: znodes ?? latest.znodes });
    }
  }

  protected get connected(): Machine[] {
    return this.world.machines.filter((machine) => machine.isConnected(this.service));
  }

  protected get canElect(): boolean {
    return true;
  }

  protected abstract canLead(candidate: Machine, connected: readonly Machine[]): boolean;

  protected abstract followersOf(leader: Machine, connected: readonly Machine[]): Machine[];

  /** The winner among candidates with equal data. */
  protected abstract preferred(candidates: readonly Machine[]): Machine;

  private elect(): void {
    const { world, connected } = this;
    this.isElecting = false;
    const candidates = connected.filter((machine) => this.canElect && this.canLead(machine, connected));
    if (candidates.length === 0) {
      return;
    }
    const lastWriteOf = (machine: Machine) => this.dataOf(machine)?.lastWrite ?? 0;
    const lastWrite = Math.max(...candidates.flatMap((each) => this.followersOf(each, connected)).map(lastWriteOf));
    const newest = candidates.filter((machine) => lastWriteOf(machine) === lastWrite);
    const leader = this.preferred(newest.length > 0 ? newest : candidates);
    const followers = this.followersOf(leader, connected);
    const source = followers.find((machine) => lastWriteOf(machine) === lastWrite);
    const first = { epoch: 0, lastWrite: 0, written: world.clock.now, began: world.clock.now, znodes: new Map() };
    const data = (source && this.dataOf(source)) ?? first;
    world.note(`${leader.hostname} leads ${this.name}`);
    world.rules.checkElection(this, leader, data);
    if (data === first) {
      followers.forEach((machine) => this.store(machine, first));
    }
    this.store(leader, { ...data, epoch: data.epoch + 1, began: this.dataOf(leader)?.began });
    this.leader = leader;
    world.settle();
  }

  private store(machine: Machine, data: Data): void {
    const volume = machine.volumes.get(this.service);
    if (volume !== undefined) {
      volume.data = data;
    }
  }
}
