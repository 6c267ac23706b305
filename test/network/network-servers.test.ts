import { ref, Token } from "../../lib/core/terraform";
import { ClusterNetwork, type ClusterNetworkProps } from "../../lib/network";
import { networkContextOf } from "../../lib/network/network-context";
import { ComponentSecurityGroup } from "../../lib/network/security-groups/component-security-group";
import { list, newStack, only } from "./stack";

function created(props: Partial<ClusterNetworkProps>) {
  const stack = newStack();
  const defaults = { cidrBlock: "10.20.0.0/16", availabilityZones: ["eu-west-1a"], domainName: "example.internal" };
  return { stack, network: new ClusterNetwork(stack, "Network", { ...defaults, ...props }) };
}

test("security groups allow connections to custom name servers and time servers", () => {
  const { stack, network } = created({ domainNameServers: ["10.1.0.2", "10.1.0.3"], ntpServers: ["10.1.0.4"] });
  expect(only(stack, "aws_vpc_dhcp_options")).toMatchObject({
    domain_name_servers: ["10.1.0.2", "10.1.0.3"],
    ntp_servers: ["10.1.0.4"],
  });
  new ComponentSecurityGroup(stack, "Group", {
    networkContext: networkContextOf(network),
    name: "component",
    description: "component",
  });
  const rules = list(stack, "aws_vpc_security_group_egress_rule").map(
    (rule) => `${rule.cidr_ipv4} ${rule.ip_protocol} ${rule.from_port}`,
  );
  expect(rules.sort()).toEqual([
    "0.0.0.0/0 tcp 443",
    "0.0.0.0/0 tcp 80",
    "10.1.0.2/32 tcp 53",
    "10.1.0.2/32 udp 53",
    "10.1.0.3/32 tcp 53",
    "10.1.0.3/32 udp 53",
    "10.1.0.4/32 udp 123",
  ]);
});

test.each([
  [{ domainNameServers: [] }, "domainNameServers must have 1 to 4 addresses, got 0"],
  [{ ntpServers: ["10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4", "10.0.0.5"] }, "ntpServers must have 1 to 4 addresses, got 5"],
  [{ ntpServers: ["time.example.com"] }, 'ntpServers[0] must be an IPv4 address, got "time.example.com"'],
  [{ domainNameServers: Token.asList(ref("var.servers")) }, "domainNameServers must be a list with a known number of items"],
])("rejects %j", (props, message) => {
  expect(() => created(props)).toThrow(`[stack/Network] ${message}`);
});

test.each([
  ["10.20.0.0/16", 0],
  ["10.20.0.0/20", 1],
  ["10.20.0.0/24", 0],
])("a network with %s disables the autodefined rules for reverse DNS only if they hide its zone", (cidrBlock, configs) => {
  expect(list(created({ cidrBlock }).stack, "aws_route53_resolver_config")).toHaveLength(configs);
});
