import { MovingWorld } from "../../fakes/membership/moving-world";
import { temporaryFolder } from "../../support/tools";

const folder = temporaryFolder();
const newWorld = () => new MovingWorld(folder, { sizes: [3, 3] });

/** A move that has failed just before a change. Its events begin there. */
async function stoppedBefore(event: RegExp): Promise<MovingWorld> {
  const world = newWorld();
  world.failBefore(event);
  await expect(world.reconfigure()).rejects.toThrow("interrupted");
  world.events.length = 0;
  return world;
}

/** Makes something happen just before each change that matches. */
function before(world: MovingWorld, pattern: RegExp, action: () => unknown): void {
  world.beforeChange = (event) => void (pattern.test(event) && action());
}

const eventsOf = ({ events }: MovingWorld, pattern: RegExp) => events.filter((event) => pattern.test(event));

afterEach(() => jest.restoreAllMocks());

describe("at the step that leaves three masters with a quorum of 3", () => {
  const LAST_OLD_MASTERS = /^stop old-2 mesos-master/;

  test("starts a master that is down before it stops the old ones", async () => {
    const world = await stoppedBefore(LAST_OLD_MASTERS);
    world.faults.set("new-3 mesos-master", "down");
    await world.reconfigure();
    expect(eventsOf(world, /^(start|stop) .* mesos-master/)).toEqual([
      "start new-3 mesos-master",
      "stop old-2 mesos-master",
      "stop old-1 mesos-master",
    ]);
  });

  test.each(["unknown", "waiting"] as const)("stops no master while one that stays is %s", async (fault) => {
    const world = await stoppedBefore(LAST_OLD_MASTERS);
    world.faults.set("new-3 mesos-master", fault);
    await expect(world.reconfigure()).rejects.toThrow("no vote from new-3");
    expect(eventsOf(world, /^stop/)).toEqual([]);
  });

  test("keeps the second old master if a new one fails after the first has stopped", async () => {
    const world = newWorld();
    before(world, LAST_OLD_MASTERS, () => world.faults.set("new-1 mesos-master", "down"));
    await expect(world.reconfigure()).rejects.toThrow("no vote from new-1");
    expect(world.events.at(-1)).toBe("stop old-2 mesos-master");
  });

  test("a revert stops none of the old masters", async () => {
    const world = await stoppedBefore(LAST_OLD_MASTERS);
    world.isMoved = false;
    await world.reconfigure();
    expect({ stopped: eventsOf(world, /^stop old/), lock: world.lock.record }).toEqual({ stopped: [], lock: {} });
  });
});

test("restarts no member of ZooKeeper while the others lack the quorum", async () => {
  const world = newWorld();
  before(world, /^update old-2 zookeeper/, () => world.faults.set("new-1 zookeeper", "unknown"));
  await expect(world.reconfigure()).rejects.toThrow(/no vote from new-1, and 3 of .* must vote before old-3 restarts/);
});

test("does not count on the vote of a new member of ZooKeeper that the leader does not know yet", async () => {
  const world = newWorld();
  before(world, /^update new-2 zookeeper/, () => world.faults.set("old-3 zookeeper", "unknown"));
  await expect(world.reconfigure()).rejects.toThrow(/no vote from old-3, and 4 of .* must vote before old-2 restarts/);
});

test("starts members without the lock if ZooKeeper has no quorum, and then finishes", async () => {
  const world = await stoppedBefore(/^update old-2 zookeeper/);
  ["old-2", "old-3"].forEach((name) => world.faults.set(`${name} zookeeper`, "down"));
  world.isLockUnavailable = () => world.faults.size > 1;
  await world.reconfigure();
  expect({ last: world.events.at(-1), lock: world.lock.record }).toEqual({ last: "finish", lock: {} });
});

test("stays in a phase with a deployment if a new voter fails during the drains", async () => {
  const world = newWorld();
  before(world, /^drain old-agent-2/, () => world.faults.set("new-1 zookeeper", "unknown"));
  await expect(world.reconfigure()).rejects.toThrow("no vote from new-1");
  expect(world.record.phase).toBe("handover");
});

test("a repeated run asks about a client that has connected to the last old member since", async () => {
  const world = await stoppedBefore(/^stop old-1 zookeeper/);
  world.clients = ["192.0.2.7"];
  await world.reconfigure();
  expect(world.stdout).toContain("the last server of ZooKeeper's clients on 192.0.2.7");
});

