import type { Construct } from "constructs";
import { Address4 } from "ip-address/dist/ipv4";
import { attach } from "../../core/attach";
import { Annotations, TerraformStack, Token } from "../../core/terraform";
import type { Connections } from "./connections";
import type { Port } from "./port";

/** Where the stack's JSON lists these connections: in a comment for Terraform, which `SynthesizedCluster` reads. */
const PLACE = "//.mesos-constructs.edgesOfHosts";

/** One end of a connection: a component on existing hosts by the path of its construct, or a network. */
interface HostEndpoint {
  readonly component?: string;
  readonly cidrBlocks?: readonly string[];
  readonly cidrBlock?: string;
}

/** A connection without security group rules, because its ends have no security groups. */
interface HostConnection {
  readonly from: HostEndpoint;
  readonly to: HostEndpoint;
  readonly port: Port;
  readonly description: string;
}

const STATE = Symbol("HostConnections");

/** The connections that a stack lists for existing hosts. */
class HostConnections {
  public static of(stack: TerraformStack): HostConnections {
    return attach(stack, STATE, () => new HostConnections());
  }

  /** By their ends and their port. */
  public readonly noted = new Map<string, object>();
}

/** Adds a connection to the stack, once. */
export function recordHostConnection(scope: Construct, edge: HostConnection): void {
  const stack = TerraformStack.of(scope);
  const { noted } = HostConnections.of(stack);
  const { from, to, description } = edge;
  const port = edge.port.toString();
  const key = JSON.stringify([from, to, port]);
  if (!noted.has(key)) {
    noted.set(key, { from, to, port, description });
    stack.addOverride(PLACE, [...noted.values()]);
  }
}

export function componentEndpoint({ _scope, _peer }: Connections): HostEndpoint {
  const cidrBlocks = "cidrBlocks" in _peer ? _peer.cidrBlocks : [];
  // A reference in a comment could add a dependency between stacks.
  return { component: _scope.node.path, cidrBlocks: cidrBlocks.filter((block) => !Token.isUnresolved(block)) };
}

/** A connection that security groups do not allow, or only at one end. */
export interface FirewallRule {
  /** IPv4 blocks, or the name of a component with a security group. */
  readonly from: readonly string[] | string;
  readonly to: readonly string[] | string;
  readonly port: Port;
  readonly description: string;
}

/** Lists a connection that the user's own firewalls must allow. */
export function reportFirewallRule(scope: Construct, { from, to, port, description }: FirewallRule): void {
  Annotations.of(scope).addInfo(
    `firewalls of existing hosts must allow ${endText(from)} -> ${endText(to)} ${port.toString()}: ${description}`,
  );
}

/** Single addresses are shown without their /32, and consecutive ones as a range. */
function endText(end: readonly string[] | string): string {
  if (typeof end === "string") {
    return end;
  }
  const single = end.filter((block) => block.endsWith("/32") && !Token.isUnresolved(block));
  const addresses = single.map((block) => new Address4(block)).sort((a, b) => Number(a.bigInt() - b.bigInt()));
  const runs: Address4[][] = [];
  for (const address of addresses) {
    const run = runs.at(-1);
    if (run !== undefined && run[run.length - 1].bigInt() + 1n === address.bigInt()) {
      run.push(address);
    } else {
      runs.push([address]);
    }
  }
  const ranges = runs.map((run) => {
    const names = run.map((address) => address.correctForm());
    return names.length < 3 ? names.join(", ") : `${names[0]}-${names[names.length - 1]}`;
  });
  const others = end.filter((block) => !single.includes(block));
  return [...ranges, ...others.map((block) => (Token.isUnresolved(block) ? "(known after apply)" : block))].join(", ");
}
