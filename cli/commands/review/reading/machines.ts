import { isProgramChecksum, programChecksum } from "../../../../lib/contracts/stack/program-checksum";
import { PlannedStack, Resource } from "./planned-stack";
import { partOf, Value, Versions } from "./values";

/** What the state and the stack say about a machine, or about all machines in a pool. */
export interface Configuration {
  /** Files, packages, and services by name. For a machine with a name, its other triggers are among them. */
  readonly contents: Versions;
  /** The triggers with the sentences of `nodes/updates/impact.ts`. */
  readonly impact: Versions;
}

/** A step of a rolling update that Terraform runs on one machine. */
export interface MachineUpdate {
  readonly step: Resource;
  readonly hostname: string;
  /** Whether this apply creates the machine, or sets up the existing host. */
  readonly isNew: boolean;
  /** Machines of a pool share this object. Undefined if the state does not say what the machine has now. */
  readonly configuration?: Configuration;
}

/** A machine as the last apply has left it. */
export interface DeployedMachine {
  readonly hostname: string;
  /** Only for existing hosts. */
  readonly address: string;
  /** The same for all machines of a construct. */
  readonly nodes: string;
  readonly contents: Value;
}

/** The part of a step's address that names its group, its pool, or its existing hosts. */
export function nodesOf(address: string): string {
  return address.replace(/(_[a-z\d-]+_rollout|_rollout-\d+)_[0-9A-F]{8}(\[.*)?$/s, "");
}

/** The instance ID, or the name of an existing host. */
function identityIn(triggers: Value): string {
  return triggers.get("instance").text || triggers.get("fqdn").text;
}

/** The host name of an instance, or of the machine of a volume. */
export function hostnameOf({ address, before, after }: Resource): string {
  const name = (before.exists ? before : after).get("tags").get("Name").publicText;
  return name?.split(".")[0] ?? /\["([\w-]+)"\]$/.exec(address)?.[1] ?? address;
}

/** Only the steps of pools have a number in their ID. */
function isUpdate(resource: Resource): boolean {
  const { before, after } = resource.triggers;
  const isNamed = resource.isStepNamed("rollout") || /^null_resource\.[\w-]+_rollout-\d+_[0-9A-F]{8}\[/.test(resource.address);
  return isNamed && [before, after].some((triggers) => triggers.get("instance").exists || triggers.get("fqdn").exists);
}

const UNCHANGED: Versions = { before: Value.ABSENT, after: Value.ABSENT };

/** The machines with `access` in a plan. */
export class Machines {
  /** The steps of all rolling updates, even those that do not run. */
  public readonly steps: readonly Resource[];

  /** The deployed steps, by identity. A new `batchSize` moves a machine to a different step. */
  private readonly deployed: ReadonlyMap<string, Resource>;
  private readonly instances: ReadonlyMap<string, Resource>;
  private readonly setups: ReadonlyMap<string, Resource>;
  /** The resource `contents` of each deployed pool, by the digest that its steps have. */
  private readonly pools = new Map<string, Resource>();
  private readonly configurations = new Map<Resource, Configuration>();
  /** The paths of the machines whose second step runs. */
  private readonly secondRound: ReadonlySet<string>;

  public constructor(stack: PlannedStack) {
    this.steps = stack.resources.filter(isUpdate);
    this.deployed = new Map(
      this.steps.filter(({ before }) => before.exists).map((step) => [identityIn(step.triggers.before), step]),
    );
    this.instances = new Map(stack.ofType("aws_instance").map((instance) => [instance.before.get("id").text, instance]));
    const setups = stack.resources.filter((each) => each.isStepNamed("setup") && each.after.exists);
    this.setups = new Map(setups.map((setup) => [identityIn(setup.triggers.after), setup]));
    const leaders = stack.resources.filter((each) => each.isStepNamed("leader") && each.isCreated);
    this.secondRound = new Set(leaders.map(({ address }) => pathOf(address)));
    const all = stack.resources.filter((each) => each.isStepNamed("contents"));
    for (const digest of stack.resources.filter((each) => each.isStepNamed("configuration"))) {
      // A removed pool has no references, but the addresses of both start with its path.
      const contents = all.find(({ address }) => pathOf(address) === pathOf(digest.address));
      if (
        contents !== undefined &&
        (contents.triggers.before.get("machine").exists || contents.triggers.after.get("machine").exists)
      ) {
        this.pools.set(`${pathOf(digest.address)} ${digest.before.get("input").text}`, contents);
        this.configurations.set(contents, {
          contents: withChecksums(partOf(contents.triggers, "machine")),
          impact: contents.triggers,
        });
        stack.explain(digest, contents);
      }
    }
  }

  /** The updates that this apply runs. */
  public get updates(): MachineUpdate[] {
    return this.steps.flatMap((step) => {
      if (step.isCreated) {
        return this.updateOf(step);
      }
      // The first step of a leader succeeds without an update, and a failed apply can have stopped before the second one.
      const isDeferred = step.after.exists && this.secondRound.has(pathOf(step.address));
      return isDeferred ? { ...this.updateOf(step), configuration: undefined } : [];
    });
  }

  /** The machines that run before this apply. If a failed apply has lost the step of one, it has its wanted contents. */
  public get deployedMachines(): DeployedMachine[] {
    const lost = this.updates.filter(({ step, isNew }) => !isNew && !this.deployed.has(identityIn(step.triggers.after)));
    const sides = [
      ...[...this.deployed.values()].map((step) => ({ step, triggers: step.triggers.before })),
      ...lost.map(({ step }) => ({ step, triggers: step.triggers.after })),
    ];
    return sides.map(({ step, triggers }) => ({
      hostname: this.hostnameIn(step, triggers),
      address: triggers.get("address").text,
      nodes: nodesOf(step.address),
      contents: this.poolOf(step)?.contents.before ?? triggers,
    }));
  }

  /** The old and the new contents of each machine with a name, and of each pool. */
  public get allContents(): Value[] {
    const pools = [...this.configurations.values()].map(({ contents }) => contents);
    return [...this.steps.map(({ triggers }) => triggers), ...pools].flatMap(({ before, after }) => [before, after]);
  }

  /** What an instance has now. Undefined if it has no `access`, or is not the library's. */
  public contentsOf(instance: Resource): Value | undefined {
    const step = this.deployed.get(instance.before.get("id").text);
    return step?.triggers.before.get("configuration").exists === true
      ? this.poolOf(step)?.contents.before
      : step?.triggers.before;
  }

  private poolOf(step: Resource): Configuration | undefined {
    const contents = this.pools.get(`${pathOf(step.address)} ${step.triggers.before.get("configuration").text}`);
    return contents?.before.exists === true ? this.configurations.get(contents) : undefined;
  }

  private hostnameIn(step: Resource, triggers: Value): string {
    const identity = identityIn(triggers);
    const instance = identity === "" ? undefined : this.instances.get(identity);
    return (instance && hostnameOf(instance)) ?? triggers.get("fqdn").publicText?.split(".")[0] ?? step.address;
  }

  private updateOf(step: Resource): MachineUpdate {
    const { after } = step.triggers;
    const identity = identityIn(after);
    const hostname = this.hostnameIn(step, after);
    const previous = this.deployed.get(identity);
    // The first step of an adopted host only checks it.
    const setup = this.setups.get(identity);
    const isSetUp = setup?.action === "create" && !setup.triggers.after.get("checked").exists && previous === undefined;
    const isNew = isSetUp || (!after.isUnknown && after.get("instance").isUnknown);
    return { step, hostname, isNew, configuration: previous && !previous.hasFailed ? this.changeOf(previous, after) : undefined };
  }

  private changeOf(previous: Resource, after: Value): Configuration | undefined {
    const { before } = previous.triggers;
    if (after.get("configuration").exists) {
      const isSame = !after.get("configuration").differsFrom(before.get("configuration"));
      const pool = isSame ? NO_CHANGE : this.poolOf(previous);
      return pool === NO_CHANGE || pool?.contents.after.exists === true ? pool : undefined;
    }
    return after.get("address").differsFrom(before.get("address"))
      ? undefined
      : { contents: { before, after }, impact: { before, after } };
  }
}

/** The state of a pool can have whole programs. A program that only becomes a checksum has not changed. */
function withChecksums({ before, after }: Versions): Versions {
  const paths = before.keys.filter(
    (path) => isProgramChecksum(after.get(path).text) && !isProgramChecksum(before.get(path).text),
  );
  const checksums = paths.map((path) => [path, programChecksum(before.get(path).text)]);
  return { before: paths.length === 0 ? before : before.with(Object.fromEntries(checksums)), after };
}

const NO_CHANGE: Configuration = { contents: UNCHANGED, impact: UNCHANGED };

/** The address of a pool's resource without its type and its own ID. */
function pathOf(address: string): string {
  return address.replace(/^\w+\.|_[a-z\d-]+_[0-9A-F]{8}(\[.*)?$/gs, "");
}