describe("old agents", () => {
  test("a later run drains an agent again that has got tasks since its drain", async () => {
    const world = await stoppedBefore(/^stop old-agent-2/);
    world.agentsWithTasks.add("old-agent-2");
    await world.reconfigure();
    expect(eventsOf(world, /agent/)).toEqual(["drain old-agent-2", "stop old-agent-2 mesos-agent"]);
  });

  test.each<[string, (world: MovingWorld) => unknown]>([
    ["tasks run on old-agent-1", (world) => world.agentsWithTasks.add("old-agent-1")],
    ["old-agent-1.example.internal has db#data#1", (world) => (world.volumes["old-agent-1"] = ["db#data#1"])],
  ])("none stops if, after the drains, %s", async (message, happen) => {
    const world = newWorld();
    before(world, /^record/, () => world.events.includes("drain old-agent-2") && happen(world));
    await expect(world.reconfigure()).rejects.toThrow(message);
    expect(eventsOf(world, /^stop old-agent/)).toEqual([]);
  });

  test("an agent that gets a persistent volume during an earlier drain is not drained", async () => {
    const world = newWorld();
    before(world, /^drain old-agent-1/, () => (world.volumes["old-agent-2"] = ["db#data#1"]));
    await expect(world.reconfigure()).rejects.toThrow("cannot drain agents with persistent volumes");
    expect(eventsOf(world, /^drain/)).toEqual(["drain old-agent-1"]);
  });

  test("a drain waits for the masters", async () => {
    const world = Object.assign(newWorld(), { readingsWithoutMasters: Infinity });
    await expect(world.reconfigure()).rejects.toThrow("waiting 1 seconds for the masters: it is healthy on no machine");
    world.readingsWithoutMasters = 1;
    await world.reconfigure();
    expect(world.events.at(-1)).toBe("finish");
  });

  test("no run drains the next one until an application has recovered, or its loss is accepted", async () => {
    const world = newWorld();
    before(world, /^drain old-agent-1/, () => (world.healthyInstances = 3));
    const message = /application \/web: 3 of 4 instances are healthy; .* --accept-loss \/web/;
    await expect(world.reconfigure()).rejects.toThrow(message);
    await expect(world.reconfigure()).rejects.toThrow(message);
    expect(eventsOf(world, /^drain/)).toEqual(["drain old-agent-1"]);
    before(world, /^drain old-agent-2/, () => (world.healthyInstances = 2));
    await expect(world.reconfigure({ yes: true, acceptLoss: ["/web"] })).rejects.toThrow(
      "2 of 4 instances are healthy, and 3 were",
    );
  });
});

describe("Marathon's ID", () => {
  test("must be known before the first change", async () => {
    const world = Object.assign(newWorld(), { hasMarathonLeader: false });
    await expect(world.reconfigure()).rejects.toThrow("the framework marathon to connect, so that its ID is known");
    expect(world.events).toEqual([]);
  });

  test("must be shared by the new instances before a drain, because they report on the applications", async () => {
    const world = await stoppedBefore(/^drain/);
    world.otherFrameworks = [{ id: "F-2", name: "marathon", host: "10.20.0.1", isConnected: true }];
    await expect(world.reconfigure()).rejects.toThrow("to share the framework ID of the old ones, got F-2");
    expect(eventsOf(world, /^drain/)).toEqual([]);
    // A Marathon that runs as a task can have the same name.
    world.otherFrameworks = [{ id: "F-2", name: "marathon", host: "10.21.0.1", isConnected: true }];
    await world.reconfigure();
    expect(world.events.at(-1)).toBe("finish");
  });

  test("must be taken over, even if the record lacks it", async () => {
    const world = await stoppedBefore(/^drain/);
    Object.assign(world, {
      record: { ...world.record, frameworks: [] },
      lock: { version: -1, record: {} },
      newMarathonTakesOver: false,
    });
    await expect(world.reconfigure()).rejects.toThrow("a new instance to take over marathon (F-1)");
  });
});

test.each<[string, (world: MovingWorld) => unknown]>([
  ["a different run has taken over the move", (world) => (world.record = { ...world.record, serial: 1000 })],
  ["this run has lost its lock", (world) => (world.lock = { version: 1000, record: {} })],
])("applies no saved plan if %s", async (message, overtake) => {
  const world = await stoppedBefore(/^deploy/);
  world.afterPlan = () => overtake(world);
  await expect(world.reconfigure()).rejects.toThrow(message);
  expect(world.events).toEqual(["record"]);
});

test("a revert after the old hosts have left the state says how to continue", async () => {
  const world = await stoppedBefore(/^drain/);
  world.isMoved = false;
  await expect(world.reconfigure()).rejects.toThrow("put the ClusterMove back into the code");
});

test("--give-up ends only the operation", async () => {
  const world = await stoppedBefore(/^drain/);
  await world.reconfigure({ giveUp: true, yes: true });
  expect(world.stdout).toMatch(/The record of the move stays.*\n.*Plans of the voters' stack fail until/);
  expect({ lock: world.lock.record, events: world.events }).toEqual({ lock: {}, events: [] });
});

test("a repeated run starts ZooKeeper's old members before it drains an agent", async () => {
  const world = new MovingWorld(folder, { sizes: [3, 3] });
  world.failBefore(/^drain/);
  await expect(world.reconfigure()).rejects.toThrow("interrupted");
  world.events.length = 0;
  world.faults.set("old-2 zookeeper", "down");
  await world.reconfigure();
  expect(world.events.find((event) => /^(start|drain)/.test(event))).toBe("start old-2 zookeeper");
});
