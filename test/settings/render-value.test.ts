import * as fc from "fast-check";
import { Duration, Size } from "../../lib/core";
import { SettingDefinition, PublicSetting } from "../../lib/settings/flag-entry";
import { renderValue } from "../../lib/settings/render-value";

const OWNER = { path: "Stack/X", program: { name: "Acme", noun: "option" } } as const;

const render = (flag: Partial<SettingDefinition>, value: unknown) => {
  try {
    return renderValue(OWNER, { name: "an_option", property: "anOption", type: "string", meaning: "-", ...flag }, value);
  } catch (error) {
    return (error as Error).message;
  }
};

describe("amounts in a unit", () => {
  test.each<[PublicSetting<SettingDefinition>["unit"], Duration | Size, string]>([
    ["ms", Duration.seconds(2.5), "2500"],
    ["ms", Duration.milliseconds(0), "0"],
    ["secs", Duration.days(7), "604800"],
    ["B", Size.kibibytes(64), "65536"],
    ["B", Size.bytes(1_024_000), "1024000"],
  ])("in %s: renders %s as %s", (unit, value, text) => {
    expect(render({ type: value instanceof Duration ? "duration" : "bytes", unit }, value)).toBe(text);
  });

  test.each([
    ["ms", Duration.milliseconds(0.5), "a Duration in whole milliseconds, such as Duration.seconds(30), got 500000ns"],
    ["secs", Duration.milliseconds(1500), "a Duration in whole seconds, such as Duration.seconds(30), got 1500ms"],
  ] as const)("in %s: rejects %s", (unit, value, text) => {
    expect(render({ type: "duration", unit }, value)).toBe(
      `[Stack/X] the option anOption must be ${text}; omit it to use the default`,
    );
  });

  test("does not change the amount", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 10 ** 9 }), (amount) => {
        expect(Number(render({ type: "duration", unit: "ms" }, Duration.milliseconds(amount)))).toBe(amount);
        expect(Number(render({ type: "duration", unit: "secs" }, Duration.seconds(amount)))).toBe(amount);
        expect(Number(render({ type: "bytes", unit: "B" }, Size.bytes(amount)))).toBe(amount);
      }),
    );
  });
});

test("names flags as their program does in errors", () => {
  expect(render({}, "a\nb")).toBe(
    '[Stack/X] the option anOption must be text without line breaks, and without spaces at its ends, got "a\\nb"; omit it to use the default',
  );
  expect(render({ type: "list" }, ["a b"])).toContain('the option anOption must be a list of texts without spaces and ","');
});
