import timers from "timers/promises";
import { TerraformStack } from "cdktf";
import { DockerEngine, MesosMasters, MetronomeService } from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { deployed, withWorkers } from "../deployed-stack";

const WORKER = "ip-10-0-1-1";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy((stack: TerraformStack) => {
    withWorkers({}, { agents: { batchSize: 2, docker: DockerEngine.distribution() } })(stack);
    new MetronomeService(stack, "Metronome", { masters: stack.node.findChild("Masters") as MesosMasters });
  });
});
beforeEach(() => {
  cluster.reset();
  cluster.amendReport = () => ({});
  cluster.onScript = undefined;
});
afterAll(() => cluster.stop());

async function run(words: string): Promise<string> {
  const { status, stdout, stderr } = await cluster.run(...words.split(" "), ...(words.startsWith("status") ? [] : ["--yes"]));
  return `exit ${status}\n${stdout}${stderr}`;
}

const eventsOf = (pattern: RegExp) => cluster.events.filter((event) => pattern.test(event));
const patchesOf = (name: string) => cluster.machine(name).patches;

function interruptAt(event: string): void {
  cluster.onEvent = (each) => {
    if (each === event) {
      cluster.onEvent = () => undefined;
      cluster.interrupt();
    }
  };
}

describe("drain", () => {
  test("changes nothing without a confirmation", async () => {
    expect(await cluster.run("drain", "agents-0001")).toMatchObject({
      status: 1,
      stdout: expect.stringContaining("agents-0001"),
    });
    expect({ events: cluster.events, drains: patchesOf("node-1").drains }).toEqual({ events: [], drains: {} });
  });

  test.each([
    ["node-1", () => undefined, "it runs no agent"],
    ["agents-0001", () => cluster.machine("agents-0001").broken.add("mesos-agent"), "its agent is not registered"],
    ["agents-0001", () => (cluster.losesAnswer = (of) => of === "masters"), "the masters do not answer"],
    ["agents-0001", () => (cluster.losesAnswer = (of) => of === "marathon"), "marathon does not answer"],
  ])("refuses %s before its plan (%#)", async (name, arrange, reason) => {
    arrange();
    expect(await run(`drain agents-0002 ${name}`)).toMatch(new RegExp(`^exit 1\nmesos-constructs: .*because ${reason}`));
    expect(cluster.events).toEqual([]);
  });

  test("waits for the applications before the next batch, and names the way back", async () => {
    cluster.applications["/web"] = { healthy: 4, wanted: 4 };
    cluster.onEvent = () => void (cluster.applications["/web"].healthy = 2);
    expect(await run("drain agents-0001..agents-0004")).toMatch(/^exit 1\n[^]*application \/web: 2 of 4/);
    expect(cluster.events).toEqual(["drain agents-0001 agents-0002"]);
  });

  test("does not report an agent as drained that has left meanwhile", async () => {
    cluster.onEvent = () => void (cluster.machine("agents-0003").agent = "inactive");
    expect(await run("drain agents-0001..agents-0003")).toMatch(/^exit 1\n[^]*agents-0003/);
  });

  test.each(["agents-0001", "agents-0003"])("ends although %s is powered off during its drain", async (name) => {
    cluster.onEvent = (event) => void (event.includes(name) && (cluster.machine(name).power = "stopped"));
    const output = await run("drain agents-0001..agents-0003");
    expect(output).toMatch(new RegExp(`^exit 0\n[^]*Powered off, and so without tasks: ${name}\\.\nDrained `));
    expect(output).not.toContain("waiting for");
    expect(await run("status")).toContain(`${name}: the instance is stopped, and the agent was drained by `);
  });

  test("still waits for the applications of an agent that is powered off", async () => {
    cluster.applications["/web"] = { healthy: 2, wanted: 2 };
    cluster.onEvent = () => {
      cluster.machine("agents-0001").power = "stopped";
      cluster.applications["/web"].healthy = 1;
    };
    expect(await run("drain agents-0001")).toMatch(/^exit 1\n[^]*application \/web: 1 of 2/);
  });

  test.each([
    ["only stops answering", () => cluster.machine("agents-0001").broken.add("mesos-agent")],
    ["is still stopping", () => (cluster.machine("agents-0001").power = "stopping")],
  ])("does not take the tasks for ended if the agent %s, but can skip it", async (_, fault) => {
    cluster.onEvent = () => void fault();
    expect(await run("drain agents-0001")).toMatch(/^exit 1\n[^]*stopped after waiting[^]*--accept-loss agents-0001/);
    expect(await run("drain agents-0001 --accept-loss agents-0001")).toMatch(/^exit 0\n[^]*Skipping agents-0001[^]*no agent/);
    expect(await run("drain agents-0002")).toMatch(/^exit 0/);
  });

  test("does not report an agent as drained that was powered off before its turn", async () => {
    cluster.onEvent = () => void (cluster.machine("agents-0003").power = "stopped");
    const output = await run("drain agents-0001..agents-0003");
    expect(output).toMatch(/^exit 1\n[^]*agents-0003 was powered off before its drain/);
    expect(output).not.toContain("waiting for");
  });

  test("takes a machine of a pool with scaling by its instance ID", async () => {
    expect(await run(`drain ${cluster.group.members[0].instanceId}`)).toMatch(/^exit 0/);
    expect(cluster.events).toEqual([`drain ${WORKER}`]);
  });

  test("shows the operator while only one master has the record", async () => {
    cluster.machine("node-1").broken.add("mesos-master");
    await run("drain agents-0001");
    cluster.machine("node-1").broken.clear();
    patchesOf("node-2").drains = {};
    expect(await run("status")).toMatch(/^exit 0\n[^]*agents-0001: the agent was drained by \S+@/);
  });

  test("the name of an operator cannot control the terminal", async () => {
    await run("drain agents-0001");
    cluster.machines.forEach(({ patches }) =>
      Object.values(patches.drains).forEach((each) => Object.assign(each, { by: "a\n\x1b[8Kb" })),
    );
    expect(await run("status")).toContain("drained by a\\x0a\\x1b[8Kb at");
  });

  test.each(["reboot agents-0001 agents-0002", "restart docker", "replace agents-0001"])(
    "%s leaves its agent drained",
    async (words) => {
      await run("drain agents-0001");
      expect(await run(words)).toMatch(/^exit 0/);
      expect(cluster.machines.filter(({ agent }) => agent !== "active").map(({ hostname }) => hostname)).toEqual(["agents-0001"]);
    },
  );

  test("a reboot lets the masters renew the drain, because the agent can get a new ID", async () => {
    await run("drain agents-0001");
    expect(await run("reboot agents-0001")).toContain("agents-0001 stays drained");
    expect(cluster.events.slice(1)).toEqual(["drain nothing", "reboot agents-0001", "undrain nothing"]);
  });

  test("status warns about an agent that has lost its drain, until --undo", async () => {
    await run("drain agents-0001");
    Object.assign(cluster.machine("agents-0001"), { agent: "active", isDrainedByOperator: false });
    expect(await run("status")).toMatch(/^exit 0\n[^]*agents-0001: the agent was drained by .*, but it is active again/);
    await run("drain --undo agents-0001");
    expect(await run("status")).not.toContain("drained");
  });

  test("--undo also reactivates an agent that an interrupted command has left drained", async () => {
    cluster.machine("agents-0001").agent = "drained";
    expect(await run("status")).toMatch(
      /^exit 2\n[^]*otherwise, run npx --no-install mesos-constructs drain --undo agents-0001\n/,
    );
    expect(await run("drain --undo agents-0001")).toMatch(/^exit 0/);
    expect(await run("status")).toMatch(/^exit 0/);
  });
});

