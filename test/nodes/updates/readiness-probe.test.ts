import { TerraformStack, Testing } from "cdktf";
import {
  ClusterSecurity,
  Duration,
  IMesosMasters,
  JenkinsMesos,
  MachineAccess,
  MarathonPackages,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MetronomeService,
  NativeJavaLibrary,
  NodePool,
  Secret,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../lib";
import { NullResource } from "../../../lib/core/null-provider";
import { newNetwork, newStack, NO_ACCESS, Synthesized } from "../../support/cluster";
import { emptyStack, newHosts } from "../../support/stacks/hosts";
import { withPlainReferences } from "../../support/steps/run-step";

const sha256 = "0123456789abcdef".repeat(4);
const files = (name: string) => ({ url: `https://files.example.com/${name}`, sha256 });
const nativeJavaLibrary = NativeJavaLibrary.archive(files("libmesos-bundle-1.11.0.tar.gz"));
const access = MachineAccess.ssh({ strictHostKeyChecking: false });

/** Masters with ZooKeeper on the hosts 10.10.0.1 to 3, agents on 4 and 5. */
function onHosts() {
  const stack = emptyStack();
  const nodes = newHosts(stack, [1, 2, 3], {}, "MasterHosts");
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  const agents = new MesosAgentPool(stack, "Agents", { nodes: newHosts(stack, [4, 5], {}, "AgentHosts"), masters });
  return { stack, zooKeeper, masters, agents };
}

/** The same on EC2 instances. */
function onInstances(mastersProps: object = {}, agentsProps: object = {}) {
  const stack = newStack();
  const network = newNetwork(stack);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network, ...mastersProps });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open(), ...mastersProps });
  const agents = new MesosAgentPool(stack, "Agents", { masters, size: 30, ...agentsProps });
  return { stack, network, zooKeeper, masters, agents };
}

/** Command, input, and dependencies of a step. */
function step(stack: TerraformStack, of: string) {
  const resource = Synthesized.of(stack).resource("null_resource", `${of}/ready/Resource`) as unknown as {
    provisioner: [{ "remote-exec": { inline: [string]; connection: { host: string } } }];
    triggers: Record<string, string>;
    depends_on: string[];
  };
  const { inline, connection } = resource.provisioner.slice(-1)[0]["remote-exec"];
  const [, command] = /^exec (.*) 3<<'PROGRAM'/m.exec(inline[0]) ?? [];
  const [, input] = /\nPROGRAM\n(.*)\nINPUT\n$/.exec(inline[0]) ?? [];
  return {
    command,
    input: JSON.parse(withPlainReferences(input)) as {
      hostname: string;
      checks: Array<Record<string, unknown>>;
      agents?: string;
    },
    host: connection.host,
    triggers: resource.triggers,
    dependsOn: resource.depends_on.map((address) => address.replace(/_[0-9A-F]{8}$/, "")),
  };
}

test("checks an ensemble and masters on their first machine, after all machines are updated", () => {
  const { stack, zooKeeper, masters } = onHosts();
  expect([zooKeeper.ready, masters.ready].every(({ fqn }) => fqn !== "")).toBe(true);
  expect(step(stack, "ZooKeeper")).toMatchObject({
    command: "/usr/bin/python3 /dev/fd/3 ready zookeeper 900",
    host: "10.10.0.1",
    input: {
      hostname: "host-1",
      checks: [{ kind: "zookeeper", host: "10.10.0.1", others: ["host-2.example.internal", "host-3.example.internal"] }],
    },
    dependsOn: ["null_resource.MasterHosts_host-2_leader"],
  });
  expect(step(stack, "Masters")).toMatchObject({
    command: "/usr/bin/python3 /dev/fd/3 ready mesos-master 900",
    input: { checks: [{ kind: "mesos-master", url: "http://10.10.0.1:5050" }] },
  });
  // Both components run on these machines, and each step checks only one.
  expect(step(stack, "Masters").input.checks).toHaveLength(1);
});

