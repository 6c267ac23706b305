import { readdirSync } from "node:fs";
import { join } from "node:path";
import { SynthesizedCluster } from "../lib/testing";
import { Goldens } from "./support/golden";
import { SCENARIOS } from "./support/scenarios";
import { EXAMPLES, stacksOf } from "./support/scenarios/examples";

const goldens = new Goldens();

afterAll(() => goldens.save(Object.keys(SCENARIOS)));

test.each(Object.entries(SCENARIOS))("the machines of %s", (name, stack) => {
  goldens.expect(name, SynthesizedCluster.fromStack(...stacksOf(stack())));
});

test("every golden cluster has its scenario", () => {
  expect(goldens.clusters).toEqual(Object.keys(SCENARIOS).sort());
});

test("the golden files hold each text once, and only the texts of machines", () => {
  expect(goldens.outdatedFiles()).toEqual([]);
});

test("every example in TypeScript is golden", () => {
  const folders = readdirSync(join(__dirname, "..", "examples")).filter((name) => !["README.md", "python"].includes(name));
  expect(folders.sort()).toEqual(Object.keys(EXAMPLES).sort());
});
