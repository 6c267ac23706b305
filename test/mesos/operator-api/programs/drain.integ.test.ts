import { Duration, MesosResources, ReconfigurationPolicy } from "../../../../lib";
import { DrainingMaster, ListedAgent, temporaryDrain, withVolume } from "../../../fakes/mesos/draining-master";
import { PYTHONS } from "../../../support/programs/pythons";
import { AGENT, DOMAIN, FIRST, FLAGS, OLD, OTHER_PORT, SECOND, stepsOf, THIRD, ZONES } from "../../../support/steps/drain-steps";
import { partsOf, runLocally } from "../../../support/steps/setting-scripts";

const REASON = "port 5051 -> 5052";

let master: DrainingMaster;

afterEach(() => master.stop());

const start = async (agents: Parameters<typeof DrainingMaster.start>[0]) => (master = await DrainingMaster.start(agents));
const run = (script: string, input: object = {}, python = "python3") =>
  runLocally(script, master.port, {
    python,
    input: { seconds: 20, agents: master.agents.map(({ hostname }) => hostname).join(" "), ...input },
  });
const order = (hostname: string) => ({
  type: "DRAIN_AGENT",
  drain_agent: { agent_id: { value: `id of ${hostname}` }, max_grace_period: { seconds: 600, nanos: 704371 } },
});
const bodies = () => master.calls.map((body) => JSON.parse(body) as object);

describe.each(PYTHONS)("with %s", (python) => {
  const { drain, undrain } = stepsOf(OTHER_PORT);

  test("reads the port from the address, as needed before Mesos 1.2", async () => {
    await start({ [FIRST]: { ...AGENT, port: undefined } });
    const { status, lines } = await run(drain, {}, python);
    expect([status, ...lines]).toEqual([0, expect.stringMatching(`^draining ${FIRST}: port (?!5051)\\d+ -> 5052$`)]);
  });

  test("says four times a minute that no master answers", async () => {
    const { port } = await start({});
    await master.stop();
    const { status, lines } = await runLocally(drain, port, { python, reminders: true, input: { agents: FIRST, seconds: 100 } });
    expect([status, lines.filter((line) => /^still waiting: .*refused/i.test(line)).length]).toEqual([1, 6]);
  });

  test("drains all agents that will get new IDs at the same time", async () => {
    await start({ [FIRST]: AGENT, [SECOND]: AGENT, [THIRD]: { ...AGENT, port: 5052 } });
    master.drainsBeforeTasksEnd = 2;
    expect(await run(drain, {}, python)).toEqual({
      status: 0,
      lines: [FIRST, SECOND].map((name) => `draining ${name}: ${REASON}`),
    });
    expect(bodies()).toEqual([order(FIRST), order(SECOND)]);
    expect(master.agents.map(({ drain_info: info }) => info?.state)).toEqual(["DRAINED", "DRAINED", undefined]);
  });

  test("drains agents that lack their own zone, and no others", async () => {
    const inZone = (name: string) => ({
      ...AGENT,
      attributes: { zone: name },
      domain: { fault_domain: { ...DOMAIN.fault_domain, zone: { name } } },
    });
    const steps = stepsOf({ zoneAware: true });
    await start({ [FIRST]: AGENT, [SECOND]: inZone(ZONES[1]), [THIRD]: { ...inZone(ZONES[2]), attributes: { zone: ZONES[1] } } });
    expect(await run(steps.drain, {}, python)).toEqual({
      status: 0,
      lines: [
        expect.stringMatching(`^draining ${FIRST}: domain none -> .*"${ZONES[0]}"`),
        `draining ${THIRD}: attribute zone: ${ZONES[1]} -> ${ZONES[2]}`,
      ],
    });
    expect(steps.triggers.attributes).toBe("zone:<zone>");
  });

  test("reactivates only drained agents that keep their ID", async () => {
    const drained = { ...AGENT, active: false, drain_info: temporaryDrain("DRAINED") };
    await start({ [FIRST]: drained, [SECOND]: { ...drained, selfReport: { flags: FLAGS, id: "another" } } });
    const { status, lines } = await run(undrain, { seconds: 3 }, python);
    expect([status, ...lines]).toEqual([
      1,
      `reactivating ${FIRST}`,
      expect.stringContaining(`${SECOND} is inactive on the leading master; timed out after 3 seconds`),
    ]);
    expect(master.agents.map(({ active }) => active)).toEqual([true, false]);
  });
});

