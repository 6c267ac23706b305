import { testIdentitiesOf } from "./support/released/compare";
import { upgradedStacks } from "./support/released/examples";
import { PLANNED_STACK, releases } from "./support/released/releases";
import { Identities, identitiesOf, lostResources, StackJson } from "./support/terraform/replacements";

// state.integ.test.ts has the later releases.
const [first] = releases();
const { identities } = first;
const stacks = upgradedStacks(first);

testIdentitiesOf(first, () => stacks);

test("no new volume gets the device name of a deployed one, which keeps its name", () => {
  const deviceNames = (resources: Identities) =>
    Object.entries(resources).flatMap(([address, { replacing }]) =>
      /^aws_volume_att/.test(address) ? [replacing.device_name] : [],
    );
  const released = Object.values(identities).flatMap(deviceNames);
  const present = Object.values(stacks).flatMap((stack) => deviceNames(identitiesOf(stack)));
  expect(new Set(released)).toEqual(new Set(["/dev/sdf", "/dev/sdg"]));
  expect(present.filter((name) => released.includes(name))).toEqual([]);
});

describe("the comparison reports", () => {
  const stack = stacks[PLANNED_STACK];
  const [attachment] = Object.keys(stack.resource.aws_volume_attachment);
  const [instance] = Object.keys(stack.resource.aws_instance);

  /** The same stack with another version of one resource. */
  const withResource = (type: string, name: string, args: object | undefined): StackJson => ({
    ...stack,
    resource: { ...stack.resource, [type]: { ...stack.resource[type], [name]: args as Record<string, unknown> } },
  });

  test("a new device name", () => {
    const args = { ...stack.resource.aws_volume_attachment[attachment], device_name: "/dev/sdz", lifecycle: {} };
    expect(lostResources(identities[PLANNED_STACK], withResource("aws_volume_attachment", attachment, args))).toEqual([
      `aws_volume_attachment.${attachment} changes device_name`,
    ]);
  });

  test("a missing volume", () => {
    const [name] = Object.keys(stack.resource.aws_ebs_volume);
    const { [name]: _removed, ...others } = stack.resource.aws_ebs_volume;
    const without = { ...stack, resource: { ...stack.resource, aws_ebs_volume: others } };
    expect(lostResources(identities[PLANNED_STACK], without)).toEqual([`aws_ebs_volume.${name} is missing`]);
  });

  test("an argument whose changes are no longer ignored", () => {
    const args = { ...stack.resource.aws_instance[instance], lifecycle: {} };
    expect(lostResources(identities[PLANNED_STACK], withResource("aws_instance", instance, args))).toEqual([
      expect.stringMatching(/^aws_instance\.\S+ changes .*\bami\b/),
    ]);
  });

  test("a step without its provisioners", () => {
    const withStep = (step: object): StackJson => ({ resource: { null_resource: { step: { triggers: {}, ...step } } } });
    expect(lostResources(identitiesOf(withStep({ provisioner: [] })), withStep({}))).toEqual([
      "null_resource.step loses its provisioners",
    ]);
  });

  test("nothing for a resource with a new address that a moved block names", () => {
    const { [instance]: args, ...others } = stack.resource.aws_instance;
    const renamed = JSON.parse(JSON.stringify(stack).replaceAll(`aws_instance.${instance}`, "aws_instance.renamed")) as StackJson;
    const moved = {
      resource: { ...renamed.resource, aws_instance: { ...others, renamed: args } },
      moved: [{ from: `aws_instance.${instance}`, to: "aws_instance.renamed" }],
    };
    expect(lostResources(identities[PLANNED_STACK], moved)).toEqual([]);
  });
});
