import type { VpcSecurityGroupEgressRule, VpcSecurityGroupIngressRule } from "../../core/aws";

interface PortRange {
  readonly protocol?: string;
  readonly fromPort?: number;
  readonly toPort?: number;
}

/** Whether a range includes a TCP port. A range without ports includes all of them. */
export function covers(range: PortRange, port: number): boolean {
  const { protocol, fromPort = port, toPort = port } = range;
  return protocol !== "udp" && fromPort <= port && port <= toPort;
}

export function portsOf(rule: VpcSecurityGroupEgressRule | VpcSecurityGroupIngressRule): PortRange {
  return { protocol: rule.ipProtocolInput, fromPort: rule.fromPortInput, toPort: rule.toPortInput };
}