describe("masters that can drain", () => {
  const { drain } = stepsOf(OTHER_PORT);

  test("wait for agents that were registered with the previous leader", async () => {
    await start({ [FIRST]: AGENT });
    master.pollsUntilRegistered = 2;
    expect(await run(drain)).toEqual({ status: 0, lines: [`draining ${FIRST}: ${REASON}`] });
    // An agent that never returns has no tasks to drain.
    await master.stop();
    await start({ [FIRST]: AGENT });
    master.pollsUntilRegistered = 99;
    expect(await run(drain.replace(/^REREGISTER_SECONDS = 120$/m, "REREGISTER_SECONDS = 1"))).toMatchObject({ status: 0 });
    expect(master.calls).toEqual([]);
  });

  test("list all agents with remaining tasks after a timeout", async () => {
    await start({ [FIRST]: AGENT, [SECOND]: AGENT });
    master.drainsBeforeTasksEnd = Infinity;
    const { status, lines } = await run(drain, { seconds: 3 });
    expect([status, lines.at(-1)]).toEqual([
      1,
      expect.stringContaining(`tasks are still draining on ${FIRST}, ${SECOND}; timed out after 3 seconds`),
    ]);
  });

  test.each([
    ["denies access to its flags", { flags: FLAGS, refusal: 403 }, / GET http:\/\/127\.0\.0\.1:\d+\/flags: 403 /],
    ["does not respond", undefined, / GET http:\/\/127\.0\.0\.1:1\/flags: .*refused/],
  ])("drain an agent that %s, because it can get a new ID", async (_, selfReport, why) => {
    await start({ [FIRST]: { ...AGENT, selfReport } });
    const { status, lines } = await run(stepsOf({}).drain.replace(/^AGENT_RETRY_SECONDS = 10$/m, "AGENT_RETRY_SECONDS = 1"));
    expect([status, lines]).toEqual([
      0,
      [expect.stringMatching(`^draining ${FIRST}: cannot determine which resources it auto-detected:${why.source}`)],
    ]);
  });

  test("drain an agent whose policy was additive, because its additions are unknown", async () => {
    await start({ [FIRST]: { ...AGENT, selfReport: { flags: { ...FLAGS, reconfiguration_policy: "additive" } } } });
    expect(await run(stepsOf({}).drain)).toEqual({
      status: 0,
      lines: [`draining ${FIRST}: cannot determine its additive changes since it registered`],
    });
    await master.stop();
    await start({ [FIRST]: { ...AGENT, selfReport: { flags: { ...FLAGS, reconfiguration_policy: "additive" } } } });
    const flags = { reconfigurationPolicy: ReconfigurationPolicy.ADDITIVE };
    expect(await run(stepsOf({ flags }).drain)).toEqual({ status: 0, lines: ["agents: nothing to change"] });
  });

  test("drain an agent that moves to local disks, even if it only gains an attribute", async () => {
    const before = { ...FLAGS, reconfiguration_policy: "additive", work_dir: "/var/lib/mesos" };
    await start({ [FIRST]: { ...AGENT, selfReport: { flags: before } } });
    const flags = { reconfigurationPolicy: ReconfigurationPolicy.ADDITIVE };
    expect(await run(stepsOf({ flags, instanceStore: true, instanceType: "m6id.large" }).drain)).toEqual({
      status: 0,
      lines: [`draining ${FIRST}: work_dir /var/lib/mesos -> /var/lib/instance-store/mesos`],
    });
  });

  test.each([
    ["/var/lib/mesos", 1, `cannot move ${FIRST} to local disks, because it would lose the persistent volumes shop_db`],
    ["/var/lib/instance-store/mesos", 0, "nothing to change"],
  ])("drain no agent with a persistent volume in %s for instanceStore", async (workDir, expected, line) => {
    const before = { ...FLAGS, reconfiguration_policy: "additive", work_dir: workDir };
    await start({ [FIRST]: { ...AGENT, ...withVolume("shop_db"), selfReport: { flags: before } } });
    const flags = { reconfigurationPolicy: ReconfigurationPolicy.ADDITIVE };
    const { status, lines } = await run(stepsOf({ flags, instanceStore: true, instanceType: "m6id.large" }).drain);
    expect({ status, lines, calls: master.calls }).toEqual({
      status: expected,
      lines: [expect.stringContaining(line)],
      calls: [],
    });
  });

  test("wait for a disconnected agent with tasks, which can need a drain", async () => {
    await start({ [FIRST]: AGENT });
    master.disconnect(master.agents[0]);
    master.beforeAgentList = () => void (master.agentListRequests === 5 && master.reconnect(master.agents[0]));
    expect(await run(stepsOf(OTHER_PORT).drain)).toEqual({ status: 0, lines: [`draining ${FIRST}: ${REASON}`] });
  });

  test("update an agent that stays disconnected, because the update can be its repair", async () => {
    await start({ [FIRST]: AGENT });
    master.disconnect(master.agents[0]);
    expect(await run(stepsOf(OTHER_PORT).drain, { seconds: 600 })).toEqual({ status: 0, lines: ["agents: nothing to change"] });
  });

  test("report an agent that does not return", async () => {
    await start({ [FIRST]: { active: false } });
    const { status, lines } = await run(stepsOf({}).undrain, { seconds: 3 });
    expect([status, lines.at(-1)]).toEqual([1, expect.stringContaining(`${FIRST} is inactive on the leading master`)]);
  });
});

