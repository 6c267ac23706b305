import { Construct, IConstruct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { Aspects, dependable, ITerraformDependable, TerraformResource, TerraformStack } from "../core/terraform";
import { addDependency } from "./dependencies";
import { StackSteps } from "./stack-steps";

/** Makes errors about the order of a step name its owner, because users know their constructs, and not the steps. */
export function setOwner(step: IConstruct, owner: IConstruct): void {
  StackSteps.of(step).owners.set(step, owner);
}

function pathOf(construct: IConstruct): string {
  return (StackSteps.of(construct).owners.get(construct) ?? construct).node.path;
}

/** Deploys the stack of a construct after the stack of a different one. Throws an error if the stacks already have the opposite order. */
export function orderStacks(later: IConstruct, earlier: IConstruct, fix: string): void {
  const [stack, other] = [TerraformStack.of(later), TerraformStack.of(earlier)];
  if (stack === other) {
    return;
  }
  if (other.dependsOn(stack)) {
    throw new ConfigurationError(pathOf(later), {
      what: `cannot wait for ${pathOf(earlier)}, because the stack ${other.node.path} is deployed after the stack ${stack.node.path}`,
      fix,
    });
  }
  stack.addDependency(other);
}

/** Deploys the stack of a scope after the stacks of some constructs, unless they need it first. */
export function preferStackOrder(scope: Construct, earlier: () => readonly IConstruct[]): void {
  const stack = TerraformStack.of(scope);
  // Aspects run after cdktf has found the references between all stacks.
  Aspects.of(scope).add({
    visit: () =>
      earlier()
        .map((construct) => TerraformStack.of(construct))
        .filter((other) => other !== stack && !other.dependsOn(stack))
        .forEach((other) => stack.addDependency(other)),
  });
}

/** Creates a resource after anything that cdktf's `dependsOn` accepts. If that is in a different stack, this orders the stacks. */
export function createAfter(resource: TerraformResource, earlier: readonly ITerraformDependable[]): void {
  for (const each of earlier) {
    if (Construct.isConstruct(each) && TerraformStack.of(each) !== resource.cdktfStack) {
      orderStacks(resource, each, "put both into one stack, or remove the dependency");
    } else if (TerraformResource.isTerraformResource(each)) {
      addDependency(resource, [each]);
    } else {
      addDependency(resource, [dependable(each)]);
    }
  }
}

/** Calls a function during synthesis for each other stack of the app that can be deployed after the stack of a scope. */
export function forLaterStacks(scope: IConstruct, visit: (stack: TerraformStack) => void): void {
  const stack = TerraformStack.of(scope);
  // cdktf has no other hook that runs after all stacks are defined, and before it writes the first one.
  const prepare = stack.prepareStack.bind(stack);
  stack.prepareStack = () => {
    prepare();
    stack.node.root.node
      .findAll()
      .filter(TerraformStack.isStack)
      .filter((other) => other !== stack && !stack.dependsOn(other))
      .forEach(visit);
  };
}
