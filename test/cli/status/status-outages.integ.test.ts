import { writeFileSync } from "fs";
import { join } from "path";
import { PickupTimes } from "../../../cli/cluster/pickup-times";
import { DefaultSetting, MachineAccess, MarathonService, TraefikDiscovery } from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { deployed } from "../deployed-stack";
import { stepsOf } from "../restore/lost-quorum";

let cluster: FakeCluster;
beforeAll(async () => void (cluster = await FakeCluster.start()));
afterAll(() => cluster.stop());

describe("in a stopped cluster, status", () => {
  beforeAll(() => {
    cluster.deploy((stack) => {
      deployed({ agents: { size: 7 } })(stack);
      new TraefikDiscovery(stack, "Traefik", {
        marathon: stack.node.findChild("Marathon") as MarathonService,
        ignoreDefaults: [DefaultSetting.ACCESS],
      });
    });
  });
  beforeEach(() => {
    cluster.reset();
    cluster.machines.forEach((machine) => (machine.power = "stopped"));
  });

  const start = (prefix: string) => {
    const stopped = cluster.machines.filter(({ hostname, power }) => hostname.startsWith(prefix) && power === "stopped");
    return `aws ec2 start-instances --instance-ids ${stopped.map(({ instanceId }) => instanceId).join(" ")} --region eu-west-1`;
  };

  test("starts every machine before it waits", async () => {
    expect(await stepsOf(cluster)).toEqual([start("node"), start("traefik"), start("agents"), "status --wait"]);
  });

  test("replaces a terminated agent after the starts", async () => {
    cluster.machine("agents-0002").power = "terminated";
    expect((await stepsOf(cluster)).slice(2)).toEqual([start("agents"), "replace agents-0002", "status --wait"]);
  });

  test.each([
    [0, "All agents are off, so their tasks have ended"],
    [1, "The tasks of the agents that are off have ended"],
    [7, "Running tasks keep running"],
  ])("says what has happened to the tasks if %i agents run", async (count, text) => {
    const agents = cluster.machines.filter(({ hostname }) => hostname.startsWith("agents"));
    agents.slice(0, count).forEach((agent) => (agent.power = "running"));
    expect((await cluster.run("status")).stdout).toContain(`A quorum is lost. ${text}`);
  });
});

describe("the pickup of a command", () => {
  test("is overdue only in comparison with the slowest other pickup", () => {
    const times = new PickupTimes();
    const [silent, quick, slow] = [times.follow(), times.follow(), times.follow()];
    expect(silent(59, false)).toBe(false);

    quick(2, true);
    expect([quick(50, true), silent(19, false), silent(20, false)]).toEqual([false, false, true]);

    slow(15, true);
    expect([silent(45, false), silent(46, false)]).toEqual([false, true]);
  });

  test("ends the wait of status for a machine that is cut off, and cancels its command", async () => {
    cluster.deploy(deployed({ access: MachineAccess.systemsManager(), agents: { size: 1 } }));
    const { folder, environment } = cluster.project;
    // The clock stands still, and jumps when the file exists. Reports have no time limit.
    const [preload, late] = ["clock.js", "late"].map((name) => join(folder, name));
    writeFileSync(
      preload,
      `const [now, original] = [Date.now(), setTimeout];
      const children = require("child_process");
      const { spawn } = children;
      let ended = 0;
      children.spawn = (...args) => spawn(...args).on("close", () => args[0] === "sh" && setImmediate(() => ended++));
      Date.now = () => now + (ended >= 2 && require("fs").existsSync(${JSON.stringify(late)}) ? 20_000 : 0);
      globalThis.setTimeout = (run, ms, ...rest) => original(run, ms === 60_000 ? 3_600_000 : ms, ...rest);`,
    );
    cluster.awsOutput = (args) => {
      if (!args.includes("get-command-invocation") || !args.includes(String(cluster.machine("node-3").instanceId))) {
        return undefined;
      }
      writeFileSync(late, "");
      return "Pending";
    };

    environment.NODE_OPTIONS = `--require ${preload}`;
    const { problems } = await cluster.status().finally(() => delete environment.NODE_OPTIONS);

    expect(problems.filter(({ severity }) => severity === "failed")).toMatchObject([
      { subject: "node-3", what: expect.stringMatching(/^cannot be reached: .*no answer from its SSM agent, although other/) },
    ]);
    expect(cluster.requests).toContain("aws cancel-command");
  });
});
