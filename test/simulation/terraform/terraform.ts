import { Computer } from "../runtime/computer";
import { ProgramFailure } from "../runtime/process";
import { Actor, World } from "../world/world";
import { Apply } from "./apply";
import { readConfiguration, STACK_FOLDER } from "./configuration";
import { makePlan, Plan, planJson, WHOLE_STACK } from "./plan";

const OVERRIDE_FILE = `${STACK_FOLDER}/lost-quorum_override.tf.json`;

/** Terraform's command line on one computer. It outlives the command that has started it. */
export class Terraform {
  /** By the path of their files. */
  private readonly plans = new Map<string, Plan>();

  public constructor(
    private readonly world: World,
    private readonly actor: Actor,
    private readonly computer: Computer,
  ) {}

  public async run(args: readonly string[]): Promise<string> {
    const { world } = this;
    const valuesOf = (flag: string) => args.filter((arg) => arg.startsWith(`${flag}=`)).map((arg) => arg.slice(flag.length + 1));
    const lockSeconds = 60 * parseInt(valuesOf("-lock-timeout")[0] ?? "0");
    const configuration = readConfiguration(this.computer);
    const overrides = JSON.parse(this.computer.read(OVERRIDE_FILE) ?? "{}").resource?.aws_ebs_volume ?? {};
    await world.clock.sleep(world.random.between(1, 5));
    switch (args[0] === "state" ? args[1] : args[0]) {
      case "pull":
        return world.backend.text;
      case "show":
        return planJson(this.plans.get(args[2]) as Plan);
      case "plan": {
        const options = {
          targets: valuesOf("-target"),
          replaced: valuesOf("-replace"),
          refreshes: !args.includes("-refresh=false"),
          overrides,
        };
        const save = async () => {
          await world.clock.sleep(world.random.between(2, 20));
          this.plans.set(valuesOf("-out")[0], makePlan(world, configuration, options));
        };
        await (args.includes("-lock=false") ? save() : this.locked(lockSeconds, save));
        return "";
      }
      case "apply":
        await this.locked(lockSeconds, () => this.apply(this.plans.get(args[args.length - 1]) as Plan));
        return "";
      case "rm":
        await this.locked(lockSeconds, async () => this.forget(args.slice(2).filter((arg) => !arg.startsWith("-"))));
        return "";
      default:
        throw new Error(`the simulation does not know terraform ${args.join(" ")}`);
    }
  }

  /** Like `cdktn deploy`. */
  public deploy(): Promise<void> {
    const { world } = this;
    return this.locked(0, async () => {
      const plan = makePlan(world, readConfiguration(this.computer), WHOLE_STACK);
      await world.clock.sleep(world.random.between(2, 20));
      await this.apply(plan);
    });
  }

  private async apply(plan: Plan): Promise<void> {
    if (plan.serial !== this.world.backend.serial) {
      throw new ProgramFailure("Error: Saved plan is stale");
    }
    await new Apply(this.world, this.actor, this.computer, plan).run();
  }

  private forget(addresses: readonly string[]): void {
    const { world, actor } = this;
    if (!addresses.every((address) => world.backend.resources.has(address))) {
      throw new ProgramFailure("Error: Invalid target address");
    }
    for (const address of addresses) {
      const volume = world.cloud.volumes.get(String(world.backend.resources.get(address)?.id));
      world.note(`${actor.name} removes ${address} from the state`);
      if (volume !== undefined) {
        world.rules.checkForgottenVolume(actor, volume);
      }
      world.backend.set(address);
    }
  }

  private async locked(seconds: number, action: () => Promise<void>): Promise<void> {
    const { backend, clock } = this.world;
    const end = clock.now + seconds;
    while (backend.lockedBy !== undefined) {
      if (clock.now >= end) {
        throw new ProgramFailure(`Error: Error acquiring the state lock\n  ID: 1\n  Who: ${backend.lockedBy}`);
      }
      await clock.sleep(16);
    }
    backend.lockedBy = this.computer.name;
    try {
      await action();
    } finally {
      backend.lockedBy = undefined;
      this.world.settle();
    }
  }
}
