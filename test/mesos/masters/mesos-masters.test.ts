import { Construct } from "constructs";
import { ClusterSecurity, MesosMasters, MesosPackages, NodeGroup, ZooKeeperEnsemble } from "../../../lib";
import { newNetwork, newStack, Synthesized, warnings } from "../../support/cluster";
import { edges, oneLine, userData, withMasters, withZooKeeper } from "../clusters";

describe("masters", () => {
  test("have a quorum, and a URL in ZooKeeper", () => {
    const { stack, masters, zooKeeper } = withMasters({ cluster: "production" });
    expect(masters.quorum).toBe(2);
    expect(masters.zkUrl).toBe(`zk://${zooKeeper.connectString}/mesos`);
    expect(masters.endpoints[0]).toBe("http://masters-1.mesos.example.internal:5050");
    const machine = userData(Synthesized.of(stack), "Masters/Nodes/masters-2");
    expect(oneLine(machine, "/etc/mesos/zk")).toBe(masters.zkUrl);
    expect(oneLine(machine, "/etc/mesos-master/quorum")).toBe("2");
    expect(oneLine(machine, "/etc/mesos-master/cluster")).toBe("production");
    expect(oneLine(machine, "/etc/mesos-master/hostname")).toBe("masters-2.mesos.example.internal");
    expect(oneLine(machine, "/etc/mesos-master/ip")).toMatch(
      /^\$\{aws_network_interface\.Masters_Nodes_masters-2_interface_\w+\.private_ip\}$/,
    );
    expect(oneLine(machine, "/etc/mesos-master/work_dir")).toBe("/var/lib/mesos");
  });

  test("of two clusters in separate VPCs can have the same host names", () => {
    const stack = newStack();
    const create = (id: string) => {
      const network = newNetwork(stack, {}, `${id}Network`);
      const scope = new Construct(stack, id);
      const zooKeeper = new ZooKeeperEnsemble(scope, "ZooKeeper", { network });
      return new MesosMasters(scope, "Masters", { zooKeeper, security: ClusterSecurity.open() });
    };
    expect(create("Staging").zkUrl).toBe(create("Production").zkUrl);
  });

  test.each([
    [1, 1],
    [3, 2],
    [5, 3],
    [7, 4],
    [9, 5],
  ])("%d masters have a quorum of %d", (size, quorum) => {
    expect(withMasters({ size }).masters.quorum).toBe(quorum);
  });

  test.each([
    [3, 3, "3 Mesos masters with a quorum of 3 tolerate no failure"],
    [4, 3, "4 Mesos masters with a quorum of 3 tolerate the failure of 1"],
    [5, 4, "5 Mesos masters with a quorum of 4 tolerate the failure of 1"],
    [5, 3, undefined],
  ])("%d masters can have a quorum of %d", (size, quorum, warning) => {
    const { stack, masters } = withMasters({ size, quorum });
    expect(masters.quorum).toBe(quorum);
    const synthesized = Synthesized.of(stack);
    expect(oneLine(userData(synthesized, "Masters/Nodes/masters-1"), "/etc/mesos-master/quorum")).toBe(String(quorum));
    const { value } = synthesized.resource("aws_ssm_parameter", "Masters/membership/record");
    expect(JSON.parse(String(value))).toEqual({ members: masters.nodes.hostnames, quorum });
    expect(warnings(stack)).toEqual(
      warning === undefined ? [] : [`test/Masters: ${warning}; use this number only while you resize`],
    );
  });

  test("can share machines with ZooKeeper", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack) });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
    new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
    const synthesized = Synthesized.of(stack);
    expect(Object.keys(synthesized.resources("aws_instance"))).toHaveLength(3);
    const machine = userData(synthesized, "Nodes/nodes-1");
    expect(machine).toContain("systemctl, mask, mesos-agent.service, mesos-master.service, zookeeper.service]\n");
    expect(machine).toContain("units='mesos-master.service zookeeper.service'\n- systemctl unmask $units\n");
    expect(synthesized.resource("aws_network_interface", "Nodes/nodes-1/interface").security_groups).toHaveLength(2);
  });

  test("accept connections only from each other by default", () => {
    expect(edges(Synthesized.of(withMasters().stack))).toEqual([
      "Masters -> Masters 5050",
      "Masters -> ZooKeeper 2181",
      "ZooKeeper -> ZooKeeper 2181",
      "ZooKeeper -> ZooKeeper 2888",
      "ZooKeeper -> ZooKeeper 3888",
    ]);
  });

  test("accept connections from operatorCidrs", () => {
    const { stack } = withMasters({ operatorCidrs: ["10.1.0.0/16"], port: 5055 });
    expect(edges(Synthesized.of(stack))).toContain("10.1.0.0/16 -> Masters 5055");
  });

  test("depend on the DNS records of their ensemble", () => {
    const { depends_on: waits } = Synthesized.of(withMasters().stack).resource(
      "aws_instance",
      "Masters/Nodes/masters-1/instance",
    );
    expect((waits as string[]).filter((record) => record.includes("ZooKeeper_Nodes_zookeeper-"))).toHaveLength(6);
  });

  test("have https endpoints with TLS", () => {
    const { masters } = withMasters({ libprocess: { sslEnabled: true, sslKeyFile: "/k", sslCertFile: "/c" } });
    expect(masters.endpoints[0]).toBe("https://masters-1.mesos.example.internal:5050");
  });

  test("have a security group with the tags of their machines", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), tags: { team: "platform" } });
    new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
      security: ClusterSecurity.open(),
    });
    const groups = Object.values(Synthesized.of(stack).resources("aws_security_group"));
    expect(groups.map(({ tags }) => (tags as Record<string, string>).team)).toEqual(["platform", "platform"]);
  });

  test("accept flags with their upstream names in camel case", () => {
    const { stack } = withMasters({
      flags: { registryMaxAgentCount: 10, webuiDir: "/srv/webui" },
      libprocess: { numWorkerThreads: 16 },
    });
    const machine = userData(Synthesized.of(stack), "Masters/Nodes/masters-1");
    expect(oneLine(machine, "/etc/mesos-master/registry_max_agent_count")).toBe("10");
    expect(oneLine(machine, "/etc/mesos-master/webui_dir")).toBe("/srv/webui");
    expect(machine).toContain('LIBPROCESS_NUM_WORKER_THREADS=16\n    ZK="$(cat /etc/mesos/zk)"\n');
  });

  test("can share an ensemble with other masters", () => {
    const { stack, zooKeeper } = withMasters();
    new MesosMasters(stack, "Staging", { zooKeeper, zkPath: "/staging/mesos", security: ClusterSecurity.open() });
    expect(edges(Synthesized.of(stack))).toContain("Staging -> ZooKeeper 2181");
  });

  test("can be imported by their ensemble", () => {
    const { stack, zooKeeper, network } = withZooKeeper();
    const masters = MesosMasters.fromMesosMastersAttributes(stack, "Corp", {
      zooKeeper,
      securityGroupId: "sg-1",
      zkPath: "/corp",
    });
    expect(masters.zkUrl).toBe(`zk://${zooKeeper.connectString}/corp`);
    expect(masters.port).toBe(5050);
    expect(masters.network).toBe(network);
  });
});

