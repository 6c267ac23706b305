import { Construct } from "constructs";
import { attach } from "../../core/attach";
import { TerraformStack } from "../../core/terraform";
import { isUnresolved } from "../../machine/unresolved";

const STATE = Symbol("JobDependencies");

/** The dependencies between the jobs that one stack deploys to one service. */
export class JobDependencies {
  /** @param service the `identity` of its API */
  public static of(scope: Construct, service: object): JobDependencies {
    const stack = TerraformStack.of(scope);
    const byStack = attach(service, STATE, () => new Map<TerraformStack, JobDependencies>());
    const found = byStack.get(stack) ?? new JobDependencies();
    byStack.set(stack, found);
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

  /** `parent/dependent` for each dependency on a job that the stack does not deploy. A destroy provisioner can have no references, so their ID is empty. */
  public get imported(): string[] {
    return [...this.dependents]
      .filter(([parent]) => !this.jobs.has(parent))
      .flatMap(([parent, dependents]) =>
        dependents.filter((id) => !isUnresolved(id)).map((id) => `${isUnresolved(parent) ? "" : parent}/${id}`),
      );
  }
}
