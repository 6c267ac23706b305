import { rmSync, writeFileSync } from "fs";
import { join } from "path";
import type { MemberState } from "../../../cli/health/reports";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { after, eventsLike, killAfter, run, withOperatedCluster } from "./operated-cluster";

const MONTH = 30 * 24 * 3600;

let cluster: FakeCluster;
withOperatedCluster((started) => (cluster = started));

describe.each(["reboot --all", "restart docker", "drain agents-0001..agents-0004", "replace agents-0001..agents-0004"])(
  "if new instances fail their health check, %s",
  (words) => {
    let web: { healthy: number; wanted: number };

    beforeEach(() => {
      web = cluster.applications["/web"] = { healthy: 4, wanted: 4 };
      const emptied = new Set<string>();
      cluster.onEvent = (event) => {
        if (event.startsWith("drain agents")) {
          web.healthy = 4 - emptied.add(event).size;
        }
      };
    });

    test("takes one instance, however often it is repeated, and also a month later", async () => {
      for (let count = 0; count < 5; count++) {
        expect(await run(cluster, words)).toMatch(/^exit 1\n[^]*application \/web: 3 of 4 .* with --accept-loss \/web/);
        const { operation } = cluster.operation.record;
        cluster.operation.set({
          operation: operation && { ...operation, updated: operation.updated - (count === 2 ? MONTH : 0) },
        });
      }
      expect(web.healthy).toBe(3);
    });

    test("accepts only the loss that has happened, and only by name", async () => {
      await run(cluster, words);
      expect(await run(cluster, `${words} --accept-loss /other`)).toMatch(/^exit 1\n[^]*3 of 4/);
      expect(await run(cluster, `${words} --accept-loss /web`)).toMatch(/^exit 1\n[^]*2 of 4 instances are healthy, and 3 were/);
    });

    test("continues when the application has recovered", async () => {
      await run(cluster, words);
      cluster.onEvent = () => undefined;
      web.healthy = 4;
      expect(await run(cluster, words)).toMatch(/^exit 0/);
    });
  },
);

test.each(["reboot agents-0001", "restart docker agents-0001", "replace agents-0001"])(
  "after a drain without an effect, %s waits for the applications before it drains again",
  async (words) => {
    cluster.applications["/web"] = { healthy: 4, wanted: 4 };
    after(cluster, "drain agents-0001", () => {
      cluster.machine("agents-0001").agent = "active";
      throw new Error("timed out");
    });
    await run(cluster, words);
    cluster.applications["/web"].healthy = 1;
    expect(await run(cluster, words)).toMatch(/^exit 1\n[^]*1 of 4/);
    expect(cluster.events).toEqual(["drain agents-0001"]);
  },
);

test("drain --undo does not end the wait for an application", async () => {
  cluster.applications["/web"] = { healthy: 4, wanted: 4 };
  after(cluster, "drain agents-0001", () => (cluster.applications["/web"].healthy = 3));
  await run(cluster, "drain agents-0001");
  expect(await run(cluster, "drain --undo agents-0001")).toMatch(/^exit 1\n[^]*agents-0001: active[^]*3 of 4/);
  expect(await run(cluster, "drain agents-0002")).toMatch(/^exit 1\n[^]*a different operation is unfinished/);
  expect(cluster.machine("agents-0002").agent).toBe("active");
});

test("a machine that has failed during the operation holds back the next run, until the user accepts its loss", async () => {
  const words = "reboot node-2 node-3";
  after(cluster, "reboot node-2", () => (cluster.machine("agents-0004").power = "stopped"));
  await run(cluster, words);
  expect(await run(cluster, words)).toMatch(/^exit 1\n[^]*agents-0004: the instance is stopped.* --accept-loss agents-0004/);
  expect(await run(cluster, `${words} --accept-loss agents-4`)).toMatch(/^exit 1\n[^]*must name a machine or an application/);
  expect(eventsLike(cluster, /^reboot/)).toEqual(["reboot node-2"]);
  expect(await run(cluster, `${words} --accept-loss agents-0004`)).toMatch(/^exit 0/);
  expect(eventsLike(cluster, /^reboot/)).toEqual(["reboot node-2", "reboot node-3"]);
});

describe.each([
  ["reboot --all", /^reboot /, "reboot agents-0003", "reboot node-2"],
  ["restart docker", /^restart /, "restart docker on agents-0003", "restart docker on agents-0001"],
])("an abandoned %s", (words, kind, late, early) => {
  async function expectAllAgain(): Promise<void> {
    const planned = words.startsWith("reboot")
      ? cluster.machines
      : cluster.machines.filter(({ hostname }) => hostname.startsWith("agents"));
    cluster.events = [];
    await killAfter(cluster, early, words);
    expect(await run(cluster, words)).toMatch(/^exit 0/);
    const done = new Set(eventsLike(cluster, kind).map((event) => event.split(" ").at(-1)));
    expect(done).toEqual(new Set(planned.map(({ hostname }) => hostname)));
  }

  test("saves no machine from an interrupted run a month later", async () => {
    await killAfter(cluster, late, words);
    const { operation } = cluster.operation.record;
    cluster.operation.set({ operation: operation && { ...operation, updated: operation.updated - MONTH } }, MONTH);
    // The machine of the unfinished step would come first.
    cluster.operation.set({
      operation: cluster.operation.record.operation && { ...cluster.operation.record.operation, step: [] },
    });
    await expectAllAgain();
  });

  test("saves no machine from the next run after --give-up", async () => {
    await killAfter(cluster, late, words);
    await run(cluster, `${words} --give-up`);
    await run(cluster, "drain --undo agents-0003");
    await expectAllAgain();
  });
});

