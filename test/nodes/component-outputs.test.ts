import { TerraformOutput, TerraformStack, Testing } from "cdktf";
import {
  ClusterNetwork,
  ClusterSecurity,
  ComponentOutputs,
  ExistingHosts,
  MachineAccess,
  MarathonApplication,
  MarathonService,
  MesosMasters,
  NodeGroup,
  OperatingSystem,
  ZooKeeperEnsemble,
} from "../../lib";
import { ClosedAndOpen } from "../support/stacks/closed-and-open";

function outputsOf(stack: TerraformStack) {
  const { mesos_constructs: _, ...outputs } = JSON.parse(Testing.synth(stack)).output;
  return outputs;
}

function cluster(machines = {}) {
  const stack = new TerraformStack(Testing.app(), "Stack");
  const network = new ClusterNetwork(stack, "Network", {
    cidrBlock: "10.0.0.0/16",
    availabilityZones: ["eu-west-1a"],
    domainName: "example.internal",
  });
  const nodes = new NodeGroup(stack, "Nodes", { network, size: 1, hostnamePrefix: "mesos", ...machines });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  return { stack, nodes, zooKeeper };
}

test("a stack prints the addresses of its masters, and commands that connect to them", () => {
  const { stack, nodes, zooKeeper } = cluster();
  new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  const { endpoints, shell, forward_port: forwarding } = outputsOf(stack).Masters.value;
  expect(endpoints).toEqual(["http://mesos-1.example.internal:5050"]);
  expect(shell).toMatch(
    /^aws ssm start-session --region \$\{element\(split\(":", (aws_instance\.\S+)\.arn\), 3\)\} --target \$\{\1\.id\}$/,
  );
  expect(forwarding).toBe(
    `${shell} --document-name AWS-StartPortForwardingSessionToRemoteHost ` +
      "--parameters host=mesos-1.example.internal,portNumber=5050,localPortNumber=5050",
  );
});

test("a stack can remove the outputs of its components, and keeps its own", () => {
  const { stack, nodes, zooKeeper } = cluster();
  new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  new TerraformOutput(stack, "own", { value: "kept" });
  ComponentOutputs.disable(stack);
  expect(outputsOf(stack)).toEqual({ own: { value: "kept" } });
});

test.each([
  ["no application has an address", () => {}],
  ["they are disabled", (stack) => ComponentOutputs.disable(stack)],
  [
    "the user has one with the same name",
    (stack) => new TerraformOutput(stack, "own", { value: "" }).overrideLogicalId("Masters"),
  ],
] as Array<[string, (stack: TerraformStack) => void]>)("the CLI's list has exactly Terraform's outputs if %s", (_, change) => {
  const { stack, nodes, zooKeeper } = cluster({ access: MachineAccess.systemsManager() });
  const marathon = new MarathonService(stack, "Marathon", {
    masters: new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() }),
  });
  new MarathonApplication(stack, "Hello", { marathon, id: "/hello", cmd: "sleep 60" });
  change(stack);
  stack.prepareStack();
  const { "//": metadata, output = {} } = stack.toTerraform();
  const names = (entry: string | object): string[] => (typeof entry === "string" ? [entry] : Object.values(entry).flatMap(names));
  expect(names(metadata.outputs ?? {}).sort()).toEqual(Object.keys(output).sort());
});

test("existing hosts have no commands of Systems Manager", () => {
  const stack = new TerraformStack(Testing.app(), "Stack");
  const nodes = new ExistingHosts(stack, "Hosts", {
    hosts: [{ hostname: "mesos-1", address: "192.0.2.1" }],
    domainName: "example.internal",
    operatingSystem: OperatingSystem.DEBIAN_12,
    access: MachineAccess.ssh({ strictHostKeyChecking: false, user: "admin" }),
  });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  expect(outputsOf(stack).Masters.value).toEqual({ endpoints: ["http://mesos-1.example.internal:5050"] });
});

test("the commands are properties, which other stacks can use", () => {
  const { stack, nodes, zooKeeper } = cluster();
  const { commands } = new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  const other = new TerraformStack(stack.node.root, "Other");
  new TerraformOutput(other, "shell", { value: commands?.shell });
  [stack, other].forEach((each) => each.prepareStack());
  expect(outputsOf(other).shell.value).toMatch(/^aws ssm start-session .* --target \$\{data\.terraform_remote_state\./);
});

test("every service with a web UI has an output", () => {
  const outputs: Record<string, { value: { forward_port?: string } }> = outputsOf(new ClosedAndOpen(Testing.app(), "platform"));
  const ports = Object.values(outputs).flatMap(({ value }) => value.forward_port?.split("=").pop() ?? []);
  expect(ports.sort()).toEqual(["5050", "5050", "8080", "8088", "8443", "9942"]);
});

test("an output of the user keeps its name", () => {
  const { stack, nodes, zooKeeper } = cluster();
  new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open() });
  new TerraformOutput(stack, "own", { value: { a: 1 } }).overrideLogicalId("Masters");
  expect(outputsOf(stack)).toEqual({ Masters: { value: { a: 1 } } });
});
