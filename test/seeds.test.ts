import { readFileSync } from "fs";
import * as fc from "fast-check";
import { howToRepeat, seedOf } from "../scripts/test-runner/seeds";
import { FILES, pathOf } from "./levels";

test("the seed is fixed, unless the run tries a new one", () => {
  expect([seedOf(undefined), seedOf("")]).toEqual([2017, 2017]);
  expect(new Set([1, 2, 3].map(() => seedOf(undefined, true))).size).toBeGreaterThan(1);
});

test.each([0, 7, -7])("SEED=%i selects the seed of each kind of run", (seed) => {
  expect([seedOf(String(seed)), seedOf(String(seed), true)]).toEqual([seed, seed]);
});

test.each(["new", "1.5", "1-100", "4294967296"])("SEED=%s is an error", (text) => {
  expect(() => seedOf(text)).toThrow(`SEED must be a whole number from -2147483647 to 2147483647, got "${text}"`);
});

test("the summary says how to repeat a run whose seed is not the fixed one", () => {
  expect(howToRepeat(7)).toEqual([expect.stringContaining("the same command with SEED=7")]);
  expect(howToRepeat(seedOf(undefined))).toEqual([]);
});

test("property tests get the seed of the run, and none sets its own", () => {
  expect(fc.readConfigureGlobal().seed).toBe(seedOf(process.env.SEED));
  const withOwnSeed = FILES.filter((file) => /"fast-check"[^]*\bseed:/.test(readFileSync(pathOf(file), "utf8")));
  expect(withOwnSeed).toEqual([]);
});
