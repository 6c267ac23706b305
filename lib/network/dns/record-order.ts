import { IConstruct } from "constructs";
import { Route53Record, VpcSecurityGroupEgressRule, VpcSecurityGroupIngressRule } from "../../core/aws";
import { TerraformStack, Token } from "../../core/terraform";
import { terraformAddress } from "../../terraform/dependencies";
import { lazyValue } from "../../terraform/template";
import { ComponentSecurityGroup } from "../security-groups/component-security-group";
import { ConnectionRule } from "../security-groups/connection-rule";
import type { Connections } from "../security-groups/connections";

type Rule = VpcSecurityGroupIngressRule | VpcSecurityGroupEgressRule;

/** When records move to a different security group, Terraform opens that group first, and closes the old one only after they have moved. */
export function moveBetweenRules(records: readonly Route53Record[], entrance: Connections): void {
  const rules = () => rulesOfClients(records[0].cdktfStack, entrance);
  const closeLast = () => rules().forEach((rule) => (rule.lifecycle ??= { createBeforeDestroy: true }));
  closeLast();
  entrance._onNewClient = closeLast;

  for (const record of records) {
    const dependencies = () => [...(record.dependsOn ?? []), ...rules().map(terraformAddress)];
    record.addOverride("depends_on", lazyValue(dependencies));
  }
}

/** Without the rules that refer to the user's resources, to which Terraform would pass on `create_before_destroy`. */
function rulesOfClients(stack: TerraformStack, { securityGroupId }: Connections): Rule[] {
  const constructs = stack.node.findAll();
  const ownGroups = constructs.flatMap((each) =>
    each instanceof ComponentSecurityGroup && each.node.defaultChild !== undefined ? each.connections.securityGroupId : [],
  );
  const isOwn = (value = "") => ownGroups.includes(value) || !(Token.isUnresolved(value) || value.includes("${"));
  const isOfClient = (each: IConstruct): each is Rule =>
    (each instanceof VpcSecurityGroupIngressRule && each.securityGroupIdInput === securityGroupId) ||
    (each instanceof VpcSecurityGroupEgressRule && each.referencedSecurityGroupIdInput === securityGroupId);

  return constructs
    .filter(({ node }) => node.scope instanceof ConnectionRule)
    .filter(isOfClient)
    .filter((rule) =>
      [rule.securityGroupIdInput, rule.referencedSecurityGroupIdInput, rule.cidrIpv4Input, rule.descriptionInput].every(isOwn),
    );
}
