// The machines, network, and alarms of a project from `init`, as a user of plain cdktf would write them.
import { CloudwatchMetricAlarm } from "@cdktf/provider-aws/lib/cloudwatch-metric-alarm";
import { EbsVolume } from "@cdktf/provider-aws/lib/ebs-volume";
import { Eip } from "@cdktf/provider-aws/lib/eip";
import { IamInstanceProfile } from "@cdktf/provider-aws/lib/iam-instance-profile";
import { IamRole } from "@cdktf/provider-aws/lib/iam-role";
import { Instance } from "@cdktf/provider-aws/lib/instance";
import { InternetGateway } from "@cdktf/provider-aws/lib/internet-gateway";
import { Lb } from "@cdktf/provider-aws/lib/lb";
import { LbListener } from "@cdktf/provider-aws/lib/lb-listener";
import { LbTargetGroup } from "@cdktf/provider-aws/lib/lb-target-group";
import { LbTargetGroupAttachment } from "@cdktf/provider-aws/lib/lb-target-group-attachment";
import { NatGateway } from "@cdktf/provider-aws/lib/nat-gateway";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { RouteTable } from "@cdktf/provider-aws/lib/route-table";
import { RouteTableAssociation } from "@cdktf/provider-aws/lib/route-table-association";
import { Route53Record } from "@cdktf/provider-aws/lib/route53-record";
import { Route53Zone } from "@cdktf/provider-aws/lib/route53-zone";
import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { Subnet } from "@cdktf/provider-aws/lib/subnet";
import { VolumeAttachment } from "@cdktf/provider-aws/lib/volume-attachment";
import { Vpc } from "@cdktf/provider-aws/lib/vpc";
import { VpcSecurityGroupIngressRule } from "@cdktf/provider-aws/lib/vpc-security-group-ingress-rule";
import { NullProvider } from "@cdktf/provider-null/lib/provider";
import { Resource } from "@cdktf/provider-null/lib/resource";
import { App, TerraformStack } from "cdktf";

const DEFINITION = { id: "/hello", instances: 2, cmd: "exec serve" };
const PORTS = { master: [2181, 2888, 3888, 5050, 8080], agent: [5051, 31000], traefik: [80] };

const app = new App();
export const stack = new TerraformStack(app, "plain");
new AwsProvider(stack, "aws", { region: "eu-west-1" });
new NullProvider(stack, "null");

const { id: vpcId } = new Vpc(stack, "vpc", { cidrBlock: "10.0.0.0/16" });
const { id: gatewayId } = new InternetGateway(stack, "gateway", { vpcId });
const toInternet = new RouteTable(stack, "public", { vpcId, route: [{ cidrBlock: "0.0.0.0/0", gatewayId }] });
const subnets = ["a", "b", "c"].map((zone, index) => {
  const subnet = (name: string, block: number) =>
    new Subnet(stack, `${name}-${zone}`, { vpcId, availabilityZone: `eu-west-1${zone}`, cidrBlock: `10.0.${block}.0/24` });
  const [outer, inner] = [subnet("public", 100 + index), subnet("private", index)];
  const { id: allocationId } = new Eip(stack, `address-${zone}`, { domain: "vpc" });
  const { id: natGatewayId } = new NatGateway(stack, `nat-${zone}`, { subnetId: outer.id, allocationId });
  const table = new RouteTable(stack, `routes-${zone}`, { vpcId, route: [{ cidrBlock: "0.0.0.0/0", natGatewayId }] });
  new RouteTableAssociation(stack, `public-routes-${zone}`, { subnetId: outer.id, routeTableId: toInternet.id });
  new RouteTableAssociation(stack, `private-routes-${zone}`, { subnetId: inner.id, routeTableId: table.id });
  return inner;
});
const forward = new Route53Zone(stack, "names", { name: "mesos.internal", vpc: [{ vpcId }] });
const reverse = new Route53Zone(stack, "addresses", { name: "0.10.in-addr.arpa", vpc: [{ vpcId }] });

const balancer = new Lb(stack, "balancer", { internal: true, loadBalancerType: "network", subnets: subnets.map(({ id }) => id) });
const { arn: targetGroupArn } = new LbTargetGroup(stack, "targets", { vpcId, port: 80, protocol: "TCP" });
const defaultAction = [{ type: "forward", targetGroupArn }];
new LbListener(stack, "listener", { loadBalancerArn: balancer.arn, port: 80, protocol: "TCP", defaultAction });

const trust = { Effect: "Allow", Action: "sts:AssumeRole", Principal: { Service: "ec2.amazonaws.com" } };
const assumeRolePolicy = JSON.stringify({ Version: "2012-10-17", Statement: [trust] });

for (const [offset, [kind, ports]] of Object.entries(PORTS).entries()) {
  const { id: securityGroupId } = new SecurityGroup(stack, kind, { vpcId });
  for (const port of ports) {
    const rule = { securityGroupId, ipProtocol: "tcp", fromPort: port, toPort: port, cidrIpv4: "10.0.0.0/16" };
    new VpcSecurityGroupIngressRule(stack, `${kind}-port-${port}`, rule);
  }
  const role = new IamRole(stack, `${kind}-role`, { assumeRolePolicy });
  const profile = new IamInstanceProfile(stack, `${kind}-profile`, { role: role.name });

  for (const [index, { id: subnetId, availabilityZone }] of subnets.entries()) {
    const [name, host] = [`${kind}-${index + 1}`, 10 + offset];
    const { id: instanceId, privateIp } = new Instance(stack, name, {
      ami: "ami-12c6146b",
      instanceType: "m5.large",
      subnetId,
      privateIp: `10.0.${index}.${host}`,
      vpcSecurityGroupIds: [securityGroupId],
      iamInstanceProfile: profile.name,
      userData: `#cloud-config\nhostname: ${name}\npackages: [${kind}]\n`,
    });
    new Route53Record(stack, `${name}-a`, { zoneId: forward.zoneId, name, type: "A", ttl: 60, records: [privateIp] });
    const pointer = { name: `${host}.${index}`, type: "PTR", ttl: 60, records: [`${name}.mesos.internal`] };
    new Route53Record(stack, `${name}-ptr`, { zoneId: reverse.zoneId, ...pointer });

    for (const metricName of ["StatusCheckFailed_System", "StatusCheckFailed_Instance", "CPUUtilization", "NetworkIn"]) {
      new CloudwatchMetricAlarm(stack, `${name}-${metricName}`, {
        alarmName: `${name} ${metricName}`,
        namespace: "AWS/EC2",
        metricName,
        dimensions: { InstanceId: instanceId },
        statistic: "Maximum",
        period: 60,
        evaluationPeriods: 3,
        comparisonOperator: "GreaterThanThreshold",
        threshold: 0,
      });
    }

    if (kind === "traefik") {
      new LbTargetGroupAttachment(stack, `${name}-target`, { targetGroupArn, targetId: instanceId });
    } else {
      const { id: volumeId } = new EbsVolume(stack, `${name}-data`, { availabilityZone, size: 20, encrypted: true });
      new VolumeAttachment(stack, `${name}-attachment`, { volumeId, instanceId, deviceName: "/dev/sdf" });
    }
  }
}

// No machine boots, so the release itself does nothing.
const definition = JSON.stringify(DEFINITION);
new Resource(stack, "release", { triggers: { definition }, provisioners: [{ type: "local-exec", command: "true" }] });

app.synth();
