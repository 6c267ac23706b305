import { ZooKeeperEnsemble } from "../../../lib";
import { RemoteStep } from "../../../lib/remote/remote-step";
import { Synthesized } from "../../support/cluster";
import { emptyStack, newHosts } from "../../support/stacks/hosts";

const COMMAND = "echo the user's own line\n".repeat(50);

test("a user's destroy provisioner on a step keeps its text, because Terraform allows no local there", () => {
  const stack = emptyStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes: newHosts(stack, [1]) });
  const [{ resource }] = stack.node.findAll().filter((each) => each instanceof RemoteStep);
  const moments = ["create", "create", "destroy"] as const;
  resource.provisioners = moments.map((when) => ({ type: "local-exec", command: COMMAND, when }));

  const stored = { "local-exec": { when: "create", command: expect.stringContaining("local.") } };
  expect(Synthesized.of(stack).json.resource.null_resource[resource.friendlyUniqueId].provisioner).toEqual([
    stored,
    stored,
    { "local-exec": { when: "destroy", command: COMMAND } },
  ]);
});
