import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { S3Bucket } from "@cdktf/provider-aws/lib/s3-bucket";
import { App, TerraformElement, TerraformStack, TerraformVariable, Testing } from "cdktf";
import { Construct } from "constructs";
import { FormerPaths, NodeGroup } from "../../lib";
import { newNetwork, newStack, Synthesized } from "../support/cluster";

/** A stack with these calls, and a group at each path. */
function withGroups(paths: string[], calls: string[][] = [], stack = newStack()): TerraformStack {
  calls.forEach(([path, former]) => FormerPaths.of(stack).add(path, former));
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
  paths.forEach((path, index) => {
    const ids = path.split("/");
    const scope = ids
      .slice(0, -1)
      .reduce<Construct>((parent, id) => parent.node.tryFindChild(id) ?? new Construct(parent, id), stack);
    new NodeGroup(scope, ids[ids.length - 1], { network, size: 1, hostnamePrefix: index === 0 ? undefined : "other" });
  });
  return stack;
}

const instancesOf = (stack: TerraformStack) => Object.keys(Synthesized.of(stack).json.resource.aws_instance);

test("the longest path decides, and a renamed group keeps its default host names", () => {
  const calls = [
    ["test/Platform/Voters", "test/Nodes"],
    ["test/Platform", "test"],
  ];
  expect(instancesOf(withGroups(["Platform/Voters", "Platform/Edge"], calls))).toEqual(
    instancesOf(withGroups(["Nodes", "Edge"])),
  );
});

test("a path covers no construct whose ID only starts with it", () => {
  const renamed = withGroups(["Voters", "Voters2"], [["test/Voters", "test/Platform/Nodes"]]);
  expect(instancesOf(renamed)).toEqual(instancesOf(withGroups(["Platform/Nodes", "Voters2"])));
});

test("a stack can move into a construct, and out of one", () => {
  const inStage = () => newStack("test", new Construct(Testing.app(), "Stage") as App);
  const addresses = instancesOf(withGroups(["Nodes"]));
  expect(instancesOf(withGroups(["Nodes"], [["Stage/test", "test"]], inStage()))).toEqual(addresses);
  expect(instancesOf(withGroups(["Nodes"], [["test", "Stage/test"]]))).toEqual(addresses);
});

test("the user's own resources keep their addresses, because their construct can be older than the move", () => {
  const bucketIn = (stack: TerraformStack) => new S3Bucket(stack.node.findChild("Platform"), "Bucket").friendlyUniqueId;
  expect(bucketIn(withGroups(["Platform/Nodes"], [["test/Platform", "test"]]))).toBe(bucketIn(withGroups(["Platform/Nodes"])));
});

test("a stack that allocates its own logical IDs sees the former path", () => {
  class ReadableStack extends TerraformStack {
    protected override allocateLogicalId({ node }: TerraformElement): string {
      return node.path.replace(/\W/g, "_");
    }
  }
  const stack = new ReadableStack(Testing.app(), "test");
  new AwsProvider(stack, "aws", { region: "eu-west-1" });
  expect(instancesOf(withGroups(["Voters"], [["test/Voters", "test/Nodes"]], stack))).toEqual(["test_Nodes_nodes_1_instance"]);
});

test.each([
  ["swapped arguments", "test/Nodes", "test/Voters", "pass the current path first and the former path second"],
  ["a path without the stack", "Voters", "test/Nodes", 'must start with the stack, got "Voters"'],
  ["a former path without the stack", "test/Voters", "Nodes", "must have the ID of the stack and the ID of the construct"],
  ["an empty ID", "test/Voters", "test/", "must be literal construct IDs with slashes between them"],
  [
    "a former path that is in use",
    "test/Voters",
    "test/Edge",
    "test/Voters and test/Edge must not both have the first path test/Edge",
  ],
  ["a move between stacks", "test/Voters", "other/Nodes", "must be in the same stack, because each stack has its own state"],
])("rejects %s", (_, path, former, expected) => {
  const stack = newStack("test", App.of(newStack("other")));
  expect(() => instancesOf(withGroups(["Voters", "Edge"], [[path, former]], stack))).toThrow(expected);
});

test("rejects a call after its construct, a second call, and a reference", () => {
  const stack = withGroups(["Voters"], [["test/Later", "test/Old"]]);
  const paths = FormerPaths.of(stack);
  expect(() => paths.add("test/Voters", "test/Nodes")).toThrow("must be called before test/Voters is created");
  expect(() => paths.add("test/Later", "test/Older")).toThrow("must be called only once for a path");
  expect(() => paths.add("test/Next", new TerraformVariable(stack, "path", {}).stringValue)).toThrow("must be literal");
});
