import {
  ArchiveBuilder,
  ClusterSecurity,
  MachineAccess,
  MarathonPackages,
  MarathonService,
  MesosAgentPool,
  MesosArchiveProps,
  MesosMasters,
  MesosMetrics,
  MesosPackages,
  MesosResources,
  MetricsDestination,
  MetronomeService,
  NodeGroup,
  ZooKeeperEnsemble,
  ZooKeeperPackages,
} from "../../lib";
import { SynthesizedCluster } from "../../lib/testing";
import { newNetwork, newStack } from "../support/cluster";

const FILE = { url: "https://files.example.com/release.tar.gz", sha256: "5a".repeat(32) };

function closedCluster(options: Partial<MesosArchiveProps>) {
  const stack = newStack();
  const network = newNetwork(stack);
  const { url, sha256 } = new ArchiveBuilder(stack, "Build", { network, commands: ["true"], folder: "out" });
  const packages = MesosPackages.archive({ version: "1.11.0", clusterdRelease: "0.9.0", url, sha256, ...options });
  const nodes = new NodeGroup(stack, "Nodes", { network, access: MachineAccess.systemsManager(), instanceType: "m6i.xlarge" });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", {
    nodes,
    packages: ZooKeeperPackages.archive({ version: "3.9.5", ...FILE }),
  });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    packages,
    security: ClusterSecurity.closed({ parameters: "/c" }),
  });
  return { stack, masters, packages };
}

test("a hardened cluster requires a build with TLS", () => {
  expect(() => closedCluster({})).toThrow(/unlike this archive.* tls: true/);
});

test("a hardened cluster runs all services from one build", () => {
  const { stack, masters, packages } = closedCluster({ tls: true, javaBindings: true });
  new MesosAgentPool(stack, "Agents", { masters, packages });
  new MarathonService(stack, "Marathon", { masters, packages: MarathonPackages.archive({ version: "1.11.24", ...FILE }) });
  new MetronomeService(stack, "Metronome", { masters, archive: { version: "0.6.70", ...FILE } });
  new MesosMetrics(stack, "Metrics", { masters, destinations: [MetricsDestination.cloudWatch()] });
  expect(stack.node.findAll().flatMap(({ node }) => node.validate())).toEqual([]);
  const builds = SynthesizedCluster.fromStack(stack).machines.map(({ downloads }) =>
    downloads.filter((line) => line.includes("s3:")),
  );
  expect(builds).toEqual(Array(4).fill([expect.stringMatching(/^\/usr\/local: /)]));
});

test("rejects port mapping, which bypasses the firewall", () => {
  const { stack, masters, packages } = closedCluster({ tls: true, portMappingIsolator: true });
  const resources = MesosResources.parse("ephemeral_ports:[32768-57343]");
  expect(
    () => new MesosAgentPool(stack, "Agents", { masters, packages, isolators: ["network/port_mapping"], resources }),
  ).toThrow("the firewall of a hardened cluster cannot stop any task with the isolator network/port_mapping");
});
