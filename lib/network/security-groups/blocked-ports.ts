import { IConstruct } from "constructs";
import { VpcSecurityGroupEgressRule } from "../../core/aws";
import { IConnectable } from "./connections";
import { covers, portsOf } from "./port-ranges";

/** Returns a test for whether a component's security group lacks an outbound rule for a TCP port. Call it when all constructs exist. */
export function blockedPorts(scope: IConstruct): (client: IConnectable, port: number) => boolean {
  let rules: VpcSecurityGroupEgressRule[] | undefined;

  return ({ connections: { _peer } }, port) => {
    if (port === 80 || port === 443 || !("securityGroupId" in _peer)) {
      return false;
    }

    rules ??= scope.node.root.node.findAll().filter((each) => each instanceof VpcSecurityGroupEgressRule);
    return !rules.some((rule) => rule.securityGroupIdInput === _peer.securityGroupId && covers(portsOf(rule), port));
  };
}