describe("a framework that acknowledges nothing", () => {
  const { drain, undrain } = stepsOf(OTHER_PORT);
  const DRAINING = { ...AGENT, active: false, used_resources: {}, drain_info: temporaryDrain("DRAINING") };
  const states = () => master.agents.map(({ drain_info: info }) => info?.state);

  test.each(["stopped", "removed"] as const)("does not block draining if it is %s, nor the next apply", async (framework) => {
    await start({ [FIRST]: AGENT });
    master.framework = framework;
    expect(await run(drain, { seconds: 3 })).toEqual({ status: 0, lines: [`draining ${FIRST}: ${REASON}`] });
    expect(states()).toEqual(["DRAINING"]);
    expect(await run(drain, { seconds: 3 })).toEqual({ status: 0, lines: ["agents: nothing to change"] });
  });

  test("does not block draining if the master still counts the resources of ended tasks", async () => {
    await start({ [FIRST]: AGENT });
    Object.assign(master, { framework: "stopped", keepsResources: true });
    expect(await run(drain, { seconds: 3 })).toMatchObject({ status: 0 });
  });

  test("leaves the decision to the master if the agent denies access", async () => {
    await start({ [FIRST]: { ...AGENT, selfReport: { flags: FLAGS, refusal: 403 } } });
    Object.assign(master, { framework: "stopped", keepsResources: true });
    expect(await run(drain, { seconds: 3 })).toMatchObject({ status: 1 });
    master.agents[0].used_resources = {};
    expect(await run(drain, { seconds: 3 })).toMatchObject({ status: 0 });
  });

  test.each(PYTHONS)("does not block the reactivation if it is removed, with %s", async (python) => {
    await start({ [FIRST]: DRAINING });
    master.framework = "removed";
    expect(await run(undrain, {}, python)).toEqual({ status: 0, lines: [`reactivating ${FIRST}`] });
  });

  test("is named if it keeps an agent inactive, after the other agents are reactivated", async () => {
    await start({ [FIRST]: DRAINING, [SECOND]: { ...DRAINING, drain_info: temporaryDrain("DRAINED") } });
    master.framework = "stopped";
    expect(await run(undrain.replace(/^ACKNOWLEDGE_SECONDS = 120$/m, "ACKNOWLEDGE_SECONDS = 1"))).toEqual({
      status: 1,
      lines: [
        `reactivating ${SECOND}`,
        expect.stringMatching(
          `^${FIRST} kept its ID, .* the stopped framework batch \\(framework-1\\) .*; start that framework, or remove it`,
        ),
      ],
    });
    master.framework = "removed";
    expect(await run(undrain)).toEqual({ status: 0, lines: [`reactivating ${FIRST}`] });
  });

  test.each([
    ["has a new ID", { selfReport: { flags: FLAGS, id: "new" } }],
    ["still has tasks", { used_resources: AGENT.used_resources }],
  ])("causes no second call for an agent that %s", async (_, agent) => {
    await start({ [FIRST]: { ...DRAINING, ...agent } });
    expect(await run(undrain, { seconds: 1 })).toMatchObject({ status: 1 });
    expect(master.calls).toEqual([]);
  });

  test("causes no second call for an agent that an operator removes, even for `drain --undo`", async () => {
    await start({ [FIRST]: { ...DRAINING, drain_info: { state: "DRAINING", config: { mark_gone: true } } } });
    expect(await run(undrain)).toMatchObject({ status: 0 });
    expect(await run(undrain, { seconds: 1, held: true })).toMatchObject({ status: 1 });
    expect(master.calls).toEqual([]);
  });
});

