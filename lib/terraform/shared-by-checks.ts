import { IConstruct } from "constructs";
import { TerraformStack } from "../core/terraform";

type Search<Result> = (stack: TerraformStack) => Result;

const resultsCache = new WeakMap<TerraformStack, Map<Search<unknown>, unknown>>();

/** Runs a search once for all late checks of a stack, so that each application does not cost a walk through the app. */
export function sharedByChecks<Result>(scope: IConstruct, search: Search<Result>): Result {
  const stack = TerraformStack.of(scope);
  const results = resultsCache.get(stack) ?? startCache(stack);
  if (!results.has(search)) {
    results.set(search, search(stack));
  }
  return results.get(search) as Result;
}

function startCache(stack: TerraformStack): Map<Search<unknown>, unknown> {
  const results = new Map<Search<unknown>, unknown>();
  resultsCache.set(stack, results);
  // An app can change after a synthesis. The next one validates the stack before its constructs.
  stack.node.addValidation({
    validate: () => {
      results.clear();
      return [];
    },
  });
  return results;
}
