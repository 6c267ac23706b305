import { AclEntity, MesosPackages, MesosQuota, OperatingSystem, Secret, Size } from "../../../lib";
import { FakeMesos } from "../../fakes/mesos/fake-mesos";
import { PYTHONS } from "../../support/programs/pythons";
import { printed } from "../../support/steps/descriptions";
import { partsOf, runLocally, settingScripts } from "../../support/steps/setting-scripts";
import { mastersWithAccess } from "./masters-with-access";

const OLD = { operatingSystem: OperatingSystem.UBUNTU_16_04, packages: MesosPackages.mesosphere({ version: "1.8.0" }) };

function scripts(props: object, masters: object = {}, role = "dev") {
  const made = mastersWithAccess(masters);
  new MesosQuota(made.stack, "Quota", { masters: made.masters, role, ...props });
  const { values, removals, triggers } = settingScripts(made.stack);
  return { set: values.Quota, remove: removals[`quota of role ${role}`], triggers: triggers.Quota };
}

let mesos: FakeMesos;

beforeEach(async () => {
  mesos = await FakeMesos.start();
});
afterEach(() => mesos.stop());

const run = (script: string, python = "python3") => runLocally(script, mesos.port, { python });

test.each(PYTHONS)("sets, changes, and removes limits (%s)", async (python) => {
  const set = (limits: object, more: object = {}) => run(scripts({ limits, ...more }).set, python);
  expect(await set({ cpus: 10, mem: Size.gibibytes(2) })).toEqual({
    status: 0,
    lines: ["quota of role dev: limit cpus none -> 10, limit mem none -> 2048"],
  });
  expect(mesos.quotas).toEqual([{ role: "dev", limits: { cpus: { value: 10 }, mem: { value: 2048 } } }]);
  expect(await set({ cpus: 10, mem: Size.gibibytes(2) })).toEqual({ status: 0, lines: ["quota of role dev: nothing to change"] });
  expect(mesos.changes).toHaveLength(1);
  expect(await set({ cpus: 1.5, others: { licences: 3 } }, { guarantees: { cpus: 1, gpus: 0 } })).toEqual({
    status: 0,
    lines: [
      "quota of role dev: limit cpus 10 -> 1.5, limit licences none -> 3, limit mem 2048 -> none, guarantee cpus none -> 1",
    ],
  });
  expect(await run(scripts({ limits: { cpus: 1 } }).remove, python)).toEqual({
    status: 0,
    lines: ["quota of role dev: limit cpus 1.5 -> none, limit licences 3 -> none, guarantee cpus 1 -> none"],
  });
  expect(mesos.quotas).toEqual([{ role: "dev" }]);
});

