import { ProgramFailure } from "../runtime/process";
import { Machine } from "../world/machine";
import { Actor, World } from "../world/world";

/** The longest wait for a different script on the machine. */
const SECONDS_TO_LOCK = 600;

/** Returns the reason to wait. */
type Check = () => string | undefined | Promise<string | undefined>;

/** One script on a machine. It takes time, and ends if the machine goes down. */
export class Session {
  private readonly outages: number;

  /** @param hasHungUp whether the end of the connection has ended the script */
  public constructor(
    public readonly world: World,
    public readonly actor: Actor,
    public readonly machine: Machine,
    private readonly hasHungUp: () => boolean = () => false,
  ) {
    this.outages = machine.outages;
  }

  public async pause(seconds: number): Promise<void> {
    await this.world.clock.sleep(seconds);
    if (this.machine.outages !== this.outages || this.hasHungUp()) {
      throw new ProgramFailure("Connection closed by remote host");
    }
  }

  /** Waits until there is no problem, and fails with the last one at the time limit. */
  public async waitUntil(problemOf: Check, seconds: number): Promise<void> {
    const problem = await this.problemAfter(problemOf, seconds);
    if (problem !== undefined) {
      throw new ProgramFailure(`mesos-constructs: ${problem}; timed out after ${seconds} seconds`);
    }
  }

  public async problemAfter(problemOf: Check, seconds: number): Promise<string | undefined> {
    const { clock } = this.world;
    const start = clock.now;
    for (;;) {
      const problem = await problemOf();
      if (problem === undefined || clock.now >= start + seconds) {
        return problem;
      }
      await this.pause(3 + (clock.now - start) / 4);
    }
  }

  /** Updates and the commands' scripts take the same lock. */
  public async locked<Result>(action: () => Promise<Result>): Promise<Result> {
    const { machine } = this;
    do {
      await this.waitUntil(() => (machine.isLocked ? "a different update is running" : undefined), SECONDS_TO_LOCK);
    } while (machine.isLocked);
    machine.isLocked = true;
    try {
      return await action();
    } finally {
      machine.isLocked &&= machine.outages !== this.outages;
    }
  }

  public writeFile(path: string, text = ""): void {
    this.machine.files.set(path, { text, time: this.world.clock.now });
  }

  /** Reads a JSON file that a program keeps on the machine. */
  public readRecord<Content extends object>(name: string): Partial<Content> {
    return JSON.parse(this.machine.files.get(name)?.text ?? "{}");
  }

  public writeRecord(name: string, content: object): void {
    this.writeFile(name, JSON.stringify(content));
  }
}
