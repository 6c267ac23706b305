import { sampleOf } from "../../scripts/mutation/mutants";
import { Trials } from "../../scripts/mutation/trials";

const MUTANT = { id: "a", key: "0", file: "lib/quorum.ts", line: 1, original: "a > b", replacement: "a >= b" };
const FAILURE = { failure: { name: "counts votes", tests: [1] } };

/** A file with three tests, of which the second reaches the mutant. The arguments are the results with and without the mutant. */
function trialsWith(mutated: object, control: object = {}) {
  const passing = { passed: [0, 1, 2], reach: { 0: { hits: 1, tests: [1] } }, loadKeys: [], seconds: 1, duration: 1, memory: 0 };
  const run = jest.fn(async ({ key, tests }: { key?: string; tests?: number[] }) => ({
    ...passing,
    ...(tests && (key === undefined ? control : mutated)),
  }));
  const file = { name: "test/quorum.test.ts", outcomes: {}, save: jest.fn() };

  return { run, trials: new Trials([MUTANT], [file as never], 30, () => ({ run, stop: jest.fn() })) };
}

test.each([
  ["killed", "a test fails only with it", FAILURE, {}],
  ["survived", "all tests pass", {}, {}],
  ["unclear", "the test also fails without it", FAILURE, FAILURE],
  ["unclear", "the test runs out of time", { ...FAILURE, problem: "a test ran out of time" }, {}],
])("a mutant counts as %s if %s", async (status, _, mutated, control) => {
  expect(await trialsWith(mutated, control).trials.judge(MUTANT)).toMatchObject({ status });
});

test("runs only the tests that reach a mutant, and only once", async () => {
  const { run, trials } = trialsWith({});

  await trials.judge(MUTANT);
  await trials.judge(MUTANT);

  expect(run.mock.calls.map(([{ tests }]) => tests)).toEqual([undefined, [1]]);
});

test("a sample depends on its seed, and not on the order of the sources", () => {
  const mutants = [..."abcdefghij"].map((id) => ({ ...MUTANT, id }));

  expect(sampleOf([...mutants].reverse(), "1", 5).slice(0, 3)).toEqual(sampleOf(mutants, "1", 3));
  expect(sampleOf(mutants, "2", 3)).not.toEqual(sampleOf(mutants, "1", 3));
});

test("jest's process loads neither Python nor an entry point", () => {
  const others = ["programs/team/guard.py", "cli/deploy-script/main.ts"].map((file) => ({ ...MUTANT, id: file, file }));

  expect(new Trials([MUTANT, ...others], [], 30, () => ({ run: jest.fn(), stop: jest.fn() })).sources).toEqual([MUTANT.file]);
});
