import { ClusterSecurity, JenkinsMesos, MesosMasters, NodeGroup, Secret, ZooKeeperEnsemble } from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { STATE_METADATA } from "../../fakes/operations/fake-terraform";
import { FakeVolumes } from "../../fakes/operations/fake-volumes";
import { newNetwork } from "../../support/cluster";
import { deployed, MACHINES } from "../deployed-stack";
import { followStatus, RESTORE, SERVICES, startEmpty, statusOf, stepsOf } from "./lost-quorum";

const [DATA, OLD] = [
  [5, 5, 100],
  [2, 2, 1],
];
const WAIT = "status --wait";
const REPAIR = "drift --repair";
const NODES = ["node-1", "node-2", "node-3"];
const BACKUPS = "--backup mesos-master --backup zookeeper";
const DAY = 24 * 3600_000;

let cluster: FakeCluster;
let volumes: FakeVolumes;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterEach(() => expect(volumes.violations).toEqual([]));
afterAll(() => cluster.stop());

function deploy(fill: Parameters<FakeCluster["deploy"]>[0]): void {
  cluster.deploy(fill);
  volumes = new FakeVolumes(cluster);
}

const run = (command: string) => cluster.run(...command.split(" "), "--yes");

async function succeed(command: string): Promise<string> {
  const { status, stdout, stderr } = await run(command);
  expect(status === 0 ? "" : stderr).toBe("");
  return stdout;
}

async function expectRefusal(command: string, message: RegExp): Promise<void> {
  expect(await run(command)).toMatchObject({ status: 1, stderr: expect.stringMatching(message) });
  expect(cluster.events).toEqual([]);
}

const positions = () => SERVICES.flatMap((service) => volumes.positions(service));

function deleteSnapshots(name: RegExp): void {
  [...volumes.snapshots].filter(([, { tags }]) => name.test(tags.Name)).forEach(([id]) => volumes.snapshots.delete(id));
}

/** Makes the first apply with this event fail. */
function failAt(wanted: RegExp): void {
  cluster.onEvent = (event) => {
    if (wanted.test(event)) {
      cluster.onEvent = () => undefined;
      throw new Error("InsufficientInstanceCapacity");
    }
  };
}

