import { NetworkInterface } from "@cdktf/provider-aws/lib/network-interface";
import { Fn, TerraformIterator, type TerraformStack, Testing, Token } from "cdktf";
import { Construct } from "constructs";
import { ClusterNetwork, type ClusterNetworkAttributes, type IClusterNetwork } from "../../lib/network";
import { HostRecords } from "../../lib/network/dns/host-records";
import { networkContextOf } from "../../lib/network/network-context";
import { subnetForMember } from "../../lib/network/placement";
import { registerPrivateIp, registerHostname } from "../../lib/network/unique-names";
import { list, newStack } from "./stack";

function claimMember(machine: Construct, network: IClusterNetwork, hostname: string, privateIp?: string): void {
  registerHostname(machine, networkContextOf(network), hostname);
  if (privateIp !== undefined) {
    registerPrivateIp(machine, network.vpcId, privateIp);
  }
}

const aToken = () => Token.asString(Fn.upper("x"));

const importNetwork = (stack: TerraformStack, id = "Network", attributes: Partial<ClusterNetworkAttributes> = {}) =>
  ClusterNetwork.fromAttributes(stack, id, {
    vpcId: "vpc-1",
    cidrBlock: "10.10.0.0/16",
    domainName: "example.internal",
    subnets: [
      { subnetId: "subnet-a", availabilityZone: "eu-west-1a", cidrBlock: "10.10.0.0/24" },
      { subnetId: "subnet-b", availabilityZone: "eu-west-1b", cidrBlock: "10.10.1.0/26" },
    ],
    zoneId: "Z1",
    reverseZoneId: "Z2",
    ...attributes,
  });

describe("the subnet of a member", () => {
  const network = importNetwork(newStack());
  const a = { subnetId: "subnet-a", availabilityZone: "eu-west-1a", cidrBlock: "10.10.0.0/24" };
  const b = { subnetId: "subnet-b", availabilityZone: "eu-west-1b", cidrBlock: "10.10.1.0/26" };

  test("is in the next zone if the address is missing or known after apply", () => {
    expect([0, 1, 2, 3].map((index) => subnetForMember("Path", network, index))).toEqual([a, b, a, b]);
    expect(subnetForMember("Path", network, 1, aToken())).toEqual(b);
  });

  test.each([
    ["10.10.0.4", a],
    ["10.10.0.254", a],
    ["10.10.1.4", b],
    ["10.10.1.62", b],
  ])("contains the address %s", (address, subnet) => {
    expect([0, 1].map((index) => subnetForMember("Path", network, index, address))).toEqual([subnet, subnet]);
  });

  test.each([
    ["10.10.0.0", "10.10.0.0/24", "10.10.0.4 to 10.10.0.254"],
    ["10.10.0.3", "10.10.0.0/24", "10.10.0.4 to 10.10.0.254"],
    ["10.10.0.255", "10.10.0.0/24", "10.10.0.4 to 10.10.0.254"],
    ["10.10.1.1", "10.10.1.0/26", "10.10.1.4 to 10.10.1.62"],
    ["10.10.1.63", "10.10.1.0/26", "10.10.1.4 to 10.10.1.62"],
  ])("rejects %s, which AWS reserves", (address, subnet, range) => {
    expect(() => subnetForMember("Path", network, 0, address)).toThrow(
      `[Path] privateIp must not be one of the five addresses that AWS reserves in the subnet ${subnet}, got "${address}"; ` +
        `use an address from ${range}`,
    );
  });

  test.each(["10.10.1.64", "10.20.0.10", "10.9.255.255"])("rejects %s, which is in no subnet", (address) => {
    expect(() => subnetForMember("Path", network, 0, address)).toThrow(
      `[Path] privateIp must be in a subnet of the network with a literal cidrBlock, got "${address}"; ` +
        "use an address in 10.10.0.0/24 or 10.10.1.0/26, or leave it out",
    );
  });

  test("rejects an invalid address", () => {
    expect(() => subnetForMember("Path", network, 0, "10.10.0.300")).toThrow(
      '[Path] privateIp must be an IPv4 address, got "10.10.0.300"',
    );
  });

  test("can have a cidrBlock that is known after apply, unless it contains the address", () => {
    const mixed = importNetwork(newStack(), "Network", { subnets: [{ ...a, cidrBlock: aToken() }, b] });
    expect(subnetForMember("Path", mixed, 0, "10.10.1.10")).toEqual(b);
    expect(() => subnetForMember("Path", mixed, 0, "10.10.0.10")).toThrow(
      'must be in a subnet of the network with a literal cidrBlock, got "10.10.0.10"; use an address in 10.10.1.0/26, or leave it out',
    );
  });
});

