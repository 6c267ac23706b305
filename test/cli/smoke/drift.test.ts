import { DriftingCluster } from "../../support/operations/drifting";
import { FakeCluster } from "../../support/operations/fake-cluster";
import { withWorkers } from "../deployed-stack";

let cluster: FakeCluster;
let world: DriftingCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy(withWorkers());
  world = await new DriftingCluster(cluster).start(new Map());
});
afterAll(() => Promise.all([world.stop(), cluster.stop()]));

test("drift finds an edited file, and repairs only its machine", async () => {
  const edited = { kind: "file", name: "/etc/flag", changes: ['"edited" -> "deployed"'], restarts: [] };
  world.drift.set("node-2", { differences: [edited] });
  const { status, stdout } = await cluster.run("drift", "--repair", "--yes");
  expect(stdout).toMatch(/~ file \/etc\/flag on node-2: "edited" -> "deployed"\n[^]*The cluster is as it was deployed\.\n$/);
  expect([status, cluster.events]).toEqual([0, ["repair node-2"]]);
});
