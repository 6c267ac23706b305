import { Construct } from "constructs";
import { TerraformStack } from "../../core/terraform";
import { isUnresolved } from "../../machine/unresolved";

/** The dependencies between the jobs that one stack deploys to one service. */
export class JobDependencies {
  /** @param service the `identity` of its API */
  public static of(scope: Construct, service: object): JobDependencies {
    const stack = TerraformStack.of(scope);
    const byService = byStack.get(stack) ?? new Map<object, JobDependencies>();
    const found = byService.get(service) ?? new JobDependencies();
    byStack.set(stack, byService.set(service, found));
    return found;
  }

  private readonly jobs = new Set<string>();
  private readonly dependents = new Map<string, string[]>();

  public add(jobId: string, dependencies: readonly string[]): void {
    this.jobs.add(jobId);
    dependencies.forEach((parent) => this.dependentsOf(parent).push(jobId));
  }

  /** The IDs of the jobs that depend on a job. The list grows as the stack gets jobs. */
  public dependentsOf(jobId: string): string[] {
    const dependents = this.dependents.get(jobId) ?? [];
    this.dependents.set(jobId, dependents);
    return dependents;
  }

  /** The dependents of each job that the stack does not deploy. A destroy provisioner can have no references, so their ID is empty. */
  public get imported(): Record<string, string[]> {
    const result = new Map<string, string[]>();
    for (const [parent, dependents] of this.dependents) {
      if (!this.jobs.has(parent)) {
        const key = isUnresolved(parent) ? "" : parent;
        result.set(key, [...(result.get(key) ?? []), ...dependents.filter((id) => !isUnresolved(id))]);
      }
    }
    return Object.fromEntries(result);
  }
}

const byStack = new WeakMap<TerraformStack, Map<object, JobDependencies>>();
