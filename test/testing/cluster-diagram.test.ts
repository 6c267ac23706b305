import { TerraformStack } from "cdktf";
import { ClusterSecurity, MesosAgentPool, MesosMasters, NodeGroup, ZooKeeperEnsemble } from "../../lib";
import { SynthesizedCluster, SynthesizedMachine } from "../../lib/testing";
import { clusterDiagram } from "../../lib/testing/printing/cluster-diagram";
import { newNetwork, newStack } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";
import { bookStack } from "./book-stack";

const diagramOf = (stack: TerraformStack) => SynthesizedCluster.fromStack(stack).diagram.split("\n");

test("shows a small cluster as one box", () => {
  const stack = newStack();
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), hostnamePrefix: "mesos-master" });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  new MesosAgentPool(stack, "Agents", { nodes, masters });
  expect(diagramOf(stack)).toEqual([
    "flowchart TB",
    '  m1["mesos-master-1 to -3<br/>ZooKeeper<br/>Mesos master<br/>Mesos agent<br/>ports among them:<br/>2181, 2888, 3888, 5050<br/>5051"]',
    "",
  ]);
});

test("shows each pool as a box", () => {
  const stack = bookStack();
  const masters = stack.node.findChild("Masters") as MesosMasters;
  new MesosAgentPool(stack, "Ssd", { masters, size: 1 });
  expect(diagramOf(stack)).toEqual([
    "flowchart TB",
    '  x1(["10.10.8.0/24"])',
    '  m1["agent-0001 to -0050<br/>Mesos agent"]',
    '  m2["centos7070 to 7072<br/>ZooKeeper<br/>Mesos master<br/>ports among them:<br/>2181, 2888, 3888, 5050"]',
    '  m3["ssd-0001<br/>Mesos agent"]',
    '  m1 -->|"2181<br/>5050"| m2',
    '  m2 -->|"5051"| m1',
    '  m2 -->|"5051"| m3',
    '  m3 -->|"2181<br/>5050"| m2',
    '  x1 -->|"22"| m2',
    "",
  ]);
});

test("shows existing hosts, and their connections to machines in AWS", () => {
  const stack = newStack();
  const nodes = newHosts(stack, [1, 2, 3]);
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { masters, nodes: newHosts(stack, [4, 6, 7, 9], {}, "AgentHosts") });
  new MesosAgentPool(stack, "Cloud", { masters, network: newNetwork(stack), size: 2 });
  expect(diagramOf(stack)).toEqual([
    "flowchart TB",
    '  m1["cloud-0001 to -0002<br/>Mesos agent"]',
    '  m2["host-1 to -3<br/>ZooKeeper<br/>Mesos master<br/>ports among them:<br/>2181, 2888, 3888, 5050"]',
    '  m3["host-4, host-6, host-7, and 1 more<br/>Mesos agent"]',
    '  m1 -->|"2181<br/>5050"| m2',
    '  m2 -->|"5051"| m1',
    '  m2 -->|"5051"| m3',
    '  m3 -->|"2181<br/>5050"| m2',
    "",
  ]);
});

test("omits ports on a single machine", () => {
  const stack = emptyStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes: newHosts(stack, [1]) });
  expect(diagramOf(stack)).toEqual(["flowchart TB", '  m1["host-1<br/>ZooKeeper"]', ""]);
});

test("escapes names and ports", () => {
  const machine = { name: 'a"]; <b>&#`', hostnames: [], services: {}, _securityGroups: ["A"] };
  const other = { ...machine, name: "end", _securityGroups: ["B"] };
  const connection = { from: { name: "A" }, to: { name: "B" }, port: "${x}|", betweenGroups: true, ingress: [], egress: [] };
  expect(clusterDiagram([machine, other] as unknown as SynthesizedMachine[], [connection]).split("\n")).toEqual([
    "flowchart TB",
    '  m1["a#34;#93;#59; #60;b#62;#38;#35;#96;"]',
    '  m2["end"]',
    '  m1 -->|"#36;#123;x#125;#124;"| m2',
    "",
  ]);
});

test("shows ports that are open to networks outside the cluster", () => {
  const stack = newStack();
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), keyName: "key", sshCidrs: ["192.168.0.0/24"] });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  new MesosMasters(stack, "Masters", { nodes, zooKeeper, operatorCidrs: ["192.168.0.0/24"], security: ClusterSecurity.open() });
  expect(diagramOf(stack).filter((line) => line.startsWith("  x"))).toEqual([
    '  x1(["192.168.0.0/24"])',
    '  x1 -->|"22<br/>5050"| m1',
  ]);
});
