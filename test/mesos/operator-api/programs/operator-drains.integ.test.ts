import { existsSync, mkdtempSync, readFileSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { agentsProgram } from "../../../../lib/contracts/programs/masters-programs";
import { DrainingMaster, ListedAgent, temporaryDrain } from "../../../fakes/mesos/draining-master";
import { PYTHONS } from "../../../support/programs/pythons";
import { AGENT, FIRST, OTHER_PORT, SECOND, stepsOf } from "../../../support/steps/drain-steps";
import { partsOf, runLocally } from "../../../support/steps/setting-scripts";

const { drain, undrain } = stepsOf(OTHER_PORT);
const recordOperator = drain.replace(partsOf(drain).program, () => agentsProgram("record_operator").trimEnd());
const BY_HAND = { active: false, deactivated: true, used_resources: {}, drain_info: { state: "DRAINED", config: {} } };
const STAYS = `these agents stay drained until an operator runs \`drain --undo\`: ${FIRST}`;

let master: DrainingMaster;
let files: string;

beforeEach(() => void (files = mkdtempSync(join(tmpdir(), "drains-"))));
afterEach(async () => {
  rmSync(files, { recursive: true });
  await master.stop();
});

const start = async (agents: Parameters<typeof DrainingMaster.start>[0]) => (master = await DrainingMaster.start(agents));
const active = () => master.agents.map((agent) => agent.active);
const record = (path = join(files, "drained-agents.json")) => (existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {});

describe.each(PYTHONS)("with %s", (python) => {
  async function run(script: string, input: object = {}): Promise<string[]> {
    const agents = master.agents.map(({ hostname }) => hostname).join(" ");
    const { status, lines } = await runLocally(script, master.port, { python, files, input: { agents, ...input } });
    expect(status === 0 || lines).toBe(true);
    return lines;
  }

  /** What the command `drain` runs. */
  async function drainAsOperator(by = "ada@laptop"): Promise<void> {
    await run(recordOperator, { agents: FIRST, by });
    await run(drain, { agents: FIRST, held: true, reason: "asked", identity: undefined, restarts: undefined });
    await run(recordOperator, { agents: FIRST, by });
  }

  function registerAnew(fields: Partial<ListedAgent> = {}): void {
    delete master.agents[0].drain_info;
    Object.assign(master.agents[0], { id: "new", active: true, deactivated: false, ...fields });
  }

  test("confirms the drain of an agent that the masters lose afterwards, but not of one that they have lost before", async () => {
    await start({ [FIRST]: AGENT });
    const input = { agents: `${FIRST} ${SECOND}`, held: true, reason: "asked", identity: undefined, restarts: undefined };
    await run(recordOperator, { by: "ada@laptop" });
    const { status, lines } = await runLocally(drain, master.port, { python, files, input });
    expect({ status, last: lines.at(-1) }).toEqual({
      status: 1,
      last: expect.stringContaining(`lost ${SECOND} before its drain`),
    });
    expect(record()[FIRST]).toMatchObject({ by: "ada@laptop", id: master.agents[0].id });
  });

  test("an update reactivates its own drain, but not an operator's", async () => {
    await start({ [FIRST]: AGENT, [SECOND]: AGENT });
    await drainAsOperator();
    await run(drain);
    expect(active()).toEqual([false, false]);
    expect(await run(undrain)).toEqual(expect.arrayContaining([`reactivating ${SECOND}`, STAYS]));
    expect(active()).toEqual([false, true]);
  });

  test.each([
    ["drained", BY_HAND],
    ["only deactivated", { active: false, deactivated: true }],
  ])("an agent that was %s through the API stays out, without tasks", async (_, state) => {
    await start({ [FIRST]: { ...AGENT, ...state } });
    await run(drain);
    expect(await run(undrain)).toContain(STAYS);
    expect(master.agents[0]).toMatchObject({ active: false, used_resources: {} });
  });

  test("an operator takes over the drain of an interrupted update", async () => {
    await start({ [FIRST]: { ...AGENT, ...BY_HAND, drain_info: temporaryDrain("DRAINED") } });
    await drainAsOperator();
    expect(await run(undrain)).toContain(STAYS);
  });

  test("the drain returns when the agent gets a new ID, and keeps its operator", async () => {
    await start({ [FIRST]: AGENT });
    await drainAsOperator();
    await drainAsOperator("bob@desk");
    await run(drain);
    registerAnew();
    expect(await run(undrain)).toEqual([`draining ${FIRST} under its new ID, because an operator has drained it`, STAYS]);
    expect(record()[FIRST]).toMatchObject({ id: "new", by: "ada@laptop" });
  });

  test("a drain through the API returns too, also if the update is interrupted", async () => {
    await start({ [FIRST]: { ...AGENT, ...BY_HAND } });
    await run(drain);
    registerAnew({ port: 5052 });
    await run(drain, { identity: undefined, restarts: undefined });
    await run(undrain);
    expect(active()).toEqual([false]);
  });

  test("a drain ends when an operator reactivates the agent through the API", async () => {
    await start({ [FIRST]: AGENT });
    await drainAsOperator();
    registerAnew({ id: master.agents[0].id });
    await run(drain);
    registerAnew();
    await run(undrain);
    expect([active(), record()]).toEqual([[true], {}]);
  });

  test("a new machine does not inherit the drain of a removed one", async () => {
    await start({ [FIRST]: AGENT });
    await drainAsOperator();
    await run(drain);
    registerAnew({ address: "10.20.0.99" });
    await run(undrain);
    expect(active()).toEqual([true]);
  });

  test("the drain returns for an agent that was away when its replacement began", async () => {
    await start({ [FIRST]: AGENT });
    await drainAsOperator();
    const [agent] = master.agents.splice(0);
    await run(drain, { agents: FIRST });
    master.agents.push(agent);
    registerAnew();
    expect(await run(undrain)).toContain(STAYS);
  });

  test("a step does not drain an agent that has been active since an earlier change of its ID", async () => {
    await start({ [FIRST]: AGENT });
    await drainAsOperator();
    await run(drain);
    await run(undrain);
    registerAnew({ port: 5052 });
    await run(drain, { identity: undefined, restarts: undefined });
    await run(undrain);
    expect([active(), record()]).toEqual([[true], {}]);
  });

  test("a drain that never happened does not begin with a new ID", async () => {
    await start({ [FIRST]: AGENT });
    await run(recordOperator, { by: "ada@laptop" });
    const [agent] = master.agents.splice(0);
    await run(drain, { agents: FIRST });
    master.agents.push(agent);
    registerAnew();
    await run(undrain);
    expect(active()).toEqual([true]);
  });

  test("the error for an agent with a maintenance window has the remedy", async () => {
    await start({ [FIRST]: AGENT });
    master.schedule = JSON.stringify({ windows: [{ machine_ids: [{ hostname: FIRST }] }] });
    const { lines } = await runLocally(drain, master.port, { python, files, input: { agents: FIRST } });
    expect(lines.at(-1)).toContain(`Mesos refuses to drain ${FIRST}, because it has a maintenance window; remove it`);
  });

  test("--undo reactivates the agent, and removes its entry", async () => {
    await start({ [FIRST]: AGENT });
    await drainAsOperator();
    await run(undrain, { held: true });
    await run(recordOperator);
    expect([active(), record()]).toEqual([[true], {}]);
  });
});
