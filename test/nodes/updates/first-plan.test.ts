import { Fn } from "cdktf";
import { MachineAccess, MachineContent, NodeGroup, NodePool } from "../../../lib";
import { newNetwork, newStack, Synthesized } from "../../support/cluster";

const lines = (count: number) => "line\n".repeat(count);

const FOLD = /^\$\{substr\(aws_network_interface\.[\w-]+\.id, 0, 0\)\}/;

describe("the first plan", () => {
  function triggerOf(path: string, content: string, Nodes: typeof NodeGroup | typeof NodePool = NodeGroup): string {
    const stack = newStack();
    const nodes = new Nodes(stack, "Nodes", { network: newNetwork(stack), size: 1, access: MachineAccess.systemsManager() });
    new MachineContent(stack, "Content", { nodes, files: [{ path, content }] });

    const { null_resource: steps, terraform_data: records = {} } = Synthesized.of(stack).withTexts.resource;
    const blocks = [...Object.values(steps), ...Object.values(records)];
    return blocks.flatMap((block) => Object(block.triggers ?? Object(block.triggers_replace).machine)[path] ?? [])[0];
  }

  test("folds a long file", () => {
    expect(triggerOf("/etc/table", lines(11)).split(FOLD)).toEqual(["", lines(11)]);
  });

  test("does not fold the files of a pool", () => {
    expect(triggerOf("/etc/table", lines(11), NodePool)).toBe(lines(11));
  });

  test.each([
    ["a short file", "/etc/table", lines(10)],
    ["the variables of a daemon", "/etc/default/daemon", lines(11)],
    ["a file with a reference", "/etc/table", lines(11) + Fn.sensitive("key")],
  ])("does not fold %s", (_kind, path, content) => {
    expect(triggerOf(path, content)).toMatch(/^line\n/);
  });
});
