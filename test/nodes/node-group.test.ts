import { Token } from "cdktf";
import { HttpTokens, MachineAccess, MachineImage, NodeGroup, OperatingSystem, Size } from "../../lib";
import { MachineRole } from "../../lib/machine/machine-fragment";
import { ComponentSecurityGroup } from "../../lib/network/security-groups/component-security-group";
import { VolumeName } from "../../lib/nodes/volumes/data-volumes";
import { newNetwork, newStack, NO_ACCESS, Synthesized, warnings } from "../support/cluster";

function component(nodes: NodeGroup, name: string, role: Partial<MachineRole>, volume?: VolumeName) {
  const { connections } = new ComponentSecurityGroup(nodes, name, {
    networkContext: nodes._machines.networkContext,
    name,
    description: name,
  });
  nodes._machines.add({
    connectsTo: [],
    role: { name, configure: () => ({}), ...role },
    connections,
    volumes: volume === undefined ? [] : [{ name: volume, props: {}, defaultSize: Size.gibibytes(8) }],
  });
  return connections;
}

describe("a group of named machines", () => {
  test("spreads members over the zones, and keeps their subnets when a zone is added", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Zk", { network: newNetwork(stack), size: 4 });
    expect(nodes.hostnames).toEqual(["zk-1", "zk-2", "zk-3", "zk-4"]);
    expect(nodes.fqdns[0]).toBe("zk-1.mesos.example.internal");
    const synthesized = Synthesized.of(stack);
    const zones = nodes.hostnames.map(
      (name) =>
        /eu-west-1[abc]/.exec(String(synthesized.resource("aws_network_interface", `Zk/${name}/interface`).subnet_id))?.[0],
    );
    expect(zones).toEqual(["eu-west-1a", "eu-west-1b", "eu-west-1c", "eu-west-1a"]);
    expect(synthesized.resource("aws_network_interface", "Zk/zk-1/interface").lifecycle).toEqual({
      ignore_changes: ["subnet_id"],
    });
  });

  test("uses the names and addresses in `members`", () => {
    const stack = newStack();
    const network = newNetwork(stack);
    new NodeGroup(stack, "Nodes", { network, members: [{ hostname: "a", privateIp: "10.20.16.7" }, { hostname: "b" }] });
    const synthesized = Synthesized.of(stack);
    const a = synthesized.resource("aws_network_interface", "Nodes/a/interface");
    expect(a.private_ips).toEqual(["10.20.16.7"]);
    expect(a.subnet_id).toContain("eu-west-1b");
    expect(synthesized.resource("aws_network_interface", "Nodes/b/interface")).not.toHaveProperty("private_ips");
    expect(synthesized.resource("aws_route53_record", "Nodes/a/dns/Ptr")).toMatchObject({
      name: "7.16.20.10.in-addr.arpa",
      records: ["a.mesos.example.internal"],
    });
  });

  test("creates private, encrypted instances after their DNS records", () => {
    const stack = newStack();
    new NodeGroup(stack, "Zk", { network: newNetwork(stack), size: 1 });
    const instance = Synthesized.of(stack).resource("aws_instance", "Zk/zk-1/instance");
    expect(instance).toMatchObject({
      instance_type: "t3.medium",
      metadata_options: { http_endpoint: "enabled", http_tokens: "required" },
      root_block_device: { encrypted: true, volume_size: 20, volume_type: "gp3" },
      ebs_optimized: true,
      tags: { Name: "zk-1.mesos.example.internal" },
      credit_specification: { cpu_credits: "unlimited" },
      lifecycle: {
        ignore_changes: [
          ...["ami", "credit_specification", "ebs_optimized", "instance_type", "key_name"],
          ...["root_block_device[0].kms_key_id", 'tags["mesos-constructs:system"]', "user_data", "user_data_base64"],
          ...["network_interface", "primary_network_interface"],
        ],
      },
    });
    expect(instance).not.toHaveProperty("key_name");
    expect(instance).not.toHaveProperty("monitoring");
    new NodeGroup(stack, "Steady", { network: newNetwork(stack, {}, "Other"), size: 1, instanceType: "m6i.large" });
    expect(Synthesized.of(stack).resource("aws_instance", "Steady/steady-1/instance")).not.toHaveProperty("credit_specification");
    expect(instance).not.toHaveProperty("associate_public_ip_address");
    expect(instance.depends_on).toEqual([
      expect.stringMatching(/^aws_vpc_security_group_egress_rule\.Zk_Outbound_Http_\w+$/),
      expect.stringMatching(/^aws_vpc_security_group_egress_rule\.Zk_Outbound_Https_\w+$/),
      expect.stringMatching(/^aws_route53_record\.Zk_zk-1_dns_A_\w+$/),
      expect.stringMatching(/^aws_route53_record\.Zk_zk-1_dns_Ptr_\w+$/),
    ]);
  });

  test("gives machines a role that only allows Systems Manager", () => {
    const stack = newStack();
    new NodeGroup(stack, "Zk", { network: newNetwork(stack), permissionsBoundary: "arn:aws:iam::1:policy/boundary" });
    const synthesized = Synthesized.of(stack);
    expect(Object.keys(synthesized.resources("aws_iam_role_policy_attachment"))).toEqual(["Zk/systems-manager"]);
    expect(synthesized.resource("aws_iam_role_policy_attachment", "Zk/systems-manager").policy_arn).toMatch(
      /:iam::aws:policy\/AmazonSSMManagedInstanceCore$/,
    );
    expect(synthesized.resource("aws_iam_role", "Zk/role")).toMatchObject({
      permissions_boundary: "arn:aws:iam::1:policy/boundary",
    });
    expect(synthesized.resource("aws_iam_role", "Zk/role")).not.toHaveProperty("inline_policy");
  });

  test("allows SSH connections to the port in `access`", () => {
    const stack = newStack();
    const access = MachineAccess.ssh({ port: 2222, hostCertificateAuthority: "ssh-ed25519 AAAA" });
    new NodeGroup(stack, "Zk", { network: newNetwork(stack), keyName: "ops", sshCidrs: ["10.1.0.0/16"], access });
    const ingress = Object.values(Synthesized.of(stack).resources("aws_vpc_security_group_ingress_rule"));
    expect(ingress).toEqual([expect.objectContaining({ cidr_ipv4: "10.1.0.0/16", from_port: 2222, to_port: 2222 })]);
  });

  test("warns about more security groups than the default quota", () => {
    const stack = newStack();
    const securityGroupIds = ["sg-1", "sg-2", "sg-3", "sg-3"];
    const nodes = new NodeGroup(stack, "Zk", { network: newNetwork(stack), securityGroupIds });
    component(nodes, "One", {});
    const two = component(nodes, "Two", {});
    nodes._machines.add({ connectsTo: [], role: { name: "Same", configure: () => ({}) }, connections: two, volumes: [] });
    expect(warnings(stack)).toEqual([]);
    component(nodes, "Three", {});
    component(nodes, "Four", {});
    expect(warnings(stack)).toEqual([expect.stringMatching(/^test\/Zk: .*more than 5 security groups.*L-2AFB9258/)]);
  });

  test("uses existing resources of a company", () => {
    const stack = newStack();
    new NodeGroup(stack, "Zk", {
      network: newNetwork(stack),
      size: 1,
      image: MachineImage.ami("ami-1"),
      instanceProfileName: "corp",
      rootVolumeKmsKeyId: "arn:aws:kms:eu-west-1:123456789012:key/1",
      monitoring: true,
      keyName: "ops",
      sshCidrs: ["10.1.0.0/16"],
      securityGroupIds: ["sg-1"],
      tags: { team: "platform" },
    });
    const synthesized = Synthesized.of(stack);
    expect(synthesized.resources("aws_iam_role")).toEqual({});
    expect(synthesized.dataTypes).toEqual([
      "aws_availability_zones",
      "aws_region",
      "aws_instances",
      "aws_ec2_instance_type_offerings",
    ]);
    expect(synthesized.resource("aws_instance", "Zk/zk-1/instance")).toMatchObject({
      ami: "ami-1",
      iam_instance_profile: "corp",
      key_name: "ops",
      tags: { team: "platform" },
      monitoring: true,
      root_block_device: { kms_key_id: "arn:aws:kms:eu-west-1:123456789012:key/1", tags: { team: "platform" } },
    });
    expect(synthesized.resource("aws_network_interface", "Zk/zk-1/interface").security_groups).toEqual([
      "sg-1",
      expect.stringContaining("Ssh"),
    ]);
    expect(synthesized.resources("aws_vpc_security_group_egress_rule")).toEqual({});
    const ingress = Object.values(synthesized.resources("aws_vpc_security_group_ingress_rule"));
    expect(ingress).toEqual([expect.objectContaining({ cidr_ipv4: "10.1.0.0/16", from_port: 22, to_port: 22 })]);
  });

  test("stores data on volumes that persist", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Zk", { network: newNetwork(stack), size: 1 });
    component(nodes, "Data", {}, "zookeeper");
    const synthesized = Synthesized.of(stack);
    expect(synthesized.resource("aws_ebs_volume", "Zk/zk-1/zookeeper-volume")).toMatchObject({
      encrypted: true,
      final_snapshot: true,
      size: 8,
      timeouts: { delete: "24h" },
      type: "gp3",
    });
    const attachment = synthesized.resource("aws_volume_attachment", "Zk/zk-1/zookeeper-attachment");
    expect(attachment).toMatchObject({ skip_destroy: true, lifecycle: { ignore_changes: ["device_name"] } });
    expect(attachment).not.toHaveProperty("stop_instance_before_detaching");
  });

  test("creates a volume in the zone of its interface, even if the network has other zones", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Zk", { network: newNetwork(stack), size: 1 });
    component(nodes, "Data", {}, "zookeeper");
    const zone = Synthesized.of(stack).resource("aws_ebs_volume", "Zk/zk-1/zookeeper-volume").availability_zone;
    expect(zone).toMatch(
      /^\$\{lookup\(\{(\(aws_\S+\.subnet_id\) = "eu-west-1[abc]"(, )?){3}\}, aws_network_interface\.Zk_zk-1_interface_\w+\.subnet_id, ""\)\}$/,
    );
  });

  test("gives a component the same device in any order", () => {
    const devices = (...names: VolumeName[]) => {
      const stack = newStack();
      const nodes = new NodeGroup(stack, "Zk", { network: newNetwork(stack), size: 1 });
      names.forEach((name) => component(nodes, name, {}, name));
      const synthesized = Synthesized.of(stack);
      return ["zookeeper", "mesos-master"].map(
        (name) => synthesized.resource("aws_volume_attachment", `Zk/zk-1/${name}-attachment`).device_name,
      );
    };
    const [one, other] = devices("zookeeper", "mesos-master");
    expect(devices("mesos-master", "zookeeper")).toEqual([one, other]);
    expect(one).not.toBe(other);
    // Older attachments use these devices.
    expect([one, other].join()).not.toMatch(/sd[f-i]/);
  });

  test("adds the security groups of all components", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Zk", { network: newNetwork(stack), size: 1 });
    component(nodes, "One", {});
    component(nodes, "Two", {});
    const groups = Synthesized.of(stack).resource("aws_network_interface", "Zk/zk-1/interface").security_groups;
    expect(groups).toEqual([expect.stringContaining("Zk_One"), expect.stringContaining("Zk_Two")]);
  });

  test("writes the address from EC2 into the files of the machine", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Zk", { network: newNetwork(stack), size: 1 });
    component(nodes, "Role", {
      configure: (machine) => ({
        files: [
          { path: "/ip", content: `${machine.privateIp}\n` },
          { path: "/sh", content: "${HOME}" },
        ],
      }),
    });
    const text = String(Synthesized.of(stack).resource("aws_instance", "Zk/zk-1/instance").user_data);
    expect(text).toMatch(/path: \/ip\n[^]*?content: \|\n {4}\$\{aws_network_interface\.Zk_zk-1_interface_\w+\.private_ip\}\n/);
    expect(text).toContain("content: |-\n    $${HOME}\n");
  });

  test("creates instances after the DNS records of the whole group", () => {
    const stack = newStack();
    new NodeGroup(stack, "Zk", { network: newNetwork(stack), size: 3 });
    const { depends_on: waits } = Synthesized.of(stack).resource("aws_instance", "Zk/zk-1/instance");
    expect((waits as string[]).map((record) => /zk-\d_dns_(A|Ptr)/.exec(record)?.[0]).sort()).toEqual(
      [1, 2, 3].flatMap((n) => [`zk-${n}_dns_A`, `zk-${n}_dns_Ptr`]),
    );
  });

  test("ignores changes that would replace a volume", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Zk", { network: newNetwork(stack), size: 1 });
    component(nodes, "Data", {}, "zookeeper");
    expect(Synthesized.of(stack).resource("aws_ebs_volume", "Zk/zk-1/zookeeper-volume").lifecycle).toEqual({
      ignore_changes: ["availability_zone", "encrypted", "kms_key_id", "timeouts"],
    });
  });

  test.each([
    ["image", { image: MachineImage.ami("ami-2") }],
    ["instance type", { instanceType: "m6i.large" }],
    ["key", { keyName: "other" }],
    ["key of the root disk", { rootVolumeKmsKeyId: "arn:aws:kms:eu-west-1:123456789012:key/1" }],
  ])("includes the %s in the digest of pending changes", (_, change) => {
    const digest = (props: object) => {
      const stack = newStack();
      new NodeGroup(stack, "Zk", {
        network: newNetwork(stack),
        size: 1,
        image: MachineImage.ami("ami-1"),
        ...NO_ACCESS,
        ...props,
      });
      return (Synthesized.of(stack).resource("terraform_data", "Zk/zk-1/booted-with").input as { digest: string }).digest;
    };
    expect(digest({})).toBe(digest({}));
    expect(digest(change)).not.toBe(digest({}));
  });
});

