import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DataAwsKmsAlias } from "@cdktf/provider-aws/lib/data-aws-kms-alias";
import { DataAwsRoute53Zone } from "@cdktf/provider-aws/lib/data-aws-route53-zone";
import { DataAwsSubnet } from "@cdktf/provider-aws/lib/data-aws-subnet";
import { DataAwsVpc } from "@cdktf/provider-aws/lib/data-aws-vpc";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import { ClusterNetwork, ClusterSecurity, Duration, IClusterNetwork, MachineDefaults, MesosCluster } from "../../lib";
import { NodeExporter } from "./node-exporter";

const SECRETS_KEY = "arn:aws:kms:eu-west-1:123456789012:key/1234abcd-12ab-34cd-56ef-1234567890ab";

/**
 * A cluster that follows a company's rules. It uses a provider with an alias, the company's VPC and DNS zones, and the company's
 * defaults for all machines. Agents pull images from ECR, and every machine runs the company's own component.
 *
 * It leaves out a software mirror.
 */
export class CompanyCluster extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    const provider = new AwsProvider(this, "aws", { alias: "staging", region: "eu-west-1" });
    new MachineDefaults(this, "Defaults", {
      permissionsBoundary: "arn:aws:iam::123456789012:policy/workload-boundary",
      kmsKeyArn: new DataAwsKmsAlias(this, "key", { provider, name: "alias/mesos" }).targetKeyArn,
      backup: { retention: Duration.days(30) },
      tags: { team: "platform", environment: "staging" },
      proxy: { url: "http://proxy.corp.example.com:3128", noProxy: ["corp.example.com"] },
      caCertificates: [readFileSync(join(__dirname, "company-ca.pem"), "utf8")],
    });

    const cluster = new MesosCluster(this, "Cluster", {
      name: "staging",
      network: this.companyNetwork(provider),
      alarmActions: ["arn:aws:sns:eu-west-1:123456789012:on-call"],
      masters: {
        // The key of the secrets must have a literal ARN.
        security: ClusterSecurity.closed({ kmsKeyArn: SECRETS_KEY }),
        operatorCidrs: ["172.16.8.0/24"],
      },
      agents: { size: 4, ecrRepositories: ["123456789012.dkr.ecr.eu-west-1.amazonaws.com/platform/*"] },
      // Machines reach the names under corp.example.com without the proxy.
      traefik: { domain: "apps.corp.example.com", clientCidrs: ["172.20.0.0/16"] },
    });

    const prometheusCidr = "172.16.9.0/24";
    new NodeExporter(this, "MasterMetrics", { nodes: cluster.nodes, prometheusCidr });
    new NodeExporter(this, "AgentMetrics", { nodes: cluster.agents.nodes, prometheusCidr });
    new NodeExporter(this, "TraefikMetrics", { nodes: cluster.traefik.nodes, prometheusCidr });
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