describe("masters that cannot drain", () => {
  const { drain, undrain } = stepsOf(OTHER_PORT, OLD);
  const OTHERS = { machine_ids: [{ hostname: "other" }], unavailability: { start: { nanoseconds: 1 } } };
  const window = (hostname: string, seconds: number) => ({
    machine_ids: [{ hostname }],
    unavailability: { start: { nanoseconds: seconds * 1e9 } },
  });
  const planned = (...windows: object[]) => (master.schedule = JSON.stringify({ windows }));
  const now = () => Math.floor(Date.now() / 1000);

  test("schedule maintenance for all agents, and later remove only that", async () => {
    await start({ [FIRST]: AGENT, [SECOND]: AGENT });
    planned(OTHERS);
    expect(await run(drain)).toEqual({ status: 0, lines: [FIRST, SECOND].map((name) => `maintenance of ${name}: ${REASON}`) });
    expect(master.calls).toHaveLength(1);
    expect(master.windows).toEqual([
      OTHERS,
      ...[FIRST, SECOND].map((hostname) => expect.objectContaining({ machine_ids: [{ hostname, ip: "10.20.0.5" }] }) as unknown),
    ]);
    master.agents.forEach((agent) => (agent.port = 5052));
    expect(await run(undrain)).toEqual({ status: 0, lines: ["removing the maintenance window"] });
    expect(master.windows).toEqual([OTHERS]);
  });

  test("give all agents the same grace period", async () => {
    await start({ [FIRST]: AGENT, [SECOND]: AGENT, [THIRD]: AGENT });
    master.drainsBeforeTasksEnd = Infinity;
    expect(await run(drain, { grace: 3 })).toMatchObject({ status: 0 });
    // One look before the request, one after it, and one after two and after four seconds.
    expect(master.agentListRequests).toBe(4);
    expect(master.calls).toHaveLength(1);
  });

  test("schedule maintenance again after another tool has overwritten it", async () => {
    await start({ [FIRST]: AGENT });
    master.lostScheduleChanges = 1;
    expect(await run(drain)).toEqual({ status: 0, lines: [`maintenance of ${FIRST}: ${REASON}`] });
    expect([master.calls.length, master.windows.length]).toEqual([2, 1]);
  });

  test("skip agents that are already in maintenance", async () => {
    await start({ [FIRST]: AGENT });
    planned(window(FIRST, now() - 5));
    expect(await run(drain, { grace: 1 })).toEqual({ status: 0, lines: ["agents: nothing to change"] });
  });

  test("reject an agent with tasks and a later maintenance", async () => {
    await start({ [FIRST]: AGENT, [SECOND]: AGENT });
    planned(window(FIRST, 4_000_000_000));
    const { status, lines } = await run(drain);
    expect([status, lines]).toEqual([
      1,
      [
        expect.stringMatching(
          /^127\.0\.0\.1 must be drained \(port.*\), but it already has a maintenance window from 2096-10-02T07:06:40Z; remove it/,
        ),
      ],
    ]);
    expect(master.calls).toEqual([]);
    (master.agents[0] as ListedAgent).used_resources = { cpus: 0, ports: "[]" };
    expect(await run(drain)).toEqual({ status: 0, lines: [`maintenance of ${SECOND}: ${REASON}`] });
  });
});

test("passes on the settings that determine an agent's ID, and shows them in plans", async () => {
  await start({});
  const { drain, triggers } = stepsOf({
    attributes: { rack: "a", disk: "ssd" },
    resources: MesosResources.parse("cpus:2;mem:1024"),
    maxGracePeriod: Duration.minutes(5),
    flags: {
      advertisePort: 80,
      defaultRole: "prod",
      domain: DOMAIN,
      reconfigurationPolicy: ReconfigurationPolicy.ADDITIVE,
    },
  });
  const input = {
    port: "80",
    resources: "cpus:2;mem:1024",
    default_role: "prod",
    domain: expect.stringMatching(/^\{"fault_domain":.*"z"/) as unknown,
  };
  const digests = { agent: expect.stringMatching(/^[0-9a-f]+$/) as unknown, docker: "" };
  expect(triggers).toEqual({ ...input, ...digests, attributes: "disk:ssd;rack:a", reconfiguration_policy: "additive" });
  expect(partsOf(drain).input).toMatchObject({
    grace: 300,
    identity: { ...input, attributes: { rack: "a", disk: "ssd" }, additive: true },
  });
});
