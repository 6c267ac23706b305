import { TerraformResource } from "../core/terraform";

/** Until 0.5.0, a security group rule had the address that its construct's path gives it. A `moved` block takes it from there. */
export function moveRuleFromPath(rule: TerraformResource): void {
  rule.moveFromId(`${rule.terraformResourceType}.${rule.cdktfStack.getLogicalId(rule)}`);
}
