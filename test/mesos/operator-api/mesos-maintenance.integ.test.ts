import { spawn } from "child_process";
import { once } from "events";
import { mkdtempSync, rmSync, statSync } from "fs";
import { readFile } from "fs/promises";
import { tmpdir } from "os";
import { join } from "path";
import { AclEntity, Duration, MesosAgentPool, MesosMaintenance, MesosMaintenanceWindow, Secret } from "../../../lib";
import { FakeMesos } from "../../fakes/mesos/fake-mesos";
import { Synthesized } from "../../support/cluster";
import { eventually } from "../../support/eventually";
import { PYTHONS } from "../../support/programs/pythons";
import { runLocally, settingScripts } from "../../support/steps/setting-scripts";
import { mastersWithAccess } from "./masters-with-access";

const START = "2027-03-01T22:00:00Z";
/** The lock that all programs on a machine share. */
const LOCK = "/run/mesos-constructs-maintenance.lock";
/** The first digits of the start in nanoseconds. The others identify the stack. */
const SECONDS = String(Date.parse(START) / 1000);

function scripts(windows: MesosMaintenanceWindow[], masters: object = {}) {
  const made = mastersWithAccess(masters);
  new MesosMaintenance(made.stack, "Maintenance", { masters: made.masters, windows });
  const { values, removals, triggers } = settingScripts(made.stack);
  return { set: values.Maintenance, remove: removals.maintenance, triggers: triggers.Maintenance };
}

let mesos: FakeMesos;

beforeEach(async () => {
  mesos = await FakeMesos.start();
});
afterEach(() => mesos.stop());

/** Names of this machine. The agent has the first one. */
const [AGENT, OTHER] = ["127.0.0.1", "127.0.0.2"];
const run = (script: string, python = "python3") => runLocally(script, mesos.port, { python });
const window = (more: object = {}, ...machines: string[]) => ({
  machines: machines.length === 0 ? [AGENT] : machines,
  start: START,
  ...more,
});
const setWindows = (windows: MesosMaintenanceWindow[], python?: string) => run(scripts(windows).set, python);

/** A window that another tool created. */
const FOREIGN =
  '{"machine_ids": [{"hostname": "foreign", "ip": "10.0.0.9"}], "unavailability": {"start": {"nanoseconds": 1443830400000000001}}}';

test.each(PYTHONS)("adds, changes, and removes only its own windows (%s)", async (python) => {
  mesos.schedule = `{"windows": [${FOREIGN}]}`;
  expect(await setWindows([window({ duration: Duration.hours(2) })], python)).toEqual({
    status: 0,
    lines: [`maintenance of ${AGENT}: none -> from ${START} for 120 minutes`],
  });
  expect(mesos.schedule).toMatch(
    new RegExp(
      `^\\{"windows": \\[\\{.*"foreign".*1443830400000000001.*\\}, \\{.*"hostname": "${AGENT}".*7200000000000.*"nanoseconds": ${SECONDS}(?!000000)\\d{6}000\\}`,
    ),
  );
  expect(await setWindows([window({ duration: Duration.hours(2) })], python)).toEqual({
    status: 0,
    lines: ["maintenance: nothing to change"],
  });
  expect(mesos.changes).toHaveLength(1);
  expect(await setWindows([window(), window({ start: "2027-03-02T01:00:00+01:00" }, OTHER)], python)).toEqual({
    status: 0,
    lines: [
      `maintenance of ${AGENT}: from ${START} for 120 minutes -> from ${START} on`,
      `maintenance of ${OTHER}: none -> from 2027-03-02T00:00:00Z on`,
    ],
  });
  expect(await run(scripts([window()]).remove, python)).toMatchObject({ status: 0 });
  expect(JSON.parse(mesos.schedule)).toEqual(JSON.parse(`{"windows": [${FOREIGN}]}`));
});

