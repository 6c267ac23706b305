import { Construct } from "constructs";
import { AwsCredentials } from "../contracts/manifests/access";
import { notFollowed, ProviderSettings } from "../contracts/stack/provider-credentials";
import { checkLater } from "../core/check-later";
import { ErrorDetails } from "../core/errors";
import { TerraformProvider, TerraformStack } from "../core/terraform";
import { AwsElement, providerFor } from "../terraform/aws-provider";
import { StackProviders } from "../terraform/stack-providers";
import { MachineAccess } from "./machine-access";

/**
 * The credentials in `access`, or those of a resource's AWS provider if the AWS CLI can use all of them. For example, it cannot assume a role that
 * needs an external ID. Call this during synthesis, because the provider can be added last.
 */
export function awsCredentials(
  scope: Construct,
  { _aws, _credentials }: Pick<MachineAccess, "_aws" | "_credentials">,
  resource?: AwsElement,
): AwsCredentials {
  const given = _credentials?.() ?? _aws ?? {};
  if (_credentials !== undefined || given.profile !== undefined) {
    return given;
  }
  const settings = settingsOf(providerFor(scope, resource));
  const { profile, assume_role: [role] = [] } = notFollowed(settings).length === 0 ? settings : {};
  return { profile, roleArn: given.roleArn ?? (role?.role_arn as string | undefined) };
}

/** Warns once for a stack if the AWS CLI would use different credentials than the provider of an instance. */
export function warnAboutOtherCredentials(
  scope: Construct,
  { _ssh: ssh, _aws: given, _credentials }: MachineAccess,
  instance?: AwsElement,
): void {
  if ((ssh ?? _credentials ?? given?.profile ?? given?.roleArn) !== undefined) {
    return;
  }
  const stack = TerraformStack.of(scope);
  const instances = StackProviders.of(stack).reachedInstances;
  if (instances.size === 0) {
    warnAboutProvider(stack, instances, {
      what: "Systems Manager could connect to a different account",
      fix: "set profile or roleArn in MachineAccess.systemsManager()",
    });
  }
  instances.add(instance);
}

/** Warns if the AWS CLI cannot use the credentials of the resources' providers. */
export function warnAboutProvider(
  scope: Construct,
  resources: Iterable<AwsElement | undefined>,
  { what, fix }: ErrorDetails,
): void {
  checkLater(scope, () => ({
    warnings: [...new Set([...resources].map((resource) => providerFor(scope, resource)))].map((provider) => {
      const [setting] = notFollowed(settingsOf(provider));
      const name = provider?.alias === undefined ? "the AWS provider" : `the provider ${provider.fqn}`;
      return setting === undefined
        ? undefined
        : { id: "different-aws-credentials", what: `the AWS CLI cannot use ${setting} of ${name}, so ${what}`, fix };
    }),
  }));
}

function settingsOf(provider: TerraformProvider | undefined): ProviderSettings {
  return provider?.toTerraform().provider.aws[0] ?? {};
}
