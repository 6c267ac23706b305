import { readFileSync } from "node:fs";
import { join } from "node:path";
import { TerraformStack, Testing } from "cdktf";
import { Construct } from "constructs";
import { Applications } from "./released/examples/applications/stack";
import { BookClusterA } from "./released/examples/book-cluster-a/stack";
import { BookClusterB } from "./released/examples/book-cluster-b/stack";
import { CompanyCluster } from "./released/examples/company/stack";
import { Platform } from "./released/examples/platform/stack";
import { ProductionCluster } from "./released/examples/production/stack";
import { Identities, identitiesOf, lostResources, StackJson } from "./support/terraform/replacements";

/** The examples of commit 970b0099, with the upgrade steps of `released/970b0099.patch`. */
const RELEASED: Readonly<Record<string, new (scope: Construct, id: string) => TerraformStack>> = {
  applications: Applications,
  "book-cluster-a": BookClusterA,
  "book-cluster-b": BookClusterB,
  company: CompanyCluster,
  platform: Platform,
  production: ProductionCluster,
};

/** What their stacks contained then: `identitiesOf()` for each one. */
const identities: Readonly<Record<string, Identities>> = JSON.parse(
  readFileSync(join(__dirname, "released/identities.json"), "utf8"),
);

/** The same examples, synthesized with the current library. */
const stacks = new Map(
  Object.entries(RELEASED).map(([name, Stack]) => [name, JSON.parse(Testing.synth(new Stack(Testing.app(), name))) as StackJson]),
);

test.each([...stacks])("an upgrade replaces and destroys nothing that the released example %s deployed", (name, stack) => {
  expect(Object.keys(identities[name]).length).toBeGreaterThan(10);
  expect(lostResources(identities[name], stack)).toEqual([]);
});

test("no new volume gets the device name of a deployed one, which keeps its name", () => {
  const deviceNames = (resources: Identities) =>
    Object.entries(resources).flatMap(([address, { replacing }]) =>
      /^aws_volume_att/.test(address) ? [replacing.device_name] : [],
    );
  const released = Object.values(identities).flatMap(deviceNames);
  const present = [...stacks.values()].flatMap((stack) => deviceNames(identitiesOf(stack)));
  expect(new Set(released)).toEqual(new Set(["/dev/sdf", "/dev/sdg"]));
  expect(present.filter((name) => released.includes(name))).toEqual([]);
});

describe("the comparison reports", () => {
  const stack = stacks.get("production") as StackJson;
  const [attachment] = Object.keys(stack.resource.aws_volume_attachment);
  const [instance] = Object.keys(stack.resource.aws_instance);

  /** The same stack with another version of one resource. */
  const withResource = (type: string, name: string, args: object | undefined): StackJson => ({
    ...stack,
    resource: { ...stack.resource, [type]: { ...stack.resource[type], [name]: args as Record<string, unknown> } },
  });

  test("a new device name", () => {
    const args = { ...stack.resource.aws_volume_attachment[attachment], device_name: "/dev/sdz", lifecycle: {} };
    expect(lostResources(identities.production, withResource("aws_volume_attachment", attachment, args))).toEqual([
      `aws_volume_attachment.${attachment} changes device_name`,
    ]);
  });

  test("a missing volume", () => {
    const [name] = Object.keys(stack.resource.aws_ebs_volume);
    const { [name]: _removed, ...others } = stack.resource.aws_ebs_volume;
    const without = { ...stack, resource: { ...stack.resource, aws_ebs_volume: others } };
    expect(lostResources(identities.production, without)).toEqual([`aws_ebs_volume.${name} is missing`]);
  });

  test("an argument whose changes are no longer ignored", () => {
    const args = { ...stack.resource.aws_instance[instance], lifecycle: {} };
    expect(lostResources(identities.production, withResource("aws_instance", instance, args))).toEqual([
      expect.stringMatching(/^aws_instance\.\S+ changes .*\bami\b/),
    ]);
  });

  test("nothing for a resource with a new address that a moved block names", () => {
    const { [instance]: args, ...others } = stack.resource.aws_instance;
    const renamed = JSON.parse(JSON.stringify(stack).replaceAll(`aws_instance.${instance}`, "aws_instance.renamed")) as StackJson;
    const moved = {
      resource: { ...renamed.resource, aws_instance: { ...others, renamed: args } },
      moved: [{ from: `aws_instance.${instance}`, to: "aws_instance.renamed" }],
    };
    expect(lostResources(identities.production, moved)).toEqual([]);
  });
});
