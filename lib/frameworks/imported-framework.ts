import { Construct } from "constructs";
import { markAsLibraryConstruct } from "../core/lasting-path";
import { checkPort } from "../core/ports";
import { IMesosMasters } from "../mesos/cluster";
import { IClusterNetwork } from "../network/cluster-network";
import { Connections } from "../network/security-groups/connections";
import { endpointsOf } from "./framework-model";
import { FrameworkAttributes } from "./framework-props";

/** An existing framework. */
export class ImportedFramework extends Construct {
  public readonly masters: IMesosMasters;
  public readonly endpoints: string[];
  public readonly port: number;
  public readonly network?: IClusterNetwork;
  public readonly connections: Connections;

  public constructor(scope: Construct, id: string, attributes: FrameworkAttributes, port: number) {
    super(scope, id);
    markAsLibraryConstruct(this);
    const { masters, hosts, https } = attributes;
    this.masters = masters;
    this.port = checkPort(this.node.path, "port", port);
    this.endpoints = endpointsOf(hosts, { scheme: https === true ? "https" : "http", port });
    this.network = attributes.network ?? masters.network;
    this.connections = Connections._imported(this, attributes);
  }
}
