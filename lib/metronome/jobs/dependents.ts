import { Construct } from "constructs";
import { TerraformStack } from "../../core/terraform";
import { MetronomeApi } from "../metronome-api";

const byStack = new WeakMap<TerraformStack, Map<object, Map<string, string[]>>>();

/** The IDs of the jobs in a stack that depend on a job. The list grows as the stack gets jobs. */
export function dependentsOf(scope: Construct, { identity }: MetronomeApi, jobId: string): string[] {
  const stack = TerraformStack.of(scope);
  const byService = byStack.get(stack) ?? new Map<object, Map<string, string[]>>();
  const byJob = byService.get(identity) ?? new Map<string, string[]>();
  const dependents = byJob.get(jobId) ?? [];
  byStack.set(stack, byService.set(identity, byJob.set(jobId, dependents)));
  return dependents;
}