test.each(PYTHONS)("brings machines down and up (%s)", async (python) => {
  mesos.agent.used = { cpus: 0.5, mem: 0, ports: "[31000-31001]" };
  const key = `${AGENT}|${AGENT}`;
  expect(await setWindows([window({ down: true })], python)).toEqual({
    status: 0,
    lines: [
      `maintenance of ${AGENT}: none -> from ${START} on`,
      `${AGENT}: down; this kills its tasks, which use cpus 0.5, ports [31000-31001]`,
    ],
  });
  expect([...mesos.down]).toEqual([key]);
  expect(await setWindows([window({ down: true })], python)).toEqual({ status: 0, lines: ["maintenance: nothing to change"] });
  expect(await setWindows([window()], python)).toEqual({
    status: 0,
    lines: [`${AGENT}: up`, `maintenance of ${AGENT}: none -> from ${START} on`],
  });
  expect([...mesos.down]).toEqual([]);
  await setWindows([window({ down: true })], python);
  expect(await run(scripts([window()]).remove, python)).toEqual({ status: 0, lines: [`${AGENT}: up`] });
  expect([[...mesos.down], mesos.schedule]).toEqual([[], '{"windows":[]}']);
});

test("does not remove a machine from a window of another tool", async () => {
  mesos.schedule = `{"windows": [${FOREIGN.replace("foreign", OTHER).replace("10.0.0.9", OTHER)}]}`;
  const { status, lines } = await setWindows([window({}, OTHER)]);
  expect([status, lines]).toEqual([
    1,
    [
      expect.stringMatching(
        /^127\.0\.0\.2 already has a maintenance window outside this stack, from 2015-10-03T00:00:00Z on; remove .* two windows$/,
      ),
    ],
  ]);
  expect(mesos.changes).toEqual([]);
});

test("waits for the rolling update of an agent", async () => {
  const changes = FOREIGN.replace("foreign", AGENT).replace("10.0.0.9", AGENT).replace("000000001", "704371000");
  mesos.schedule = `{"windows": [${changes}]}`;
  const { status, lines } = await setWindows([window()]);
  expect([status, lines]).toEqual([
    1,
    [expect.stringMatching(`^${AGENT} is in maintenance until its agent is updated; timed out`)],
  ]);
  expect(mesos.changes).toEqual([]);
});

test("sends a window again after another tool has overwritten it", async () => {
  // Mesos accepts the request, but the schedule does not change.
  mesos.cannedResponses["POST /maintenance/schedule"] = [[200, ""]];
  expect(await setWindows([window()])).toEqual({ status: 0, lines: [`maintenance of ${AGENT}: none -> from ${START} on`] });
  expect(mesos.changes).toHaveLength(1);
});

test("locks the schedule between reading and writing it", async () => {
  const folder = mkdtempSync(join(tmpdir(), "maintenance-"));
  const file = join(folder, "lock");
  const script = scripts([window()]).set;
  expect(script).toContain(LOCK);
  const holder = spawn("flock", [file, "-c", "echo held; exec cat"], { stdio: ["pipe", "pipe", "inherit"] });
  try {
    await once(holder.stdout, "data");
    const running = run(script.replaceAll(LOCK, file));
    // The kernel lists the program as waiting for the lock.
    const waiting = new RegExp(`-> FLOCK .*:${statSync(file).ino} `);
    await eventually(60, async () => expect(await readFile("/proc/locks", "utf8")).toMatch(waiting));
    expect(mesos.requestCount).toBe(0);
    holder.stdin.end();
    expect(await running).toMatchObject({ status: 0 });
    expect(mesos.changes).toHaveLength(1);
  } finally {
    holder.kill();
    rmSync(folder, { recursive: true });
  }
});

test.each([-128n, 128n])("recognizes a window after a tool has rounded its nanoseconds (%s)", async (error) => {
  await setWindows([window()]);
  mesos.schedule = mesos.schedule.replace(/\d{19}/, (exact) => String(BigInt(exact) + error));
  expect(await run(scripts([window()]).remove)).toMatchObject({ status: 0 });
  expect(mesos.schedule).toBe('{"windows": []}');
});

test("marks the windows of a stack", () => {
  const mark = (script: string) => /"mark":(\d+)/.exec(script)?.[1];
  const { set, remove } = scripts([window()]);
  expect(mark(set)).toMatch(/^[1-9]\d{0,5}$/);
  expect(mark(remove)).toBe(mark(set));
});

