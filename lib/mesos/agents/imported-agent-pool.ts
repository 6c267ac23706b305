import { Construct } from "constructs";
import { markAsLibraryConstruct } from "../../core/lasting-path";
import { checkPort } from "../../core/ports";
import { Connections, ConnectionsAttributes } from "../../network/security-groups/connections";
import { Port } from "../../network/security-groups/port";
import { IMesosMasters, IMesosAgentPool } from "../cluster";

/** Attributes of imported agents. */
export interface MesosAgentPoolAttributes extends ConnectionsAttributes {
  /**
   * Port of the HTTP endpoints.
   *
   * @default 5051
   */
  readonly port?: number;

  /**
   * Masters of the agents. Their frameworks can then connect to the agents.
   *
   * @default - unknown; frameworks cannot connect to the agents
   */
  readonly masters?: IMesosMasters;

  /**
   * Ports that tasks can use.
   *
   * @default [Port.tcpRange(31000, 32000)]
   */
  readonly taskPorts?: Port[];
}

/** Agents that run outside this app. */
export class ImportedAgentPool extends Construct implements IMesosAgentPool {
  public readonly port: number;
  public readonly taskPorts: Port[];
  public readonly connections: Connections;

  public constructor(scope: Construct, id: string, attributes: MesosAgentPoolAttributes) {
    super(scope, id);
    markAsLibraryConstruct(this);
    this.port = checkPort(this.node.path, "port", attributes.port ?? 5051);
    this.taskPorts = attributes.taskPorts ?? [Port.tcpRange(31000, 32000)];
    this.connections = Connections._imported(this, attributes);
    attributes.masters?._pools.add(this, this);
  }
}
