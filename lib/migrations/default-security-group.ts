import { IConstruct } from "constructs";
import { guardOldDefault } from "./old-defaults";

/**
 * Until 0.6.0, machines without a component had no security group, so AWS gave them the VPC's default group. In an imported VPC, that
 * group can allow connections that they need.
 *
 * @param hasNoComponent called during synthesis
 */
export function guardDefaultGroup(nodes: IConstruct, hasNoComponent: () => boolean): void {
  guardOldDefault(nodes, () => [
    hasNoComponent() && {
      effect: "exchange the VPC's default security group for one that allows only outbound HTTP and HTTPS",
      property: `securityGroupIds: ["sg-..."] // the ID of the VPC's default group`,
    },
  ]);
}
