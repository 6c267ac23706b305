import { DataAwsRoute53Zone } from "@cdktf/provider-aws/lib/data-aws-route53-zone";
import { DataAwsSubnet } from "@cdktf/provider-aws/lib/data-aws-subnet";
import { DataAwsVpc } from "@cdktf/provider-aws/lib/data-aws-vpc";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { Route53Zone } from "@cdktf/provider-aws/lib/route53-zone";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  AgentScaling,
  ClusterNetwork,
  ClusterSecurity,
  MachineAccess,
  MachineDefaults,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../lib";

const REGION = "eu-west-1";
const VPC_NAME = "corp";
const VPC_BLOCK = "172.20.0.0/16";
const REVERSE_ZONE = "20.172.in-addr.arpa";
const SCALING = { staging: AgentScaling.between(1, 5), production: AgentScaling.between(3, 50) };

/** A VPC can have only one zone of a name, so its reverse zone belongs to neither cluster. */
class ReverseZone extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: REGION });
    const vpcId = new DataAwsVpc(this, "vpc", { tags: { Name: VPC_NAME } }).id;
    new Route53Zone(this, "zone", { name: REVERSE_ZONE, vpc: [{ vpcId }] });
  }
}

/** A hardened cluster in the shared subnets. It reads no other stack's state, so it could also be in its own app. */
class Cluster extends TerraformStack {
  public constructor(scope: Construct, name: "staging" | "production") {
    super(scope, name);
    new AwsProvider(this, "aws", { region: REGION });
    new MachineDefaults(this, "Defaults", { access: MachineAccess.systemsManager() });

    const vpcId = new DataAwsVpc(this, "vpc", { tags: { Name: VPC_NAME } }).id;
    const network = ClusterNetwork.fromAttributes(this, "Network", {
      vpcId,
      cidrBlock: VPC_BLOCK,
      subnets: ["a", "b", "c"].map((letter, index) => ({
        subnetId: new DataAwsSubnet(this, `subnet-${letter}`, { vpcId, tags: { Name: `${VPC_NAME}-private-${letter}` } }).id,
        availabilityZone: `${REGION}${letter}`,
        cidrBlock: `172.20.${index * 16}.0/20`,
      })),
      // Each cluster has its own domain. The other two values are the same in both clusters.
      domainName: `${name}.example.internal`,
      reverseZoneId: new DataAwsRoute53Zone(this, "reverse-zone", { name: REVERSE_ZONE, privateZone: true, vpcId }).zoneId,
      sharedPtrDomain: "example.internal",
    });

    const nodes = new NodeGroup(this, "Nodes", { network, hostnamePrefix: "master", instanceType: "m6i.large" });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { nodes });
    const security = ClusterSecurity.closed({ parameters: `/${name}/mesos` });
    const masters = new MesosMasters(this, "Masters", { nodes, zooKeeper, cluster: name, security });
    new MesosAgentPool(this, "Workers", { masters, scaling: SCALING[name] });
    const marathon = new MarathonService(this, "Marathon", { masters });
    new TraefikDiscovery(this, "Traefik", { marathon, domain: `${name}-apps.example.internal`, clientCidrs: [VPC_BLOCK] });
  }
}

/** Adds the three stacks to an app. */
export function twoClusters(app: Construct) {
  const reverseZone = new ReverseZone(app, "reverse-zone");
  const staging = new Cluster(app, "staging");
  const production = new Cluster(app, "production");
  // The zone must exist before a cluster looks it up.
  staging.addDependency(reverseZone);
  production.addDependency(reverseZone);
  return { reverseZone, staging, production };
}
