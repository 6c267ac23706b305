import { Construct } from "constructs";
import { withPoolLocals } from "../contracts/stack/pool-locals";
import { attach } from "../core/attach";
import { ITerraformIterator, TerraformResource, TerraformStack } from "../core/terraform";
import { terraformAddress } from "../terraform/dependencies";
import { JsonPasses } from "../terraform/json-passes";

/** Smaller pools plan quickly with direct references, which tools that read a plan's configuration can follow. */
export const MAX_SMALL_POOL = 20;

const STATE = Symbol("LargePools");

/** Keeps the plans of a stack's large pools fast. It rewrites the finished JSON, because only that has all overrides of the user. */
export class LargePools {
  public static of(scope: Construct): LargePools {
    const stack = TerraformStack.of(scope);
    return attach(stack, STATE, () => new LargePools(stack));
  }

  private readonly pools = new Map<Construct, ITerraformIterator>();

  private constructor(private readonly stack: TerraformStack) {
    JsonPasses.of(stack).set("large pools", (json) => withPoolLocals(json, this.addresses));
  }

  /** @param each the iterator over its interfaces. It also identifies its resources in other constructs, such as the targets of a load balancer */
  public add(pool: Construct, each: ITerraformIterator): void {
    this.pools.set(pool, each);
  }

  private get addresses(): Set<string> {
    const iterators = new Set<ITerraformIterator | undefined>(this.pools.values());
    const resources = this.stack.node
      .findAll()
      .filter(TerraformResource.isTerraformResource)
      .filter(({ node, forEach }) => iterators.has(forEach) || node.scopes.some((scope) => this.pools.has(scope)));
    return new Set(resources.map(terraformAddress));
  }
}