describe("just before the action", () => {
  test.each(["reboot agents-0001", "restart docker agents-0001", "replace agents-0001"])(
    "%s stops at an agent that never stays drained",
    async (words) => {
      cluster.onEvent = () => void (cluster.machine("agents-0001").agent = "active");
      expect(await run(cluster, words)).toMatch(/^exit 1\n[^]*agents-0001 is active again after its drain/);
      expect(eventsLike(cluster, /^(reboot|restart|replace)/)).toEqual([]);
    },
  );

  test("an agent that has lost its connection is drained when it returns", async () => {
    const agent = cluster.machine("agents-0001");
    cluster.operation.beforeCall = (isWrite) => {
      if (isWrite) {
        agent.agent = "inactive";
        cluster.operation.beforeCall = () => undefined;
      }
    };
    cluster.onPause = () => void (agent.agent === "inactive" && (agent.agent = "active"));
    expect(await run(cluster, "reboot agents-0001")).toMatch(/^exit 0\n[^]*have lost their connection/);
    expect(cluster.events).toEqual(["drain agents-0001", "reboot agents-0001", "undrain agents-0001"]);
  });
});

describe("a voter that does not answer in time", () => {
  function makeSlow(service: string): void {
    const { fqdn, address } = cluster.machine("node-2");
    const withSlowMember = (members: Record<string, MemberState>) =>
      Object.fromEntries(
        Object.entries(members).map(([name, state]) => [name, [fqdn, address].includes(name) ? "unknown" : state]),
      );
    cluster.amendReport = ({ services }) => ({
      services: services.map((each) =>
        each.name === service ? { ...each, members: withSlowMember(each.members) } : each,
      ) as never,
    });
  }

  test.each([
    ["reboot node-2", "zookeeper"],
    ["restart zookeeper node-2", "zookeeper"],
    ["restart mesos-master node-2", "mesos-master"],
    ["replace node-2", "mesos-master"],
  ])("can be needed, so %s is refused while a second %s is down", async (words, service) => {
    makeSlow(service);
    cluster.machine("node-3").broken.add(service);
    expect(await run(cluster, words)).toMatch(/^exit 1\n[^]*would cost the quorum .*; node-2 does not answer and can still vote/);
    expect(cluster.events).toEqual([]);
  });
});

test.each(["reboot node-3", "restart mesos-master node-3", "replace node-3"])(
  "%s does not count on a master that is cut off from the others",
  async (words) => {
    const { fqdn } = cluster.machine("node-2");
    cluster.amendReport = ({ services }, hostname) => ({
      services: services.map((each) => {
        if (each.name !== "mesos-master") {
          return each;
        }
        return hostname === "node-2"
          ? { ...each, problem: "no master leads" }
          : { ...each, members: { ...each.members, [fqdn]: "unknown" } };
      }),
    });
    expect(await run(cluster, words)).toMatch(/^exit 1\n[^]*would cost the quorum of Masters/);
    expect(cluster.events).toEqual([]);
  },
);

test("a reboot without an effect leaves the voter's services running", async () => {
  cluster.onScript = (_, script) => (script.includes("setsid") ? Promise.resolve("") : undefined);
  expect(await run(cluster, "reboot node-2")).toMatch(/^exit 1\n[^]*has had no effect/);
  expect(cluster.events).toEqual([
    "stop marathon mesos-master zookeeper on node-2",
    "start zookeeper mesos-master marathon on node-2",
  ]);
  cluster.onScript = undefined;
  expect(await run(cluster, "reboot node-2")).toMatch(/^exit 0/);
  expect(eventsLike(cluster, /^reboot/)).toEqual(["reboot node-2"]);
});

test("replace refuses to start beside a file with unfinished replacements", async () => {
  const file = join(cluster.project.folder, "cdktf.out/stacks/mesos/unfinished-replacements.json");
  writeFileSync(file, JSON.stringify({ [cluster.machine("node-2").fqdn]: { instanceId: "i-old" } }));
  const output = await run(cluster, "replace node-2");
  rmSync(file);
  expect(output).toMatch(/^exit 1\n[^]*an unfinished replace in \S+\.json; finish it with that version, or delete the file/);
  expect(cluster.events).toEqual([]);
  expect(await run(cluster, "replace node-2")).toMatch(/^exit 0/);
});

test("reboot stops no needed voter because one reading falls into an election", async () => {
  after(cluster, "upgrade node-2", () => {
    cluster.machine("node-1").broken.add("zookeeper");
    cluster.servicesWithoutLeader.add("zookeeper");
    cluster.onPause = cluster.operation.beforeCall = () => void cluster.servicesWithoutLeader.clear();
  });
  // `record.py` waits for the end of an election.
  const answer = cluster.operation.answer.bind(cluster.operation);
  const spy = jest.spyOn(cluster.operation, "answer").mockImplementation((input) => answer(input, true));
  expect(await run(cluster, "reboot --upgrade node-2")).toContain("would cost the quorum of ZooKeeper");
  spy.mockRestore();
  expect(eventsLike(cluster, /^(stop|reboot)/)).toEqual([]);
});
