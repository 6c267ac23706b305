import { Construct, IConstruct } from "constructs";
import { attach } from "../core/attach";
import { checkLater } from "../core/check-later";
import { ConfigurationError, ErrorDetails } from "../core/errors";
import { Aspects, TerraformDataSource, TerraformProvider, TerraformResource, Token } from "../core/terraform";
import { withId } from "../core/warning-ids";
import { defaultTagWarnings } from "./default-tags";
import { foreignArns } from "./foreign-arns";
import { StackProviders } from "./stack-providers";
import { lazyValue } from "./template";

/** A network. Everything in a VPC has the VPC's account and region, so the network chooses the provider. */
export interface ProviderOwner extends IConstruct {
  readonly provider?: TerraformProvider;
}

export type AwsElement = TerraformResource | TerraformDataSource;

/** Terraform's name for the AWS provider without an alias. */
const DEFAULT = "aws";

const STATE = Symbol("FollowedNetworks");

/** The networks that choose the providers in the scopes of an app. */
class FollowedNetworks {
  public static of(scope: IConstruct): FollowedNetworks {
    return attach(scope.node.root, STATE, () => new FollowedNetworks());
  }

  public readonly byScope = new Map<IConstruct, ProviderOwner>();

  public nearest(construct: IConstruct | undefined): ProviderOwner | undefined {
    return construct && (this.byScope.get(construct) ?? this.nearest(construct.node.scope));
  }
}

/** Checks the property `provider` of a network. */
export function checkProvider(path: string, provider: unknown): void {
  if (provider !== undefined && !(TerraformProvider.isTerraformProvider(provider) && provider.terraformResourceType === "aws")) {
    throw new ConfigurationError(path, {
      what: "provider must be an AwsProvider",
      got: Construct.isConstruct(provider) ? provider.node.path : undefined,
      fix: "pass the result of new AwsProvider()",
    });
  }
}

/** The network that a construct or its nearest parent follows. */
export function networkOf(construct: IConstruct | undefined): ProviderOwner | undefined {
  return construct && FollowedNetworks.of(construct).nearest(construct);
}

/** Gives the network's provider to all AWS resources and data sources in a scope, including later ones. A provider that the user sets stays. */
export function followNetwork(scope: Construct, network: ProviderOwner | undefined): void {
  if (network === undefined || networkOf(scope) === network) {
    return;
  }
  FollowedNetworks.of(scope).byScope.set(scope, network);
  if (network.provider !== undefined) {
    Aspects.of(scope).add({ visit: setProvider });
  }
  const { followers } = StackProviders.of(scope);
  if (!followers.has(network)) {
    const scopes: Construct[] = [];
    followers.set(network, scopes);
    checkLater(scope, () => checkFollowers(network, scopes));
  }
  followers.get(network)?.push(scope);
}

/**
 * The provider that creates a resource, for the steps in a scope. If the scope's stack has a provider with the same alias, steps use that one.
 * Call this during synthesis, because aspects can set providers.
 */
export function providerFor(scope: IConstruct, resource?: AwsElement): TerraformProvider | undefined {
  const name = resource === undefined ? DEFAULT : providerName(resource);
  return StackProviders.of(scope).named(name) ?? (resource && StackProviders.of(resource).named(name));
}

/** Gives an element the provider of a resource elsewhere in its stack, where the user's aspects or overrides can have set one. */
export function followProviderOf(element: AwsElement, model: AwsElement): void {
  StackProviders.of(element).models.set(element, model);
  element.addOverride(
    "provider",
    lazyValue(() => (providerName(model) === DEFAULT ? undefined : providerName(model))),
  );
}

function setProvider(construct: IConstruct): void {
  if (isAwsElement(construct)) {
    construct.provider ??= networkOf(construct)?.provider;
  }
}

function isAwsElement(construct: IConstruct): construct is AwsElement {
  return (
    (TerraformResource.isTerraformResource(construct) || TerraformDataSource.isTerraformDataSource(construct)) &&
    construct.terraformResourceType.startsWith("aws_")
  );
}

