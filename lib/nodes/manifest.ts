import { Construct } from "constructs";
import { BuildLocal } from "../contracts/manifests/locals";
import { ManifestLocal, NodesManifest } from "../contracts/manifests/nodes";
import { OperationsManifest } from "../contracts/manifests/operations";
import { KNOWN_AFTER_APPLY, SoftwareList } from "../contracts/software/software-list";
import { Lazy, TerraformLocal, TerraformResource } from "../core/terraform";
import { TOKEN } from "../core/tokens";
import { SecretReference } from "../machine/secrets/secret";
import { recordVersion } from "../record/deployed-version";
import { providerName } from "../terraform/aws-provider";
import { terraformAddress } from "../terraform/dependencies";
import { listRepeatedSteps } from "../terraform/repeated-steps";
import { renderTemplate } from "../terraform/template";

/**
 * Adds the manifest as a local value, which is not part of the state. `Testing.synth()` would remove a comment.
 *
 * @param needs called at synthesis, when the machines have all of their components
 */
export function addManifest(
  nodes: Construct,
  description: Pick<NodesManifest, "kind" | "pool" | "scaling">,
  resources: readonly TerraformResource[],
  needs: () => {
    readonly software: SoftwareList;
    readonly secrets: readonly SecretReference[];
    readonly volumes?: Pick<NodesManifest, "backup" | "restorable" | "voterRecords" | "zooKeeperVersion">;
    readonly operations: OperationsManifest;
  },
): void {
  const produce = (): ManifestLocal => {
    const { software, secrets, volumes, operations } = needs();
    return {
      mesosConstructsNodes: {
        version: 1,
        path: renderTemplate(nodes.node.path),
        ...description,
        scaling: description.scaling && asLiteral(description.scaling),
        resources: resources.map(terraformAddress),
        alias: aliasOf(resources[0]),
        ...asLiteral({ software, secrets: secretNames(secrets), ...volumes }),
        operations,
      },
    };
  };
  // Members of a group have their host name as ID, which contains no space.
  new TerraformLocal(nodes, "cluster manifest", Lazy.anyValue({ produce }));
  listRepeatedSteps(nodes);
  recordVersion(nodes);
}

/** @param resource has the provider of the build's instance */
export function addBuildManifest(builder: Construct, instanceType: string, resource: TerraformResource): void {
  const produce = (): BuildLocal => ({
    mesosConstructsBuild: asLiteral({ path: builder.node.path, alias: aliasOf(resource), instanceType }),
  });
  new TerraformLocal(builder, "build manifest", Lazy.anyValue({ produce }));
}

function aliasOf(resource: TerraformResource): string | undefined {
  return /^aws\.(.+)/.exec(providerName(resource))?.[1];
}

/** Generated secrets have their own list. */
function secretNames(secrets: readonly SecretReference[]): NodesManifest["secrets"] {
  const names = secrets.flatMap((secret): NodesManifest["secrets"] =>
    secret.kind === "secretsManager"
      ? [{ kind: secret.kind, name: secret.secretArn }]
      : secret.kind === "parameter" && secret.recipe === undefined
        ? [{ kind: secret.kind, name: secret.name }]
        : [],
  );
  return [...new Map(names.map((each) => [each.name, each])).values()];
}

/** Removes references, which the readers cannot resolve, and escapes the remaining text for Terraform. */
function asLiteral<Value>(value: Value): Value {
  return JSON.parse(renderTemplate(JSON.stringify(value).replace(TOKEN, KNOWN_AFTER_APPLY), () => "<hostname>"));
}
