import { Testing, Token } from "cdktf";
import {
  ClusterNetwork,
  DefaultSetting,
  MachineAccess,
  NodeGroup,
  OperatingSystem,
  MachineImage,
  ZooKeeperEnsemble,
  ZooKeeperPackages,
} from "../../lib";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";

function ensemble(props: object = {}, id = "ZooKeeper") {
  const stack = newStack();
  const network = newNetwork(stack);
  return { stack, network, zooKeeper: new ZooKeeperEnsemble(stack, id, { network, ...props }) };
}

const withoutAccess = { ignoreDefaults: [DefaultSetting.ACCESS] };

describe("an ensemble", () => {
  test("creates three machines in three zones by default", () => {
    const { stack, zooKeeper } = ensemble();
    expect(zooKeeper.connectString).toBe([1, 2, 3].map((n) => `zookeeper-${n}.mesos.example.internal:2181`).join(","));
    expect(zooKeeper.myIds).toEqual([1, 2, 3]);
    expect(Object.keys(Synthesized.of(stack).resources("aws_instance"))).toHaveLength(3);
    expect(warnings(stack)).toEqual([]);
  });

  test("runs on existing nodes, with the given IDs", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 3 });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, myIds: [70, 71, 72], clientPort: 2182 });
    expect(zooKeeper.nodes).toBe(nodes);
    expect(zooKeeper.network).toBe(nodes.network);
    expect(zooKeeper.myIds).toEqual([70, 71, 72]);
    expect(zooKeeper.connectString).toMatch(/^nodes-1\.mesos\.example\.internal:2182,/);
    const userData = String(Synthesized.of(stack).resource("aws_instance", "Nodes/nodes-2/instance").user_data);
    expect(userData).toContain("path: /etc/zookeeper/conf/myid\n  content: |\n    71\n");
    expect(userData).toContain("server.71=nodes-2.mesos.example.internal:2888:3888\n");
  });

  test("opens the quorum and election ports only to its members", () => {
    const ingress = Object.values(Synthesized.of(ensemble(withoutAccess).stack).resources("aws_vpc_security_group_ingress_rule"));
    expect(ingress.map((rule) => rule.from_port).sort()).toEqual([2888, 3888]);
    for (const rule of ingress) {
      expect(rule.referenced_security_group_id).toBe(rule.security_group_id);
      expect(rule).not.toHaveProperty("cidr_ipv4");
    }
  });

  test("opens the client port to its members if access is set", () => {
    const { stack } = ensemble({ access: MachineAccess.ssh({ strictHostKeyChecking: false }), clientPort: 2182 });
    const ingress = Object.values(Synthesized.of(stack).resources("aws_vpc_security_group_ingress_rule"));
    expect(ingress.map((rule) => rule.from_port).sort()).toEqual([2182, 2888, 3888]);
    expect(ingress.every((rule) => rule.referenced_security_group_id === rule.security_group_id)).toBe(true);
  });

  test("requires the srvr command if access is set", () => {
    const access = MachineAccess.ssh({ strictHostKeyChecking: false });
    expect(() => ensemble({ access, fourLetterWordWhitelist: ["mntr", "ruok"] })).toThrow(
      "[test/ZooKeeper] fourLetterWordWhitelist must contain srvr if the machines have `access`, because rolling updates check the " +
        'quorum, got "mntr", "ruok"; add srvr',
    );
    expect(() => ensemble({ access, fourLetterWordWhitelist: ["srvr"] })).not.toThrow();
    expect(() => ensemble({ ...withoutAccess, fourLetterWordWhitelist: ["ruok"] })).not.toThrow();
    // Old versions answer all commands.
    const centos = { operatingSystem: OperatingSystem.CENTOS_7, image: MachineImage.ami("ami-1") };
    expect(() => ensemble({ access, fourLetterWordWhitelist: ["ruok"], ...centos })).not.toThrow();
  });

  test("adds its rules to the given security group", () => {
    const synthesized = Synthesized.of(ensemble({ securityGroupId: "sg-1" }).stack);
    expect(synthesized.resources("aws_security_group")).toEqual({});
    expect(
      Object.values(synthesized.resources("aws_vpc_security_group_ingress_rule")).map((rule) => rule.security_group_id),
    ).toEqual(["sg-1", "sg-1", "sg-1"]);
  });

  test("warns about a single member and about a discontinued repository", () => {
    expect(warnings(ensemble({ size: 1 }).stack)).toEqual([expect.stringMatching(/^test\/ZooKeeper: a single ZooKeeper member/)]);
    const centos = { operatingSystem: OperatingSystem.CENTOS_7, image: MachineImage.ami("ami-1") };
    expect(warnings(ensemble(centos).stack)).toEqual([
      expect.stringMatching(/^test\/ZooKeeper: Mesosphere's repository has been offline since 2023/),
    ]);
  });

  test("allows an even size with a warning", () => {
    const { stack } = ensemble({ size: 4, allowEvenSize: true });
    expect(warnings(stack)).toEqual([
      "test/ZooKeeper: 4 ZooKeeper members with a quorum of 3 tolerate the failure of 1; use this number only while you resize",
    ]);
  });

  test("ignores leaving members in its record and in the check of its zones", () => {
    const access = MachineAccess.ssh({ user: "admin", hostCertificateAuthority: "ssh-ed25519 AAAA" });
    const { stack, zooKeeper } = ensemble({ access, size: 4, leaving: ["zookeeper-4"] });
    expect(warnings(stack)).toEqual([]);
    expect(zooKeeper.myIds).toEqual([1, 2, 3, 4]);
    const { value } = Synthesized.of(stack).resource("aws_ssm_parameter", "ZooKeeper/membership/record");
    expect(JSON.parse(String(value))).toEqual({ members: ["zookeeper-1 1", "zookeeper-2 2", "zookeeper-3 3"] });
    // The first zone has two of the three voters.
    const { stack: other } = ensemble({ size: 4, leaving: ["zookeeper-2"] });
    expect(warnings(other)).toEqual([
      expect.stringMatching(/: 2 of 3 ZooKeeper members are in the availability zone eu-west-1a/),
    ]);
  });

  test("warns about members in one zone whose name is known after apply", () => {
    const stack = newStack();
    const network = ClusterNetwork.fromAttributes(stack, "Network", {
      vpcId: "vpc-1",
      cidrBlock: "10.20.0.0/16",
      domainName: "mesos.example.internal",
      subnets: [{ subnetId: "subnet-1", availabilityZone: Token.asString({ Ref: "zone" }), cidrBlock: "10.20.1.0/24" }],
    });
    new ZooKeeperEnsemble(stack, "ZooKeeper", { network });
    expect(warnings(stack)).toEqual([
      expect.stringMatching(/3 of 3 ZooKeeper members are in the same availability zone, so its failure loses the quorum/),
    ]);
  });

  test("records its members after all machines are updated, below the ID of their DNS zone", () => {
    const access = MachineAccess.ssh({ user: "admin", hostCertificateAuthority: "ssh-ed25519 AAAA" });
    const { stack } = ensemble({ access, myIds: [7, 8, 9], tags: { team: "data" } });
    const { value, name, depends_on, tags } = Synthesized.of(stack).resource("aws_ssm_parameter", "ZooKeeper/membership/record");
    expect(JSON.parse(String(value))).toEqual({ members: ["zookeeper-1 7", "zookeeper-2 8", "zookeeper-3 9"] });
    expect(name).toEqual(
      expect.stringMatching(/^\/mesos-constructs\/\$\{aws_route53_zone\.Network_\w+\.zone_id\}\/test-ZooKeeper\/members$/),
    );
    // No leader defers its update while the members change.
    expect(depends_on).toEqual([expect.stringMatching(/^null_resource\.ZooKeeper_Nodes_zookeeper-3_rollout/)]);
    expect(tags).toEqual({ team: "data" });
  });

  test("without access, records its members after their instances are created", () => {
    const { depends_on } = Synthesized.of(ensemble(withoutAccess).stack).resource(
      "aws_ssm_parameter",
      "ZooKeeper/membership/record",
    );
    expect(depends_on).toEqual([1, 2, 3].map((n) => expect.stringContaining(`aws_instance.ZooKeeper_Nodes_zookeeper-${n}`)));
  });

  test("can share a stack and a network with another ensemble", () => {
    const { stack, network } = ensemble();
    new ZooKeeperEnsemble(stack, "MarathonZooKeeper", { network });
    expect(Object.keys(Synthesized.of(stack).resources("aws_instance"))).toHaveLength(6);
  });

  test("can be imported by its hosts", () => {
    const stack = newStack();
    const zooKeeper = ZooKeeperEnsemble.fromZooKeeperEnsembleAttributes(stack, "Corp", {
      hosts: ["a.example:2182", "b.example:2182"],
      securityGroupId: "sg-1",
    });
    expect(zooKeeper.connectString).toBe("a.example:2182,b.example:2182");
    expect(zooKeeper.clientPort).toBe(2182);
    expect(zooKeeper.connections.securityGroupId).toBe("sg-1");
    expect(JSON.parse(Testing.synth(stack, true)).resource).toBeUndefined();
  });
});

