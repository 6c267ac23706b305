import { ClusterHealth } from "../../../cli/health/cluster-health";
import { baselineOf } from "../../../cli/operation/baseline";
import { UnfinishedOperation } from "../../../cli/operation/record";
import { Guard } from "../../../cli/rolling/guard";
import { replacement } from "../../../cli/rolling/impact";
import {
  ALL_IN_ONE,
  APART,
  computer,
  failWith,
  fqdn,
  lockedOperation,
  machine,
  machines,
  names,
  read,
  REBOOT,
  restart,
  sketch,
  STATUS,
  stepOn,
  store,
  WITH_TRAEFIK,
  WITH_WORKERS,
} from "../../fakes/sketch";
import { actionOn, neededInstances, NO_WORK, openWork, startGuard, summaryOf, takeStep } from "./steps";

const ON_AGENT = { step: [stepOn("agent-1")], drained: [fqdn("agent-1")] };
const ON_VOTER = { step: [stepOn("node-2", { stopped: ["marathon"] })] };

/** Starts the guard of a run that finds an operation from a healthy cluster, and these facts. */
function resume(earlier: Partial<UnfinishedOperation>, facts = "", acceptLoss?: string[]): Promise<Guard> {
  const baseline = baselineOf(read());
  sketch.set(facts);
  return startGuard({ baseline, ...earlier }, acceptLoss);
}

describe("at its start, a guard", () => {
  test("takes the plan's counts if Marathon has fallen silent", async () => {
    const planned = read("/web 3");
    sketch.set("marathon silent");
    expect(neededInstances(await Guard.start(planned, await lockedOperation()))).toBe(3);
  });

  test.each([
    [[], 4],
    [["/web"], 2],
  ])("with the accepted losses %j needs %d instances", async (accepted, count) => {
    expect(neededInstances(await resume({}, "/web 2", accepted))).toBe(count);
  });

  test.each([
    ["agent-1 drained", "agent-1", "agent-1"],
    ["agent-1 stopped", "", "agent-1"],
    ["agent-1 stopped, agent-1 drained", "", "agent-1"],
    ["agent-1 stopped, masters silent", "", "agent-1"],
    ["agent-1 unlisted", "", ""],
  ])("that accepts the loss of %j keeps the step %j and the drain %j", async (facts, step, drained) => {
    expect(openWork(await resume(ON_AGENT, facts, ["agent-1"]))).toEqual({ step, drained });
  });
});

test.each([
  ["", "node-1 node-2 agent-3", ["agent-3: 1 of 3", "node-2: 2 of 3", "node-1: 3 of 3"]],
  ["node-1 stopped", "node-1 node-2 agent-3", ["node-1: 1 of 3", "agent-3: 2 of 3", "node-2: 3 of 3"]],
  ["agent-1 stopped", "agent-1 agent-2 agent-3", ["agent-3: 1 of 3", "agent-1 agent-2: 3 of 3"]],
])("with %j, only broken machines precede the unfinished step", async (facts, hosts, expected) => {
  const guard = await resume({ step: [stepOn("agent-3")] }, facts);
  const batches = [];
  for await (const { batch, position } of guard.batches(machines(hosts))) {
    batches.push(`${names(batch)}: ${position}`);
  }
  expect(batches).toEqual(expected);
});

describe("before a step", () => {
  test.each([
    ["", false, "start marathon on node-2"],
    ["agent-1 inactive", false, "start marathon on node-2"],
    ["agent-1 inactive, agent-2 inactive", false, "change"],
    ["", true, "drain agent-1 agent-2"],
  ])("with %j, on suspect machines: %s, the first event is %j", async (facts, isSuspect, event) => {
    await takeStep(await resume(ON_VOTER, facts), "agent-1 agent-2", REBOOT, { isSuspect });
    expect(sketch.events[0]).toBe(event);
  });

  test("its own machines stay drained", async () => {
    await takeStep(await resume(ON_AGENT, "agent-1 drained"), "agent-1 agent-2");
    expect(sketch.events).toEqual(["drain agent-1 agent-2", "change", "undrain agent-1 agent-2"]);
  });

  test("a guest is refused if its machine has recovered", async () => {
    await expect(takeStep(await resume({ request: "drain" }), "agent-1")).rejects.toThrow("a different operation is unfinished");
  });

  test("an outage is new if the plan has counted on a finished machine", async () => {
    sketch.use(WITH_TRAEFIK);
    sketch.set("edge-1 traefik down");
    const guard = await startGuard();

    await takeStep(guard, "edge-1", REBOOT, { run: jest.fn() });
    await expect(takeStep(guard, "edge-2")).rejects.toThrow("traefik is healthy only on edge-2");
  });
});

