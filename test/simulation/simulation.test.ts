import { expectToPass } from "../checks/run-check";

/** The nightly workflow tries new seeds. */
const SAMPLE = "1-35";
/** New voters are lost at the end of a move, a move begins during a restart, and a deployment drains an agent during a `replace`. */
const PINNED = "693,3599,3634";

// The simulation replaces the clock and the child processes of its whole process.
test("no seed of the sample breaks a rule", () => {
  expectToPass("node -r tsx/cjs test/simulation/main.ts", { SEEDS: process.env.SEEDS ?? `${SAMPLE},${PINNED}` });
});
