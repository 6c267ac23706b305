import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { deployed } from "../deployed-stack";

const RISK = "an election can make Marathon kill the old instances before the new ones are healthy";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy(deployed());
});
beforeEach(() => {
  cluster.reset();
  cluster.leaders = { zookeeper: "node-1", "mesos-master": "node-1", marathon: "node-1" };
  startRelease();
});
afterAll(() => cluster.stop());

function startRelease(): void {
  cluster.applications["/web"] = { healthy: 0, wanted: 3, old: 3 };
}

function finishRelease(): void {
  cluster.applications["/web"] = { healthy: 3, wanted: 3 };
}

const run = (words: string) => cluster.run(...words.split(" "), "--yes");

test.each([
  "restart marathon node-1",
  "restart mesos-master node-1",
  // Marathon's leader can be connected to any member.
  "restart zookeeper node-2",
  "reboot node-1",
  "replace node-3",
])("%s changes nothing during a release, and names it", async (words) => {
  const { status, stdout, stderr } = await run(words);
  expect({ status, events: cluster.events }).toEqual({ status: 1, events: [] });
  expect(stdout).toContain("the elections wait for the release of /web.");
  expect(stderr).toMatch(new RegExp(`stopped after waiting .* for the release of /web, because ${RISK}.*--accept-loss /web`));
});

test("a command continues when the release has finished", async () => {
  cluster.onPause = finishRelease;
  const { status, stderr } = await run("restart marathon node-1");
  expect({ status, events: cluster.events }).toEqual({ status: 0, events: ["restart marathon on node-1"] });
  expect(stderr).toContain("waiting for the release of /web");
});

test("a release that begins during a command holds back only the leader", async () => {
  finishRelease();
  cluster.onEvent = startRelease;
  expect(await run("restart mesos-master")).toMatchObject({ status: 1 });
  expect(cluster.events).toEqual(["restart mesos-master on node-2", "restart mesos-master on node-3"]);
});

test.each(["reboot agents-0001", "restart marathon node-2", "restart marathon node-1 --accept-loss /web"])(
  "%s does not wait",
  async (words) => {
    expect(await run(words)).toMatchObject({ status: 0, stderr: expect.not.stringContaining("release") });
  },
);

test("a repair goes ahead, and says what it risks", async () => {
  cluster.machine("node-2").broken.add("mesos-master");
  const { status, stdout } = await run("replace node-2");
  expect(status).toBe(0);
  expect(stdout).toContain(`WARNING: the repair of node-2 does not wait for the release of /web, although ${RISK}.`);
});

test("status warns about a release that is still open", async () => {
  expect((await cluster.run("status")).stdout).toContain(`warning: the release of /web: still open, and ${RISK}`);
  finishRelease();
  expect((await cluster.run("status")).stdout).not.toContain("release");
});
