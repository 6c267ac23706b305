import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  ClusterNetwork,
  ClusterSecurity,
  Duration,
  MachineAccess,
  MachineDefaults,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  Secret,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../lib";
import { addPostgresWithClient, installPostgres, POSTGRES_PORT } from "./postgres";

/**
 * A closed cluster with PostgreSQL and a client.
 *
 * Before you deploy:
 * - Run `npx cdktn synth` and `npx --no-install mesos-constructs create-secrets` in this folder.
 * - Put the database's password into Systems Manager, as `/database/password`.
 */
export class DatabaseCluster extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: "eu-west-1" });
    new MachineDefaults(this, "Defaults", {
      access: MachineAccess.systemsManager(),
      backup: { interval: Duration.hours(6), includeAgents: true },
    });

    const network = new ClusterNetwork(this, "Network", {
      cidrBlock: "10.20.0.0/16",
      availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
      domainName: "mesos.example.internal",
    });
    const nodes = new NodeGroup(this, "Nodes", { network, hostnamePrefix: "master", instanceType: "m6i.large" });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { nodes });
    const security = ClusterSecurity.closed({ parameters: "/database/mesos" });
    const masters = new MesosMasters(this, "Masters", { nodes, zooKeeper, security });
    const agents = new MesosAgentPool(this, "Agents", { masters, size: 2 });

    // Marathon can reserve a volume only for a role.
    const marathon = new MarathonService(this, "Marathon", { masters, options: { mesosRole: "marathon" } });
    const traefik = new TraefikDiscovery(this, "Traefik", { marathon, tcpPorts: [POSTGRES_PORT] });

    installPostgres(this, agents);
    addPostgresWithClient(this, marathon, traefik, Secret.fromParameter("/database/password"));
  }
}