describe("the host name and address of a machine", () => {
  const setUp = () => {
    const app = Testing.app();
    const stack = newStack("stack", app);
    const machine = (id: string, scope: Construct = stack) => new Construct(scope, id);
    return { app, stack, machine, network: importNetwork(stack) };
  };

  test("are accepted if they are unique", () => {
    const { machine, network } = setUp();
    claimMember(machine("A"), network, "zk-1", "10.10.0.10");
    claimMember(machine("B"), network, "zk-2", "10.10.0.11");
    claimMember(machine("C"), network, "a".repeat(63));
    claimMember(machine("D"), network, "7", aToken());
  });

  test("are an error if another machine of the app has the name", () => {
    const { app, machine, network } = setUp();
    claimMember(machine("A"), network, "zk-1", "10.10.0.10");
    const elsewhere = newStack("other", app);
    expect(() => claimMember(machine("B", elsewhere), importNetwork(elsewhere), "zk-1", "10.10.0.11")).toThrow(
      '[other/B] the host name is already used by stack/A, got "zk-1.example.internal"; use a different name',
    );
  });

  test("are an error if another machine of the VPC has the address", () => {
    const { app, machine, network } = setUp();
    claimMember(machine("A"), network, "zk-1", "10.10.0.10");
    const elsewhere = newStack("other", app);
    const sameVpc = importNetwork(elsewhere, "Network", { domainName: "other.internal", zoneId: "Z3" });
    expect(() => claimMember(machine("B", elsewhere), sameVpc, "zk-1", "10.10.0.10")).toThrow(
      '[other/B] privateIp is already used in the same VPC by stack/A, got "10.10.0.10"; use a different address',
    );
  });

  test("are an error if another machine has the same Terraform reference as its address", () => {
    const { machine, network } = setUp();
    const address = aToken();
    claimMember(machine("A"), network, "zk-1", address);
    expect(() => claimMember(machine("B"), network, "zk-2", address)).toThrow(
      "privateIp is already used in the same VPC by stack/A",
    );
  });

  test("are an error if both machines are in the same construct", () => {
    const { machine, network } = setUp();
    const nodes = machine("Nodes");
    claimMember(nodes, network, "zk-1");
    expect(() => claimMember(nodes, network, "zk-1")).toThrow("the host name is already used by stack/Nodes");
  });

  test("can be the same in another VPC or app", () => {
    const { stack, machine, network } = setUp();
    claimMember(machine("A"), network, "zk-1", "10.10.0.10");
    const other = new ClusterNetwork(stack, "Created", {
      cidrBlock: "10.10.0.0/16",
      domainName: "example.internal",
      availabilityZones: ["eu-west-1a"],
    });
    expect(() => claimMember(machine("B"), other, "zk-1", "10.10.0.10")).not.toThrow();
    const anew = setUp();
    expect(() => claimMember(anew.machine("A"), anew.network, "zk-1", "10.10.0.10")).not.toThrow();
  });

  test("are compared across imports of the same new VPC", () => {
    const { stack, machine } = setUp();
    const created = new ClusterNetwork(stack, "Created", {
      cidrBlock: "10.20.0.0/16",
      domainName: "mesos.internal",
      availabilityZones: ["eu-west-1a"],
    });
    const again = importNetwork(stack, "Again", {
      vpcId: created.vpcId,
      cidrBlock: created.cidrBlock,
      domainName: "other.internal",
      subnets: [{ subnetId: created.subnetIds[0], availabilityZone: "eu-west-1a", cidrBlock: created.subnetCidrBlocks[0] }],
    });
    claimMember(machine("A"), created, "zk-1", "10.20.0.10");
    expect(() => claimMember(machine("B"), again, "zk-1", "10.20.0.10")).toThrow(
      "privateIp is already used in the same VPC by stack/A",
    );
  });

  test.each(["", "zk_1", "_zk", "-zk", "zk-", "zk-1.example.internal", "a".repeat(64), "zk 1", "zk-1\n", "ZK-1"])(
    "are an error if the name is %p",
    (hostname) => {
      const { machine, network } = setUp();
      expect(() => claimMember(machine("A"), network, hostname)).toThrow(
        "[stack/A] hostname must be 1 to 63 lowercase letters, digits, and inner hyphens, without the domain, got ",
      );
    },
  );

  test("are an error if the name is a Terraform reference", () => {
    const { machine, network } = setUp();
    expect(() => claimMember(machine("A"), network, aToken())).toThrow(/^\[stack\/A\] hostname must be .*, got "<token>"/);
  });
});

