import { Check, Unanswered } from "../../scripts/acceptance-app/checks/check";
import { Scenario } from "../../scripts/acceptance-app/scenario";
import { FailureWithOutput, Interruption } from "../../scripts/acceptance-app/shell";
import { fakeContext, Fakes } from "./fake-context";

const deploy: Check = { name: "deploy", cluster: "creates", run: async () => "deployed" };
const check = (name: string, more: Partial<Check> = {}): Check => ({ name, needs: deploy, run: async () => "seen", ...more });
const fail = () => Promise.reject(new FailureWithOutput("voter-2 is wrong", "its output"));

/** @param totals the client's answers, of which the last one repeats */
function run(checks: Check[], fakes: Fakes = {}, totals = ["10 0"]) {
  const machines = { run: async () => (totals.length > 1 ? totals.shift() : totals[0]) };
  const logsFor = async (failure: string) => [{ title: "Log", text: failure }];
  return new Scenario([deploy, ...checks], fakeContext({ machines, ...fakes }), {
    async onStart() {},
    onResult() {},
    logsFor,
  }).run();
}

async function outcomes(...args: Parameters<typeof run>) {
  return Object.fromEntries((await run(...args)).slice(1).map(({ name, outcome }) => [name, outcome]));
}

test("continues after a failure, except with the checks that depend on it", async () => {
  const broken = check("broken", { run: fail });
  const needy = check("needy", { needs: broken });
  const checks = [broken, needy, check("indirect", { needs: needy }), check("blocked", { blockedBy: broken }), check("other")];
  expect(await outcomes(checks)).toEqual({
    broken: "failed",
    needy: "not run",
    indirect: "not run",
    blocked: "not run",
    other: "passed",
  });
});

test("only destroys a cluster that does not recover", async () => {
  const checks = [check("broken", { run: fail }), check("other"), check("destroy", { cluster: "destroys" })];
  expect(await outcomes(checks, { project: { healthyStatus: fail } })).toEqual({
    broken: "failed",
    other: "not run",
    destroy: "passed",
  });
});

test("gives a failure its output and the machines' logs", async () => {
  const [, { logs }] = await run([check("broken", { run: fail })]);
  expect(logs).toEqual([
    { title: "Output", text: "its output" },
    { title: "Log", text: expect.stringContaining("voter-2") },
  ]);
});

test("passes no check that the emulator cannot answer", async () => {
  const emulatorLacks = "it has no hooks";
  const checks = [
    check("skipped", { emulatorLacks, run: fail }),
    check("works", { emulatorLacks, isRehearsed: true }),
    check("broken", { emulatorLacks, isRehearsed: true, run: fail }),
    check("undecided", { run: () => Promise.reject(new Unanswered("not due")) }),
  ];
  const both = { broken: "failed", undecided: "unanswered" };
  expect(await outcomes(checks, { options: { isLocal: true } })).toEqual({ ...both, skipped: "unanswered", works: "unanswered" });
  expect(await outcomes(checks)).toEqual({ ...both, skipped: "failed", works: "passed" });
});

test("counts the requests of each check, and fails only those that promise to lose none", async () => {
  const checks = [check("restore"), check("quiet", { losesNoRequest: true }), check("reboot", { losesNoRequest: true })];
  const [, ...results] = await run(checks, {}, ["10 0", "30 2\na\nb", "35 2\na\nb", "50 3\na\nb\nc"]);
  expect(results).toMatchObject([
    { outcome: "passed", requests: { sent: 20, failed: 2 } },
    { outcome: "passed", requests: { sent: 5, failed: 0 } },
    { outcome: "failed", requests: { sent: 15, failed: 1, lastFailures: ["c"] } },
  ]);
});

test("fails a check if the client reports nothing", async () => {
  expect(await outcomes([check("reboot")], {}, ["10 0", ""])).toEqual({ reboot: "failed" });
});

test("runs the checks of --only with those that they need", async () => {
  const [needed, optional] = [check("needed"), check("optional")];
  const checks = [needed, optional, check("wanted", { needs: needed, blockedBy: optional })];
  expect(await outcomes(checks, { options: { only: ["wanted"] } })).toEqual({
    needed: "passed",
    optional: "not run",
    wanted: "passed",
  });
});

test("does not count a check that Ctrl-C stops as failed, but keeps its output", async () => {
  const controller = new AbortController();
  const interrupted = () => fail().finally(() => controller.abort(new Interruption()));
  const [, { outcome, logs }] = await run([check("stopped", { run: interrupted })], { signal: controller.signal });
  expect(outcome).toBe("not run");
  expect(logs).toContainEqual({ title: "Output", text: "its output" });
});

test("starts no check after the time limit", async () => {
  const results = await run([check("later")], { signal: AbortSignal.abort(new Error("too late")) });
  expect(results).toMatchObject(Array(2).fill({ outcome: "not run", detail: "too late" }));
});
