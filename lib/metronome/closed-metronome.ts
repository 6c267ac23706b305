import { Construct } from "constructs";
import { warn } from "../core/warnings";
import { ClosedFramework, withClosedDefaults } from "../frameworks/closed-framework";
import { isUnresolved } from "../machine/unresolved";
import { parseCidrBlock } from "../network/cidr";
import { INodes } from "../nodes/nodes";
import { MetronomeServiceProps } from "./metronome-props";

/** Returns the properties of a Metronome in a hardened cluster. It has no authentication, so every client that reaches it can start jobs. */
export function closeMetronome(
  scope: Construct,
  nodes: INodes,
  props: MetronomeServiceProps,
  closed: ClosedFramework,
): MetronomeServiceProps {
  props.masters._security.closed?.metronomeNodes.add(nodes.node.path);
  const parse = (blocks: readonly string[] = []) =>
    blocks.filter((block) => !isUnresolved(block)).map((block) => parseCidrBlock(scope.node.path, "operatorCidrs", block));
  const subnets = parse(nodes._machines.networkContext.cidrBlocks);
  const wide = parse(props.operatorCidrs).find((block) => subnets.some((subnet) => subnet.isInSubnet(block)));
  if (wide !== undefined) {
    warn(
      scope,
      "wide-operator-cidrs",
      `operatorCidrs includes the cluster's own machines in ${wide.address}, and Metronome has no authentication; use only the operators' network`,
    );
  }
  return withClosedDefaults(props, closed);
}
