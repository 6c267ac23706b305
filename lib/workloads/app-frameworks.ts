import { IConstruct } from "constructs";
import { ApiEndpoint } from "../contracts/programs/framework-inputs";
import { attach } from "../core/attach";
import type { DeploymentMachine } from "./deployment-stacks";
import type { FrameworkSecrets } from "./secrets/framework-secrets";
import { StepOrder } from "./step-order";

/** The definitions that all stacks of an app deploy to one framework. */
export class FrameworkDefinitions {
  public readonly order = new StepOrder();

  /** Construct paths by removal key. */
  public readonly owners = new Map<string, string>();
}

const STATE = Symbol("AppFrameworks");

/** The Marathons and Metronomes that an app defines or imports. */
export class AppFrameworks {
  public static of(scope: IConstruct): AppFrameworks {
    return attach(scope.node.root, STATE, () => new AppFrameworks());
  }

  /** By the construct of the service. Use `FrameworkSecrets.of()`. */
  public readonly secrets = new Map<IConstruct, FrameworkSecrets>();

  private readonly definitions = new Map<string, FrameworkDefinitions>();

  /** Several stacks can import one framework. Host names alone do not identify it, because two networks can have the same domain. */
  public definitionsOf({ node }: IConstruct, machine: DeploymentMachine, client: ApiEndpoint): FrameworkDefinitions {
    const place = machine.networkInterfaceId ?? (machine.isImported === true ? "imported" : node.path);
    const key = `${place} ${client.endpoints[0]}`;
    const definitions = this.definitions.get(key) ?? new FrameworkDefinitions();
    this.definitions.set(key, definitions);
    return definitions;
  }
}
