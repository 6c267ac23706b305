import { quoteLiteral } from "../contracts/stack/template-syntax";
import { TerraformResource } from "../core/terraform";
import { escapeTemplate } from "./template-text";

/** Address of a resource, for `depends_on` and the command line. A token would add braces, which Terraform rejects there. */
export function terraformAddress({ terraformResourceType, friendlyUniqueId }: TerraformResource): string {
  return `${terraformResourceType}.${friendlyUniqueId}`;
}

/** Creates a resource only after others, or after addresses. Skips resources of other stacks, which `depends_on` cannot name and which are deployed before. */
export function addDependency(resource: TerraformResource, on: ReadonlyArray<TerraformResource | string>): void {
  const addresses = on.flatMap((each) =>
    typeof each === "string" ? each : each.cdktfStack === resource.cdktfStack ? terraformAddress(each) : [],
  );
  resource.dependsOn = [...new Set([...(resource.dependsOn ?? []), ...addresses])];
}

/** Creates a resource only after one instance of a resource with `for_each` in the same stack. */
export function addInstanceDependency(resource: TerraformResource, on: TerraformResource, key: string): void {
  resource.dependsOn = [...(resource.dependsOn ?? []), `${terraformAddress(on)}["${quoteLiteral(escapeTemplate(key))}"]`];
}

/** Reverts `addDependency()` for a resource that leaves the stack. */
export function removeDependency({ dependsOn = [] }: TerraformResource, on: TerraformResource): void {
  const index = dependsOn.indexOf(terraformAddress(on));
  dependsOn.splice(index, index < 0 ? 0 : 1);
}
