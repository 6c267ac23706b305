import { Construct } from "constructs";
import { ITerraformIterator, TerraformResource } from "../../core/terraform";
import { ScriptOptions } from "../../in-place-update/preamble";
import { MachineConfig } from "../../machine/merge";
import { MachineAccess } from "../../remote/machine-access";
import { RemoteTarget } from "../../remote/management-host";
import { RemoteScript } from "../../remote/remote-script";
import { RemoteStep } from "../../remote/remote-step";
import { integer, literal } from "../../settings/value-types";
import { addDependency } from "../../terraform/dependencies";
import type { INodes } from "../nodes";
import { Impact, impactTriggers, restartImpact } from "./impact";

/** One step of a rolling update: a machine, or a batch of pool machines. */
export interface MachineUpdate {
  readonly target: RemoteTarget;
  /** Updates the machine to its configuration, and waits until its services are healthy. */
  readonly script: (options: ScriptOptions) => RemoteScript;
  /** Contents of the machine by name. A different value runs the step again, and plans show the difference. */
  readonly triggers: () => Record<string, string>;
  /** Resources that must exist before, such as the instance. */
  readonly dependsOn: readonly TerraformResource[];
  /** Host names with the domain, separated by spaces: text, or a Terraform reference. */
  readonly fqdns: string;
  /** Availability zones in the order of `fqdns`, separated by spaces. Existing hosts have none. */
  readonly zones?: string;
  /** Iterator over the machines of a pool. */
  readonly forEach?: ITerraformIterator;
}

/** A batch, for steps that run on other machines. */
export interface BatchContext {
  /** Parent construct for the steps. */
  readonly scope: Construct;
  /** Host names with the domain, separated by spaces: text, or a Terraform reference. */
  readonly fqdns: string;
  /** Availability zones in the same order and form. */
  readonly zones: string;
  /** Steps that must run before. */
  readonly dependsOn: readonly TerraformResource[];
}

/** A batch whose machines are updated. */
export interface CompletedBatch extends BatchContext {
  /** Changes whenever the batch runs again. */
  readonly run: string;
}

/** Steps on other machines before and after each batch, such as draining agents on a master. Each hook returns its step. */
export interface RolloutHooks {
  /** The other machines. They are updated first, unless this would be a cycle. */
  readonly at?: INodes;
  /** Whether `before` ends all tasks of the agents whose update would end some. */
  readonly drains?: boolean;
  /** What an update of these machines does besides restarts. Called during synthesis. */
  readonly impact?: (machines: string) => Impact;
  readonly before?: (update: BatchContext) => TerraformResource;
  readonly after?: (update: CompletedBatch) => TerraformResource;
}

/** One machine of a batch. */
export interface BatchMember extends MachineUpdate {
  /** Parent construct and ID of the machine's step. */
  readonly scope: Construct;
  readonly id: string;
}

interface Batch {
  readonly machines: readonly BatchMember[];
  readonly steps: readonly RemoteStep[];
  readonly fqdns: string;
  readonly zones: string;
  /** Resources that must exist before, such as the instances. */
  readonly needs: readonly TerraformResource[];
  /** Steps that must run before the next batch. */
  readonly ends: TerraformResource[];
}

export const BATCH_SIZE = literal(integer({ min: 1, example: 5 }));

/**
 * Rolling updates of machines, one batch at a time. If a batch fails, the later ones do not run, and the next apply continues with the failed
 * batch. Terraform destroys the steps that it replaces in reverse order, and then runs the first batch.
 */
export class Rollout {
  private readonly batches: Batch[] = [];
  /** Rollouts that must finish before. */
  private readonly others = new Set<Rollout>();
  /** The second round, which updates only a machine that has deferred its update. */
  private readonly leaderSteps: TerraformResource[] = [];
  private readonly impacts: Array<(machines: string) => Impact> = [];
  private readonly boots: Set<TerraformResource>;
  /** The boots that the first batch and its hook must name, because they follow no other rollout that waits for them. */
  private readonly awaitedBoots: Set<TerraformResource>;
  private drains = false;
  private hasHooks = false;

  /** @param boots the steps that wait for the first boots of the machines. Existing hosts have none */
  public constructor(
    public readonly access: MachineAccess,
    boots: readonly TerraformResource[] = [],
  ) {
    this.boots = new Set(boots);
    this.awaitedBoots = new Set(boots);
  }

  /** Adds a batch with one step. */
  public add(scope: Construct, id: string, update: MachineUpdate): void {
    this.addBatch([{ scope, id, ...update }]);
  }

  /** Adds a batch of machines that are updated at the same time. */
  public addBatch(machines: readonly BatchMember[]): void {
    const { batches } = this;
    const index = batches.length;
    const earlier = index === 0 ? [...this.awaitedBoots] : this.lastSteps;
    // Hooks surround only the first round, so a later update would restart an agent that nobody has drained.
    const round = () => (index < this.leaderSteps.length && !this.hasHooks ? "first" : undefined);
    const steps = machines.map((machine) => this.addStep({ ...machine, dependsOn: [...machine.dependsOn, ...earlier] }, round));
    const fqdns = machines.map((machine) => machine.fqdns).join(" ");
    const zones = machines.map((machine) => machine.zones ?? "").join(" ");
    const needs = [...new Set(machines.flatMap(({ dependsOn }) => dependsOn))];
    batches.push({ machines, steps, fqdns, zones, needs, ends: steps.map(({ resource }) => resource) });
  }

