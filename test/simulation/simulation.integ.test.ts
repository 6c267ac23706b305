import { seedOf } from "../../scripts/test-runner/seeds";
import { expectToPass } from "../checks/run-check";
import { SCRIPTS } from "./story/scripts";

/** The first seed is that of the property tests, so the top level tries new ones. */
const FIRST_SEED = Math.abs(seedOf(process.env.SEED));
const SAMPLE = `${FIRST_SEED}-${FIRST_SEED + 19}`;

// The simulation replaces the clock and the child processes of its whole process.
const SIMULATE = "node -r ./scripts/test-runner/require-typescript test/simulation/main.ts";

test("no seed of the sample breaks a rule", () => {
  expectToPass(SIMULATE, { SEEDS: process.env.SEEDS ?? SAMPLE });
});

test("no script breaks a rule", () => {
  expectToPass(SIMULATE, { SCRIPT: Object.keys(SCRIPTS).join(","), SEEDS: "1" });
});
