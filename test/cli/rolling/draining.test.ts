import { Operation } from "../../../cli/operation/operation";
import { changeAgents, Drains } from "../../../cli/rolling/draining";
import { Batch } from "../../../cli/rolling/order";
import {
  ALL_IN_ONE,
  CLAIM,
  COMMAND,
  computer,
  DRAIN,
  failWith,
  fqdn,
  lockedOperation,
  machines,
  names,
  read,
  REBOOT,
  REPAIR,
  sketch,
  store,
  USUAL,
  WITH_WORKERS,
} from "../../fakes/sketch";

let operation: Operation;
let drains: Drains;
let all: Batch;

const owned = () => names(operation.obligations.drained);
const ownAll = () => drains.takeOwnership(read(), all, () => REBOOT);

beforeEach(async () => {
  operation = await lockedOperation(undefined, { acceptLoss: ["/old"] });
  drains = new Drains(operation);
  all = machines("agent-1 agent-2 agent-3 agent-4");
});

describe("an operation", () => {
  test("owns neither an operator's drain nor a deployment's", () => {
    drains.takeOwnership(read("agent-1 held, agent-2 drained"), all, ({ hostname }) => (hostname === "agent-3" ? DRAIN : REBOOT));
    expect([owned(), names(all.filter((agent) => drains.hasDrained(agent)))]).toEqual(["agent-4", "agent-4"]);
  });

  test("can disown only the drains of this run", async () => {
    operation = await lockedOperation({ drained: [fqdn("agent-1")] });
    drains = new Drains(operation);
    ownAll();

    drains.disown(all);
    expect(owned()).toBe("agent-1");
  });

  test("drains no active agent beside a deployment's drain with the same masters", () => {
    sketch.use({ ...USUAL, other: { runs: "mesos-master mesos-agent" } });
    const check = (facts: string) => () => drains.checkNoDeployment(read(facts), machines("agent-1"));

    expect(check("agent-2 held, other-1 drained")).not.toThrow();
    expect(check("agent-1 draining, agent-2 drained")).not.toThrow();
    expect(check("agent-2 drained")).toThrow(
      `cannot drain agent-1 while a deployment, or a command that was given up, has drained agent-2; finish that deployment, or run ${COMMAND} drain --undo agent-2. Then run this command again`,
    );
  });
});

describe("a drain", () => {
  test("runs once for each reason, with time for each agent", async () => {
    operation.mayBeDown = ["/shop"];
    await drains.drain(read(), machines("agent-1 agent-2 agent-3"), all, (agent) => (agent === all[1] ? DRAIN : REBOOT));

    const common = {
      masters: expect.objectContaining({ port: 5050 }),
      what: "agents",
      accepted: ["/old"],
      mayBeDown: ["/shop"],
      grace: 7,
      drains: true,
      seconds: 607,
      healthSeconds: 30,
      again: "try again",
      isCommand: true,
      acls: ["drainAgents", "reactivateAgents"],
    };
    const advice = `Add agents or scale down the applications that do not fit, and try again, or bring the agents back with ${COMMAND} drain --undo agent-2`;
    expect(sketch.calls.map(({ input }) => input)).toEqual([
      { ...common, agents: `${fqdn("agent-1")} ${fqdn("agent-3")}`, reason: REBOOT.endsTasks },
      { ...common, agents: fqdn("agent-2"), reason: DRAIN.endsTasks, held: true, advice },
    ]);
    expect(sketch.calls.map(({ seconds }) => seconds)).toEqual([7 + 2 * 637 + 60, 7 + 637 + 30 + 60]);
    expect(sketch.events).toEqual(["drain agent-1 agent-3", "drain agent-2"]);
  });

  test("uses maintenance with an old Mesos, and shows the program's progress", async () => {
    sketch.use({ ...USUAL, agent: { ...USUAL.agent, drains: false, access: undefined } });
    sketch.onCall = () => "2 tasks left\n";
    await changeAgents("drain", read(), machines("agent-1"), machines("agent-1"));

    expect(sketch.calls[0].input).toMatchObject({
      healthSeconds: 300,
      acls: ["getMaintenanceSchedules", "updateMaintenanceSchedules"],
    });
    expect(computer.stderr).toEqual(["draining agent-1", "2 tasks left"]);
  });

  test.each([
    ["", "node-2"],
    ["node-2 mesos-master down", "node-3"],
    ["node-2 stopped, node-3 stopped", "node-1"],
  ])("of node-1 with %j runs on %s", async (facts, host) => {
    sketch.use(ALL_IN_ONE);
    await changeAgents("drain", read(facts), machines("node-1"), machines("node-1"));
    expect(sketch.calls[0].host).toBe(host);
  });

  test("needs a healthy master", async () => {
    sketch.use({ agent: USUAL.agent });
    await expect(changeAgents("drain", read(), machines("agent-1"), machines("agent-1"))).rejects.toThrow(
      `draining agent-1 failed, because no master is healthy; ${REPAIR}`,
    );
  });
});

describe("a reactivation", () => {
  test("keeps the agents that no master lists in the record", async () => {
    ownAll();
    await drains.reactivate(read("agent-1 drained, agent-3 unlisted, agent-4 inactive"), all);

    expect([sketch.events, owned()]).toEqual([["undrain agent-1 agent-2"], "agent-3 agent-4"]);
    expect(sketch.calls.map(({ input }) => [input.accepted, input.held])).toEqual([[["/old"], undefined]]);
  });

  test("skips a deployment's drain, and forgets a machine without an agent", async () => {
    operation.obligations.drained.add(fqdn("node-1"));
    await drains.reactivate(read("agent-1 drained"), machines("node-1 agent-1"));
    expect([sketch.events, owned()]).toEqual([[], ""]);
  });

  test("by an operator covers held agents, with one call for each pool", async () => {
    ownAll();
    sketch.use(WITH_WORKERS);
    await drains.release(read(), machines("agent-1 worker-1 agent-2"));

    expect([sketch.events, owned()]).toEqual([["undrain agent-1 agent-2", "undrain worker-1"], "agent-3 agent-4"]);
    expect(sketch.calls[0].input).toMatchObject({ held: true, accepted: ["/old"] });
  });

  test("waits two minutes for the lock", async () => {
    store.claims = [CLAIM];
    await expect(drains.reactivate(read(), all)).rejects.toThrow("stopped after waiting 120 seconds for the lock");
    expect(sketch.events).toEqual([]);
  });

  test("that fails leaves the agent in the record", async () => {
    ownAll();
    sketch.onCall = failWith("forbidden");
    await expect(drains.reactivate(read(), machines("agent-1"))).rejects.toThrow(
      "reactivating agent-1 failed: forbidden; run this command again to continue",
    );
    expect(owned()).toContain("agent-1");
  });
});
