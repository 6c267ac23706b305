import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { agentAttributes, placements } from "../../fakes/operations/fake-reports";
import { withWorkers } from "../deployed-stack";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy(withWorkers({}, { agents: { size: 4 } }));
});
beforeEach(() => {
  cluster.reset();
  ["a", "b", "c", "c"].forEach((zone, index) => agentAttributes.set(cluster.machine(`agents-000${index + 1}`), { zone }));
});
afterAll(() => cluster.stop());

test.each([
  ["drain agents-0001", "zone:GROUP_BY:3", 3, "zone:GROUP_BY:3"],
  ["reboot agents-0001", "zone:GROUP_BY:3", 3, "zone:GROUP_BY:3"],
  ["replace agents-0001", "zone:GROUP_BY:3", 10, "zone:GROUP_BY:3"],
])("the plan of `%s` with %s and %d instances warns about %s", async (words, text, wanted, blocking) => {
  cluster.applications["/web"] = { healthy: wanted, wanted };
  placements.set(cluster, { constrained: [{ constraints: text.split(" ").map((each) => each.split(":")), ids: ["/web"] }] });

  const { stdout, stderr } = await cluster.run(...words.split(" "));
  expect(stdout + stderr).toContain("Step");
  expect(/The constraint (\S+) keeps instances of \/web from moving away from agents-/.exec(stdout + stderr)?.[1]).toBe(blocking);
});