describe("a group is an error if", () => {
  const group = (props: object) => () => {
    const stack = newStack();
    return new NodeGroup(stack, "Zk", { network: newNetwork(stack), ...props });
  };

  test.each([
    [
      "size and members are both set",
      { size: 1, members: [{ hostname: "a" }] },
      /\[test\/Zk\] size and members exclude each other/,
    ],
    ["there are no members", { members: [] }, /\[test\/Zk\] members must not be empty/],
    ["size is not a whole number", { size: 1.5 }, /size must be a whole number of at least 1, got 1\.5/],
    [
      "two members have the same name",
      { members: [{ hostname: "a" }, { hostname: "a" }] },
      /\[test\/Zk\] hostname must be unique, got "a"/,
    ],
    [
      "CentOS 7 has no image",
      { operatingSystem: OperatingSystem.CENTOS_7 },
      /\[test\/Zk\] image is required.*got "CentOS 7".*MachineImage\.ami/,
    ],
    ["RHEL 7 has no image", { operatingSystem: OperatingSystem.RHEL_7 }, /got "RHEL 7"/],
    [
      "cloud-init is too old for IMDSv2",
      { operatingSystem: OperatingSystem.CENTOS_7, image: MachineImage.ami("ami-1", { cloudInitVersion: "0.7.9" }) },
      /\[test\/Zk\].*got "cloud-init 0\.7\.9".*HttpTokens\.OPTIONAL/,
    ],
    [
      "the size of the instance type is misspelled",
      { instanceType: "m6i.xlarg" },
      /instanceType must have a size.*did you mean m6i\.xlarge\?/,
    ],
    ["a size with a number is misspelled", { instanceType: "m6i.2xlrage" }, /did you mean m6i\.2xlarge\?/],
    [
      "the instance type is older than Nitro",
      { instanceType: "t2.medium" },
      /\[test\/Zk\] instanceType must be a Nitro type.*got "t2\.medium"/,
    ],
    [
      "the image from a lookup has a different architecture",
      { instanceType: "t4g.small", image: MachineImage.lookup({ owner: "1", name: "ubuntu-*" }) },
      /\[test\/Zk\] image must be for arm64, like the instance type t4g\.small, got "x86_64"; .* architecture: "arm64"/,
    ],
    [
      "the image is for ARM, and the processor is not",
      { instanceType: "m7i.large", image: MachineImage.lookup({ owner: "1", name: "ubuntu-*", architecture: "arm64" }) },
      /image must be for x86_64, like the instance type m7i\.large, got "arm64"/,
    ],
    ["a host name is empty", { members: [{ hostname: "" }] }, /\[test\/Zk\] hostname must be 1 to 63 .*, got ""/],
    [
      "a host name is a Terraform reference",
      { members: [{ hostname: Token.asString({ ref: "x" }) }] },
      /\[test\/Zk\] hostname must be .*, got "<token>"/,
    ],
    [
      "securityGroupIds is one Terraform reference",
      { securityGroupIds: Token.asList("${var.groups}") },
      /\[test\/Zk\] securityGroupIds must be a list with a known number of items.*Fn\.element/,
    ],
    [
      "tags is one Terraform reference",
      { tags: Token.asStringMap("${var.tags}") },
      /\[test\/Zk\] tags must be a map with literal keys.*write the keys out/,
    ],
    [
      "there are more than 16 security groups",
      { securityGroupIds: Array.from({ length: 17 }, (__, n) => `sg-${n}`) },
      /\[test\/Zk\] machines must have at most 16 security groups, got 17/,
    ],
    ["sshCidrs is set without a key", { sshCidrs: ["10.0.0.0/8"] }, /\[test\/Zk\] sshCidrs has no effect without keyName/],
    [
      "the size of the root volume is not in whole GiB",
      { rootVolumeSize: Size.mebibytes(1500) },
      /rootVolumeSize must be whole GiB.*1500MB/,
    ],
  ])("%s", (_, props, message) => {
    expect(group(props)).toThrow(message);
  });

  test.each(["t3.small", "m5.large", "c5n.xlarge", "g4dn.xlarge", "r6i.large", "i3en.large", "i4i.large"])(
    "unless the instance type is supported, such as %s",
    (instanceType) => {
      expect(group({ instanceType })).not.toThrow();
    },
  );

  test("unless the image and the instance type are both for ARM", () => {
    const image = MachineImage.lookup({ owner: "1", name: "ubuntu-*", architecture: "arm64" });
    expect(group({ instanceType: "t4g.small", image })).not.toThrow();
    expect(group({ instanceType: Token.asString({ ref: "x" }), image })).not.toThrow();
  });

  test("unless the architecture of the image is unknown", () => {
    expect(group({ instanceType: "t4g.small", image: MachineImage.ami("ami-1") })).not.toThrow();
  });

  test("unless tokens are optional for an old image", () => {
    const image = MachineImage.ami("ami-1", { cloudInitVersion: "0.7.9" });
    expect(group({ operatingSystem: OperatingSystem.CENTOS_7, image, httpTokens: HttpTokens.OPTIONAL })).not.toThrow();
  });

  test("two roles have different content for one path", () => {
    const nodes = group({ size: 1 })();
    component(nodes, "One", { configure: () => ({ files: [{ path: "/etc/x", content: "1" }] }) });
    expect(() => component(nodes, "Two", { configure: () => ({ files: [{ path: "/etc/x", content: "2" }] }) })).toThrow(
      /\[test\/Zk\/zk-1\] two roles set different content for the file \/etc\/x: One and Two/,
    );
  });
});
