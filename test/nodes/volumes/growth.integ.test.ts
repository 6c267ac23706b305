import { MachineImage, Size, ZooKeeperEnsemble } from "../../../lib";
import { newNetwork, newStack, NO_ACCESS, Synthesized } from "../../support/cluster";
import { evaluate } from "../../support/terraform/evaluate";

function synthesized(gibibytes: number): Synthesized {
  const stack = newStack();
  const dataVolume = { size: Size.gibibytes(gibibytes) };
  new ZooKeeperEnsemble(stack, "Zk", {
    network: newNetwork(stack),
    size: 1,
    image: MachineImage.ami("ami-1"),
    dataVolume,
    ...NO_ACCESS,
  });
  return Synthesized.of(stack);
}

test("without access, plans list a larger volume as pending", () => {
  const stacks = [20, 30].map(synthesized);
  const { input } = stacks[0].resource("terraform_data", "Zk/Nodes/zk-1/booted-with");
  const { ami, instance_type } = stacks[0].resource("aws_instance", "Zk/Nodes/zk-1/instance");
  const pending = stacks.map(({ json }) =>
    String(Object.entries(json.locals).find(([name]) => name.includes("pendingchanges"))?.[1])
      .replace(/terraform_data\.[\w-]+/g, "var.record")
      .replace(/aws_instance\.[\w-]+/g, "var.instance"),
  );
  expect(evaluate(pending, { record: { input }, instance: { ami, instance_type } })).toEqual([
    {},
    { "zk-1": ["size of a data volume"] },
  ]);
});
