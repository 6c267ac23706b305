import { TerraformStack } from "cdktf";
import {
  ConnectionsAttributes,
  IConnectable,
  JenkinsMesos,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MetronomeService,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../lib";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { emptyStack, infos, newHosts } from "../support/stacks/hosts";

const ensemble = (stack: TerraformStack, at: ConnectionsAttributes) =>
  ZooKeeperEnsemble.fromZooKeeperEnsembleAttributes(stack, "ZooKeeper", { hosts: ["zk.example.internal:2181"], ...at });
const masters = (stack: TerraformStack, at: ConnectionsAttributes) =>
  MesosMasters.fromMesosMastersAttributes(stack, "Masters", {
    zooKeeper: ensemble(stack, { cidrBlocks: ["10.1.0.0/24"] }),
    ...at,
  });
const mastersElsewhere = (stack: TerraformStack) => masters(stack, { cidrBlocks: ["10.1.1.0/24"] });

const IMPORTS: Record<string, (stack: TerraformStack, at: ConnectionsAttributes) => IConnectable> = {
  ZooKeeper: ensemble,
  Masters: masters,
  Agents: (stack, at) => MesosAgentPool.fromMesosAgentPoolAttributes(stack, "Agents", at),
  Marathon: (stack, at) =>
    MarathonService.fromMarathonServiceAttributes(stack, "Marathon", { masters: mastersElsewhere(stack), hosts: ["m"], ...at }),
  Metronome: (stack, at) =>
    MetronomeService.fromMetronomeServiceAttributes(stack, "Metronome", {
      masters: mastersElsewhere(stack),
      hosts: ["m"],
      ...at,
    }),
  Jenkins: (stack, at) => JenkinsMesos.fromJenkinsMesosAttributes(stack, "Jenkins", { url: "http://jenkins:8080/", ...at }),
  Traefik: (stack, at) =>
    TraefikDiscovery.fromTraefikDiscoveryAttributes(stack, "Traefik", { domain: "marathon", addresses: ["10.1.2.3"], ...at }),
};

describe.each(Object.entries(IMPORTS))("an imported %s", (id, make) => {
  test("has a security group or addresses", () => {
    expect(make(emptyStack(), { securityGroupId: "sg-1" }).connections.securityGroupId).toBe("sg-1");
    expect(make(emptyStack(), { cidrBlocks: ["10.1.3.0/28"] }).connections._peer).toEqual({ cidrBlocks: ["10.1.3.0/28"] });
  });

  test.each<[string, ConnectionsAttributes]>([
    ["without both", {}],
    ["with an empty list of addresses", { cidrBlocks: [] }],
    ["with both", { securityGroupId: "sg-1", cidrBlocks: ["10.1.3.0/28"] }],
  ])("is an error %s", (_, at) => {
    expect(() => make(emptyStack(), at)).toThrow(
      `[test/${id}] an external component needs either securityGroupId or cidrBlocks; set securityGroupId, or cidrBlocks`,
    );
  });

  test.each(["0.0.0.0/0", "10.1.3.1/28", "10.1.3.1"])("is an error with the network %s", (block) => {
    expect(() => make(emptyStack(), { cidrBlocks: [block] })).toThrow(`[test/${id}] cidrBlocks `);
  });
});

test("hosts can join imported masters without AWS resources", () => {
  const stack = emptyStack();
  new MesosAgentPool(stack, "Agents", { masters: mastersElsewhere(stack), nodes: newHosts(stack, [5]) });
  expect(Object.keys(Synthesized.of(stack).json.resource)).toEqual(["null_resource", "terraform_data"]);
  expect(infos(stack)).toEqual([
    "test/Agents: firewalls of existing hosts must allow 10.10.0.5 -> 10.1.1.0/24 5050/tcp: Mesos agents to masters",
    "test/Agents: firewalls of existing hosts must allow 10.1.1.0/24 -> 10.10.0.5 5051/tcp: Mesos masters to agents",
    "test/Agents: firewalls of existing hosts must allow 10.10.0.5 -> 10.1.0.0/24 2181/tcp: Mesos agents to ZooKeeper",
  ]);
});

test("machines in AWS can connect to the networks of imported components", () => {
  const stack = newStack();
  new MesosAgentPool(stack, "Agents", { masters: mastersElsewhere(stack), network: newNetwork(stack) });
  const rules = Object.values(Synthesized.of(stack).resources("aws_vpc_security_group_egress_rule"));
  expect(rules.map(({ cidr_ipv4, from_port }) => `${String(cidr_ipv4)} ${String(from_port)}`).sort()).toEqual([
    ...["0.0.0.0/0 443", "0.0.0.0/0 80", "10.1.0.0/24 2181", "10.1.1.0/24 5050"],
  ]);
});