describe("rejects", () => {
  test.each([
    [
      "an even number of masters",
      { size: 2 },
      /\[test\/Masters\] the number of Mesos masters must be odd.*got 2; .*set `quorum` while you resize/,
    ],
    [
      "a quorum below the majority",
      { size: 5, quorum: 2 },
      /\[test\/Masters\] quorum must be a majority of the masters, a whole number from 3 to 5, got 2; use a value such as 3/,
    ],
    ["a quorum of half the masters", { size: 4, quorum: 2 }, /\[test\/Masters\] quorum must be a majority.* from 3 to 4, got 2/],
    ["a quorum above the number of masters", { quorum: 4 }, /\[test\/Masters\] quorum must be.* from 2 to 3, got 4/],
    ["a quorum of two for one master", { size: 1, quorum: 2 }, /\[test\/Masters\] quorum must be.* from 1 to 1, got 2/],
    ["a fractional quorum", { quorum: 2.5 }, /\[test\/Masters\] quorum must be.*got 2.5/],
    ["the root of ZooKeeper as path", { zkPath: "/" }, /\[test\/Masters\] zkPath must be.*got "\/"/],
    ["a relative path in ZooKeeper", { zkPath: "mesos" }, /got "mesos"/],
    ["a relative work directory", { workDir: "lib" }, /\[test\/Masters\] workDir must be an absolute path.*, got "lib"/],
    [
      "a system directory as work directory",
      { workDir: "/var/log" },
      /\[test\/Masters\] workDir must be .*, and not a directory of the operating system, got "\/var\/log"/,
    ],
    ["spaces in the log directory", { logDir: "/var/my logs" }, /logDir/],
    ["a line break in the name of the cluster", { cluster: "a\nb" }, /\[test\/Masters\] cluster must be one line/],
    ["an invalid port", { port: 70_000 }, /\[test\/Masters\] port must be a TCP port, got 70000/],
    ["access from all addresses", { operatorCidrs: ["0.0.0.0/0"] }, /test\/Masters.*0\.0\.0\.0\/0/],
    [
      "packages for other operating systems",
      { packages: MesosPackages.mesosphere({ version: "1.1.0" }) },
      /\[test\/Masters\] MesosPackages\.mesosphere\(\).*"Ubuntu 24\.04".*MesosPackages\.clusterd\(\)/,
    ],
    ["the flag quorum", { flags: { quorum: 1 } }, /test\/Masters.*quorum/],
  ])("%s", (_, props, message) => {
    expect(() => withMasters(props)).toThrow(message);
  });

  test("masters in a different VPC than their ensemble", () => {
    const { stack, zooKeeper } = withZooKeeper();
    const network = newNetwork(stack, { cidrBlock: "10.30.0.0/16", domainName: "other.internal" }, "Other");
    expect(() => new MesosMasters(stack, "Masters", { zooKeeper, network, security: ClusterSecurity.open() })).toThrow(
      /\[test\/Masters\] masters must be in the same VPC as their ensemble, got "test\/Other"; use the network test\/Network/,
    );
  });

  test("two clusters with the same path in ZooKeeper", () => {
    const { stack, zooKeeper } = withMasters();
    expect(() => new MesosMasters(stack, "Others", { zooKeeper, security: ClusterSecurity.open() })).toThrow(
      /\[test\/Others\] zkPath is already used by.*test\/Masters in the same ensemble, got "\/mesos"/,
    );
  });

  test("two services with the same port on a machine", () => {
    const stack = newStack();
    const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack) });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
    expect(() => new MesosMasters(stack, "Masters", { nodes, zooKeeper, port: 2181, security: ClusterSecurity.open() })).toThrow(
      /\[test\/Nodes\/nodes-1\] two components use the same port of one machine: ZooKeeper clients and Mesos master, got 2181/,
    );
  });
});