/** The name of an element's provider, such as `aws` or `aws.production`. It is right even before the library's aspect has run. */
export function providerName(element: AwsElement): string {
  const model = StackProviders.of(element).models.get(element);
  if (model !== undefined) {
    return providerName(model);
  }
  const { provider: override } = element["rawOverrides"];
  return typeof override === "string" ? override : ((element.provider ?? networkOf(element)?.provider)?.fqn ?? DEFAULT);
}

function checkFollowers(network: ProviderOwner, scopes: readonly Construct[]) {
  const elements = scopes
    .flatMap(({ node }) => node.findAll().filter(isAwsElement))
    .filter((each) => networkOf(each) === network);
  const byName = new Map(elements.map((element) => [providerName(element), element]));
  const providers = StackProviders.of(scopes[0]);
  const { provider } = network;
  const regions = new Map([...byName.keys()].map((name) => [name, literalRegion(providers.named(name))]));
  const arns = foreignArns(elements, (element) => regions.get(providerName(element)));
  return {
    errors: [
      provider && byName.has(provider.fqn) ? missingInStack(network, provider, providers) : undefined,
      provider === undefined && byName.has(DEFAULT) ? withoutDefault(network, providers) : undefined,
      ...arns.errors,
    ],
    warnings: [
      ...arns.warnings,
      // Two providers can have the same account and region, which synthesis cannot see.
      byName.size > 1 ? withId("mixed-providers", mixed(network, byName)) : undefined,
      ...[...byName.keys()].flatMap((name) =>
        defaultTagWarnings(providers.named(name), () => elements.filter((each) => providerName(each) === name)),
      ),
    ],
  };
}

/** Each stack has its own providers, and resources refer to them by alias. */
function missingInStack(
  network: ProviderOwner,
  provider: TerraformProvider,
  providers: StackProviders,
): ErrorDetails | undefined {
  const what = `this stack needs the provider ${provider.fqn} of the network ${network.node.path}`;
  const own = providers.named(provider.fqn);
  if (own === undefined) {
    return { what, fix: "add an AwsProvider with the same alias, account, and region to this stack" };
  }
  const [region, expected] = [own, provider].map(literalRegion);
  return region !== undefined && expected !== undefined && region !== expected
    ? { what: `${what} in ${expected}`, got: region, fix: `correct the region of ${own.node.path}` }
    : undefined;
}

/** The region of the provider that creates a resource, if it is a literal. */
export function literalRegionOf(element: AwsElement): string | undefined {
  // Version 6 of the provider lets each resource have its own region.
  const hasOwnRegion = (element["rawOverrides"].region ?? Reflect.get(element, "regionInput")) !== undefined;
  return hasOwnRegion ? undefined : literalRegion(StackProviders.of(element).named(providerName(element)));
}

/** The region of a network's provider, if it is a literal. */
export function literalRegionOfNetwork(network: ProviderOwner): string | undefined {
  return literalRegion(network.provider ?? StackProviders.of(network).named(DEFAULT));
}

export function literalRegion(provider: TerraformProvider | undefined): string | undefined {
  const { region } = provider?.toTerraform().provider.aws[0] ?? {};
  // Programs can also write an expression as text, such as "${var.region}".
  return Token.isUnresolved(region) || region?.includes("${") === true ? undefined : region;
}

function withoutDefault(network: ProviderOwner, providers: StackProviders): ErrorDetails | undefined {
  return providers.aws.length === 0 || providers.named(DEFAULT) !== undefined
    ? undefined
    : {
        what: "every AWS provider of this stack has an alias, so Terraform would use the account and the region of your shell for this cluster",
        fix: `set provider on ${network.node.path}; if the cluster is deployed, add an AwsProvider without an alias for its current account and region instead`,
      };
}

function mixed(network: ProviderOwner, byName: ReadonlyMap<string, AwsElement>): ErrorDetails {
  const examples = [...byName].map(([name, { node }]) => `${node.path} uses ${name}`);
  return {
    what: `the resources and data sources of a network should have one provider, but ${examples.join(" and ")}`,
    fix: `set provider on ${network.node.path} instead of on single resources`,
  };
}
