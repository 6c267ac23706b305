import { ClusterSecurity, MesosAgentPool, MesosMasters, NodeGroup, ZooKeeperEnsemble } from "../../lib";
import { withoutPoolLocals } from "../../lib/contracts/stack/pool-locals";
import { MAX_SMALL_POOL } from "../../lib/nodes/large-pools";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { evaluate } from "../support/terraform/evaluate";

const stack = newStack();
const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1 });
const masters = new MesosMasters(stack, "Masters", {
  nodes,
  zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { nodes }),
  security: ClusterSecurity.open(),
});
new MesosAgentPool(stack, "Agents", { masters, size: MAX_SMALL_POOL + 1, workDirVolume: {} });

const { resource } = withoutPoolLocals(Synthesized.of(stack).json);

function ofPool(type: string) {
  const [[name, block]] = Object.entries(resource[type]).filter(([each]) => each.startsWith("Agents_"));
  return { address: `${type}.${name}`, block };
}

const [instance, volume, attachment] = ["aws_instance", "aws_ebs_volume", "aws_volume_attachment"].map(ofPool);
const { precondition } = attachment.block.lifecycle as { precondition: Array<{ condition: string; error_message: string }> };

describe("the plan of a large pool", () => {
  const root = { device_name: "/dev/sda1", tags: null };
  const old = { device_name: "/dev/sdl", tags: null };
  const oldOfFirstVersion = { device_name: "/dev/sdf", tags: { Name: "agents-0001.mesos.example.internal mesos-agent" } };

  test.each([
    ["refuses a new volume beside the old one", null, [root, old], false],
    ["refuses a new volume beside one that the first version has attached", null, [root, oldOfFirstVersion], false],
    ["accepts an additional volume", null, [root], true],
    ["accepts an unchanged volume", false, [root, old], true],
  ])("%s", (_, multiAttach, disks, passes) => {
    const condition = precondition[0].condition
      .replaceAll(`${volume.address}[each.key]`, "var.volume")
      .replaceAll(`${instance.address}[each.key]`, "var.instance");
    // Only a volume that the plan creates has no value here.
    const variables = { volume: { multi_attach_enabled: multiAttach }, instance: { ebs_block_device: disks } };

    expect(evaluate(condition, variables)).toBe(passes);
  });

  test("says how to replace the instance together with its volume", () => {
    expect(precondition[0].error_message).toContain("mesos-constructs replace ${each.key} --volume mesos-agent");
    expect(precondition[0].error_message).toContain(`-replace='${instance.address}["\${each.key}"]'`);
  });

  test("terminates an instance before it deletes its volume", () => {
    expect(instance.block.depends_on).toContain(volume.address);
  });
});