test("shows every machine in plans", () => {
  const { triggers } = scripts([
    window({ duration: Duration.hours(2), down: true }, "agents-0001", "db.example.com"),
    window({}, "agents-0003"),
  ]);
  expect(triggers).toEqual({
    "agents-0001.mesos.example.internal": `from ${START} for 2hrs down`,
    "db.example.com": `from ${START} for 2hrs down`,
    "agents-0003.mesos.example.internal": `from ${START}`,
  });
});

describe("rejects", () => {
  const maintenance =
    (windows: object[], masters: object = {}) =>
    () =>
      scripts(windows as MesosMaintenanceWindow[], masters);
  const OPERATOR = { authentication: { operator: { principal: "operator", secret: Secret.fromParameter("/operator") } } };
  const closed = [{ principals: AclEntity.ANY, machines: AclEntity.NONE }];

  test.each<[string, () => unknown, RegExp]>([
    ["an empty list", maintenance([]), /^\[test\/Maintenance\] windows must not be empty, and each needs a machine/],
    ["a window without machines", maintenance([{ machines: [], start: START }]), /each needs a machine/],
    [
      "a machine in two windows",
      maintenance([window({}, "agents-0001"), window({}, "agents-0001.mesos.example.internal")]),
      /machines in windows must be unique, got "agents-0001\.mesos\.example\.internal"/,
    ],
    [
      "an invalid host name",
      maintenance([window({}, "agents_1")]),
      /windows\[0\]\.machines\[0\] must be a host name, got "agents_1"/,
    ],
    [
      "an unknown agent",
      maintenance([window({}, "agent-0001")]),
      /the agent must belong to a pool of these masters, got "agent-0001"; use a name such as agents-0001, agents-0002/,
    ],
    [
      "a start without a time zone",
      maintenance([window({ start: "2027-03-01T22:00:00" })]),
      /windows\[0\]\.start must be a time from 1970 to 2262, .*got "2027-03-01T22:00:00"/,
    ],
    ["a day that does not exist", maintenance([window({ start: "2027-02-31T22:00:00Z" })]), /start must be a time/],
    ["a start after 2262", maintenance([window({ start: "2262-04-12T00:00:00Z" })]), /start must be a time from 1970 to 2262/],
    ["a number as the start", maintenance([window({ start: 1 })]), /windows\[0\]\.start must be a string, got 1/],
    ["a duration of 0", maintenance([window({ duration: Duration.hours(0) })]), /windows\[0\]\.duration must be longer than 0/],
    [
      "ACLs that deny changes",
      maintenance([window()], { ...OPERATOR, acls: { updateMaintenanceSchedules: closed } }),
      /acls\.updateMaintenanceSchedules .* must allow the action/,
    ],
    [
      "ACLs that hide the schedule",
      maintenance([window()], { ...OPERATOR, acls: { toGetMaintenanceSchedules: closed } }),
      /acls\.toGetMaintenanceSchedules/,
    ],
    [
      "ACLs that deny bringing machines down",
      maintenance([window({ down: true })], { ...OPERATOR, acls: { startMaintenances: closed } }),
      /acls\.startMaintenances/,
    ],
  ])("%s", (_, attempt, message) => {
    expect(attempt).toThrow(message);
  });

  test("a second construct in a stack", () => {
    const { stack, masters } = mastersWithAccess();
    new MesosMaintenance(stack, "One", { masters, windows: [window()] });
    expect(() => new MesosMaintenance(stack, "Two", { masters, windows: [window()] })).toThrow(/maintenance .*test\/One/);
  });

  test("nothing if the pool is created later or imported", () => {
    const { stack, masters } = mastersWithAccess();
    new MesosMaintenance(stack, "Maintenance", { masters, windows: [window({}, "later-0001")] });
    new MesosAgentPool(stack, "Later", { masters });
    expect(() => Synthesized.of(stack)).not.toThrow();
    const other = mastersWithAccess();
    new MesosMaintenance(other.stack, "Maintenance", { masters: other.masters, windows: [window({}, "elsewhere-0001")] });
    MesosAgentPool.fromMesosAgentPoolAttributes(other.stack, "Others", { securityGroupId: "sg-1", masters: other.masters });
    expect(() => Synthesized.of(other.stack)).not.toThrow();
  });
});
