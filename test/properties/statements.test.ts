import { MarathonNetwork, NodeGroup, NodeRole, PolicyStatement } from "../../lib";
import { newNetwork, newStack } from "../support/cluster";
import { needsCluster } from "../workloads/needs-cluster";

const SEND = { actions: ["ses:SendEmail"], resources: ["*"] };

/** Each method that takes a statement. */
function allGrants() {
  const { stack, addPool, addApplication } = needsCluster(newStack());
  const { nodes } = addPool("Agents");
  const group = new NodeGroup(stack, "Group", { network: nodes._machines.network ?? newNetwork(stack), size: 1 });
  const shop = addApplication("Shop", { container: { docker: { image: "shop:1" } }, networks: [MarathonNetwork.bridge()] });
  const grants = [
    (more: object) => shop.taskRole.addToPolicy({ ...SEND, ...more } as PolicyStatement),
    (more: object) => NodeRole.of(nodes).addToPolicy({ ...SEND, ...more } as PolicyStatement),
    (more: object) => group.addToRolePolicy({ ...SEND, ...more } as PolicyStatement),
  ];
  return grants;
}

describe("a statement", () => {
  const grants = allGrants();

  test.each([
    ["condition", "did you mean statement.conditions?"],
    ["Condition", "did you mean statement.conditions?"],
    ["conditons", "did you mean statement.conditions?"],
    ["efect", "did you mean statement.effect?"],
    ["notResources", "list only the wanted actions and resources"],
    ["NotAction", "list only the wanted actions and resources"],
    ["sid", "remove it"],
  ])("must not have %s", (name, fix) => {
    for (const grant of grants) {
      expect(() => grant({ [name]: ["a"] })).toThrow(`the property statement.${name} does not exist and has no effect; ${fix}`);
    }
  });
});
