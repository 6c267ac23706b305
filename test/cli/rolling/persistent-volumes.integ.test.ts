import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { FakeMachine } from "../../fakes/operations/fake-machine";
import { persistentVolumes } from "../../fakes/operations/fake-reports";
import { withWorkers } from "../deployed-stack";

const AGENT = "agents-0001";
const volume = (name: string, number = 1) => ({ id: `db#${name}#${number}`, application: "/db", hasOwnDisk: false });

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  const mountDisks = [{ deviceName: "/dev/sdp", mountPoint: "/mnt/disk" }];
  cluster.deploy(withWorkers({}, { agents: { mountDisks }, backup: {} }));
});
beforeEach(() => {
  cluster.reset();
  persistentVolumes.set(cluster.machine(AGENT), [volume("data"), volume("log")]);
  cluster.applications["/db"] = { healthy: 1, wanted: 1 };
});
afterAll(() => cluster.stop());

async function run(words: string): Promise<string> {
  const { status, stdout, stderr } = await cluster.run(...words.split(" "));
  return `exit ${status}\n${stdout}${stderr}`;
}

function afterDrain(healthy: number): void {
  cluster.onEvent = (event) => void (event.startsWith("drain") && (cluster.applications["/db"].healthy = healthy));
}

test.each([
  ["drain", "you run `drain --undo`"],
  ["reboot", "the agent is active again"],
  ["replace", "the agent is active again"],
])("%s says before its confirmation that a database cannot move", async (command, end) => {
  expect(await run(`${command} ${AGENT}`)).toContain(
    `INTERRUPTION: persistent volumes tie /db to ${AGENT}. These tasks cannot move, and are down until ${end}. Their data stays.\n`,
  );
  expect(cluster.events).toEqual([]);
});

test("the plan for a different agent does not mention the database", async () => {
  expect(await run("drain agents-0002")).not.toContain("/db");
});

describe("drain", () => {
  test("does not wait for an instance that cannot move", async () => {
    afterDrain(0);
    expect(await run(`drain ${AGENT} --yes`)).toMatch(/^exit 0\n[^]*Drained agents-0001\./);
  });

  test("still waits for the application's other instances", async () => {
    cluster.applications["/db"] = { healthy: 3, wanted: 3 };
    afterDrain(1);
    expect(await run(`drain ${AGENT} --yes`)).toMatch(/^exit 1\n[^]*application \/db: 1 of 3/);
  });
});

describe("a client that fails with its database", () => {
  const STILL_WAITS = /^exit 1\n[^]*stopped after waiting .* application \/shop: 0 of 2/;

  function failAfter(start: string): void {
    cluster.onEvent = (event) => void (event.startsWith(start) && (cluster.applications["/shop"].healthy = 0));
  }

  beforeEach(() => {
    cluster.applications["/shop"] = { healthy: 2, wanted: 2 };
    failAfter("drain");
  });
  afterEach(() => (cluster.onScript = undefined));

  test("gets advice in the plan", async () => {
    expect(await run(`drain ${AGENT}`)).toContain("Add --accept-loss for each application whose health check needs a database");
    expect(await run("drain agents-0002")).not.toContain("--accept-loss");
  });

  test("does not delay the first drain that accepts its loss, even on the masters", async () => {
    const scripts: string[] = [];
    cluster.onScript = (_, script) => void scripts.push(script);

    expect(await run(`drain ${AGENT} --accept-loss /shop --yes`)).toMatch(
      /^exit 0\n[^]*INTERRUPTION: \/shop may lose all[^]*Drained agents-0001\./,
    );
    expect(scripts.some((script) => script.includes('"mayBeDown":["/shop"]'))).toBe(true);
    expect(cluster.operation.record).toEqual({});
  });

  test("can fail during a later batch", async () => {
    failAfter("drain agents-0003");
    expect(await run("drain agents-0001..agents-0003 --accept-loss /shop --yes")).toMatch(/^exit 0/);
    expect(cluster.applications["/shop"].healthy).toBe(0);
  });

  test("does not delay a replacement that deletes the database", async () => {
    failAfter("replace");
    await run(`drain ${AGENT} --yes`);
    expect(await run(`replace ${AGENT} --volume mesos-agent --accept-loss /db --accept-loss /shop --yes`)).toMatch(/^exit 0/);
    expect(cluster.applications["/shop"].healthy).toBe(0);
  });

  test("is awaited if the same run stops an agent that keeps its volume", async () => {
    const pooled = cluster.all.find(({ hostname }) => hostname === "ip-10-0-1-1") as FakeMachine;
    persistentVolumes.set(pooled, [{ id: "kafka-0", application: null, hasOwnDisk: false }]);
    persistentVolumes.set(cluster.machine(AGENT), [{ id: "shop#data#1", application: "/shop", hasOwnDisk: false }]);
    expect(await run(`replace ${AGENT} ip-10-0-1-1 --accept-loss ip-10-0-1-1 --accept-loss /shop --yes`)).toMatch(STILL_WAITS);
  });

  test.each([
    `drain ${AGENT} --accept-loss /other`,
    "drain agents-0002 --accept-loss /shop",
    `reboot ${AGENT} --accept-loss /shop`,
    `replace ${AGENT} --accept-loss /shop`,
  ])("is awaited by %s", async (words) => {
    expect(await run(`${words} --yes`)).toMatch(STILL_WAITS);
  });
});

