import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { deployed } from "../deployed-stack";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

test.each(["reboot", "replace", "drain"])("%s announces the outage of an application before it asks", async (command) => {
  cluster.deploy(deployed());
  cluster.applications = { "/shop": { healthy: 1, wanted: 1, agents: ["agents-0001"] } };

  const { stdout, stderr } = await cluster.run(command, "agents-0001");
  expect(stdout).toMatch(/^INTERRUPTION: \/shop will be down .* on agents-0001\.$/m);
  expect(stderr).toContain("add --yes");
  expect(cluster.events).toEqual([]);
});