describe("restart", () => {
  test.each(["mesos-master", "marathon", "metronome"])("takes the leader of %s last", async (service) => {
    cluster.leaders = {
      zookeeper: "node-3",
      "mesos-master": "node-3",
      marathon: "node-3",
      metronome: "node-3",
      [service]: "node-1",
    };
    expect(await run(`restart ${service}`)).toMatch(/^exit 0/);
    expect(cluster.events).toEqual(["node-2", "node-3", "node-1"].map((name) => `restart ${service} on ${name}`));
  });

  test("drains only where tasks would end", async () => {
    await run("restart mesos-agent");
    expect({ drains: eventsOf(/^drain/), restartCount: eventsOf(/^restart/).length }).toEqual({ drains: [], restartCount: 7 });
    await run("restart docker agents-0001");
    cluster.withoutCheckpoints = ["batch"];
    await run("restart mesos-agent agents-0002");
    expect(eventsOf(/^(un)?drain/)).toEqual([
      "drain agents-0001",
      "undrain agents-0001",
      "drain agents-0002",
      "undrain agents-0002",
    ]);
  });

  test("refuses to end tasks in a pool with scaling", async () => {
    cluster.withoutCheckpoints = ["batch"];
    expect(await run("restart mesos-agent")).toMatch(new RegExp(`^exit 1\n.*could kill tasks on ${WORKER}.* replace ${WORKER}`));
    expect(cluster.events).toEqual([]);
  });

  test.each(["restart sshd", "restart zookeeper agents-0001"])("%s lists the services", async (words) => {
    expect(await run(words)).toMatch(/^exit 1\n.*the stack starts no service .*; use one of docker, /);
  });

  test("starts with the member that is down, and never costs the quorum", async () => {
    cluster.machine("node-3").stopped.add("zookeeper");
    expect(await run("restart zookeeper node-2")).toMatch(/^exit 1\n.*would cost the quorum/);
    expect(await run("restart zookeeper")).toMatch(/^exit 0/);
    expect(cluster.events[0]).toBe("restart zookeeper on node-3");
  });

  test("stops at a member that stays unhealthy, and continues there", async () => {
    const { broken } = cluster.machine("node-3");
    cluster.onEvent = (event) => void (event.endsWith("node-3") && broken.add("zookeeper"));
    expect(await run("restart zookeeper")).toMatch(/^exit 1\n[^]*node-3: restarting zookeeper, which can be down/);
    cluster.onEvent = () => void broken.clear();
    expect(await run("restart zookeeper")).toMatch(/^exit 0\n.*has stopped at node-3.*\nAn earlier run has restarted node-2\./);
    expect(cluster.events.map((event) => event.slice(-1)).join("")).toBe("2331");
    // The next run is a new request.
    await run("restart zookeeper");
    expect(cluster.events).toHaveLength(7);
  });
});

