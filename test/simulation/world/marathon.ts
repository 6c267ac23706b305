import { Machine } from "./machine";
import type { World } from "./world";

/** The ID under which the applications run. */
export const FRAMEWORK_ID = "framework-1";

/** The instances of Marathon that share a path in ZooKeeper, and so a framework ID. */
export class Marathon {
  public leader?: Machine;
  /** The last instance that has registered with the masters. */
  public lastLeader?: Machine;

  private isElecting = false;

  public constructor(
    private readonly world: World,
    public readonly id: string,
  ) {}

  public get hasRegistered(): boolean {
    return this.lastLeader !== undefined;
  }

  public get isConnected(): boolean {
    return this.leader !== undefined && this.world.masters.leader !== undefined;
  }

  /** The leader gives up, and the next election takes this long. */
  public abdicate(seconds: number): void {
    this.leader = undefined;
    if (!this.isElecting) {
      this.isElecting = true;
      this.world.clock.after(seconds, () => {
        this.isElecting = false;
        this.leader = this.world.random.pick(this.candidates);
        this.world.settle();
      });
    }
  }

  public settle(): void {
    const { candidates } = this;
    if (this.leader === undefined || !candidates.includes(this.leader)) {
      this.leader = undefined;
      if (candidates.length > 0) {
        this.abdicate(this.world.random.between(2, 30));
      }
    }
    if (this.isConnected) {
      this.lastLeader = this.leader;
    }
  }

  private get candidates(): Machine[] {
    const { world } = this;
    if (world.zooKeeper.leader === undefined) {
      return [];
    }
    return world.machines.filter((machine) => machine.isConnected("marathon") && world.marathonOn(machine) === this);
  }
}
