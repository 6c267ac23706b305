import { Construct } from "constructs";
import { StepsLocal } from "../contracts/manifests/locals";
import { Lazy, TerraformLocal, TerraformResource, TerraformStack } from "../core/terraform";
import { terraformAddress } from "./dependencies";
import { StackSteps } from "./stack-steps";

const LOCAL = "repeated steps";

/** Declares that a step of the library only follows the machines, so that it is safe to repeat for a new instance. */
export function repeatForNewMachines(step: TerraformResource): void {
  StackSteps.of(step).repeated.push(step);
}

/** Lists these steps in the stack of a construct, once. */
export function listRepeatedSteps(scope: Construct): void {
  const stack = TerraformStack.of(scope);
  if (stack.node.tryFindChild(LOCAL) === undefined) {
    const produce = (): StepsLocal => ({ mesosConstructsSteps: StackSteps.of(stack).repeated.map(terraformAddress) });
    new TerraformLocal(stack, LOCAL, Lazy.anyValue({ produce }));
  }
}
