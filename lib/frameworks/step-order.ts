import { RemoteStep } from "../remote/remote-step";

/** Orders the steps of definitions that name their dependencies by ID, as files do. A dependency can be defined later, or not in this app. */
export class StepOrder {
  private readonly steps = new Map<string, RemoteStep>();
  private readonly waiting = new Map<string, readonly RemoteStep[]>();

  public add(id: string, step: RemoteStep, dependencies: readonly string[]): void {
    this.waiting.get(id)?.forEach((other) => other.waitFor([step.address]));
    step.waitFor(dependencies.flatMap((dependency) => this.steps.get(dependency)?.address ?? []));
    dependencies.forEach((dependency) => this.waiting.set(dependency, [...(this.waiting.get(dependency) ?? []), step]));
    this.steps.set(id, step);
  }
}
