import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformDataSource, TerraformResource, TerraformStack, Testing } from "cdktf";
import { Construct, IConstruct } from "constructs";
import { ClusterNetwork } from "../../../lib";

type Block = Record<string, unknown> & { readonly "//": { readonly metadata: { readonly path: string } } };
type Blocks = Record<string, Record<string, Block>>;

/** A scope with a network and its provider. The provider's alias is the region. */
export function inRegion(stack: TerraformStack, region: string, profile?: string) {
  const scope = new Construct(stack, region);
  const provider = new AwsProvider(scope, "aws", { alias: region, region, profile });
  const network = new ClusterNetwork(scope, "Network", {
    provider,
    cidrBlock: "10.20.0.0/16",
    secondaryCidrBlocks: ["100.64.0.0/16"],
    availabilityZones: [`${region}a`],
    domainName: "mesos.example.internal",
  });
  return { scope, provider, network };
}

/** The JSON of a stack after its aspects and validations, with construct paths. */
export function withAspects(stack: TerraformStack): { resource: Blocks; data?: Blocks; provider: Record<string, unknown[]> } {
  stack.prepareStack();
  Testing.synth(stack, true);
  return stack.toTerraform();
}

/** The AWS resources and data sources of a stack, as pairs of construct path and provider. */
export function providersByPath(stack: TerraformStack): Array<[string, unknown]> {
  const { resource, data = {} } = withAspects(stack);
  return [...Object.entries(resource), ...Object.entries(data)]
    .flatMap(([type, blocks]) => (type.startsWith("aws_") ? Object.values(blocks) : []))
    .map((block) => [block["//"].metadata.path, block.provider]);
}

export const isAws = (construct: IConstruct): construct is TerraformResource | TerraformDataSource =>
  (construct instanceof TerraformResource || construct instanceof TerraformDataSource) &&
  construct.terraformResourceType.startsWith("aws_");