describe("three voters", () => {
  beforeAll(() => deploy(deployed({ agents: { size: 1 }, backup: {} })));
  beforeEach(() => {
    cluster.reset();
    volumes = new FakeVolumes(cluster);
  });

  describe("with a survivor that is older than the backup", () => {
    beforeEach(() => {
      SERVICES.forEach((name) =>
        Object.assign(volumes.volumeOf("node-1", name), { position: OLD, written: Date.parse("2025-12-18") }),
      );
      volumes.backUp(...SERVICES);
      volumes.destroy("node-2", "node-3");
    });

    test.each([
      ["running", "is from 2025-12-18T00:00:00Z"],
      ["stopped", "has an unknown age"],
    ])("let the user choose the backup if the survivor is %s", async (power, age) => {
      cluster.machine("node-1").power = power;
      const both = `the data of node-1 ${age}, and the backup is from 2026-01-01T03:00:00Z`;
      expect(await stepsOf(cluster)).toEqual([expect.stringMatching(`${both}.*--survivor node-1\`.*${BACKUPS}\``), WAIT]);
      await expectRefusal(RESTORE, new RegExp(`${both}; add --survivor node-1 if .* --backup `));
      const old = cluster.machine("node-1").volumeIds.zookeeper;
      expect(await succeed(`${RESTORE} ${BACKUPS} --before 2026-01-02`)).toContain(REPAIR);
      expect({ positions: volumes.positions("zookeeper"), keepsOldVolume: volumes.volumes.has(old) }).toEqual({
        positions: [OLD, DATA, DATA],
        keepsOldVolume: true,
      });
    });

    test("let the user choose the survivor", async () => {
      expect((await cluster.run("status")).stdout).toMatch(
        /\n {5}If the survivor was healthy until the loss:\n {7}npx .* --survivor node-1\n/,
      );
      expect(await succeed(`${RESTORE} --survivor node-1`)).toContain("and the backup is from 2026-01-01T03:00:00Z.");
      expect(positions()).toEqual(Array(6).fill(OLD));
    });

    test("compare it with a partial backup, but not with its own snapshot", async () => {
      deleteSnapshots(/^node-2/);
      expect((await stepsOf(cluster))[0]).toContain("--backup mesos-master --member node-3 --backup zookeeper");
      deleteSnapshots(/^node-3/);
      expect(await stepsOf(cluster)).toEqual([RESTORE, WAIT]);
    });
  });

  test("prefer a survivor that has written since the backup", async () => {
    volumes.backUp(...SERVICES);
    volumes.destroy("node-2", "node-3");
    expect(await followStatus(cluster)).toEqual([RESTORE]);
  });

  test("get the snapshot of one member if the backup lacks another", async () => {
    const { instanceId } = cluster.machine("node-1");
    volumes.backUp(...SERVICES);
    deleteSnapshots(/^node-1/);
    volumes.destroy(...NODES);
    await expectRefusal(`${RESTORE} --member ${instanceId}`, /--member node-1 has no snapshot/);
    await expectRefusal(
      `${RESTORE} --empty zookeeper`,
      /would ignore the backup of ZooKeeper on mesos\/Node, with snap-.*--force/,
    );
    await expectRefusal(`${RESTORE} --member node-1`, /--member node-1 has no snapshot/);
    await expectRefusal(`${RESTORE} --member i-0fff`, /--member must be a host name or the instance of a deployed machine/);
    expect(await followStatus(cluster)).toEqual([`${RESTORE} --member node-2`]);
    expect(positions()).toEqual(Array(6).fill(DATA));
  });

  test("start empty despite a backup with --force, whose plan names the snapshots", async () => {
    volumes.backUp(...SERVICES);
    volumes.destroy(...NODES);
    expect(await succeed(`${RESTORE} --empty zookeeper --force`)).toMatch(/do not get the existing snapshots, such as snap-/);
  });

  test("take ZooKeeper from a survivor, and the masters from a chosen snapshot", async () => {
    volumes.backUp("mesos-master");
    deleteSnapshots(/^node-[12]/);
    volumes.destroy("node-2", "node-3");
    volumes.volumeOf("node-1", "mesos-master").position = null;
    await succeed(`${RESTORE} --survivor node-1 --member node-3`);
    expect(positions()).toEqual(Array(6).fill(DATA));
  });

  test.each(["Z2/group", undefined])("need --force for snapshots with their names and the backup tag %s", async (tag) => {
    volumes.backUp(...SERVICES);
    for (const snapshot of volumes.snapshots.values()) {
      snapshot.volumeId += "f";
      snapshot.tags = { Name: snapshot.tags.Name, ...(tag && { "mesos-constructs:backup": tag }) };
    }
    volumes.destroy(...NODES);
    const empty = `${RESTORE} --empty mesos-master --empty zookeeper`;
    expect((await statusOf(cluster)).recovery?.steps[0].what).toContain("snapshots of a different cluster, such as snap-");
    failAt(/^update/);
    expect((await run(empty)).status).toBe(1);
    expect(cluster.events.splice(0)).toContain("forget");
    expect(await stepsOf(cluster)).toEqual([empty, WAIT, REPAIR]);
    await expectRefusal(RESTORE, /is not known to be a backup of .*; add --force/);
    expect(await succeed(`${RESTORE} --force`)).toContain("Warning: that backup is from the cluster");
  });

  describe("that run empty", () => {
    const CAUSES = [
      "Masters on mesos/Node: node-2, node-3 have lost their data",
      "ZooKeeper on mesos/Node: node-2, node-3 may run without the cluster's data",
    ];

    function startEmptyAlone(): void {
      startEmpty(volumes);
      NODES.slice(1).forEach((name) => Object.assign(volumes.volumeOf(name, "zookeeper"), { created: DAY, began: DAY + 60_000 }));
    }

    test.each(["stopped", "terminated"])("end before a survivor returns that is %s", async (power) => {
      startEmptyAlone();
      cluster.machine("node-1").power = power;
      const { recovery, problems } = await statusOf(cluster);
      expect(recovery?.causes).toEqual(CAUSES);
      expect(JSON.stringify(problems)).not.toMatch(/start-instances|constructs replace|--lost-quorum/);
      await expectRefusal("replace node-1", /could destroy the last data/);
      await expectRefusal(RESTORE, /it is only a guess/);
      expect(await succeed(`${RESTORE} --survivor node-1`)).toContain("works, and this discards the data of node-2, node-3.");
      expect(positions()).toEqual(Array(6).fill(DATA));
    });

    test("are suspected beside a survivor that hangs", async () => {
      startEmptyAlone();
      cluster.machine("node-1").isReachable = false;
      SERVICES.forEach((service) => cluster.machine("node-1").stopped.add(service));
      expect((await statusOf(cluster)).recovery?.causes).toEqual(CAUSES);
      expect(await stepsOf(cluster)).toEqual([expect.stringMatching(/^Check whether .* --survivor node-1`$/), WAIT]);
    });

    test.each([
      ["a first deployment", { created: 60_000, began: DAY }],
      ["members that have copied their data", { created: DAY, began: 60_000 }],
    ])("differ from %s", async (_, times) => {
      NODES.slice(1).forEach((name) => Object.assign(volumes.volumeOf(name, "zookeeper"), { position: [1, 1, 9], ...times }));
      cluster.machine("node-1").power = "stopped";
      expect(await stepsOf(cluster)).toEqual([]);
    });

    test("differ from masters that wait for a machine whose first update has failed", async () => {
      NODES.forEach((name) => (volumes.volumeOf(name, "mesos-master").position = null));
      const machine = Object.assign(cluster.machine("node-1"), { power: "stopped" });
      cluster.terraform.state.set(machine.step, { [STATE_METADATA]: { status: "tainted" } });
      expect(await stepsOf(cluster)).toEqual([]);
    });
  });

  test("keep the volumes of the service that has lost nothing", async () => {
    for (const name of NODES.slice(1)) {
      volumes.volumes.delete(cluster.machine(name).volumeIds["mesos-master"]);
      cluster.machine(name).power = "terminated";
    }
    const ids = () => NODES.map((name) => cluster.machine(name).volumeIds.zookeeper);
    const before = ids();
    await succeed(`${RESTORE} --survivor node-1`);
    expect({ ids: ids(), positions: positions() }).toEqual({ ids: before, positions: Array(6).fill(DATA) });
  });

  test("get steps if the only running machine does not answer", async () => {
    cluster.machine("node-1").isReachable = false;
    NODES.slice(1).forEach((name) => (cluster.machine(name).power = "terminated"));
    expect((await stepsOf(cluster))[0]).toMatch(/^Repair your connection/);
    volumes.destroy("node-2", "node-3");
    expect((await statusOf(cluster)).recovery?.causes[2]).toMatch(/^cannot reach any machine, such as node-1/);
    expect(await stepsOf(cluster)).toEqual([expect.stringMatching(/^Repair your conn/), `${RESTORE} --survivor node-1`, WAIT]);
    await expectRefusal(`${RESTORE} --survivor node-1`, /cannot reach any machine.* add --force/);
    cluster.onEvent = (event) => void (cluster.machine("node-1").isReachable ||= event === "stop-instances node-1");
    await succeed(`${RESTORE} --survivor node-1 --force`);
    expect(positions()).toEqual(Array(6).fill(DATA));
  });

  test("continue with the same command if their instances could not be created", async () => {
    volumes.backUp(...SERVICES);
    volumes.destroy(...NODES);
    failAt(/^replace/);
    const command = `${RESTORE} --member node-2`;
    expect(await run(command)).toMatchObject({ status: 1, stderr: expect.stringContaining("Before you deploy") });
    expect(await stepsOf(cluster)).toEqual([RESTORE, WAIT, REPAIR]);
    expect(await succeed(command)).toContain(REPAIR);
    expect((await statusOf(cluster)).healthy).toBe(true);
  });

  test("have a plan with a survivor's stray instance, and with undeployed changes", async () => {
    volumes.destroy("node-2", "node-3");
    cluster.machine("node-1").instanceIdInEc2 = "i-0stray";
    cluster.onEvent = (event) => {
      if (event.startsWith("terminate-instances")) {
        Object.assign(cluster.machine("node-1"), { instanceIdInEc2: undefined, power: "terminated" });
      }
    };
    expect(await succeed(RESTORE)).toMatch(
      /terminates the instances of node-1 that are not in .*\n[^]*\nThe new instances of node-1, node-2, node-3 boot with .* undeployed changes/,
    );
  });
});

test("five voters get no step that starts survivors beside empty members", async () => {
  deploy(deployed({ nodes: 5, agents: { size: 1 } }));
  ["node-3", "node-4", "node-5"].forEach((name) => (volumes.volumeOf(name, "mesos-master").position = null));
  ["node-1", "node-2"].forEach((name) => (cluster.machine(name).power = "stopped"));
  expect(await stepsOf(cluster)).toEqual([expect.stringMatching(/--survivor NAME`. NAME is the one of node-1, node-2 /), WAIT]);
});

const machines = { ...MACHINES, backup: {} };

test("--empty leaves out an ensemble that has a backup", async () => {
  deploy((stack) => {
    const network = newNetwork(stack);
    ["a", "b"].forEach((name) => new ZooKeeperEnsemble(stack, name, { network, size: 1, hostnamePrefix: name, ...machines }));
  });
  // The fake counts all members as one ensemble.
  cluster.amendReport = () => ({});
  volumes.backUp("zookeeper");
  deleteSnapshots(/^a-1/);
  volumes.destroy("a-1", "b-1");
  expect(await followStatus(cluster)).toEqual([`${RESTORE} --empty zookeeper`]);
  expect(volumes.positions("zookeeper")).toEqual([null, DATA]);
  expect(volumes.violations.splice(0)).toEqual(["a-1 starts zookeeper empty"]);
});

test("the lost volume of Jenkins is listed with the command that finds its backup", async () => {
  deploy((stack) => {
    const nodes = new NodeGroup(stack, "Node", { network: newNetwork(stack), size: 1, ...machines });
    const masters = new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { nodes }),
      security: ClusterSecurity.open(),
    });
    const administrator = { password: Secret.fromParameter("/jenkins") };
    new JenkinsMesos(stack, "Jenkins", { masters, nodes, administrator, agentTemplates: [{ label: "mesos" }], httpPort: 8090 });
  });
  volumes.backUp(...SERVICES, "jenkins");
  volumes.destroy("node-1");
  const line = /The volume jenkins of node-1 is gone.* To restore mesos\/Jenkins .* restore mesos --before \d{4}-/g;
  expect((await cluster.run("status")).stdout).toMatch(line);
  expect((await succeed(RESTORE)).match(line)).toHaveLength(2);
});
