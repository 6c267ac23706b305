import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { TerraformStack, Testing } from "cdktf";
import { ClusterNetwork, IClusterNetwork, NodeGroup } from "../../lib";
import { attach } from "../../lib/core/attach";

const ROOT = join(__dirname, "..", "..");
const KEY = Symbol("test");

const stateOf = (owner: object) => attach(owner, KEY, () => ({}));

test("an owner keeps its state, and shares it with no copy or view of itself", () => {
  const owner = {};
  const state = stateOf(owner);
  expect(stateOf(owner)).toBe(state);
  expect(stateOf({ ...owner })).not.toBe(state);
  expect(stateOf(Object.create(owner))).not.toBe(state);
});

test("a user's own network can be frozen", () => {
  const stack = new TerraformStack(Testing.app(), "mesos");
  const real = new ClusterNetwork(stack, "Network", {
    cidrBlock: "10.20.0.0/16",
    availabilityZones: ["us-east-1a"],
    domainName: "mesos.internal",
  });
  const network: IClusterNetwork = Object.freeze(Object.create(real));
  new NodeGroup(stack, "Nodes", { network, size: 2 });
  expect(Object.keys(JSON.parse(Testing.synth(stack)).resource.aws_instance)).toHaveLength(2);
});

test("the architecture lists every file that attaches state", () => {
  const page = readFileSync(join(ROOT, "docs/development/architecture.md"), "utf8");
  const section = page.split("\n## ").find((text) => text.startsWith("Where state is kept"));
  const files = readdirSync(join(ROOT, "lib"), { recursive: true, encoding: "utf8" }).filter(
    (file) => file.endsWith(".ts") && readFileSync(join(ROOT, "lib", file), "utf8").includes("import { attach }"),
  );
  expect(files).toContain("terraform/stack-steps.ts");
  expect(files.filter((file) => !section?.includes(`\`${file}\``))).toEqual([]);
});