describe("reboot", () => {
  test("--all holds one election of the masters, and leaves out the pool with scaling", async () => {
    const leaders = new Set<string | undefined>();
    cluster.leaders = { "mesos-master": "node-2" };
    cluster.onEvent = () => void leaders.add(cluster.leaderOf("mesos-master")?.hostname);
    expect(await run("reboot --all")).toMatch(/^exit 0\n[^]*Skipping the pool workers/);
    expect([...leaders]).toEqual(["node-2", "node-1"]);
    expect(eventsOf(/^(reboot|(un)?drain)/).slice(2)).toEqual([
      "reboot node-2",
      ...["drain agents-0001 agents-0002", "reboot agents-0001", "reboot agents-0002", "undrain agents-0001 agents-0002"],
      ...["drain agents-0003 agents-0004", "reboot agents-0003", "reboot agents-0004", "undrain agents-0003 agents-0004"],
    ]);
  });

  test("--upgrade takes the machines with updates, and installs them after the drain", async () => {
    Object.assign(patchesOf("agents-0003"), { updates: 12, heldPackages: ["docker.io"] });
    expect(await run("reboot --upgrade")).toMatch(/^exit 0\n[^]*agents-0003 +12 updates[^]*keep their versions.*: docker\.io\./);
    expect(eventsOf(/^(drain|upgrade|reboot)/)).toEqual(["drain agents-0003", "upgrade agents-0003", "reboot agents-0003"]);
  });

  test("--upgrade names a repository that it leaves out, even if nothing else has updates", async () => {
    patchesOf("agents-0003").expiredRepositories = ["clusterd"];
    expect(await run("reboot --upgrade")).toMatch(/^exit 0\n[^]*repository clusterd provides no updates to agents-0003, because/);
  });

  test("checks the quorum again after the updates", async () => {
    cluster.onEvent = () => void cluster.machine("node-3").broken.add("zookeeper");
    expect(await run("reboot --upgrade node-2")).toMatch(
      /^exit 1\n[^]*node-2: updated, but not rebooted[^]*would cost the quorum/,
    );
    expect(cluster.events).toEqual(["upgrade node-2"]);
  });

  test("starts the services again if a different voter fails during the handover", async () => {
    cluster.onEvent = () => void cluster.machine("node-3").broken.add("zookeeper");
    expect(await run("reboot node-2")).toMatch(/^exit 1/);
    expect(cluster.events.map((event) => event.split(" ")[0])).toEqual(["stop", "start"]);
  });

  test("keeps ZooKeeper running until the elected master has recovered", async () => {
    cluster.leaders = { "mesos-master": "node-2" };
    cluster.amendReport = ({ services }) =>
      cluster.machine("node-2").runs("mesos-master")
        ? {}
        : { services: services.map((each) => (each.name === "mesos-master" ? { ...each, problem: "HTTP 503" } : each)) };
    expect(await run("reboot node-2")).toMatch(/^exit 1\n[^]*Masters: no leader without node-2/);
    expect(cluster.events.join()).not.toMatch(/zookeeper|reboot/);
  });

  test("stops at a machine that does not come back", async () => {
    patchesOf("node-2").failingConnections = Infinity;
    expect(await run("reboot --all")).toMatch(/^exit 1\n[^]*node-2 has not come back .* get-console-output/);
    expect(eventsOf(/^reboot/)).toEqual(["reboot node-2"]);
  });

  test("does not count the time of its own requests against a machine", async () => {
    cluster.onScript = (_machine, script) => {
      if (script.includes("echo rebooted")) {
        cluster.onScript = undefined;
        // Each pause moves the fake clock by a minute, and a machine has 15 minutes to come back.
        Array.from({ length: 20 }, () => timers.setTimeout());
      }
      return undefined;
    };
    expect(await run("reboot agents-0004")).toMatch(/^exit 0/);
    expect(eventsOf(/^reboot/)).toEqual(["reboot agents-0004"]);
  });

  test("does not take a silent machine for one that needs no reboot", async () => {
    cluster.machine("agents-0004").isReachable = false;
    expect(await run("reboot")).toMatch(/^exit 1\n[^]*cannot reach agents-0004/);
  });

  test.each([
    [`reboot ${WORKER}`, `whose pool has \`scaling\`; run .* replace ${WORKER}`],
    ["reboot --all node-1", "--all takes no machines"],
    ["reboot agents-0001", "agents-0001 does not run"],
    ["reboot agents-0002", "the last update of agents-0002 did not finish"],
  ])("%s is refused", async (words, reason) => {
    cluster.machine("agents-0001").power = "stopped";
    patchesOf("agents-0002").isUpdated = false;
    expect(await run(words)).toMatch(new RegExp(`^exit 1\n[^]*${reason}`));
    expect(cluster.events).toEqual([]);
  });

  test.each(["stop zookeeper on node-1", "reboot node-3", "drain agents-0001 agents-0002", "reboot agents-0004"])(
    "after an interruption at %s, the same command reboots each machine once",
    async (event) => {
      cluster.machines.forEach(({ patches }) => (patches.failingConnections = 0));
      interruptAt(event);
      expect(await run("reboot --all")).toMatch(/^exit 1/);
      expect(await run("reboot --all")).toMatch(/^exit 0/);
      expect(eventsOf(/^reboot/).sort()).toEqual(cluster.machines.map(({ hostname }) => `reboot ${hostname}`).sort());
      expect(await run("status")).toMatch(/^exit 0/);
      expect(cluster.operation.record).toEqual({});
    },
  );

  test("a machine that stays unhealthy gets a second reboot only after a run has waited for it", async () => {
    const { broken } = cluster.machine("node-2");
    cluster.onEvent = (event) =>
      void (event === "reboot node-2" && eventsOf(/^reboot/).length === 1 ? broken.add("marathon") : broken.clear());
    const results = [await run("reboot node-2"), await run("reboot node-2"), await run("reboot node-2")];
    expect({ exits: results.map((text) => text.slice(0, 6)), rebootCount: eventsOf(/^reboot/).length }).toEqual({
      exits: ["exit 1", "exit 1", "exit 0"],
      rebootCount: 2,
    });
  });

  test("a dead agent does not hold up the other machines, but the command fails", async () => {
    Object.assign(cluster.machine("agents-0004"), { isReachable: false, agent: "inactive" });
    patchesOf("node-2").reboot = "a new kernel";
    expect(await run("reboot")).toMatch(/^exit 1\n[^]*Rebooted node-2\.[^]*left out agents-0004, which did not answer/);
  });

  test("the plan says if no other instance of a service is healthy", async () => {
    ["node-1", "node-3"].forEach((name) => cluster.machine(name).broken.add("metronome"));
    expect((await cluster.run("reboot", "node-2")).stdout).toContain("INTERRUPTION: metronome will be down");
  });
});

