import { Construct } from "constructs";
import { checkPort } from "../core/ports";
import { Connections } from "../network/connections";
import { Port } from "../network/port";
import type { IMesosAgentPool, MesosAgentPoolAttributes } from "./mesos-agent-pool";

/** Agents that run outside this app. */
export class ImportedAgentPool extends Construct implements IMesosAgentPool {
  public readonly port: number;
  public readonly taskPorts: Port[];
  public readonly connections: Connections;

  public constructor(scope: Construct, id: string, attributes: MesosAgentPoolAttributes) {
    super(scope, id);
    this.port = checkPort(this.node.path, "port", attributes.port ?? 5051);
    this.taskPorts = attributes.taskPorts ?? [Port.tcpRange(31000, 32000)];
    this.connections = Connections._imported(this, id, attributes);
    attributes.masters?._pools.add(this, this);
  }
}