test("sets a limit that the role exceeds only with force", async () => {
  const { status, lines } = await run(scripts({ limits: { cpus: 0 } }).set);
  expect([status, lines[1]]).toEqual([
    1,
    expect.stringMatching(
      /api\/v1 \{"type": "UPDATE_QUOTA".*: Mesos returned 400: Invalid QuotaConfig: Role is already consuming 'cpus:1' \(use 'force' flag to bypass this check\); adjust the quota, or set force: true to apply/,
    ),
  ]);
  // Another request would fail too.
  expect(mesos.changes).toHaveLength(1);
  expect(await run(scripts({ limits: { cpus: 0 }, force: true }).set)).toEqual({
    status: 0,
    lines: ["quota of role dev: limit cpus none -> 0"],
  });
});

describe("before Mesos 1.9", () => {
  const set = (cpus: number, more: object = {}, python = "python3") =>
    run(scripts({ guarantees: { cpus }, ...more }, OLD).set, python);

  test.each(PYTHONS)("sets, replaces, and removes guarantees through the old endpoint (%s)", async (python) => {
    expect(await set(10, {}, python)).toEqual({ status: 0, lines: ["quota of role dev: guarantee cpus none -> 10"] });
    expect(await set(10, {}, python)).toEqual({ status: 0, lines: ["quota of role dev: nothing to change"] });
    expect(await set(20, {}, python)).toEqual({ status: 0, lines: ["quota of role dev: guarantee cpus 10 -> 20"] });
    expect(mesos.quotas).toEqual([{ role: "dev", guarantees: { cpus: { value: 20 } } }]);
    expect(await run(scripts({ guarantees: { cpus: 20 } }, OLD).remove, python)).toMatchObject({ status: 0 });
    expect(mesos.changes.map((change) => change.split(" ", 2).join(" "))).toEqual([
      "POST /quota",
      "DELETE /quota/dev",
      "POST /quota",
      "DELETE /quota/dev",
    ]);
    expect(mesos.quotas).toEqual([]);
  });

  test("restores the old quota if Mesos rejects the new one", async () => {
    await set(10);
    const { status, lines } = await set(1000);
    expect(status).toBe(1);
    expect(lines.at(-1)).toMatch(
      /Mesos returned 409: Not enough available cluster capacity .*; adjust the quota, or set force: true/,
    );
    expect(mesos.quotas).toEqual([{ role: "dev", guarantees: { cpus: { value: 10 } } }]);
    expect(await set(1000, { force: true })).toMatchObject({ status: 0 });
  });

  test("encodes special characters in roles", async () => {
    const role = "b\u00fcro%2f?";
    const { set: script, remove } = scripts({ guarantees: { cpus: 1 } }, OLD, role);
    await run(script);
    expect(mesos.quotas).toMatchObject([{ role }]);
    await run(remove);
    expect(mesos.quotas).toEqual([]);
  });
});

test("names the manual command for a failed removal", () => {
  const manualCommand = ({ remove }: { remove: string }) =>
    /send (.*) to the leading master/.exec(String(partsOf(remove).input.ifLeft))?.[1];
  expect(manualCommand(scripts({ limits: { cpus: 1 } }))).toBe(
    'POST /api/v1 {"type":"UPDATE_QUOTA","update_quota":{"force":true,"quota_configs":[{"role":"dev"}]}}',
  );
  expect(manualCommand(scripts({ guarantees: { cpus: 1 } }, OLD))).toBe("DELETE /quota/dev");
});

test("shows every amount in plans", () => {
  const { triggers } = scripts({ limits: { cpus: 10, mem: Size.gibibytes(1) }, guarantees: { cpus: 1 }, force: true });
  expect(printed(triggers)).toEqual({
    role: "dev",
    "limit cpus": "10",
    "limit mem": "1024",
    "guarantee cpus": "1",
    force: "true",
  });
});

describe("rejects", () => {
  const quota =
    (props: object, masters: object = {}) =>
    () =>
      scripts({ limits: { cpus: 1 }, ...props }, masters);
  const OPERATOR = { authentication: { operator: { principal: "operator", secret: Secret.fromParameter("/operator") } } };
  const closed = [{ principals: AclEntity.ANY, roles: AclEntity.NONE }];

  test.each<[string, () => unknown, RegExp]>([
    ["empty limits", quota({ limits: {} }), /^\[test\/Quota\] a quota requires limits or guarantees/],
    ["a guarantee of 0", quota({ limits: undefined, guarantees: { cpus: 0 } }), /requires limits or guarantees/],
    ["a negative amount", quota({ limits: { cpus: -1 } }), /limits\.cpus must be a number of at least 0, .*got -1/],
    [
      "an amount with four decimals",
      quota({ guarantees: { others: { a: 0.0001 } } }),
      /guarantees\.a must be .* at most three decimals, got 0\.0001/,
    ],
    [
      "a repeated resource",
      quota({ limits: { cpus: 1, others: { cpus: 2 } } }),
      /limits\.others must have names of other resources, got "cpus"; use the properties cpus, mem/,
    ],
    ["a resource without a name", quota({ limits: { others: { "": 2 } } }), /limits\.others must have names .*got ""/],
    ["text as an amount", quota({ limits: { cpus: "1" } }), /limits\.cpus must be a number/],
    ["an amount above 10^12", quota({ limits: { cpus: 2e12 } }), /limits\.cpus must be a number/],
    [
      "a guarantee above its limit",
      quota({ guarantees: { cpus: 2 } }),
      /guarantees\.cpus must not exceed limits\.cpus, got "2 and 1"/,
    ],
    ["a role with a slash", quota({ role: "a/b" }), /role of a quota must not contain slashes, got "a\/b"/],
    [
      "limits before Mesos 1.9",
      quota({}, OLD),
      /the property limits requires Mesos 1\.9\.0, got "Mesos 1\.8\.0"; use guarantees/,
    ],
    [
      "the role * before Mesos 1.9",
      quota({ role: "*", limits: undefined, guarantees: { cpus: 1 } }, OLD),
      /a quota for the role \* requires Mesos 1\.9\.0, got "Mesos 1\.8\.0"/,
    ],
    [
      "ACLs that deny quotas",
      quota({}, { ...OPERATOR, acls: { updateQuotas: closed } }),
      /acls\.updateQuotas .* must allow dev for the operator operator/,
    ],
    ["ACLs that hide quotas", quota({}, { ...OPERATOR, acls: { toGetQuotas: closed } }), /acls\.toGetQuotas .* must allow dev/],
  ])("%s", (_, attempt, message) => {
    expect(attempt).toThrow(message);
  });

  test("nothing for the role * since Mesos 1.9", () => {
    expect(quota({ role: "*" })).not.toThrow();
  });
});
