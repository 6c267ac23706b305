import * as fc from "fast-check";
import { mapTexts } from "../../lib/core/plain-object";

describe("mapTexts", () => {
  const marked = (text: string) => `<${text}>`;

  test("converts the texts of any JSON value, and keeps its keys and their order", async () => {
    await fc.assert(
      fc.property(fc.json(), (json) => {
        const expected = JSON.parse(json, (_, value) => (typeof value === "string" ? marked(value) : value));
        expect(JSON.stringify(mapTexts(JSON.parse(json), marked))).toBe(JSON.stringify(expected));
      }),
    );
  });

  test("keeps a key named __proto__", () => {
    expect(JSON.stringify(mapTexts(JSON.parse('{"__proto__":{"a":"b"}}'), marked))).toBe('{"__proto__":{"a":"<b>"}}');
  });

  test("omits properties that are undefined before or after the conversion", () => {
    const copy = mapTexts<object>({ unset: undefined, empty: "", list: [undefined] }, (text) => text || undefined);
    expect(Object.entries(copy)).toEqual([["list", [null]]]);
  });

  test("converts what toJSON() returns", () => {
    expect(mapTexts([{ toJSON: () => "lazy" }, { toJSON: "data" }], marked)).toEqual(["<lazy>", { toJSON: "<data>" }]);
  });

  test("does not convert a result again", () => {
    expect(mapTexts(['{"a":"1"}'], (text) => JSON.parse(text))).toEqual([{ a: "1" }]);
  });
});
