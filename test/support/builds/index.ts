import { mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { setTimeout } from "timers/promises";
import { TerraformStack } from "cdktf";
import { ClusterNetwork, IClusterNetwork } from "../../../lib";
import { EmbeddedAws } from "../../../scripts/embedded-aws/embedded-aws";
import { installAwsCli } from "../aws/aws-cli";
import { Attempt, Terraform } from "../terraform/terraform";
import { output } from "../tools";

const RUNNING_BUILDS = {
  "Filter.1.Name": "instance-state-name",
  "Filter.1.Value.1": "running",
  "Filter.2.Name": "tag-key",
  "Filter.2.Value.1": "Archive",
};

export interface BuildInstance {
  readonly id: string;
  readonly userData: string;
  /** URL of the archive. */
  readonly url: string;
}

/** Real Terraform and the real AWS CLI with an emulated AWS, whose instances do not boot. */
export class Builds {
  public readonly terraform: Terraform;
  public readonly folder = mkdtempSync(join(tmpdir(), "builds-"));
  private vpcId = "";
  private subnetId = "";

  public constructor(private readonly aws: EmbeddedAws) {
    installAwsCli(this.folder);
    const PATH = `${this.folder}:${process.env.PATH}`;
    this.terraform = new Terraform(this.folder, { environment: (base) => ({ ...aws.environment(base), PATH }) });
  }

  /** Imports a network, because Terraform takes a minute to create one. */
  public async network(stack: TerraformStack): Promise<IClusterNetwork> {
    const [cidrBlock, availabilityZone] = ["10.20.0.0/20", "eu-west-1a"];
    this.vpcId ||= await this.ec2("CreateVpc", { CidrBlock: "10.20.0.0/16" }, "vpcId");
    this.subnetId ||= await this.ec2(
      "CreateSubnet",
      { VpcId: this.vpcId, CidrBlock: cidrBlock, AvailabilityZone: availabilityZone },
      "subnetId",
    );
    return ClusterNetwork.fromAttributes(stack, "Network", {
      vpcId: this.vpcId,
      cidrBlock: "10.20.0.0/16",
      domainName: "mesos.internal",
      subnets: [{ subnetId: this.subnetId, cidrBlock, availabilityZone }],
    });
  }

  /** Applies a stack. Each build instance terminates after `boot` has run for it. */
  public async apply(
    stack: TerraformStack,
    boot: (instance: BuildInstance) => unknown,
    ...flags: string[]
  ): Promise<Attempt & { readonly instances: BuildInstance[] }> {
    this.terraform.write(stack);
    const applying = this.terraform.try("apply", "-auto-approve", ...flags);
    const instances: BuildInstance[] = [];
    while ((await Promise.race([applying, setTimeout(1000)])) === undefined) {
      const id = await this.runningBuild();
      if (id !== "") {
        const encoded = await this.ec2("DescribeInstanceAttribute", { InstanceId: id, Attribute: "userData" }, "value");
        const userData = Buffer.from(encoded, "base64").toString();
        const instance = { id, userData, url: /^URL='?([^'\n]*)/m.exec(userData)?.[1] ?? "" };
        instances.push(instance);
        try {
          await boot(instance);
        } finally {
          await this.ec2("TerminateInstances", { "InstanceId.1": id }, "instanceId");
        }
      }
    }
    return { ...(await applying), instances };
  }

  /** The ID of a running build instance, or an empty string. */
  public runningBuild(): Promise<string> {
    return this.ec2("DescribeInstances", RUNNING_BUILDS, "instanceId");
  }

  public cli(args: readonly string[], input?: string): string {
    return output(join(this.folder, "aws"), [...args], { env: this.aws.environment(), input });
  }

  /** Returns the first element of this name in EC2's answer. The CLI would take a second for each request. */
  public async ec2(Action: string, parameters: Record<string, string>, element: string): Promise<string> {
    const answer = await fetch(this.aws.endpoint, {
      method: "POST",
      headers: { authorization: `AWS4-HMAC-SHA256 Credential=${this.aws.accessKeyId}/20200101/eu-west-1/ec2/aws4_request` },
      body: new URLSearchParams({ Action, Version: "2016-11-15", ...parameters }),
    });
    const xml = await answer.text();
    if (!answer.ok) {
      throw new Error(`${Action}: ${xml}`);
    }
    return new RegExp(`<${element}>([^<]*)`).exec(xml)?.[1] ?? "";
  }

  public remove(): void {
    rmSync(this.folder, { recursive: true });
  }
}
