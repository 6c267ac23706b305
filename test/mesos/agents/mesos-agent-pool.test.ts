import {
  ClusterNetwork,
  ClusterSecurity,
  Launcher,
  MachineImage,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosMastersProps,
  MesosPackages,
  MesosResource,
  MesosResources,
  NodeGroup,
  OperatingSystem,
  Size,
  ZooKeeperEnsemble,
} from "../../../lib";
import { SynthesizedCluster } from "../../../lib/testing";
import { newNetwork, Synthesized } from "../../support/cluster";
import { edges, oneLine, userData, withMasters } from "../clusters";

function agents(props: object = {}) {
  const cluster = withMasters();
  return { ...cluster, pool: new MesosAgentPool(cluster.stack, "Agents", { masters: cluster.masters, ...props }) };
}

const machine = (props: object) => userData(Synthesized.of(agents(props).stack), "Agents/Nodes");

describe("agents", () => {
  test("limit tasks on cgroup version 2", () => {
    const text = machine({});
    expect(oneLine(text, "/etc/mesos-agent/isolation")).toBe("cgroups/cpu,cgroups/mem");
    expect(oneLine(text, "/etc/mesos-agent/cgroups_enable_cfs")).toBe("true");
    expect(oneLine(text, "/etc/mesos-agent/systemd_enable_support")).toBe("false");
    expect(text).toContain(
      "echo +memory > /sys/fs/cgroup/cgroup.subtree_control && echo +memory > /sys/fs/cgroup/mesos/cgroup.subtree_control",
    );
    expect(text).toContain("path: /etc/systemd/system/mesos-agent.service.d/cgroups.conf\n");
  });

  test("limit tasks on cgroup version 1, with systemd support", () => {
    const text = machine({
      operatingSystem: OperatingSystem.UBUNTU_16_04,
      packages: MesosPackages.mesosphere({ version: "1.1.0" }),
    });
    expect(oneLine(text, "/etc/mesos-slave/isolation")).toBe("cgroups/cpu,cgroups/mem");
    expect(text).not.toContain("systemd_enable_support");
    expect(text).not.toContain("mesos-cgroups");
  });

  test("keep defaults for undefined flags", () => {
    expect(oneLine(machine({ flags: { isolation: undefined } }), "/etc/mesos-agent/isolation")).toBe("cgroups/cpu,cgroups/mem");
  });

  test("enable controllers for a custom cgroup", () => {
    expect(machine({ flags: { cgroupsRoot: "tasks" } })).toContain("/sys/fs/cgroup/tasks/cgroup.subtree_control");
  });

  test("have no isolators with the posix launcher", () => {
    const text = machine({ flags: { launcher: Launcher.POSIX } });
    expect(text).not.toContain("/etc/mesos-agent/isolation");
    expect(text).not.toContain("mesos-cgroups");
    expect(oneLine(text, "/etc/mesos-agent/launcher")).toBe("posix");
  });

  test("have attributes and resources", () => {
    const text = machine({
      attributes: { disk: "ssd", rack: "r1" },
      resources: MesosResources.of([
        MesosResource.cpus(4),
        MesosResource.mem(Size.gibibytes(2)),
        MesosResource.ports([{ begin: 41000, end: 42000 }], { role: "test" }),
      ]),
    });
    expect(oneLine(text, "/etc/mesos-agent/attributes/disk")).toBe("ssd");
    expect(oneLine(text, "/etc/mesos-agent/attributes/rack")).toBe("r1");
    expect(oneLine(text, "/etc/mesos-agent/resources")).toBe("cpus:4;mem:2048;ports(test):[41000-42000]");
  });

  test("do not write empty resources", () => {
    expect(machine({})).not.toContain("/etc/mesos-agent/resources");
    expect(machine({ resources: MesosResources.of([]) })).not.toContain("/etc/mesos-agent/resources");
  });

  test("can connect to masters and ZooKeeper, and masters to agents", () => {
    const { stack } = agents({ operatorCidrs: ["10.1.0.0/16"] });
    expect(edges(Synthesized.of(stack))).toEqual([
      "10.1.0.0/16 -> Agents 5051",
      "Agents -> Masters 5050",
      "Agents -> ZooKeeper 2181",
      "Masters -> Agents 5051",
      "Masters -> Masters 5050",
      "Masters -> ZooKeeper 2181",
      "ZooKeeper -> ZooKeeper 2181",
      "ZooKeeper -> ZooKeeper 2888",
      "ZooKeeper -> ZooKeeper 3888",
    ]);
  });

  test("return the ports of tasks", () => {
    expect(agents().pool.taskPorts.map(String)).toEqual(["31000-32000/tcp"]);
    expect(agents({ resources: MesosResources.parse("ports(a):[80-80];ports(b):[500-600]") }).pool.taskPorts.map(String)).toEqual(
      ["80/tcp", "500-600/tcp"],
    );
  });

  test("can run on a NodeGroup", () => {
    const { stack, network, masters } = withMasters();
    const nodes = new NodeGroup(stack, "Named", { network, members: [{ hostname: "worker", privateIp: "10.20.0.99" }] });
    new MesosAgentPool(stack, "Agents", { masters, nodes });
    const text = userData(Synthesized.of(stack), "Named/worker");
    expect(oneLine(text, "/etc/mesos-agent/ip")).toBe("10.20.0.99");
    expect(oneLine(text, "/etc/mesos-agent/port")).toBe("5051");
  });

  test("have separate names and security groups for each pool", () => {
    const { stack, masters } = agents();
    new MesosAgentPool(stack, "GpuAgents", { masters, size: 2 });
    expect(edges(Synthesized.of(stack))).toEqual(expect.arrayContaining(["Agents -> Masters 5050", "GpuAgents -> Masters 5050"]));
  });

  test("can be imported by their security group", () => {
    const { stack } = withMasters();
    const pool = MesosAgentPool.fromMesosAgentPoolAttributes(stack, "Corp", { securityGroupId: "sg-9" });
    expect([pool.port, pool.connections.securityGroupId]).toEqual([5051, "sg-9"]);
  });
});