describe("fails if", () => {
  const machines = { instanceType: "m6i.large" };

  test("a second ensemble on the same machines needs the same fixed ports", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack) });
    new ZooKeeperEnsemble(stack, "Zk", { nodes });
    expect(() => new ZooKeeperEnsemble(stack, "Other", { nodes, clientPort: 2281 })).toThrow(
      /two components use the same port of one machine: ZooKeeper quorum and ZooKeeper quorum, got 2888; put them on different machines$/m,
    );
  });

  test.each([
    [
      "the size is even",
      { size: 4 },
      /\[test\/ZooKeeper\] the number of ZooKeeper members must be odd.*got 4; use 3, 5, 7, or 9/,
    ],
    ["the size is zero", { size: 0 }, /test\/ZooKeeper.*got 0/],
    ["the size is too large", { size: 11 }, /\[test\/ZooKeeper\].*got 11/],
    [
      "the number of IDs differs from the number of members",
      { myIds: [1, 2] },
      /\[test\/ZooKeeper\] myIds must have one ID for each member, got 2; use 3 IDs/,
    ],
    [
      "a leaving host is not a member",
      { leaving: ["zookeeper-4"] },
      /^\[test\/ZooKeeper\] leaving must contain host names of members, got "zookeeper-4"; use zookeeper-1, zookeeper-2, zookeeper-3, or remove it$/,
    ],
    [
      "an even number of voters remains",
      { leaving: ["zookeeper-1"] },
      /must be odd.*got 2; .*set `allowEvenSize` while you resize$/,
    ],
    ["no voter remains", { size: 1, leaving: ["zookeeper-1"] }, /\[test\/ZooKeeper\].*got 0/],
    ["an ID is 0", { myIds: [0, 1, 2] }, /\[test\/ZooKeeper\] myIds\[0\] must be a whole number from 1 to 255, got 0/],
    ["an ID is 256", { myIds: [1, 2, 256] }, /got 256/],
    ["two IDs are the same", { myIds: [1, 2, 2] }, /\[test\/ZooKeeper\] myIds must be unique, got 2/],
    [
      "the packages do not support the operating system",
      { packages: ZooKeeperPackages.mesosphere() },
      /\[test\/ZooKeeper\] ZooKeeperPackages\.mesosphere\(\).*"Ubuntu 24\.04".*ZooKeeperPackages\.distribution\(\)/,
    ],
    ["there is no network", { network: undefined }, /\[test\/ZooKeeper\] new machines need a network/],
  ])("%s", (_, props, message) => {
    expect(() => ensemble(props)).toThrow(message);
  });

  test("both nodes and machine options are set", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack) });
    expect(() => new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, ...machines, size: 5 })).toThrow(
      /\[test\/ZooKeeper\] machine options have no effect together with `nodes`, got "instanceType, size"/,
    );
  });

  test("a second ensemble is on the same machines", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack) });
    new ZooKeeperEnsemble(stack, "One", { nodes });
    expect(() => new ZooKeeperEnsemble(stack, "Two", { nodes, myIds: [4, 5, 6] })).toThrow(/\[test\/Nodes\/nodes-1\] two/);
  });

  test.each([
    ["an imported ensemble has no hosts", [], /\[test\/Corp\] hosts must contain at least one member/],
    ["imported hosts have different ports", ["a.example:2181", "b.example:2182"], /\[test\/Corp\] hosts .* the same port/],
    ["an imported host has no port", ["a.example"], /\[test\/Corp\] hosts\[0\] must be a host name and a port, got "a\.example"/],
  ])("%s", (_, hosts, message) => {
    expect(() =>
      ZooKeeperEnsemble.fromZooKeeperEnsembleAttributes(newStack(), "Corp", { hosts, securityGroupId: "sg-1" }),
    ).toThrow(message);
  });
});
