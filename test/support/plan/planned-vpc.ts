import { TerraformStack } from "cdktf";
import { parse } from "yaml";
import { JINJA_HEADER } from "../../../lib/cloud-init/jinja";
import { VALUES_FILE } from "../../../lib/cloud-init/stored-boot";
import { fillPlaceholders } from "../../../lib/machine/placeholders";
import { renderTemplate } from "../../../lib/terraform/template";
import { RunningMachine } from "../../../scripts/embedded-aws/embedded-aws";
import { INTERNET } from "../machine/internet";
import { DnsRecord, SecurityGroupRule, Volume, Vpc, VpcMachine } from "../machine/vpc";
import { launchedMachines } from "./launched-machines";
import { AppliedResource, Plan, PlannedResource } from "./plan";

/** Disks hold little data in tests, so each GiB in the plan becomes this many MiB. */
export const MIB_PER_GIB = 16;

/**
 * Describes a stack for a bench: its user data, addresses, volumes, DNS records, and security group rules. Routes are ignored.
 *
 * @param hasS3 whether the bench serves `plannedObjects()`. Otherwise, machines that would boot from S3 get that cloud-config as user data
 */
export function plannedVpc(stack: TerraformStack, { hasS3 = false } = {}): Vpc {
  return bootableVpc(Plan.of(stack), hasS3);
}

function bootableVpc(plan: Plan, hasS3: boolean): Vpc {
  const vpc = vpcOf(plan);
  return hasS3
    ? vpc
    : { ...vpc, machines: vpc.machines.map((each) => ({ ...each, userData: withoutLoader(plan, each.userData) })) };
}

