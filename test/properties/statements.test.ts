import { Testing } from "cdktf";
import { MarathonNetwork, NodeGroup, NodeRole, PolicyStatement } from "../../lib";
import { newNetwork, newStack, warningsWithId } from "../support/cluster";
import { needsCluster } from "../workloads/needs-cluster";

const SEND = { actions: ["ses:SendEmail"], resources: ["*"] };

/** Each method that takes a statement. */
function grantsIn(context = {}) {
  const { stack, addPool, addApplication } = needsCluster(newStack("test", Testing.app({ context })));
  const { nodes } = addPool("Agents");
  const group = new NodeGroup(stack, "Group", { network: nodes._machines.network ?? newNetwork(stack), size: 1 });
  const shop = addApplication("Shop", { container: { docker: { image: "shop:1" } }, networks: [MarathonNetwork.bridge()] });
  const grants = [
    (more: object) => shop.taskRole.addToPolicy({ ...SEND, ...more } as PolicyStatement),
    (more: object) => NodeRole.of(nodes).addToPolicy({ ...SEND, ...more } as PolicyStatement),
    (more: object) => group.addToRolePolicy({ ...SEND, ...more } as PolicyStatement),
  ];
  return { stack, grants };
}

describe("a statement", () => {
  const { grants } = grantsIn();

  test.each([
    ["condition", "use conditions"],
    ["Condition", "use conditions"],
    ["conditons", "use conditions"],
    ["efect", "use effect"],
    ["notResources", "list only the wanted resources"],
    ["NotAction", "list only the wanted actions"],
  ])("must not lose its restriction in %s", (name, fix) => {
    for (const grant of grants) {
      expect(() => grant({ [name]: ["a"] })).toThrow(
        `there is no property statement.${name}, so the statement would lose this restriction; ${fix}`,
      );
    }
  });
});

test("other unknown properties of a statement are warnings of the role's construct", () => {
  const { stack, grants } = grantsIn();
  grants.forEach((grant) => grant({ sid: "Mail" }));
  expect(warningsWithId(stack, "unknown-property").sort()).toEqual(
    ["Agents", "Group", "Shop"].map((id) => expect.stringMatching(`^test/${id}.*: the property statement.sid does not exist`)),
  );
});

test("they are errors with strictProperties", () => {
  for (const grant of grantsIn({ "mesos-constructs:strictProperties": true }).grants) {
    expect(() => grant({ sid: "Mail" })).toThrow("the property statement.sid does not exist");
  }
});
