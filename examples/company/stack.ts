import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DataAwsKmsAlias } from "@cdktf/provider-aws/lib/data-aws-kms-alias";
import { DataAwsRoute53Zone } from "@cdktf/provider-aws/lib/data-aws-route53-zone";
import { DataAwsSubnet } from "@cdktf/provider-aws/lib/data-aws-subnet";
import { DataAwsVpc } from "@cdktf/provider-aws/lib/data-aws-vpc";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  ClusterNetwork,
  DockerEngine,
  Duration,
  IClusterNetwork,
  MachineAccess,
  MachineDefaults,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../lib";
import { NodeExporter } from "./node-exporter";

/**
 * A cluster that follows a company's rules. It uses a provider with an alias, the company's VPC and DNS zones, and defaults for all machines: a
 * permissions boundary, a KMS key, backups, tags, a proxy, and a certificate authority. Agents pull images from ECR, and every machine runs the
 * company's own component.
 */
export class CompanyCluster extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    const provider = new AwsProvider(this, "aws", { alias: "staging", region: "eu-west-1" });
    new MachineDefaults(this, "Defaults", {
      access: MachineAccess.systemsManager(),
      permissionsBoundary: "arn:aws:iam::123456789012:policy/workload-boundary",
      kmsKeyArn: new DataAwsKmsAlias(this, "key", { provider, name: "alias/mesos" }).targetKeyArn,
      backup: { retention: Duration.days(30) },
      tags: { team: "platform", environment: "staging" },
      proxy: { url: "http://proxy.corp.example.com:3128", noProxy: ["corp.example.com"] },
      caCertificates: [readFileSync(join(__dirname, "company-ca.pem"), "utf8")],
    });
    const network = this.companyNetwork(provider);

    const nodes = new NodeGroup(this, "Nodes", { network, hostnamePrefix: "mesos-master" });
    const zooKeeper = new ZooKeeperEnsemble(this, "ZooKeeper", { nodes });
    const masters = new MesosMasters(this, "Masters", { nodes, zooKeeper, cluster: "staging", operatorCidrs: ["172.16.8.0/24"] });
    const agents = new MesosAgentPool(this, "Agents", {
      masters,
      size: 4,
      hostnamePrefix: "mesos-agent",
      docker: DockerEngine.vendor(),
      ecrRepositories: ["123456789012.dkr.ecr.eu-west-1.amazonaws.com/platform/*"],
    });
    new NodeExporter(this, "MasterMetrics", { nodes, prometheusCidr: "172.16.9.0/24" });
    new NodeExporter(this, "AgentMetrics", { nodes: agents.nodes, prometheusCidr: "172.16.9.0/24" });
  }

  private companyNetwork(provider: AwsProvider): IClusterNetwork {
    const vpcId = new DataAwsVpc(this, "vpc", { provider, tags: { Name: "corp" } }).id;
    const zone = (name: string) =>
      new DataAwsRoute53Zone(this, `zone-${name}`, { provider, name, privateZone: true, vpcId }).zoneId;
    const subnet = (name: string) => new DataAwsSubnet(this, name, { provider, vpcId, tags: { Name: name } }).id;
    return ClusterNetwork.fromAttributes(this, "Network", {
      provider,
      vpcId,
      cidrBlock: "172.20.0.0/16",
      domainName: "mesos.corp.example.com",
      zoneId: zone("mesos.corp.example.com"),
      reverseZoneId: zone("20.172.in-addr.arpa"),
      subnets: ["a", "b", "c"].map((letter, index) => ({
        subnetId: subnet(`corp-private-${letter}`),
        availabilityZone: `eu-west-1${letter}`,
        cidrBlock: `172.20.${index * 16}.0/20`,
      })),
    });
  }
}
