import { Construct, IConstruct } from "constructs";
import { attach } from "../core/attach";
import { NullProvider } from "../core/null-provider";
import { TerraformProvider, TerraformStack } from "../core/terraform";
import type { AwsElement, ProviderOwner } from "./aws-provider";

const STATE = Symbol("StackProviders");

/** The providers of a stack, wherever they are in its tree. All steps share one search, which visits every construct. */
export class StackProviders {
  public static of(scope: IConstruct): StackProviders {
    const stack = TerraformStack.of(scope);
    return attach(stack, STATE, () => new StackProviders(stack));
  }

  /** The constructs of the stack that use the provider of each network. */
  public readonly followers = new Map<ProviderOwner, Construct[]>();

  /** For an element, the resource whose provider it uses. */
  public readonly models = new Map<AwsElement, AwsElement>();

  /** The instances that steps reach with the credentials of a provider. `undefined` is a host that uses the default provider. */
  public readonly reachedInstances = new Set<AwsElement | undefined>();

  private awsProviders?: readonly TerraformProvider[];
  private fallback?: NullProvider;

  private constructor(private readonly stack: TerraformStack) {}

  /** All AWS providers. Read them during synthesis, because users can add them last. */
  public get aws(): readonly TerraformProvider[] {
    return (this.awsProviders ??= providersOf(this.stack, "aws"));
  }

  /** The AWS provider with a name such as `aws` or `aws.production`. */
  public named(name: string): TerraformProvider | undefined {
    return this.aws.find(({ fqn }) => fqn === name);
  }

  /** Adds the null provider, unless the user adds one before or after this call. */
  public requireNull(): void {
    this.fallback ??= new FallbackNullProvider(this.stack, "null provider of steps");
  }
}

/** Terraform rejects two default providers of one type. */
class FallbackNullProvider extends NullProvider {
  public override toTerraform(): object {
    return providersOf(this.cdktfStack, this.terraformResourceType).length > 1 ? {} : super.toTerraform();
  }
}

/** Omits the providers of nested stacks. */
function providersOf(stack: TerraformStack, type: string): TerraformProvider[] {
  return stack.allProviders().filter((each) => each.terraformResourceType === type && each.cdktfStack === stack);
}