describe("status", () => {
  test("names the services that wait for a restart, unless a reboot covers them", async () => {
    patchesOf("node-1").services = ["zookeeper"];
    Object.assign(patchesOf("node-2"), { services: ["zookeeper"], reboot: "an update" });
    cluster.group.members[0].patches.reboot = "a new kernel";
    const { pendingRestarts, problems } = JSON.parse((await cluster.run("status", "--json")).stdout);
    expect(pendingRestarts).toEqual({ reboot: ["node-2", WORKER], restart: { "node-1": ["zookeeper"] }, unknown: 0 });
    expect(problems).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ subject: "node-1", next: "npx --no-install mesos-constructs restart zookeeper node-1" }),
        expect.objectContaining({ subject: WORKER, next: "npx --no-install mesos-constructs replace" }),
      ]),
    );
  });

  test("says how many agents it has not asked", async () => {
    cluster.deploy(deployed({ agents: { size: 12 } }));
    patchesOf("agents-0012").reboot = "a new kernel";
    expect(await run("status")).toContain("Pending reboots  none; unknown for 2 machines (see --all-agents)\n");
    expect(await run("status --all-agents")).toContain("Pending reboots  1 machine\n");
  });
});

test("the plan says that a single master is down during its reboot", async () => {
  cluster.deploy(deployed({ nodes: 1 }));
  expect(await run("reboot node-1")).toMatch(/^exit 0\n[^]*INTERRUPTION: marathon, mesos-master, zookeeper will be down/);
});