describe("after its action, a step", () => {
  test("waits for the applications, unless they may be down", async () => {
    const guard = await startGuard();
    sketch.setAfter("change", "/web 3");
    await expect(takeStep(guard, "agent-1")).rejects.toThrow("application /web: 3 of 4");
    expect([openWork(guard).step, await summaryOf(guard)]).toEqual(["agent-1", ["agent-1: changed"]]);

    sketch.set("/web 4");
    guard.operation.mayBeDown = ["/web"];
    await takeStep(guard, "agent-1");
  });

  test("does not wait for a machine that may be off", async () => {
    const guard = await startGuard();
    guard.operation.mayBeOff = machines("agent-2");
    sketch.setAfter("change", "agent-2 stopped");

    await takeStep(guard, "agent-1");
    await guard.finish();
    expect(computer.seconds).toBe(0);
  });

  test.each([
    ["", REBOOT],
    ["agent-1 stopped, agent-1 unlisted", replacement()],
  ])("that began with %j reports a machine that does not become healthy", async (facts, impact) => {
    const onUnhealthy = jest.fn();
    sketch.set(facts);
    const guard = await startGuard();
    sketch.setAfter("change", "agent-1 unlisted");

    await expect(takeStep(guard, "agent-1", impact, { onUnhealthy })).rejects.toThrow("the agent is not registered");
    expect(onUnhealthy).toHaveBeenCalledTimes(1);
    expect(await summaryOf(guard)).toContain("agent-1: changed, but not healthy yet");
  });

  test("does not expect a restart to cure an old problem", async () => {
    sketch.use(ALL_IN_ONE);
    sketch.set("node-2 marathon down");
    await takeStep(await startGuard(), "node-2", REBOOT, { run: jest.fn() });
    expect(sketch.events).toEqual(["drain node-2", "undrain node-2"]);
  });

  test("does not call a machine changed that was off", async () => {
    sketch.set("agent-2 stopped");
    const guard = await startGuard();
    await takeStep(guard, "agent-1 agent-2", restart("docker"));
    expect(await summaryOf(guard)).toEqual(["agent-1: changed"]);
  });

  test("does not reactivate a replaced machine of an autoscaling pool", async () => {
    sketch.use(WITH_WORKERS);
    await takeStep(await startGuard(), "worker-1", replacement());
    expect(sketch.events).toEqual(["change"]);
  });

  test.each([
    ["running", []],
    ["stopped", ["node-1 runs, but too many other members are down for a quorum"]],
  ])("says whether a new voter has a quorum if node-3 is %s", async (power, lines) => {
    sketch.set(`node-1 stopped, node-2 stopped, node-3 ${power}`);
    await takeStep(await startGuard(), "node-1", replacement());
    expect(computer.stderr).toEqual(lines);
  });
});

describe("a step with an outage", () => {
  const HOSTS = "node-1 node-2 agent-1 agent-2";
  const run = (guard: Guard) => guard.stepWithOutage(machines(HOSTS), actionOn(HOSTS));

  test("stores its voters, drains nothing, and reactivates the operation's agents", async () => {
    const steps: string[] = [];
    const guard = await resume({ drained: ON_AGENT.drained }, "agent-1 drained");
    sketch.onEvent = () => steps.push(openWork(guard).step);
    await run(guard);

    expect([sketch.events, steps[0], openWork(guard)]).toEqual([["change", "undrain agent-1"], "node-1 node-2", NO_WORK]);
  });

  test("waits for a release, unless its loss is accepted", async () => {
    sketch.reports = { marathon: { releasing: ["/web"] } };
    await expect(run(await startGuard())).rejects.toThrow("30 seconds for the release of /web");
    await run(await startGuard(undefined, ["/web"]));
  });
});

describe("Terraform's renewal of a pool", () => {
  const apply = async () => sketch.note(`apply, updates: ${store.record.holder?.allowsUpdates}`);
  const renew = (guard: Guard, check = () => {}) => guard.delegateToTerraform(sketch.cluster.pools[0], check, apply);

  beforeEach(() => sketch.use(WITH_WORKERS));

  test("needs the baseline, and the caller's check", async () => {
    await expect(renew(await startGuard(), failWith("suspended"))).rejects.toThrow("suspended");
    await expect(renew(await resume({}, "/web 3"))).rejects.toThrow("--accept-loss /web");
    expect(sketch.events).toEqual([]);
  });

  test("waits for a silent Marathon, and afterwards for the instances that it has then reported", async () => {
    sketch.set("marathon silent");
    const guard = await startGuard();
    await expect(renew(guard)).rejects.toThrow(`for marathon: no answer: timed out; run ${STATUS}`);

    sketch.setAfterPause("marathon answering");
    sketch.setAfter("apply", "/web 3");
    await expect(renew(guard)).rejects.toThrow("application /web: 3 of 4");
    expect([sketch.events, store.record.operation?.step]).toEqual([["apply, updates: true"], []]);
  });

  test.each([{ access: undefined }, { masters: "other" }])("does not wait for an unrelated Marathon (%#)", async (fields) => {
    sketch.use({ ...APART, scheduler: { runs: "marathon", ...fields }, worker: WITH_WORKERS.worker });
    sketch.set("marathon silent");
    await renew(await startGuard());
    expect(sketch.events).toHaveLength(1);
  });
});

