import { readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { SynthesizedCluster } from "../lib/testing";
import { expectGolden, GOLDEN, unusedPrograms } from "./support/golden";
import { SCENARIOS } from "./support/scenarios";
import { EXAMPLES, stacksOf } from "./support/scenarios/examples";

test.each(Object.entries(SCENARIOS))("the machines of %s", (name, stack) => {
  expectGolden(name, SynthesizedCluster.fromStack(...stacksOf(stack())));
});

test("every golden cluster has its scenario", () => {
  const files = readdirSync(GOLDEN, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".txt"));
  expect([...new Set(files.map(dirname))].sort()).toEqual(Object.keys(SCENARIOS).sort());
});

test("every golden program is on a machine", () => {
  expect(unusedPrograms()).toEqual([]);
});

test("every example in TypeScript is golden", () => {
  const folders = readdirSync(join(__dirname, "..", "examples")).filter((name) => !["README.md", "python"].includes(name));
  expect(folders.sort()).toEqual(Object.keys(EXAMPLES).sort());
});
