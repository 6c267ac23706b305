import { Testing } from "cdktf";
import { ZooKeeperEnsemble } from "../../lib";
import { newNetwork, newStack, Synthesized } from "../support/cluster";

function synthesize(context = {}) {
  const stack = newStack("test", Testing.app({ context }));
  new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  return Synthesized.of(stack).json;
}

test("a stack forgets the volumes of absent components, and requires a Terraform that can", () => {
  const { removed, terraform } = synthesize();
  expect(removed).toContainEqual({
    from: expect.stringMatching(/^aws_ebs_volume\..*mesos-master-volume/),
    lifecycle: { destroy: false },
  });
  expect(JSON.stringify(removed)).not.toContain("zookeeper-volume");
  expect(terraform.required_version).toBe(">= 1.7");
});

test("the context keys of earlier projects have no effect", () => {
  const context = { "mesos-constructs:terraformVersion": "Terraform 1.5", "mesos-constructs:strictProperties": true };
  expect(synthesize(context)).toEqual(synthesize());
});