test("waits for healthTimeout", () => {
  const stack = emptyStack();
  const nodes = newHosts(stack, [1], {
    access: MachineAccess.ssh({ strictHostKeyChecking: false, healthTimeout: Duration.seconds(40) }),
  });
  expect(new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }).ready).toBeDefined();
  expect(step(stack, "ZooKeeper").command).toBe("/usr/bin/python3 /dev/fd/3 ready zookeeper 40");
});

test("runs again after every update of a machine", () => {
  const { stack, masters } = onHosts();
  expect(masters.ready).toBeDefined();
  const rollouts = [1, 2, 3].map((n) =>
    expect.stringMatching(new RegExp(`null_resource\\.MasterHosts_host-${n}_rollout_\\w+\\.id`)),
  );
  expect(step(stack, "Masters").triggers.machines.split(" ")).toEqual(rollouts);
});

test("checks agents on the machine of a master", () => {
  const { stack, agents } = onHosts();
  expect(agents.ready).toBeDefined();
  expect(step(stack, "Agents")).toMatchObject({
    command: "/usr/bin/python3 /dev/fd/3 agents mesos-master 900",
    host: expect.stringContaining("local.MasterHosts_stephosts"),
    input: {
      checks: [{ kind: "mesos-master", url: "http://10.10.0.1:5050" }],
      agents: "host-4.example.internal host-5.example.internal",
    },
    triggers: { agents: "host-4.example.internal host-5.example.internal" },
    dependsOn: [
      "null_resource.MasterHosts_host-2_leader",
      "null_resource.AgentHosts_host-5_rollout",
      "null_resource.AgentHosts_host-5_rollout_active",
    ],
  });
});

test("checks services through their API or port", () => {
  const { stack, masters } = onHosts();
  const packages = MarathonPackages.archive({ version: "1.11.24", ...files("marathon-1.11.24.tgz") });
  const marathon = new MarathonService(stack, "Marathon", {
    masters,
    nativeJavaLibrary,
    packages,
    frameworkName: "marathon-batch",
  });
  const archive = { version: "0.6.70", ...files("metronome-0.6.70.tgz") };
  const metronome = new MetronomeService(stack, "Metronome", { masters, nativeJavaLibrary, archive });
  const nodes = newHosts(stack, [6, 7], {}, "EdgeHosts");
  const traefik = new TraefikDiscovery(stack, "Traefik", { marathon, domain: "marathon", nodes, httpPort: 8000 });
  const jenkins = new JenkinsMesos(stack, "Jenkins", {
    masters,
    nodes: newHosts(stack, [8], {}, "BuildHosts"),
    administrator: { password: Secret.fromParameter("/jenkins/admin") },
    agentTemplates: [{ label: "mesos" }],
  });
  expect([marathon, metronome, traefik, jenkins].map(({ ready }) => ready.fqn)).toHaveLength(4);
  expect(step(stack, "Marathon")).toMatchObject({
    command: "/usr/bin/python3 /dev/fd/3 ready marathon-batch 900",
    input: {
      checks: [
        {
          service: "marathon-batch",
          url: "http://10.10.0.1:8080",
          path: "/v2/leader",
          others: ["http://host-2.example.internal:8080", "http://host-3.example.internal:8080"],
        },
      ],
    },
  });
  expect(step(stack, "Metronome").input.checks).toMatchObject([
    { service: "metronome", url: "http://10.10.0.1:9000", path: "/v1/jobs", others: [{}, {}].map(() => expect.any(String)) },
  ]);
  expect(step(stack, "Traefik")).toMatchObject({
    input: { checks: [{ kind: "port", service: "traefik", host: "10.10.0.6", port: 8000 }] },
    dependsOn: ["null_resource.EdgeHosts_host-7_rollout"],
  });
  expect(step(stack, "Jenkins").input.checks).toMatchObject([
    { service: "jenkins", url: "http://10.10.0.8:8080", path: "/login", report: "/var/lib/jenkins/mesos-constructs-health.json" },
  ]);
});