describe("rejects", () => {
  const centos7 = { operatingSystem: OperatingSystem.CENTOS_7, image: MachineImage.ami("ami-1") };

  test.each([
    [
      "packages for other operating systems",
      centos7,
      /\[test\/Agents\] MesosPackages\.clusterd\(\).*Ubuntu 22\.04, Ubuntu 24\.04, Debian 12.*, got "CentOS 7"; use MesosPackages\.mesosphere\(\)/,
    ],
    ["a colon in the name of an attribute", { attributes: { "a:b": "c" } }, /test\/Agents.*a:b/],
    ["a semicolon in an attribute", { attributes: { a: "b;c" } }, /test\/Agents/],
    ["malformed resources", { resources: MesosResources.parse("ports(a):[1-x]") }, /test\/Agents.*1-x/],
    ["duplicate resources", { resources: MesosResources.parse("cpus:1;cpus:2") }, /test\/Agents.*cpus/],
    ["overlapping ports", { resources: MesosResources.parse("ports(a):[1-10];ports(b):[5-20]") }, /test\/Agents/],
    [
      "a swap limit on cgroup version 2",
      { flags: { cgroupsLimitSwap: true } },
      /\[test\/Agents\] flags\.cgroupsLimitSwap.*Ubuntu 24\.04/,
    ],
    ["an unknown flag", { flags: { attributess: "x" } }, /test\/Agents.*attributess/],
    ["a flag that the library sets", { flags: { workDir: "/x" } }, /test\/Agents.*workDir/],
  ])("%s", (_, props, message) => {
    expect(() => agents(props)).toThrow(message);
  });

  test("agents in a different VPC than their masters", () => {
    const { stack, masters } = withMasters();
    const network: ClusterNetwork = newNetwork(stack, { cidrBlock: "10.30.0.0/16", domainName: "other.internal" }, "Other");
    expect(() => new MesosAgentPool(stack, "Agents", { masters, network })).toThrow(
      /\[test\/Agents\] agents must be in the same VPC as their masters, got "test\/Other"; use the network test\/Network/,
    );
  });

  test("the work directory of another service on the same machines", () => {
    expect(() => shared({}, { workDir: "/var/lib/mesos" })).toThrow(
      '[test/Agents] workDir is already used by test/More on the same machines, got "/var/lib/mesos"; remove it, or set a different directory',
    );
    expect(() => shared({}, { workDir: "/var/lib/zookeeper" })).toThrow(
      "the data volume at /var/lib/zookeeper: test/ZooKeeper2 and test/Agents; set a different directory for one of them",
    );
  });
});

