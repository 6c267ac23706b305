import { MesosPackages, MesosRoleWeight, OperatingSystem } from "../../../lib";
import { FakeMesos } from "../../fakes/mesos/fake-mesos";
import { PYTHONS } from "../../support/programs/pythons";
import { printed } from "../../support/steps/descriptions";
import { runLocally, settingScripts } from "../../support/steps/setting-scripts";
import { mastersWithAccess } from "./masters-with-access";

/** The scripts that set and reset a weight. */
function scripts(role: string, weight: number) {
  const { stack, masters } = mastersWithAccess();
  new MesosRoleWeight(stack, "Weight", { masters, role, weight });
  const { values, removals, triggers } = settingScripts(stack);
  return { set: values.Weight, remove: removals[`weight of role ${role}`], triggers: triggers.Weight };
}

let mesos: FakeMesos;

beforeEach(async () => {
  mesos = await FakeMesos.start();
});
afterEach(() => mesos.stop());

test.each(PYTHONS)("sets, changes, and resets the weight (%s)", async (python) => {
  const role = "b\u00fcro ${x}".replace(" ", "/");
  const set = (weight: number) => runLocally(scripts(role, weight).set, mesos.port, { python });
  expect(await set(2.5)).toEqual({ status: 0, lines: [`weight of role ${role}: 1 -> 2.5`] });
  expect(mesos.weights).toEqual({ [role]: 2.5 });
  expect(await set(2.5)).toEqual({ status: 0, lines: [`weight of role ${role}: nothing to change`] });
  expect(mesos.changes).toHaveLength(1);
  expect(await set(7)).toEqual({ status: 0, lines: [`weight of role ${role}: 2.5 -> 7`] });
  expect(await runLocally(scripts(role, 7).remove, mesos.port, { python })).toEqual({
    status: 0,
    lines: [`weight of role ${role}: 7 -> 1`],
  });
  expect(mesos.weights).toEqual({ [role]: 1 });
});

test("shows only role and weight in plans", () => {
  expect(printed(scripts("services", 2).triggers)).toEqual({ role: "services", weight: "2" });
});

describe("rejects", () => {
  const weight =
    (props: object, masters: object = {}) =>
    () => {
      const made = mastersWithAccess(masters);
      new MesosRoleWeight(made.stack, "Weight", { masters: made.masters, role: "services", weight: 2, ...props });
    };
  const old = { operatingSystem: OperatingSystem.UBUNTU_16_04, packages: MesosPackages.mesosphere({ version: "1.2.3" }) };

  test.each<[string, () => unknown, RegExp]>([
    ["a weight of 0", weight({ weight: 0 }), /^\[test\/Weight\] weight must be a number greater than 0, got 0;/],
    ["the weight NaN", weight({ weight: NaN }), /weight must be a number greater than 0, got NaN/],
    ["an infinite weight", weight({ weight: Infinity }), /weight must be a number greater than 0, got Infinity/],
    ["a role with a space", weight({ role: "a b" }), /role must be a name without spaces .*, got "a b"/],
    ["a missing role", weight({ role: undefined }), /role is required/],
    ["a slash before Mesos 1.3", weight({ role: "a/b" }, old), /slashes, which require Mesos 1\.3\.0, got "a\/b"/],
    [
      "a role that the masters do not list",
      weight({}, { flags: { roles: ["dev"] } }),
      /role must be one of the masters' flags\.roles, \*, dev, got "services"; use a value such as dev/,
    ],
  ])("%s", (_, attempt, message) => {
    expect(attempt).toThrow(message);
  });

  test("a second weight for a role", () => {
    const { stack, masters } = mastersWithAccess();
    new MesosRoleWeight(stack, "One", { masters, role: "services", weight: 2 });
    new MesosRoleWeight(stack, "Other", { masters, role: "dev", weight: 2 });
    expect(() => new MesosRoleWeight(stack, "Two", { masters, role: "services", weight: 3 })).toThrow(
      /^\[test\/Two\] .*weight of role services.*test\/One/,
    );
  });
});