test("is one step that other resources can depend on", () => {
  const { stack, masters } = onHosts();
  expect(masters.ready).toBe(masters.ready);
  new NullResource(stack, "User", { dependsOn: [masters.ready] });
  const waits = Synthesized.of(stack).resource("null_resource", "User").depends_on as string[];
  expect(waits).toEqual([expect.stringMatching(/^null_resource\.Masters_ready_\w+$/)]);
});

test("shows only the first and last name of a large pool", () => {
  const { stack, masters, agents } = onInstances({ access }, NO_ACCESS);
  expect([masters.ready, agents.ready]).toHaveLength(2);
  const asked = step(stack, "Agents");
  expect(asked.host).toContain("local.Masters_Nodes_stephosts");
  expect(asked.input.checks[0].url).toMatch(
    /^http:..\$\{aws_network_interface\.Masters_Nodes_masters-1_interface_\w+\.private_ip\}:5050$/,
  );
  expect(asked.input.agents?.split(" ")).toHaveLength(30);
  expect(asked.triggers.agents).toBe("30 from agents-0001.mesos.example.internal to agents-0030.mesos.example.internal");
  // Pools without access have no rolling update.
  expect(asked.dependsOn).toEqual(["null_resource.Masters_Nodes_masters-2_leader", "aws_instance.Agents_Nodes_instance"]);
});

test("refers only to resources of its own stack", () => {
  const app = Testing.app();
  const [first, second] = ["first", "second"].map((id) => newStack(id, app));
  const zooKeeper = new ZooKeeperEnsemble(first, "ZooKeeper", { network: newNetwork(first) });
  const masters = new MesosMasters(first, "Masters", { zooKeeper, access, security: ClusterSecurity.open() });
  const agents = new MesosAgentPool(second, "Agents", { masters, ...NO_ACCESS });
  expect(agents.ready).toBeDefined();
  [first, second].forEach((stack) => stack.prepareStack());
  expect(step(second, "Agents").dependsOn).toEqual(["aws_instance.Agents_Nodes_instance"]);
  expect(second.dependencies).toEqual([first]);
});

describe("ready is an error if", () => {
  test("the machines have no access", () => {
    const { stack, network, zooKeeper, masters, agents } = onInstances(NO_ACCESS);
    expect(() => zooKeeper.ready).toThrow(
      "[test/ZooKeeper] ready needs access to a named machine of test/ZooKeeper/Nodes; " +
        "set `access` on its NodeGroup or ExistingHosts; NodePool is not supported",
    );
    expect(() => masters.ready).toThrow("machine of test/Masters/Nodes;");
    expect(() => agents.ready).toThrow(/^\[test\/Agents\] ready .* machine of test\/Masters\/Nodes;/);
    const packages = MarathonPackages.archive({ version: "1.11.24", ...files("marathon-1.11.24.tgz") });
    const nodes = new NodePool(stack, "Pool", { network, size: 2, access });
    const marathon = new MarathonService(stack, "Marathon", { masters, nativeJavaLibrary, packages, nodes });
    expect(() => marathon.ready).toThrow("[test/Marathon] ready needs access to a named machine of test/Pool;");
  });

  test("the masters are imported", () => {
    const { stack, network } = onInstances();
    const zooKeeper = ZooKeeperEnsemble.fromZooKeeperEnsembleAttributes(stack, "OtherZk", {
      hosts: ["zk.example.com:2181"],
      securityGroupId: "sg-1",
    });
    const masters: IMesosMasters = MesosMasters.fromMesosMastersAttributes(stack, "Other", {
      zooKeeper,
      securityGroupId: "sg-2",
      network,
    });
    const agents = new MesosAgentPool(stack, "OtherAgents", { masters, access });
    expect(() => agents.ready).toThrow("[test/OtherAgents] ready is not available for agents of imported masters;");
  });
});
