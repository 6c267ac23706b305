import { TerraformStack, TerraformVariable } from "cdktf";
import {
  AgentScaling,
  Capacity,
  ClusterSecurity,
  IClusterNetwork,
  MachineContent,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  NodeGroup,
  ZooKeeperEnsemble,
} from "../../lib";
import { asJinjaTemplate } from "../../lib/cloud-init/jinja";
import { SynthesizedCluster, SynthesizedMachine } from "../../lib/testing";
import { newNetwork, newStack } from "../support/cluster";
import { largeText } from "../support/inputs/large-content";

const TYPES = ["m6i.large", "m5.large"];
const DOMAIN = { fault_domain: { region: { name: "eu" }, zone: { name: "a" } } };

function clusterWith(props: Partial<MesosAgentPoolProps> = {}, add?: (stack: TerraformStack, pool: MesosAgentPool) => void) {
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
  const masters = new MesosMasters(stack, "Masters", {
    zooKeeper,
    cluster: "main",
    flags: { domain: DOMAIN },
    security: ClusterSecurity.open(),
  });
  const pool = new MesosAgentPool(stack, "Workers", {
    masters,
    scaling: AgentScaling.between(3, 500),
    capacity: Capacity.spot({ instanceTypes: TYPES, onDemandBase: 3 }),
    ...props,
  });
  add?.(stack, pool);
  return SynthesizedCluster.fromStack(stack);
}

const cluster = clusterWith();

test("shows a pool with scaling as one machine with placeholders", () => {
  const machine = cluster.machine("workers");
  expect(machine).toMatchObject({
    fqdn: "${hostname}.eu-west-1.compute.internal",
    hostnames: [],
    privateIp: "${private_ip}",
    services: { "mesos-agent": "started" },
  });
  expect(machine.file("/etc/mesos-agent/ip").content).toBe("${private_ip}\n");
  expect(machine.file("/etc/mesos-agent/attributes/zone").content).toBe("${zone}\n");
  expect(machine.resources).toContain("template.image_id: ${Workers/Nodes/image.id}");
  expect(machine.text).not.toMatch(/\{\{'|meta_data|[\uE000\uE001]/);
});

test.each<[string, Partial<MesosAgentPoolProps>]>([
  ["group.min_size: 4", { scaling: AgentScaling.between(4, 500) }],
  ["group.max_size: 600", { scaling: AgentScaling.between(3, 600) }],
  ["group.target of Allocation: 50", { scaling: AgentScaling.between(3, 500, { targetAllocationPercent: 50 }) }],
  ["group.on_demand_base_capacity: 1", { capacity: Capacity.spot({ instanceTypes: TYPES, onDemandBase: 1 }) }],
  [
    "group.instance_types: m6a.large, m6i.large, m5.large",
    { capacity: Capacity.spot({ instanceTypes: ["m6a.large", ...TYPES], onDemandBase: 3 }) },
  ],
])("changes only the line %s", (line, props) => {
  const before = cluster.machine("workers").text.split("\n");
  const after = clusterWith(props).machine("workers").text.split("\n");
  expect(after).toHaveLength(before.length);
  expect(after.filter((each, index) => each !== before[index])).toEqual([`  ${line}`]);
});

test.each([
  ["in the user data", ""],
  ["in the bucket", largeText()],
])("shows the user's text unchanged %s", (_, padding) => {
  const text = "{{ v1.availability_zone }} {% raw %} {# {{'{'}} {{{ ${x} {";
  const machine = clusterWith({}, (stack, { nodes }) => {
    const content = `${text}${new TerraformVariable(stack, "name", {}).stringValue}\n`;
    const files = [
      { path: "/etc/text", content },
      { path: "/etc/literal", content: `${text}\n` },
      { path: "/etc/padding", content: padding },
    ];
    new MachineContent(stack, "Content", { nodes, files });
  }).machine("workers");
  expect(machine.file("/etc/text").content).toBe(`${text}\${var.name}\n`);
  expect(machine.file("/etc/literal").content).toBe(`${text}\n`);
  expect(machine.file("/etc/padding").content).toBe(padding);
});

test("reads the user data of a launch template", () => {
  const text = asJinjaTemplate('#cloud-config\nfqdn: "{{ x }}"\nruncmd: [mesos-constructs]\n');
  const machine = SynthesizedMachine.fromUserData(`${text}hostname: ip-{{ ds.meta_data.local_ipv4 | replace('.', '-') }}\n`);
  expect(machine).toMatchObject({ name: "${hostname}", fqdn: "{{ x }}" });
});

test("has a row in the table, and a box with its connections in the diagram", () => {
  expect(cluster.table).toMatch(/^Mesos agent +assigned by EC2 +workers, 3 to 500 machines +main +- +-$/m);
  expect(cluster.diagram.split("\n").filter((line) => line.includes("m2"))).toEqual([
    '  m2["workers, 3 to 500 machines<br/>Mesos agent"]',
    '  m1 -->|"5051"| m2',
    '  m2 -->|"5050"| m1',
    '  m2 -->|"2181"| m3',
  ]);
});

test("shows the zone of fixed pools and groups as a placeholder", () => {
  const fixed = clusterWith({ scaling: undefined, capacity: undefined, zoneAware: true }, (stack, { masters }) => {
    const nodes = new NodeGroup(stack, "Named", { network: masters.network as IClusterNetwork, size: 1 });
    new MesosAgentPool(stack, "Others", { masters, nodes, zoneAware: true });
  });
  for (const machine of [fixed.machine("workers-####"), fixed.machine("named-1")]) {
    expect(machine.file("/etc/mesos-agent/attributes/zone").content).toBe("${zone}\n");
    expect(JSON.parse(machine.file("/etc/mesos-agent/domain").content)).toEqual({
      fault_domain: { region: { name: "eu" }, zone: { name: "${zone}" } },
    });
  }
  expect(JSON.parse(fixed.machine("masters-1").file("/etc/mesos-master/domain").content)).toEqual(DOMAIN);
});
