import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { statusOf } from "../restore/lost-quorum";
import { ADA, eventsLike, killAfter, run, withOperatedCluster } from "./operated-cluster";

let cluster: FakeCluster;
withOperatedCluster((started) => (cluster = started));

describe("after a reboot was killed during its handover", () => {
  beforeEach(async () => {
    await killAfter(cluster, "stop marathon mesos-master zookeeper on node-2", "reboot node-2");
    cluster.operation.set(cluster.operation.record, 3600);
    cluster.amendReport = ({ restarts }, hostname) =>
      hostname === "agents-0001" ? { restarts: { ...restarts, services: ["docker"] } } : {};
  });

  async function advice(): Promise<string[]> {
    const { problems } = await statusOf(cluster);
    return problems.filter(({ what }) => /reboot is not finished|waits for a restart/.test(what)).map(({ next }) => next);
  }

  test("status advises only that command for reboots and restarts", async () => {
    const finish = "first finish the operation that has stopped: npx --no-install mesos-constructs reboot node-2";
    expect(await advice()).toEqual([finish, finish]);
  });

  test("status advises to wait while the operation counts as running", async () => {
    cluster.operation.set({ ...cluster.operation.record, holder: ADA }, 0);
    const wait = "wait until `reboot node-2` has ended, and run npx --no-install mesos-constructs status";
    expect(await advice()).toEqual([wait, wait]);
  });

  test("a plain reboot and the repeated command reboot the voter once", async () => {
    expect(await run(cluster, "reboot")).toMatch(/^exit 0/);
    expect(await run(cluster, "reboot node-2")).toMatch(/^exit 0/);
    expect(eventsLike(cluster, /^reboot/)).toEqual(["reboot node-2"]);
    expect(cluster.operation.record).toEqual({});
  });
});

test("a stopped restart does not repeat the work of a repair", async () => {
  await killAfter(cluster, "drain agents-0001", "restart docker agents-0001 agents-0002");
  expect(await run(cluster, "restart docker agents-0001")).toMatch(/^exit 0/);
  expect(await run(cluster, "restart docker agents-0001 agents-0002")).toMatch(/^exit 0/);
  expect(eventsLike(cluster, /^restart.*agents-0001/)).toHaveLength(1);
});

describe("to reach the lock, a command", () => {
  test.each([
    ["restore --lost-quorum", "terminated", ["node-1", "node-2"]],
    ["restore --lost-quorum", "terminated", ["node-2", "node-3"]],
    ["reboot --give-up", "stopped", ["node-1"]],
    ["reboot", "stopped", ["node-1", "node-2", "node-3"]],
  ])("such as %s does not ask the %s instances %j", async (words, power, names) => {
    names.forEach((name) => (cluster.machine(name).power = power));
    await run(cluster, words);
    const asked = ["node-1", "node-2", "node-3"].filter((name) => cluster.requests.includes(`run on ${name}`));
    expect(asked.filter((name) => names.includes(name))).toEqual([]);
    expect(asked.length > 0).toBe(names.length < 3);
  });
});
