import { join } from "node:path";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import { MachineContent, MesosCluster, Secret, Size } from "../../lib";

/**
 * Jenkins for a team, with an internal HTTPS address and single sign-on.
 *
 * It leaves out a software mirror.
 */
export class TeamJenkins extends TerraformStack {
  public constructor(scope: Construct, id: string) {
    super(scope, id);
    new AwsProvider(this, "aws", { region: "eu-west-1" });

    const cluster = new MesosCluster(this, "Cluster", {
      name: "ci",
      alarmActions: ["arn:aws:sns:eu-west-1:123456789012:on-call"],
    });

    const jenkins = cluster.addJenkins("Jenkins", {
      agentTemplates: [{ label: "java", cpus: 1, mem: Size.gibibytes(2) }],
      // Only the company's network can connect. For the internet, set `internetFacing: true`.
      https: { domainName: "ci.example.com", hostedZoneId: "Z0123456789ABCDEFGHIJ", clientCidrs: ["10.99.0.0/16"] },
      pluginNames: ["oic-auth", "matrix-auth"],
      configurationAsCode: [join(__dirname, "team.yaml")],
    });

    // team.yaml reads this file, so the secret is in no plan and no state.
    new MachineContent(this, "SignOn", {
      nodes: jenkins.nodes,
      before: [jenkins],
      files: [{ path: "/etc/jenkins/oidc-secret", owner: "jenkins", secret: Secret.fromParameter("/ci/jenkins/oidc-secret") }],
    });
  }
}
