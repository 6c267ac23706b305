import { Construct } from "constructs";
import type { Findings } from "../../core/check-later";
import { WarningDetails } from "../../core/warning-ids";
import { Workload } from "../../marathon/applications/placement/workload";
import { TcpProxy } from "../../marathon/applications/routes/proxies";
import { TcpAddress } from "../../marathon/applications/routes/tcp-routes";
import { IMesosAgentPool, IMesosMasters } from "../../mesos/cluster";
import { ConnectionRule } from "../../network/security-groups/connection-rule";
import { Connections } from "../../network/security-groups/connections";
import { Port } from "../../network/security-groups/port";
import { INodes } from "../../nodes/nodes";
import { matchAgents } from "../../workloads/placement/matching-agents";

export interface TcpClientsProps {
  readonly ports: readonly number[];
  readonly masters: IMesosMasters;
  /** Where clients connect to. */
  readonly entrance: Connections;
  /** Whether machines resolve the names of applications. */
  readonly resolvesOn: (nodes: INodes) => boolean;
}

/**
 * Opens each of Traefik's TCP ports to the agent pools that can run one of its clients, in any order of creation.
 *
 * The rules belong to Traefik or to the pool. Clients share them, and a client's stack may have no AWS provider.
 */
export class TcpClients implements TcpProxy {
  public readonly ports: readonly number[];
  public readonly entrance: Connections;

  private readonly clients: Workload[] = [];
  private readonly ruleScopes = new Map<IMesosAgentPool, Construct>();

  public constructor(
    private readonly traefik: Construct,
    private readonly props: TcpClientsProps,
  ) {
    this.ports = props.ports;
    this.entrance = props.entrance;
    props.masters._pools.forEach(traefik, (scope, pool) => {
      this.ruleScopes.set(pool, scope);
      this.clients.forEach((client) => this.connect(client, pool, scope));
    });
  }

  public admit(client: Workload): void {
    if (client.connectsTo?.some(({ port }) => this.ports.includes(port)) === true) {
      this.clients.push(client);
      this.ruleScopes.forEach((scope, pool) => this.connect(client, pool, scope));
    }
  }

  public check(client: Workload, { id, host, port }: TcpAddress): Findings {
    const { masters, resolvesOn } = this.props;
    const { path } = this.traefik.node;
    const pools = masters._pools.all.filter((pool) => canRun(pool, client));
    const isClosed = masters._security.closed?.isEnforced === true;
    const blocking = pools.find(({ _facts }) =>
      _facts?.guardedPorts.some((guarded) => isClosed && guarded.port === port && guarded.addresses === undefined),
    );
    const unresolving = pools.find(({ _nodes }) => host === undefined && _nodes !== undefined && !resolvesOn(_nodes));
    const withoutPools: WarningDetails = {
      id: "dependency-without-connection",
      what: `dependencies of ${client.subject} cannot open the connection to the application ${id}, because this app has no agent pool for it`,
      fix: "import its agents with MesosAgentPool.fromMesosAgentPoolAttributes()",
    };
    return {
      errors: [
        blocking && {
          what: `tcpPort of the application ${id} must not be a port that the firewall of ${blocking.node.path} keeps from tasks`,
          got: port,
          fix: `use a different port in its route, and in tcpPorts of ${path}`,
        },
      ],
      warnings: [
        pools.length === 0 ? withoutPools : undefined,
        unresolving && {
          id: "unresolved-application-name",
          what: `${client.subject} cannot resolve the name of the application ${id} on ${unresolving.node.path}, because the private zone of ${path} does not cover these agents`,
          fix: "call resolveOn() of Traefik with the pool's nodes, or set host in the route to a name in your own DNS",
        },
      ],
    };
  }

  private connect(client: Workload, pool: IMesosAgentPool, scope: Construct): void {
    const ports = canRun(pool, client) ? (client.connectsTo ?? []).map(({ port }) => port) : [];
    for (const port of ports.filter((each) => this.ports.includes(each))) {
      const ends = { from: pool.connections, to: this.entrance };
      ConnectionRule.between(scope, { ...ends, port: Port.tcp(port), description: "tasks to a TCP route" });
    }
  }
}

export function canRun(pool: IMesosAgentPool, client: Workload): boolean {
  return matchAgents([pool], client).agents.length > 0;
}