/** ZooKeeper, masters and agents on the same three machines. */
function shared(masterProps: Partial<MesosMastersProps>, agentProps: Partial<MesosAgentPoolProps>) {
  const { stack, network } = withMasters();
  const nodes = new NodeGroup(stack, "Shared", { network });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper2", { nodes });
  const masters = new MesosMasters(stack, "More", { nodes, zooKeeper, security: ClusterSecurity.open(), ...masterProps });
  new MesosAgentPool(stack, "Agents", { masters, nodes, ...agentProps });
  return SynthesizedCluster.fromStack(stack);
}

test.each([
  ["agents use a separate work directory", {}, {}, ["/var/lib/mesos", "/var/lib/mesos-agent"]],
  ["agents use the default work directory if it is free", { workDir: "/srv/master" }, {}, ["/srv/master", "/var/lib/mesos"]],
  ["agents use a custom work directory", {}, { workDir: "/srv/agent" }, ["/var/lib/mesos", "/srv/agent"]],
])("on the machines of masters, %s", (_, masterProps, agentProps, expected) => {
  for (const name of ["shared-1", "shared-2", "shared-3"]) {
    const machine = shared(masterProps, agentProps).machine(name);
    const workDirs = ["master", "agent"].map((daemon) => machine.file(`/etc/mesos-${daemon}/work_dir`).content.trim());
    expect(workDirs).toEqual(expected);
    expect(machine.text).toMatch(new RegExp(`^  ${expected[1]}: 0755 root:root on .*mesos-agent-volume`, "m"));
  }
});

test("rejects agents that are newer than their masters, or too old for them", () => {
  const { stack, network } = withMasters();
  const zooKeeper = new ZooKeeperEnsemble(stack, "Zk2", { network });
  const machines = { image: MachineImage.ami("ami-1"), operatingSystem: OperatingSystem.UBUNTU_16_04 };
  const masters = new MesosMasters(stack, "Old", {
    zooKeeper,
    security: ClusterSecurity.open(),
    ...machines,
    packages: MesosPackages.mesosphere({ version: "1.10.0" }),
  });
  const pool = (version: string) => () =>
    new MesosAgentPool(stack, `Pool${version.replace(/\W/g, "")}`, {
      masters,
      ...machines,
      packages: MesosPackages.mesosphere({ version }),
    });
  expect(pool("1.9.0")).not.toThrow();
  expect(pool("1.10.0-2.0.1")).not.toThrow();
  expect(pool("1.11.0")).toThrow(
    '[test/Pool1110] agents must not be newer than their masters, which have Mesos 1.10.0, got "1.11.0"; set `packages` to those of the masters, or upgrade the masters first',
  );
  expect(pool("1.0.0")).not.toThrow();
  expect(pool("0.28.3")).toThrow(
    '[test/Pool0283] masters with Mesos 1.10.0 require agents with Mesos 1.0.0 or later, got "0.28.3"; upgrade the agents before',
  );
});
