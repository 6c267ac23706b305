import { Command } from "commander";
import { Cluster } from "../../../cli/cluster/cluster";
import { ClusterHealth } from "../../../cli/health/cluster-health";
import { Operation } from "../../../cli/operation/operation";
import { Guard } from "../../../cli/rolling/guard";
import { DEFAULT_OUTPUT } from "../../../cli/stacks/stacks";
import { ClusterSecurity, MarathonService, MesosAgentPool, MesosMasters, NodeGroup, ZooKeeperEnsemble } from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { COMMANDS } from "../../fakes/operations/in-process";
import { newNetwork } from "../../support/cluster";
import { MACHINES, withWorkers } from "../deployed-stack";

const WORKERS = ["ip-10-0-1-1", "ip-10-0-1-2", "ip-10-0-1-3"];
const ALL_ENDED = WORKERS.map((name) => `terminate ${name}`);

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy(withWorkers());
});
beforeEach(() => {
  cluster.reset();
  cluster.onPause = () => cluster.group.advance();
});
afterAll(() => cluster.stop());

async function replace(...names: string[]): Promise<string> {
  const { status, stderr } = await cluster.run("replace", "--yes", ...names);
  return `exit ${status}\n${stderr}`;
}

/** An application that loses ten instances with each machine, and gets no new ones. */
function shrinking(counts: FakeCluster["applications"][string], field: "healthy" | "old" = "healthy") {
  cluster.applications["/web"] = counts;
  cluster.onEvent = (event) =>
    void (/^(terminate|replace)/.test(event) && (counts[field] = Math.max(Number(counts[field]) - 10, 0)));
  return counts;
}

describe("an application", () => {
  test.each([30, 29])("with %d of 30 healthy instances must get them back before the next machine ends", async (healthy) => {
    shrinking({ healthy, wanted: 30 });
    expect(await replace(...WORKERS)).toMatch(new RegExp(`^exit 1\n[^]*application /web: ${healthy - 10} of 30 instances`));
    expect(cluster.events).toEqual(ALL_ENDED.slice(0, 1));
  });

  test("also holds back fixed machines", async () => {
    shrinking({ healthy: 29, wanted: 30 });
    expect(await replace("agents-0001", "agents-0002")).toMatch(
      /^exit 1\n[^]*19 of 30 instances are healthy, and 29 were before/,
    );
    expect(cluster.events).not.toContain("drain agents-0002");
  });

  test("keeps the instances of its old version during a release that is stuck", async () => {
    shrinking({ healthy: 0, old: 30, wanted: 30 }, "old");
    expect(await replace(...WORKERS)).toMatch(/^exit 1/);
    expect(cluster.events).toEqual(ALL_ENDED.slice(0, 1));
  });

  test("holds back the next run too, until it has recovered", async () => {
    const counts = shrinking({ healthy: 29, wanted: 30 });
    await replace(...WORKERS);
    expect(await replace(...WORKERS)).toMatch(
      /^exit 1\n[^]*19 of 30 instances are healthy, and 29 were before; .* with --accept-loss \/web if it cannot recover/,
    );
    expect(cluster.events).toEqual(ALL_ENDED.slice(0, 1));
    counts.healthy = 29;
    cluster.onEvent = () => undefined;
    expect(await replace(...WORKERS)).toMatch(/^exit 0/);
    expect(cluster.events).toEqual(ALL_ENDED);
  });

  test("does not hold back the replacement of the new machine on which its tasks fail", async () => {
    const counts = shrinking({ healthy: 30, wanted: 30 });
    expect(await replace(WORKERS[0])).toMatch(/^exit 1/);
    const [{ hostname }] = cluster.group.members.slice(-1);
    cluster.onEvent = () => void (counts.healthy = 30);
    expect(await replace(hostname)).toMatch(/^exit 0/);
    expect(cluster.events).toContain(`terminate ${hostname}`);
  });
});

