import { Change, ConfiguredResource, isTainted, PlanJson, resourceOf } from "../../../cluster/plan";
import { getOrCreate } from "../../../collections";
import { partOf, Value, Versions } from "./values";

export type Action = "keep" | "create" | "update" | "replace" | "delete" | "forget";

/** One instance of a resource in a plan, even if it stays as it is. */
export class Resource implements Versions {
  public readonly address: string;
  public readonly type: string;
  /** Undefined if this version does not know Terraform's action. */
  public readonly action?: Action;
  public readonly before: Value;
  public readonly after: Value;

  /** @param block undefined if it has left the stack, or is in a module */
  public constructor(
    public readonly planned: Change,
    public readonly block?: ConfiguredResource,
  ) {
    const { address, type, change } = planned;
    this.address = address;
    this.type = type;
    this.action = ACTIONS.get([...change.actions].sort().join());
    this.before = new Value(change.before, change.before_sensitive);
    this.after = new Value(change.after, change.after_sensitive, change.after_unknown);
  }

  /** Whether Terraform destroys the present object. */
  public get isDestroyed(): boolean {
    return this.action === "delete" || this.action === "replace";
  }

  /** Whether Terraform creates an object. For a step, that runs it. */
  public get isCreated(): boolean {
    return this.action === "create" || this.action === "replace";
  }

  public get hasFailed(): boolean {
    return isTainted(this.planned);
  }

  public get isStep(): boolean {
    return this.type === "null_resource" || this.type === "terraform_data";
  }

  public get triggers(): Versions {
    return partOf(this, this.type === "null_resource" ? "triggers" : "triggers_replace");
  }

  /** Whether it is a step whose construct has one of these IDs. cdktf adds a hash to the path, and removes its spaces. */
  public isStepNamed(...ids: readonly string[]): boolean {
    const name = this.isStep ? /^\w+\.([\w-]+)_[0-9A-F]{8}(\[|$)/.exec(this.address)?.[1] : undefined;
    return ids.some((id) => name?.endsWith(`_${id}`) === true);
  }
}

const ACTIONS = new Map<string, Action>([
  ["no-op", "keep"],
  ["create", "create"],
  ["update", "update"],
  ["create,delete", "replace"],
  ["delete", "delete"],
  ["forget", "forget"],
]);

/** The resources in the plan of one stack, with their order. It remembers which of them the summary covers, so that none gets lost. */
export class PlannedStack {
  public readonly resources: readonly Resource[];

  private readonly blocks: ReadonlyMap<string, ConfiguredResource>;
  private readonly byAddress: ReadonlyMap<string, Resource>;
  private readonly depths = new Map<string, number>();
  private readonly explained = new Set<Resource>();

  public constructor({ resource_changes: changes = [], configuration }: PlanJson) {
    this.blocks = new Map((configuration?.root_module?.resources ?? []).map((block) => [block.address, block]));
    this.resources = changes
      .filter(({ mode }) => mode !== "data")
      .map((change) => new Resource(change, this.blocks.get(resourceOf(change))));
    this.byAddress = new Map(this.resources.map((resource) => [resource.address, resource]));
  }

  public ofType(type: string): Resource[] {
    return this.resources.filter((resource) => resource.type === type);
  }

  /** The resources that this one refers to or waits for. Of a block with `for_each`, it has only the instances that it names. */
  public usedBy({ block }: Resource): Resource[] {
    return addressesIn(block).flatMap((address) => this.byAddress.get(address) ?? []);
  }

  /** Terraform applies a resource after all those that it needs, and these have lower numbers. */
  public positionOf({ block }: Resource): number {
    return block === undefined ? 0 : this.depthOf(block);
  }

  /** Declares that a step of the summary covers these resources. */
  public explain(...resources: ReadonlyArray<Resource | undefined>): void {
    resources.forEach((resource) => resource?.action !== undefined && this.explained.add(resource));
  }

  public isExplained(resource: Resource): boolean {
    return this.explained.has(resource);
  }

  private depthOf(block: ConfiguredResource): number {
    return getOrCreate(this.depths, block.address, () => {
      // A failed plan can have a cycle.
      this.depths.set(block.address, 0);
      const needed = addressesIn(block).flatMap((address) => this.blocks.get(address.replace(/\[.*/s, "")) ?? []);
      return needed.reduce((depth, each) => Math.max(depth, this.depthOf(each) + 1), 0);
    });
  }
}

function addressesIn(block: ConfiguredResource | undefined): string[] {
  return [...new Set([...(block?.depends_on ?? []), ...referencesIn([block?.expressions, block?.for_each_expression])])];
}

function referencesIn(expression: unknown): string[] {
  return Object.entries(typeof expression === "object" ? (expression ?? {}) : {}).flatMap(([key, value]) =>
    key === "constant_value" ? [] : key === "references" && Array.isArray(value) ? value.map(String) : referencesIn(value),
  );
}