test("reboot waits until the database is back", async () => {
  afterDrain(0);
  expect(await run(`reboot ${AGENT} --yes`)).toMatch(/^exit 1\n[^]*application \/db: 0 of 1/);
});

describe("replace", () => {
  const EMPTY = `replace ${AGENT} --volume mesos-agent --yes`;

  test("deletes persistent volumes only after a drain, and with --accept-loss", async () => {
    const refusal =
      /^exit 1\n[^]*would delete the persistent volumes of \/db; .* drain agents-0001, and then .* --accept-loss \/db\n$/;
    expect(await run(EMPTY)).toMatch(refusal);
    expect(await run(`${EMPTY} --accept-loss /db`)).toMatch(refusal);
    afterDrain(0);
    await run(`drain ${AGENT} --yes`);
    expect(await run(`${EMPTY} --accept-loss /other`)).toMatch(
      /^exit 1\n[^]*their data, run this command again with --accept-loss \/db/,
    );
    expect(cluster.events).toEqual([`drain ${AGENT}`]);
    expect(await run(`${EMPTY} --accept-loss /db`)).toMatch(
      /^exit 0\n[^]*DATA LOSS: agents-0001 loses the persistent volumes of \/db\./,
    );
  });

  test("protects a mount disk, and the volumes of other frameworks", async () => {
    expect(await run(`replace ${AGENT} --volume sdp`)).toContain("Their data stays.");
    persistentVolumes.set(cluster.machine(AGENT), [{ id: "kafka-0", application: null, hasOwnDisk: true }]);
    expect(await run(`replace ${AGENT} --volume sdp --yes`)).toMatch(
      /^exit 1\n[^]*framework \(kafka-0\); .*--accept-loss agents-0001\n$/,
    );
    const acceptLossOf = (name: string) =>
      run(`replace ${AGENT} --volume sdp --yes --accept-loss ${cluster.machine(name).instanceId}`);
    expect(await acceptLossOf("agents-0002")).toMatch(/^exit 1\n[^]*would delete the persistent volumes/);
    expect(await acceptLossOf(AGENT)).toMatch(/^exit 0\n[^]*DATA LOSS: agents-0001/);
  });

  test("protects a volume in a pool with scaling", async () => {
    const name = "ip-10-0-1-1";
    persistentVolumes.set(cluster.all.find(({ hostname }) => hostname === name) as FakeMachine, [volume("data", 2)]);
    expect(await run(`replace ${name} --yes`)).toMatch(/^exit 1\n[^]*would delete the persistent volumes of \/db/);
    expect(cluster.events).toEqual([]);
  });

  test("empties the volume of an unregistered agent only if you accept the loss of that machine", async () => {
    cluster.machine(AGENT).broken.add("mesos-agent");
    const refusal = /^exit 1\n[^]*can delete persistent volumes, because the masters cannot list .* --accept-loss agents-0001\n$/;
    expect(await run(EMPTY)).toMatch(refusal);
    expect(await run(`${EMPTY} --accept-loss /db`)).toMatch(refusal);
    expect(cluster.events).toEqual([]);
    expect(await run(`replace ${AGENT}`)).toContain("there is no terminal for a confirmation");
    expect(await run(`${EMPTY} --accept-loss ${AGENT}`)).toMatch(
      /^exit 0\n[^]*The masters cannot list the persistent volumes of agents-0001\./,
    );
  });

  describe("with an unregistered agent, and a Marathon without volumes,", () => {
    const REFUSAL = /^exit 1\n[^]*can delete persistent volumes/;

    beforeEach(() => {
      cluster.all.forEach((machine) => persistentVolumes.delete(machine));
      cluster.machine(AGENT).broken.add("mesos-agent");
    });

    test("needs no consent", async () => {
      expect(await run(EMPTY)).toMatch(/^exit 0\n/);
    });

    test("needs consent if a different framework has volumes", async () => {
      persistentVolumes.set(cluster.machine("agents-0002"), [{ id: "kafka-0", application: null, hasOwnDisk: false }]);
      expect(await run(EMPTY)).toMatch(REFUSAL);
    });

    test("needs consent if Marathon does not answer", async () => {
      cluster.all.forEach(({ broken }) => broken.add("marathon"));
      expect(await run(EMPTY)).toMatch(REFUSAL);
    });
  });
});

test("status checks the snapshots of agents only if they have backups", async () => {
  const late = /agents-0001.*no snapshot of the last 26 hours/;
  expect(await run("status")).not.toMatch(late);
  cluster.deploy(withWorkers({}, { agents: { ignoreDefaults: [] } }));
  expect(await run("status")).toMatch(late);
});