describe("without an answer", () => {
  test.each([
    ["masters", "agents-0001"],
    ["marathon", "agents-0001"],
    ["marathon", WORKERS[0]],
  ])("of %s after the confirmation, %s keeps running", async (silent, name) => {
    let questions = 0;
    cluster.losesAnswer = (of) => of === silent && ++questions > 1;
    expect(await replace(name)).toMatch(/^exit 1\n[^]*not answer: Connection timed out/);
    expect(cluster.events).toEqual([]);
  });

  test("of the masters, the step waits and then drains", async () => {
    let questions = 0;
    cluster.losesAnswer = (of) => of === "masters" && ++questions === 2;
    expect(await replace("agents-0001")).toMatch(/^exit 0/);
    expect(cluster.events).toEqual(["drain agents-0001", "replace agents-0001", "undrain agents-0001", "update"]);
  });

  test("of Auto Scaling, the step keeps waiting for a new machine", async () => {
    let answersToLose = 0;
    cluster.onEvent = () => void (answersToLose = 1);
    cluster.awsOutput = (args) => (args[1] === "describe-auto-scaling-groups" && answersToLose-- > 0 ? "" : undefined);
    expect(await replace(WORKERS[0])).toMatch(/^exit 0\n[^]*waiting for workers: no answer/);
  });

  test("of a leader, its handover still happens", async () => {
    let questions = 0;
    cluster.terraform.beforeCommand = ({ args }) =>
      void (
        args.some((arg) => arg.startsWith("-target")) && (cluster.losesAnswer = (of) => of === "machine" && ++questions <= 1)
      );
    expect(await replace("node-1")).toMatch(/^exit 0/);
    expect(cluster.events[0]).toBe("stop marathon mesos-master on node-1");
  });
});

test("while Marathon is down, only an agent that is not registered can be replaced", async () => {
  cluster.machines.forEach(({ broken }) => broken.add("marathon"));
  expect(await replace("agents-0001")).toMatch(
    /^exit 1\n[^]*marathon does not answer.*, or lose the tasks with .* apply -replace/,
  );
  cluster.machine("agents-0001").broken.add("mesos-agent");
  await replace("agents-0001");
  expect(cluster.events).toContain("replace agents-0001");
});

describe("on machines that voters share with agents", () => {
  beforeAll(() =>
    cluster.deploy((stack) => {
      const options = { size: 3, ...MACHINES };
      const nodes = new NodeGroup(stack, "Node", { network: newNetwork(stack), ...options });
      const masters = new MesosMasters(stack, "Masters", {
        nodes,
        zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
        security: ClusterSecurity.open(),
      });
      new MarathonService(stack, "Marathon", { masters });
      new MesosAgentPool(stack, "Agents", { masters, nodes });
    }),
  );
  beforeEach(() => void (cluster.onPause = () => undefined));

  test("a voter that fails during the drain ends the step, which reactivates its agent", async () => {
    cluster.onEvent = (event) => void (event.startsWith("drain") && cluster.machine("node-3").broken.add("zookeeper"));
    expect(await replace("node-2")).toMatch(/^exit 1\n[^]*would cost the quorum/);
    expect(cluster.events).toEqual(["drain node-2", "undrain node-2"]);
  });

  test("one lost answer after the repair of an unhealthy machine only delays the reactivation", async () => {
    const { broken } = cluster.machine("node-2");
    let answersToLose = 0;
    broken.add("marathon");
    cluster.losesAnswer = (of) => of === "masters" && answersToLose-- > 0;
    const action = {
      state: "repaired",
      impactOn: () => ({ restarts: ["docker", "marathon"], endsTasks: "Docker restarts" }),
      run: async () => {
        broken.clear();
        answersToLose = 1;
      },
    };
    const repair = async () => {
      const found = await Cluster.find({ output: DEFAULT_OUTPUT }, []);
      const operation = await Operation.open(found, { name: "repair" });
      const health = await ClusterHealth.of(found, { checkpoints: true });
      await operation.run(async () => {
        const guard = await Guard.start(health, operation);
        await guard.step([found.machines[1]], action);
        await guard.finish();
      });
    };
    COMMANDS.push(() => new Command("repair").action(repair));
    expect(await cluster.run("repair")).toMatchObject({ status: 0 });
    expect(cluster.events).toContain("undrain node-2");
  });
});
