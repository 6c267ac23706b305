import { TerraformStack, TerraformVariable } from "cdktf";
import { parse } from "yaml";
import { MachineContent, NodeGroup, SynthesizedCluster } from "../../../lib";
import { newNetwork, newStack, Synthesized } from "../../support/cluster";
import { evaluate } from "../../support/terraform/evaluate";

const group = (stack: TerraformStack) => new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1 });

test("keeps text exact around a reference whose value has several lines", () => {
  const stack = newStack();
  const value = "  one\nEND\n- two: ${x}\n";
  const around = ['a "${b}" \\n %{c} } $', "\n\\ ${"];
  const content = around.join(new TerraformVariable(stack, "text", {}).stringValue);
  new MachineContent(stack, "Mine", { nodes: group(stack), files: [{ path: "/etc/text", content }] });
  const { user_data: template } = Synthesized.of(stack).resource("aws_instance", "Nodes/nodes-1/instance");
  const [file] = parse(evaluate<string>(template, { text: value })).write_files;
  expect(Buffer.from(file.content, "base64").toString()).toBe(around.join(value));
  expect(SynthesizedCluster.fromStack(stack).machines[0].file("/etc/text").content).toBe(around.join("${var.text}"));
});