describe("the step of an earlier run", () => {
  test("can be resumed", async () => {
    const guard = await resume(ON_AGENT, "agent-1 unlisted");
    await expect(guard.resumeStep(machines("agent-1"), { state: "rebooted" })).rejects.toThrow("not registered");

    sketch.setAfterPause("agent-1 drained");
    await guard.resumeStep(machines("agent-1"), { state: "rebooted" });
    expect([sketch.events, openWork(guard), await summaryOf(guard)]).toEqual([
      ["undrain agent-1"],
      NO_WORK,
      ["agent-1: rebooted"],
    ]);
  });

  test.each([
    ["", 5],
    ["node-2 zookeeper down", 0],
  ])("that began with %j is reverted after %d s", async (before, seconds) => {
    sketch.set(before);
    const guard = await resume({ ...ON_AGENT, ...ON_VOTER }, "node-2 zookeeper down, agent-1 drained");
    sketch.setAfterPause("node-2 zookeeper up");
    await guard.revert(machines("node-2 agent-1 agent-2"));

    expect([sketch.events, computer.seconds]).toEqual([["start marathon on node-2", "undrain agent-1"], seconds]);
    expect(await summaryOf(guard)).toEqual(["node-2: its services were started again"]);
  });

  test("stays after a revert while no master lists its agent", async () => {
    const guard = await resume(ON_AGENT, "agent-1 unlisted");
    await guard.revert(machines("agent-1"));
    expect(openWork(guard)).toEqual({ step: "agent-1", drained: "agent-1" });
  });
});

test("an operator's reactivation waits for the masters", async () => {
  const guard = await resume({}, "agent-1 held, masters silent");
  await expect(guard.release(machines("agent-1"))).rejects.toThrow(`agent-1: the masters do not answer; run ${STATUS}`);

  sketch.set("masters answering");
  await guard.release(machines("agent-1"));
  expect(guard.health.agentState(machine("agent-1"))).toBe("active");
});

describe("at its end, a run", () => {
  test("returns the machines to service before it waits for the applications", async () => {
    const step = [...ON_VOTER.step, stepOn("agent-2")];
    const guard = await resume({ ...ON_AGENT, step }, "node-2 marathon down, agent-1 unlisted, /web 3");
    sketch.setAfterPause("agent-1 drained");
    await expect(guard.finish()).rejects.toThrow("application /web");
    expect(sketch.events).toEqual(["start marathon on node-2", "undrain agent-1"]);
    expect(guard.operation.obligations.stored.step[0].stopped).toEqual([]);

    sketch.set("/web 4");
    await guard.finish();
    expect(openWork(guard)).toEqual(NO_WORK);
  });

  test("checks the cluster again after a reactivation", async () => {
    sketch.setAfter("undrain", "/web 3");
    await expect((await resume(ON_AGENT)).finish()).rejects.toThrow("application /web");
  });

  test("needs the baseline even without an unfinished step", async () => {
    await expect((await resume({}, "/web 3")).finish()).rejects.toThrow("application /web");
  });

  test("needs no further reading if nothing is left to do", async () => {
    const guard = await resume({});
    await guard.revert([]);
    await guard.finish();
    expect(jest.mocked(ClusterHealth.of).mock.calls.length).toBe(1);
  });

  test("starts no service on a machine that is off", async () => {
    await expect((await resume(ON_VOTER, "node-2 stopped")).finish()).rejects.toThrow("node-2: the instance is stopped");
  });

  test("fails while no master lists an agent that the operation has drained", async () => {
    sketch.set("agent-1 unlisted");
    await expect((await resume(ON_AGENT)).finish()).rejects.toThrow(
      `cannot reactivate agent-1, because no master lists these agents; repair the cluster with the help of ${STATUS}. Then run this command again, with --accept-loss agent-1 if it cannot recover`,
    );
  });

  test("as a guest, answers only for its own drains", async () => {
    const guard = await resume({ ...ON_AGENT, request: "drain" }, "agent-1 drained");
    await guard.finish();
    expect(sketch.events).toEqual([]);

    await expect(takeStep(guard, "agent-1", REBOOT, { run: failWith("failed") })).rejects.toThrow("failed");
    await expect(guard.finish()).rejects.toThrow("cannot reactivate agent-1");
  });

  test.each([{ step: [stepOn("other-1")] }, { drained: [fqdn("other-1")] }])(
    "does not forget an unknown machine in %j",
    async (earlier) => {
      await expect((await resume(earlier)).finish()).rejects.toThrow(
        "the operation has an unfinished step on other-1, which the chosen stacks do not have; choose its stack too, or add --give-up if the machine no longer exists",
      );
    },
  );
});

test("the machines that have left an autoscaling pool leave the step, unlike those of the next batch", async () => {
  sketch.use(WITH_WORKERS);
  const step = ["worker-1", "worker-9"].map((host) => stepOn(host, { isTemporary: true }));
  const guard = await resume({ step, drained: [fqdn("worker-9")] });

  await expect(takeStep(guard, "worker-1 worker-2", REBOOT, { onBegin: failWith("failed") })).rejects.toThrow("failed");
  expect(openWork(guard).step).toBe("worker-1");
});
