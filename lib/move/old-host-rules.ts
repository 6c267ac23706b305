import { Construct } from "constructs";
import { ConnectionEnd, MoveManifest, Placement } from "../contracts/manifests/move";
import { MoveStage, OldRole } from "../contracts/voters/stages";
import { MesosAgentPool, MesosMasters } from "../mesos";
import { ComponentSecurityGroup } from "../network/security-groups/component-security-group";
import { ConnectionRule, ConnectionRuleProps } from "../network/security-groups/connection-rule";
import { Connections } from "../network/security-groups/connections";
import { INodes } from "../nodes/nodes";

/** A component, as far as this file needs it. Marathon and Metronome have `masters`. */
type Component = Construct & { readonly nodes: INodes; readonly masters?: unknown };

interface End {
  readonly component: Component;
  readonly role: OldRole;
}

/** While a cluster moves, each old host needs the connections of the component that it ran. */
export class OldHostRules {
  private readonly found: Array<{ readonly from: End; readonly to: End; readonly port: number }> = [];

  /** @param blocks the IPv4 blocks of the old hosts. Undefined outside of a move's steps, which then gets no rules */
  public constructor(
    private readonly masters: MesosMasters,
    private readonly blocks?: MoveStage["oldAddresses"],
  ) {
    ConnectionRule.forEach(masters, (scope, rule) => this.add(scope, rule));
  }

  /** Call it during synthesis, when the machines have all of their components. */
  public get connections(): MoveManifest["connections"] {
    const describe = ({ component, role }: End): ConnectionEnd => {
      const { _machines: machines } = component.nodes;
      const own = machines.builders[0].fragments.filter((each) => each.role === component.node.path);
      const services = own.flatMap(({ fragment }) => fragment.health ?? []).map(({ service }) => service);
      return { ...placementOf(component.nodes), role, services };
    };
    return this.found.map(({ from, to, port }) => ({ from: describe(from), to: describe(to), port }));
  }

  private add(scope: Construct, rule: ConnectionRuleProps): void {
    const [from, to] = [this.endOf(rule.from), this.endOf(rule.to)];
    const isInCluster = (end?: End) => end !== undefined && (end.role !== "services" || end.component.masters === this.masters);
    if (from === undefined || to === undefined || !(isInCluster(from) || isInCluster(to))) {
      return;
    }
    if (rule.port.protocol === "tcp") {
      this.found.push({ from, to, port: Number(rule.port.fromPort) });
    }
    // With the scope of the original, a component that stays keeps the rules that it has for these hosts.
    this.blocks?.[from.role].forEach((cidrBlock) => ConnectionRule.fromCidr(scope, { ...rule, cidrBlock }));
    this.blocks?.[to.role].forEach((cidrBlock) => ConnectionRule.toCidr(scope, { ...rule, cidrBlock }));
  }

  /** Undefined for imported components, load balancers, and the agents of other masters. */
  private endOf({ _scope: group }: Connections): End | undefined {
    const { masters } = this;
    const component = group.node.scope as Component;
    if (!(group instanceof ComponentSecurityGroup) || component.nodes === undefined) {
      return undefined;
    }
    if (component instanceof MesosAgentPool) {
      return component.masters === masters ? { component, role: "agents" } : undefined;
    }
    const role = component === masters ? "masters" : component.node === masters.zooKeeper.node ? "zooKeeper" : "services";
    return { component, role };
  }
}

export function placementOf({ hostnames, _machines: { manifestPath, targets } }: INodes): Placement {
  return { nodes: manifestPath, hostnames: targets.length === 0 ? undefined : hostnames };
}
