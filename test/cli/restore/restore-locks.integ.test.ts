import { Holder, UnfinishedOperation } from "../../../cli/operation/record";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { FakeVolumes } from "../../fakes/operations/fake-volumes";
import { deployed } from "../deployed-stack";
import { RESTORE, SERVICES, statusOf } from "./lost-quorum";

const PARAMETER = "/mesos-constructs/restore/mesos.example.internal/mesos";
const OTHERS = ["node-2", "node-3"];

const HOLDER: Holder = { run: "other", by: "bob@desktop", command: "restore --lost-quorum", since: 0 };
const REBOOT: UnfinishedOperation = {
  id: "1",
  request: "reboot",
  command: "reboot --all",
  by: "eve@laptop",
  since: 0,
  updated: 0,
  step: [],
  drained: [],
  progress: {},
};

let cluster: FakeCluster;
let volumes: FakeVolumes;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy(deployed({ agents: { size: 1 } }));
});
beforeEach(() => {
  cluster.reset();
  volumes = new FakeVolumes(cluster);
});
afterAll(() => cluster.stop());

const run = (command: string) => cluster.run(...command.split(" "), "--yes");

/** Takes or renews the lock in the Parameter Store, as a different run does. */
function lockAsOther(): void {
  const last = cluster.parameters.versions.get(PARAMETER)?.at(-1);
  const value = { id: `other-${last?.Version}`, follows: last && JSON.parse(last.Value).id, holder: HOLDER };
  cluster.parameters.answer(["ssm", "put-parameter", "--name", PARAMETER, "--value", JSON.stringify(value), "--overwrite"]);
}

describe("without ZooKeeper", () => {
  beforeEach(() => volumes.destroy(...OTHERS));

  test("a second restore and `status` say who runs the first one", async () => {
    lockAsOther();
    cluster.onPause = lockAsOther;
    const held = "bob@desktop has held the lock since 1970-01-01 00:00 UTC for `restore --lost-quorum`";
    expect((await cluster.run("status")).stdout).toContain(`A restore is running: ${held}.`);
    expect(await run(RESTORE)).toMatchObject({ status: 1, stderr: expect.stringContaining(`${held}; wait until`) });
    expect(cluster.events).toEqual([]);
  });

  test("a restore takes over from a killed one, and leaves no parameter and no record", async () => {
    lockAsOther();
    expect(await run(RESTORE)).toMatchObject({ status: 0, stderr: expect.not.stringContaining("warning") });
    expect({ parameters: cluster.parameters.versions.size, record: cluster.operation.record }).toEqual({
      parameters: 0,
      record: {},
    });
  });

  test("a restore that loses its lock during the snapshot changes nothing more, and says what it leaves stopped", async () => {
    cluster.onEvent = (event) => (event.startsWith("snapshot zookeeper") ? lockAsOther() : undefined);
    const { status, stderr } = await run(RESTORE);
    expect({ status, last: cluster.events.at(-1) }).toEqual({ status: 1, last: "snapshot zookeeper of node-1" });
    expect(stderr).toMatch(/node-1: mesos-master, zookeeper stopped\n.*this run has lost its lock on the cluster: bob@desktop/);
    expect(cluster.parameters.versions.get(PARAMETER)?.at(-1)?.Value).toContain("bob@desktop");
  });

  test("a restore does not start without the Parameter Store", async () => {
    cluster.awsOutput = (args) => {
      if (args[1] === "put-parameter") {
        throw new Error("An error occurred (AccessDeniedException)");
      }
      return undefined;
    };
    expect(await run(RESTORE)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/Parameter Store.*add this permission/),
    });
    expect(cluster.events).toEqual([]);
  });

  test("--give-up takes the lock from a running restore", async () => {
    lockAsOther();
    expect(await run("restore --give-up")).toMatchObject({ status: 0, stdout: expect.stringContaining("bob@desktop has held") });
    expect({ parameters: cluster.parameters.versions.size, events: cluster.events }).toEqual({ parameters: 0, events: [] });
  });

  test("a restore says how to give up an operation in the restored data, and lets its own update steps pass", async () => {
    cluster.operation.set({ operation: REBOOT });
    let allowsUpdates: boolean | undefined;
    cluster.onEvent = () => void (allowsUpdates = cluster.operation.record.holder?.allowsUpdates);
    expect(await run(RESTORE)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/as old as the restored data: `reboot --all`.* mesos-constructs reboot --all --give-up/),
    });
    expect({ allowsUpdates, record: cluster.operation.record }).toEqual({ allowsUpdates: true, record: { operation: REBOOT } });
  });
});

describe("with ZooKeeper", () => {
  beforeEach(() => OTHERS.forEach((name) => (volumes.volumeOf(name, "mesos-master").position = null)));

  test("a running command blocks a restore", async () => {
    cluster.onPause = () => cluster.operation.set({ holder: { ...HOLDER, command: "reboot --all" } });
    cluster.onPause();
    expect(await run(RESTORE)).toMatchObject({ status: 1, stderr: expect.stringContaining("for `reboot --all`; wait until") });
    expect(cluster.events).toEqual([]);
  });

  test("a restore holds both locks, and records no operation", async () => {
    let held: object | undefined;
    cluster.onEvent = () => void (held ??= { parameters: cluster.parameters.versions.size, record: cluster.operation.record });
    expect(await run(RESTORE)).toMatchObject({ status: 0 });
    expect(held).toEqual({ parameters: 1, record: { holder: expect.objectContaining({ command: RESTORE }) } });
  });

  test("a stopped operation does not block a restore, and stays in the record", async () => {
    cluster.operation.set({ operation: REBOOT });
    expect(await run(RESTORE)).toMatchObject({ status: 0 });
    expect(cluster.operation.record).toEqual({ operation: REBOOT });
  });
});

test("a run that finds nothing to do deletes the lock of a killed one", async () => {
  lockAsOther();
  expect(await run(RESTORE)).toMatchObject({ status: 0, stdout: expect.stringContaining("No quorum has lost its data") });
  expect(cluster.parameters.versions.size).toBe(0);
});

test("finishes a restore that has left only the tags of its volumes", async () => {
  for (const name of OTHERS) {
    cluster.machine(name).power = "terminated";
    SERVICES.forEach((service) => (volumes.volumeOf(name, service).tags["mesos-constructs:restoring"] = "true"));
  }
  SERVICES.forEach((service) => cluster.machine("node-1").stopped.add(service));
  expect(await run(RESTORE)).toMatchObject({ status: 0, stdout: expect.stringContaining("This run finishes the restore.") });
  expect(await statusOf(cluster)).toMatchObject({ healthy: true });
});