describe("the DNS records of a machine", () => {
  test("are a matching pair of A and PTR", () => {
    const stack = newStack();
    const { records } = new HostRecords(stack, "Records", {
      network: importNetwork(stack),
      hostname: "zk-1",
      privateIp: "10.10.0.70",
    });
    expect(list(stack, "aws_route53_record")).toEqual([
      { zone_id: "Z1", name: "zk-1.example.internal", type: "A", ttl: 60, records: ["10.10.0.70"] },
      { zone_id: "Z2", name: "70.0.10.10.in-addr.arpa", type: "PTR", ttl: 60, records: ["zk-1.example.internal"] },
    ]);
    expect(records.map((record) => record.typeInput)).toEqual(["A", "PTR"]);
  });

  test("contain the address of the interface", () => {
    const stack = newStack();
    const eni = new NetworkInterface(stack, "Interface", { subnetId: "subnet-a" });
    new HostRecords(stack, "Records", { network: importNetwork(stack), hostname: "zk-1", privateIp: eni.privateIp });
    const reference = `aws_network_interface.${stack.getLogicalId(eni)}`;
    expect(list(stack, "aws_route53_record")).toEqual([
      expect.objectContaining({ type: "A", records: [`\${${reference}.private_ip}`] }),
      expect.objectContaining({
        type: "PTR",
        name: `\${join(".", reverse(split(".", ${reference}.private_ip)))}.in-addr.arpa`,
        records: ["zk-1.example.internal"],
      }),
    ]);
  });

  test("are a pair with for_each for a pool", () => {
    const stack = newStack();
    const machines = TerraformIterator.fromMap({ "agent-0001": "", "agent-0002": "" });
    const eni = new NetworkInterface(stack, "Interface", { subnetId: "subnet-a", forEach: machines });
    const forEach = TerraformIterator.fromResources(eni);
    new HostRecords(stack, "Records", {
      network: importNetwork(stack),
      hostname: forEach.key,
      privateIp: forEach.getString("private_ip"),
      forEach,
    });
    const for_each = `\${aws_network_interface.${stack.getLogicalId(eni)}}`;
    expect(list(stack, "aws_route53_record")).toEqual([
      {
        zone_id: "Z1",
        name: "${each.key}.example.internal",
        type: "A",
        ttl: 60,
        records: ["${each.value.private_ip}"],
        for_each,
      },
      {
        zone_id: "Z2",
        name: '${join(".", reverse(split(".", each.value.private_ip)))}.in-addr.arpa',
        type: "PTR",
        ttl: 60,
        records: ["${each.key}.example.internal"],
        for_each,
      },
    ]);
  });
});
