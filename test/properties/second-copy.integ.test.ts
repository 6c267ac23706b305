import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { Testing } from "cdktf";
import { Duration, MachineAccess, MachineDefaults, NodeGroup } from "../../lib";
import { agent } from "../mesos/containers/agents";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { ROOT } from "../support/manual";

const FIX = /second copy of mesos-constructs.*npm ls mesos-constructs.*peer dependency/;

const TWO_COPIES = `
const { Testing, TerraformStack } = require("cdktf");
const library = ${JSON.stringify(join(ROOT, "lib"))};
const load = () => {
  Object.keys(require.cache).forEach((path) => path.startsWith(library) && delete require.cache[path]);
  return require(library);
};
const [first, second] = [load(), load()];
const stack = new TerraformStack(Testing.app(), "test");
const network = new first.ClusterNetwork(stack, "Network", { availabilityZones: ["eu-west-1a"], cidrBlock: "10.0.0.0/16", domainName: "a.internal" });
try {
  new second.NodeGroup(stack, "Nodes", { network });
} catch (error) {
  console.log(error.message);
}`;

test("the first construct of a second copy fails with the fix", () => {
  const output = execFileSync(process.execPath, ["--require", "tsx/cjs", "-e", TWO_COPIES], { cwd: ROOT, encoding: "utf8" });
  expect(output).toMatch(/^\[test\/Nodes\] the app has constructs from a second copy/);
  expect(output).toMatch(FIX);
});

test.each([
  ["0.5.0", Symbol("LastingPaths")],
  ["0.6.0", Symbol.for("mesos-constructs.LastingPaths")],
])("synthesis fails if a copy of %s adds the last construct", (_, mark) => {
  const stack = newStack();
  new NodeGroup(stack, "Nodes", { network: newNetwork(stack) });
  Object.defineProperty(stack.node.root, mark, { value: {} });
  expect(() => Synthesized.of(stack)).toThrow(FIX);
});

test("synthesis fails if a second copy would ignore the app's defaults", () => {
  const app = Testing.app();
  new MachineDefaults(app, "Defaults", { tags: { Owner: "platform" } });
  Object.defineProperty(app, Symbol.for("mesos-constructs.LastingPaths"), { value: {} });
  expect(() => app.synth()).toThrow(FIX);
});

test("a value of a second copy names its property, unlike a value of a different library", () => {
  const durationOf = (library: string) =>
    new (Object.assign(class {}, { [Symbol.for("jsii.rtti")]: { fqn: `${library}.Duration` } }))() as Duration;
  const access = (library: string) => () => MachineAccess.systemsManager({ healthTimeout: durationOf(library) });
  expect(access("mesos-constructs")).toThrow("healthTimeout is from a second copy of mesos-constructs");
  expect(() => agent({ flags: { gcDelay: durationOf("mesos-constructs") } })).toThrow("flags.gcDelay is from a second copy");
  expect(access("aws-cdk-lib")).toThrow("healthTimeout must be a Duration");
});
