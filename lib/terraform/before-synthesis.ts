import { Construct } from "constructs";
import { Aspects, TerraformStack } from "../core/terraform";
import { JsonPasses } from "./json-passes";

/**
 * Returns a function that requests some work. The work runs once for all requests when synthesis begins, and can create constructs.
 * After that, each request runs it at once, because aspects can still change the stack.
 */
export function beforeSynthesis(scope: Construct, work: () => void): () => void {
  let isDue = false;
  let hasBegun = false;
  const runIfDue = () => {
    if (hasBegun && isDue) {
      isDue = false;
      work();
    }
  };
  const begin = () => {
    hasBegun = true;
    runIfDue();
  };

  // cdktf finds the references between stacks while it prepares them, so an aspect would come too late.
  const stack = TerraformStack.of(scope);
  const prepare = stack.prepareStack.bind(stack);
  stack.prepareStack = () => {
    begin();
    prepare();
  };
  // Tests can synthesize, convert, or validate a stack without preparing it.
  JsonPasses.of(stack).addPreparation(begin);
  Aspects.of(scope).add({ visit: begin });
  scope.node.addValidation({
    validate: () => {
      begin();
      return [];
    },
  });

  return () => {
    isDue = true;
    runIfDue();
  };
}
