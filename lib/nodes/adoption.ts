import { Construct } from "constructs";
import { TerraformResource, TerraformStack } from "../core/terraform";
import { watchBarrier } from "../migrations/stack-age";
import { addDependency } from "../terraform/dependencies";

/** Part of an address in Terraform's state. */
const BARRIER = "adopted-hosts-checked";

/** Returns the resource that follows the checks of all adopted hosts in a stack, including these. */
export function afterAllChecks(scope: Construct, checks: readonly TerraformResource[]): TerraformResource {
  const stack = TerraformStack.of(scope);
  const barrier = (stack.node.tryFindChild(BARRIER) as TerraformResource | undefined) ?? createBarrier(stack);
  addDependency(barrier, checks);
  return barrier;
}

function createBarrier(stack: TerraformStack): TerraformResource {
  const barrier = new TerraformResource(stack, BARRIER, { terraformResourceType: "terraform_data" });
  watchBarrier(barrier);
  return barrier;
}
