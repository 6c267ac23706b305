import { MachineAccess, NodeGroup, NodePool } from "../../lib";
import { newNetwork, newStack, Synthesized } from "../support/cluster";

/** CI runs this file with both versions of the bindings. */
const isNewArgument = process.env.PROVIDER_5 !== "1";

test("instances use the argument for interfaces that is not deprecated", () => {
  const stack = newStack();
  const network = newNetwork(stack);
  new NodeGroup(stack, "Group", { network, size: 1, hostnamePrefix: "zk" });
  new NodePool(stack, "Pool", { network, size: 2, access: MachineAccess.systemsManager() });
  const instances = Object.values(Synthesized.of(stack).resources("aws_instance"));
  const attached = instances.map(({ network_interface: old, primary_network_interface: primary, lifecycle }) => {
    const { ignore_changes: kept, replace_triggered_by: with_ } = lifecycle as Record<string, string[]>;
    return { old, primary, ignored: kept.filter((name) => name.endsWith("network_interface")), with: with_ };
  });
  const replaced = (interfaceId: unknown, address: unknown) =>
    isNewArgument
      ? {
          old: undefined,
          primary: { network_interface_id: interfaceId },
          ignored: ["network_interface", "primary_network_interface"],
          with: [address],
        }
      : { old: [{ device_index: 0, network_interface_id: interfaceId }], primary: undefined, ignored: [], with: undefined };
  expect(attached).toEqual([
    replaced(
      expect.stringMatching(/^\$\{aws_network_interface\.Group_zk-1_interface_\w+\.id\}$/),
      expect.stringMatching(/^aws_network_interface\.Group_zk-1_interface_\w+\.id$/),
    ),
    replaced("${each.value.id}", expect.stringMatching(/^aws_network_interface\.Pool_interface_\w+\[each\.key\]\.id$/)),
  ]);
});
