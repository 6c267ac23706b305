import { IConstruct } from "constructs";
import { attach } from "../../core/attach";
import { Aspects, TerraformResource, TerraformStack } from "../../core/terraform";
import { SecretReference } from "../../machine/secrets/secret";
import { addDependency } from "../../terraform/dependencies";
import { comparable } from "../../terraform/references";
import { locationOf } from "./allowed-secrets";

const STATE = Symbol("StoredValues");

/** For each type of resource that stores a value, the input that says where. */
const LOCATIONS: Readonly<Record<string, string | undefined>> = {
  aws_secretsmanager_secret_version: "secretIdInput",
  aws_ssm_parameter: "nameInput",
};

/** Lets the steps of a stack wait for the resources that store their secrets. Neither a secret's ARN nor a literal name refers to those. */
export class StoredValues {
  public static of(scope: IConstruct): StoredValues {
    const stack = TerraformStack.of(scope);
    return attach(stack, STATE, () => new StoredValues(stack));
  }

  private readonly readers = new Map<string, TerraformResource[]>();

  private constructor(stack: TerraformStack) {
    // The user can create a value after its reader.
    Aspects.of(stack).add({ visit: (construct) => this.visit(construct) });
  }

  public addReader(step: TerraformResource, secrets: readonly SecretReference[]): void {
    for (const key of secrets.map(locationOf).map(keyOf)) {
      this.readers.set(key, [...(this.readers.get(key) ?? []), step]);
    }
  }

  private visit(construct: IConstruct): void {
    if (!TerraformResource.isTerraformResource(construct)) {
      return;
    }
    const input = LOCATIONS[construct.terraformResourceType];
    const location: unknown = input && Reflect.get(construct, input);
    if (typeof location === "string") {
      this.readers.get(keyOf(location))?.forEach((step) => addDependency(step, [construct]));
    }
  }
}

/** All attributes that name one secret have the same key. */
function keyOf(location: string): string {
  return comparable(location).replace(/(aws_secretsmanager_secret\.[\w-]+)\.(arn|id|name)>$/, "$1>");
}