  /**
   * Lets the machine of a leader wait until all others are updated, so that the update costs one election. A plan cannot know the leader, so
   * every machine but the last gets a second step. Call it after all batches are added, with one machine each.
   */
  public updateLeaderLast(): void {
    for (const { machines, steps } of this.batches.slice(this.leaderSteps.length, -1)) {
      const triggers = () => ({ rollout: steps[0].runId });
      const step = this.addStep({ ...machines[0], id: "leader", triggers, dependsOn: this.lastSteps }, () => "second");
      this.leaderSteps.push(step.resource);
    }
  }

  /**
   * The triggers with which plans say what an update disturbs. Call it during synthesis.
   *
   * @param machines a host name, or the pattern of those in a pool
   */
  public impactOn(machine: MachineConfig, machines = machine.hostname): Record<string, string> {
    return impactTriggers(Object.assign({}, restartImpact(machine, machines), ...this.impacts.map((of) => of(machines))));
  }

  private addStep({ scope, id, ...update }: BatchMember, round: () => ScriptOptions["round"]): RemoteStep {
    const { access } = this;
    const { _healthSeconds: seconds } = access;
    const run = () => update.script({ round: round(), isDrained: this.drains, healthSeconds: seconds });
    // The script can wait for several services, before and after their restart.
    return new RemoteStep(scope, id, { ...update, run, access, seconds: (seconds ?? 0) * 10 });
  }

  /**
   * Orders the updates of a component after those of the components that it connects to, and adds its hooks. If components share machines, this
   * could result in a cycle. The order that was set first then stays, and the updates wait only for the boots of the others.
   *
   * @param only the machines of the component, if it does not run on all
   */
  public order(servers: readonly Rollout[], hooks: RolloutHooks, only?: readonly RemoteTarget[]): void {
    for (const rollout of servers) {
      rollout.boots.forEach((boot) => this.boots.add(boot));
      if (!rollout.isAfter(this)) {
        this.others.add(rollout);
      } else if (rollout !== this) {
        rollout.boots.forEach((boot) => this.awaitedBoots.add(boot));
      }
    }
    this.waitFor([...this.settledBefore, ...this.awaitedBoots]);
    this.addHooks(hooks, only && new Set(only.map(({ hostname }) => hostname)));
  }

  /** Starts the first batch only after these resources. */
  public waitFor(resources: readonly TerraformResource[]): void {
    this.batches[0].steps.forEach((step) => addDependency(step.resource, resources));
  }

  private get settledBefore(): TerraformResource[] {
    return [...this.others].flatMap(({ lastSteps }) => lastSteps);
  }

  private isAfter(rollout: Rollout): boolean {
    return this === rollout || [...this.others].some((other) => other.isAfter(rollout));
  }

  private addHooks({ before, after, impact, drains = false }: RolloutHooks, only?: ReadonlySet<string | undefined>): void {
    this.impacts.push((machines) => (only?.has(machines) === false ? {} : (impact?.(machines) ?? {})));
    this.drains ||= drains;
    this.hasHooks ||= before !== undefined || after !== undefined;
    this.batches.forEach((update, index) => {
      const { steps, fqdns, zones, needs } = update;
      const [scope] = steps;
      if (only?.has(update.machines[0].target.hostname) === false) {
        return;
      }
      if (before !== undefined) {
        const dependsOn = [...needs, ...this.settledBefore, ...(this.batches[index - 1]?.ends ?? this.awaitedBoots)];
        const hook = before({ scope, fqdns, zones, dependsOn });
        steps.forEach((step) => addDependency(step.resource, [hook]));
      }
      if (after !== undefined) {
        const run = steps.map((step) => step.runId).join(" ");
        const hook = after({ scope, fqdns, zones, run, dependsOn: steps.map((step) => step.resource) });
        update.ends.push(hook);
        const next = this.batches[index + 1]?.steps.map(({ resource }) => resource) ?? this.leaderSteps.slice(0, 1);
        next.forEach((step) => addDependency(step, [hook]));
      }
    });
  }

  /** The boot steps of these machines, and of all machines that they connect to. */
  public get allBoots(): TerraformResource[] {
    return [...this.boots];
  }

  /** The last steps. After them, all machines are up to date. */
  public get lastSteps(): TerraformResource[] {
    return this.leaderSteps.length > 0 ? this.leaderSteps.slice(-1) : (this.batches.at(-1)?.ends ?? []);
  }

  /** References that change whenever a batch runs again. */
  public get steps(): string[] {
    return this.batches.flatMap(({ steps }) => steps.map(({ runId }) => runId));
  }
}
