import { TerraformStack, Testing } from "cdktf";
import {
  ArchiveBuilder,
  ClusterSecurity,
  ExistingHosts,
  FrameworkProgram,
  INodes,
  MachineAccess,
  MesosAgentPool,
  MesosFramework,
  MesosMasters,
  MesosModule,
  MesosPackages,
  NodeGroup,
  NodePool,
  OperatingSystem,
  ZooKeeperEnsemble,
} from "../../lib";
import { Download } from "../../lib/machine/machine-fragment";
import { checkDownload } from "../../lib/packages/software";
import { SynthesizedCluster } from "../../lib/testing";
import { newNetwork, newStack, Synthesized } from "../support/cluster";

const ARCHIVE: Download = { url: "s3://builds/a.tar.gz", sha256: "0".repeat(64), path: "/opt/a", kind: "archive" };

function install(nodes: INodes, changes: Partial<Download> = {}): void {
  const role = { name: "Role", configure: () => ({ downloads: [{ ...ARCHIVE, ...changes }] }) };
  nodes._machines.add({ connectsTo: [], volumes: [], role });
}

const readers = (stack: TerraformStack) =>
  Object.entries(Synthesized.of(stack).resources("aws_iam_role_policy")).filter(([, { policy }]) =>
    (policy as string).includes("s3:GetObject"),
  );

test.each([NodeGroup, NodePool])("lets a %p read exactly its objects", (Nodes) => {
  const stack = newStack();
  const nodes = new Nodes(stack, "Nodes", { network: newNetwork(stack), size: 3 });
  install(nodes);
  install(nodes, { path: "/opt/b" });
  install(nodes, { path: "/opt/c", url: "https://files.example.com/c.tar.gz" });
  expect(readers(stack).flatMap(([, { policy }]) => JSON.parse(policy as string).Statement)).toEqual([
    { Effect: "Allow", Action: "s3:GetObject", Resource: expect.stringMatching(/^arn:.*:s3:::builds\/a\.tar\.gz$/) },
  ]);
});

test("lists the permission for the user's instance profile", () => {
  const stack = newStack();
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1, instanceProfileName: "ours" });
  install(nodes);
  expect(nodes.node.metadata.map(({ data }) => data)).toContain(
    "the role of the instance profile ours must allow s3:GetObject on s3://builds/a.tar.gz",
  );
});

test("installs a built module only on the agents that load it", () => {
  const stack = newStack();
  const network = newNetwork(stack);
  const { url, sha256 } = new ArchiveBuilder(stack, "Build", { network, commands: ["true"], folder: "out" });
  const masters = new MesosMasters(stack, "Masters", {
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { network }),
    security: ClusterSecurity.open(),
  });
  const modules = [MesosModule.archive({ url, sha256, path: "lib/libx.so" }, "org_example_X")];
  new MesosAgentPool(stack, "Agents", { masters, size: 1, modules });
  const machines = SynthesizedCluster.fromStack(stack).machines.filter(({ files }) =>
    files.some(({ path }) => path.endsWith("/s3-copy")),
  );
  expect(machines.map(({ downloads }) => downloads)).toEqual([
    [expect.stringMatching(/^\/opt\/mesos-modules\/libx\.so\.d: unpacked from s3:.*\.tar\.gz, /)],
  ]);
  expect(machines[0].files.map(({ content }) => content).join()).toContain('"file":"/opt/mesos-modules/libx.so.d/lib/libx.so"');
  expect(readers(stack).map(([path]) => path)).toEqual([expect.stringMatching(/^Agents\//)]);
});

test("installs Mesos and a scheduler from builds in a different stack", () => {
  const app = Testing.app();
  const [builds, stack] = [newStack("builds", app), newStack("cluster", app)];
  const network = newNetwork(builds);
  const [mesos, scheduler] = ["a", "b"].map(
    (folder) => new ArchiveBuilder(builds, folder, { network, commands: ["true"], folder }),
  );
  const packages = MesosPackages.archive({ version: "1.11.0", clusterdRelease: "0.9.0", url: mesos.url, sha256: mesos.sha256 });
  const masters = new MesosMasters(stack, "Masters", {
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { network }),
    packages,
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { masters, size: 1, packages });
  const program = FrameworkProgram.fromArchive({ url: scheduler.url, sha256: scheduler.sha256 });
  new MesosFramework(stack, "Batch", { masters, program, command: ["python3", "scheduler.py"] });
  app.synth();
  const objects = (policy: unknown) =>
    (policy as string).match(/:::\$\{data\.terraform_remote_state\.[^}]+\}\/archives\//g)?.length;
  expect(readers(stack).map(([path, { policy }]) => `${path.split("/")[0]} ${objects(policy)}`)).toEqual([
    "Masters 2",
    "Agents 1",
  ]);
});

test("rejects S3 on existing hosts", () => {
  const hosts = new ExistingHosts(newStack(), "Hosts", {
    operatingSystem: OperatingSystem.DEBIAN_12,
    domainName: "example.internal",
    hosts: [{ hostname: "a", address: "10.0.0.1" }],
    access: MachineAccess.ssh({ strictHostKeyChecking: false, user: "admin" }),
  });
  expect(() => install(hosts)).toThrow("[test/Hosts/a] the url for /opt/a must be http or https on existing hosts");
});

test("rejects an archive in place of a single file", () => {
  const stack = newStack();
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1 });
  expect(() => install(nodes, { kind: "file" })).toThrow("must be a single file, not the archive s3://builds/a.tar.gz");
});

test.each(["s3://builds", "s3://builds/*", "s3://builds/a b", "s3://builds/a?versionId=1"])("rejects the URL %s", (url) => {
  expect(() => checkDownload("Path", "the archive", { ...ARCHIVE, url })).toThrow("must be an s3 URL with a bucket and a key");
});
