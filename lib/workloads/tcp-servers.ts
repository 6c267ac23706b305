import { IConstruct } from "constructs";
import { attach } from "../core/attach";
import { VpcSecurityGroupEgressRule, VpcSecurityGroupIngressRule } from "../core/aws";
import { escapeRegExp } from "../core/regular-expressions";
import { WarningDetails } from "../core/warning-ids";
import { ConnectionRule } from "../network/security-groups/connection-rule";
import { Connections, IConnectable } from "../network/security-groups/connections";
import { Port } from "../network/security-groups/port";
import { covers, portsOf } from "../network/security-groups/port-ranges";

/** An application with a TCP route. Its functions are complete only during synthesis. */
export interface TcpServer {
  readonly id: string;
  readonly port: number;
  /** The texts that stand for its host name in the properties of a client. */
  hosts(): readonly string[];
  /** Where clients connect to. `undefined` if Traefik is in a different app. */
  entrance(): Connections | undefined;
}

/** Agent pools, or a component on its own machines. */
export type Clients = ReadonlyArray<IConstruct & IConnectable>;

const STATE = Symbol("TcpServers");

/** The applications of an app with TCP routes, and the rules that can connect clients to them. */
class TcpServers {
  public static of(scope: IConstruct): TcpServers {
    return attach(scope.node.root, STATE, () => new TcpServers());
  }

  public readonly servers: TcpServer[] = [];

  /** The allowed ports, by the client and then by the server. Empty in an app without servers. */
  public readonly allowed = new Map<Connections, Map<Connections, Port[]>>();
}

export function addTcpServer(scope: IConstruct, server: TcpServer): void {
  const { servers, allowed } = TcpServers.of(scope);
  if (servers.length === 0) {
    ConnectionRule.forEach(scope, (_, { from, to, port }) => {
      const targets = allowed.get(from) ?? new Map<Connections, Port[]>();
      allowed.set(from, targets.set(to, [...(targets.get(to) ?? []), port]));
    });
  }
  servers.push(server);
}

/** Whether a string has this host name, and not only a longer one. */
export function namesHost(texts: readonly string[], host: string): boolean {
  const wholeName = new RegExp(`(?<![\\w.-])${escapeRegExp(host)}(?!\\.?[\\w-])`);
  return texts.some((text) => wholeName.test(text));
}

/** The servers that the texts name, each with the clients that no rule connects to it. Call it during synthesis. */
export function closedServers(
  scope: IConstruct,
  texts: readonly string[],
  clients: () => Clients,
): Array<{ readonly server: TcpServer; readonly blocked: Clients }> {
  const { servers, allowed } = TcpServers.of(scope);
  return servers.flatMap((server) => {
    const [{ port }, to] = [server, server.entrance()];
    if (to === undefined || !server.hosts().some((host) => namesHost(texts, host))) {
      return [];
    }

    const blocked = clients().filter(({ connections: from }) => {
      const ports = allowed.get(from)?.get(to) ?? [];
      return !ports.some((each) => covers(each, port)) && !isOpenToNetworks(from, to, port);
    });
    return blocked.length === 0 ? [] : { server, blocked };
  });
}

/**
 * Warns about a client without `dependencies` on applications, such as a job, that names a server on a closed port.
 *
 * @param texts its command and the values of its variables
 */
export function closedPortWarnings(
  scope: IConstruct,
  subject: string,
  texts: readonly string[],
  clients: () => Clients,
): WarningDetails[] {
  return closedServers(scope, texts, clients).map(({ server: { id, port }, blocked }) => ({
    id: "dependency-without-connection",
    what: `${subject} uses the host of the application ${id}, but no rule opens the port ${port} to ${blocked.map(({ node }) => node.path).join(" and ")}`,
    fix: `call traefik.connections.allowFrom(client, Port.tcp(${port}), "clients of ${id}") with ${blocked.length === 1 ? "that construct" : "each of them"} as the client`,
  }));
}

/** Whether `allowToCidr()` and `allowFromCidr()` have opened each end that has a security group. Any network counts. */
function isOpenToNetworks(from: Connections, to: Connections, port: number): boolean {
  const ends = [[from, VpcSecurityGroupEgressRule] as const, [to, VpcSecurityGroupIngressRule] as const];
  return ends
    .filter(([{ _peer }]) => "securityGroupId" in _peer)
    .every(([{ _scope }, Rule]) =>
      ConnectionRule.resourcesIn(_scope).some(
        (rule) => rule instanceof Rule && rule.cidrIpv4Input !== undefined && covers(portsOf(rule), port),
      ),
    );
}