/** The loader of a launch template stays, because its values are Jinja. */
function withoutLoader(plan: Plan, userData: string): string {
  const key = /s3:\/\/[^/]+\/(files-boot[^']*)'/.exec(userData)?.[1];
  if (key === undefined || userData.startsWith(JINJA_HEADER)) {
    return userData;
  }
  const url = (object: PlannedResource) => `s3://${plan.text(object, "bucket")}/${plan.text(object, "key")}'`;
  const [object] = plan.ofType("aws_s3_object").filter((each) => userData.includes(url(each)));
  const files = (parse(userData) as { write_files: Array<{ path: string; content: string }> }).write_files;
  const values = JSON.parse(files.find(({ path }) => path === VALUES_FILE)?.content ?? "") as Record<string, string>;
  return fillPlaceholders(plan.text(object, "content") ?? "", (name) => values[name]);
}

/**
 * Like `plannedVpc`, but reads the state of an applied stack.
 *
 * @param machines the instances in AWS, which supply the user data because the state has only its checksum
 */
export function appliedVpc(state: readonly AppliedResource[], machines: readonly RunningMachine[], { hasS3 = true } = {}): Vpc {
  const userData = new Map(machines.map((machine) => [machine.privateIp, machine.userData]));
  const withUserData = state.map((resource) => {
    const { type, values } = resource;
    if (type === "aws_s3_object" && !hasS3) {
      return { ...resource, values: { ...values, content: renderTemplate(String(values.content), () => undefined) } };
    }
    const text = type === "aws_instance" ? userData.get(String(values.private_ip)) : undefined;
    return text === undefined
      ? resource
      : { ...resource, values: { ...values, user_data: renderTemplate(text, () => undefined) } };
  });
  return bootableVpc(Plan.ofState(withUserData), hasS3);
}

function vpcOf(plan: Plan): Vpc {
  const [vpc] = plan.ofType("aws_vpc");
  const [association] = plan.ofType("aws_vpc_dhcp_options_association");
  const dhcp = association && plan.withId("aws_vpc_dhcp_options", plan.text(association, "dhcp_options_id") ?? "");
  if (dhcp !== undefined && plan.texts(dhcp, "domain_name_servers").join() !== "AmazonProvidedDNS") {
    throw new Error("the bench has no other resolver than AmazonProvidedDNS");
  }
  // Only zones that are associated with the VPC resolve in it.
  const zones = plan.ofType("aws_route53_zone").filter(({ args }) => args.vpc !== undefined);
  return {
    cidrBlock: plan.text(vpc, "cidr_block") ?? "",
    domainName: dhcp && plan.text(dhcp, "domain_name"),
    zones: zones.map((zone) => plan.text(zone, "name") ?? ""),
    records: plan.ofType("aws_route53_record").map((record) => dnsRecord(plan, record)),
    rules: (["ingress", "egress"] as const).flatMap((direction) =>
      plan.ofType(`aws_vpc_security_group_${direction}_rule`).map((rule) => securityGroupRule(plan, direction, rule)),
    ),
    machines: [...plan.ofType("aws_instance").map((instance) => vpcMachine(plan, instance)), ...launchedMachines(plan)],
  };
}

/** The address of an instance. */
export function plannedAddress(plan: Plan, instance: PlannedResource): string {
  return plan.privateIp(interfaceOf(plan, instance));
}

function interfaceOf(plan: Plan, instance: PlannedResource): PlannedResource {
  const { primary_network_interface: attached, network_interface: inProvider5 } = instance.args;
  const [{ network_interface_id: reference }] = [attached ?? inProvider5].flat() as { network_interface_id: string }[];
  return plan.withId("aws_network_interface", plan.filled(instance, reference));
}

function vpcMachine(plan: Plan, instance: PlannedResource): VpcMachine {
  const eni = interfaceOf(plan, instance);
  const userData = plan.text(instance, "user_data") ?? plan.compressedText(instance, "user_data_base64");
  return {
    hostname: /^hostname: (\S+)$/m.exec(userData)?.[1] ?? "",
    privateIp: plan.privateIp(eni),
    subnet: plan.text(plan.withId("aws_subnet", plan.text(eni, "subnet_id") ?? ""), "cidr_block") ?? "",
    securityGroups: plan.texts(eni, "security_groups"),
    userData,
    publicKey: publicKey(plan, instance),
    volumes: plan
      .ofType("aws_volume_attachment")
      .filter((attachment) => plan.text(attachment, "instance_id") === plan.id(instance))
      .map((attachment) => volume(plan, plan.withId("aws_ebs_volume", plan.text(attachment, "volume_id") ?? ""))),
  };
}

function publicKey(plan: Plan, instance: PlannedResource): string | undefined {
  const name = plan.text(instance, "key_name");
  const pair = plan.ofType("aws_key_pair").find((other) => plan.text(other, "key_name") === name);
  return pair && plan.text(pair, "public_key");
}

function volume(plan: Plan, ebs: PlannedResource): Volume {
  // A bench has no machines yet, so the condition around the ID holds.
  const [snapshotId] = /snap-\w+/.exec(String(ebs.args.snapshot_id)) ?? [];
  return { id: plan.id(ebs), sizeMiB: Number(plan.text(ebs, "size")) * MIB_PER_GIB, ...(snapshotId && { snapshotId }) };
}

function dnsRecord(plan: Plan, record: PlannedResource): DnsRecord {
  const zone = plan.text(plan.withId("aws_route53_zone", plan.text(record, "zone_id") ?? ""), "name") ?? "";
  const name = plan.text(record, "name") ?? "";
  if (!`.${name}`.endsWith(`.${zone}`)) {
    throw new Error(`${name} is not in its zone ${zone}`);
  }
  return { name, type: plan.text(record, "type") ?? "", values: plan.texts(record, "records") };
}

function securityGroupRule(plan: Plan, direction: SecurityGroupRule["direction"], rule: PlannedResource): SecurityGroupRule {
  const port = (argument: string) => {
    const text = plan.text(rule, argument);
    return text === undefined ? undefined : Number(text);
  };
  const peer = plan.text(rule, "referenced_security_group_id") ?? plan.text(rule, "cidr_ipv4");
  if (peer === undefined) {
    throw new Error(`${rule.address} names neither a security group nor an IPv4 network`);
  }
  const isPublicBalancer = plan
    .ofType("aws_lb")
    .some((each) => plan.text(each, "internal") === "false" && plan.texts(each, "security_groups").includes(peer));
  return {
    direction,
    securityGroup: plan.text(rule, "security_group_id") ?? "",
    peer: isPublicBalancer ? `${INTERNET.loadBalancer}/32` : peer,
    protocol: plan.text(rule, "ip_protocol") ?? "",
    fromPort: port("from_port"),
    toPort: port("to_port"),
  };
}
