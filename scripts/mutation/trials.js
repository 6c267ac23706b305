/** Decides whether the tests catch a mutant, with as few runs as possible. */
const { JestProcess } = require("./jest-process");

const MINUTE = 60_000;

/** The assumed CPU seconds of a file that has not run yet. */
const UNKNOWN_SECONDS = 8;

/**
 * @typedef {import("./mutants").Mutant} Mutant
 * @typedef {import("./test-files").TestFile} TestFile
 * @typedef {{ tests: number[], hits: number, isAtLoad: boolean }} Reach
 * @typedef {{ passed: number[], reach: Record<string, Reach | null>, seconds: number, duration: number }} Baseline
 * @typedef {{ status: "killed" | "survived" | "unreached" | "unclear", detail?: string, seconds?: number }} Outcome
 */

/** @type {(file: string) => boolean} Loading an entry point would run its program. */
const canBeLoaded = (file) => file.endsWith(".ts") && !file.endsWith("/main.ts");

class Trials {
  /**
   * @param {Mutant[]} mutants all that the copy has
   * @param {TestFile[]} testFiles
   * @param {number} mostSeconds for each mutant
   * @param {() => Pick<JestProcess, "run" | "stop">} newProcess
   */
  constructor(mutants, testFiles, mostSeconds, newProcess = () => new JestProcess()) {
    this.mutants = mutants;
    this.sources = [...new Set(mutants.map(({ file }) => file))].filter(canBeLoaded);
    this.testFiles = testFiles;
    this.mostSeconds = mostSeconds;
    this.shared = newProcess();
    // A mutant that acts while its module loads cannot be turned off again.
    this.dedicated = newProcess();
  }

  /** @type {(mutant: Mutant) => Promise<Outcome>} */
  async judge(mutant) {
    const stored = this.testFiles.map(({ outcomes }) => outcomes[mutant.id]).find((outcome) => outcome?.status === "killed");
    if (stored !== undefined) {
      return { ...stored, detail: `${stored.detail} (in an earlier run; --again repeats it)` };
    }

    this.dedicated.stop();
    const waiting = this.#mostPromisingFirst(mutant);
    const outcomes = [];
    let seconds = 0;
    while (waiting.length > 0 && seconds < this.mostSeconds) {
      const file = waiting.shift();
      const outcome = file.outcomes[mutant.id] ?? (await this.#try(mutant, file));
      if (outcome.status === "killed") {
        return outcome;
      }
      outcomes.push(outcome);
      seconds += outcome.seconds ?? 0;
    }

    const passed = outcomes.filter(({ status }) => status === "survived").length;
    const detail = `${passed} test files reach it and pass, ${waiting.length} were not tried`;
    return outcomes.find(({ status }) => status === "unclear") ?? { status: passed > 0 ? "survived" : "unreached", detail };
  }

  /** Prefers cheap files, files that are named like the source, and files that have killed other mutants of the source. */
  #mostPromisingFirst(mutant) {
    const wordsOf = (path) => path.split(".")[0].split(/[/-]/);
    const words = [...new Set(wordsOf(mutant.file))];
    const neighbors = this.#neighborsOf(mutant);

    const promiseOf = ({ name, baseline, outcomes }) => {
      const sharedWords = words.filter((word) => wordsOf(name).includes(word)).length;
      const kills = neighbors.filter(({ id }) => outcomes[id]?.status === "killed").length;
      return (4 ** sharedWords * (1 + 2 * kills)) / (1 + (baseline?.seconds ?? UNKNOWN_SECONDS));
    };
    return this.testFiles
      .filter(({ baseline }) => baseline?.reach[mutant.id] !== null)
      .map((file) => ({ file, promise: promiseOf(file) }))
      .sort((a, b) => b.promise - a.promise)
      .map(({ file }) => file);
  }

  #neighborsOf(mutant) {
    return this.mutants.filter(({ file }) => file === mutant.file);
  }

  /** @type {(mutant: Mutant, file: TestFile) => Promise<Outcome>} */
  async #try(mutant, file) {
    if (file.baseline?.reach[mutant.id] === undefined) {
      await this.#recordBaseline(file);
    }
    const tests = this.#testsThatReach(mutant, file.baseline);
    if (tests.length === 0) {
      return { status: "unreached" };
    }

    const outcome = await this.#run(mutant, file, tests);
    if (outcome.status !== "unclear") {
      file.outcomes[mutant.id] = outcome;
      file.save();
    }
    return outcome;
  }

  async #recordBaseline(file) {
    const run = await this.shared.run({ file: file.name, sources: this.sources }, 20 * MINUTE);
    if (run.problem ?? run.failure) {
      console.warn(`${file.name} fails without a mutant, so only its passing tests count: ${run.problem ?? run.failure.name}`);
    }

    const reachOf = (key) => {
      const tests = run.passed.filter((test) => run.reach[key]?.tests.includes(test));
      const isAtLoad = run.loadKeys.includes(key);
      return tests.length > 0 || isAtLoad ? { tests, hits: run.reach[key]?.hits ?? 0, isAtLoad } : null;
    };
    const reach = Object.fromEntries(this.mutants.map(({ id, key }) => [id, reachOf(key)]));
    file.baseline = { passed: run.passed, reach, seconds: run.seconds, duration: run.duration };
    if (run.problem === undefined) {
      file.save();
    }
  }

  /** No switch shows who reads a constant, so it gets the tests that run any function of its source. */
  #testsThatReach(mutant, { passed, reach }) {
    if (!reach[mutant.id]?.isAtLoad) {
      return reach[mutant.id]?.tests ?? [];
    }

    const inFunctions = this.#neighborsOf(mutant).filter(({ id }) => !reach[id]?.isAtLoad);
    return passed.filter((test) => inFunctions.length === 0 || inFunctions.some(({ id }) => reach[id]?.tests.includes(test)));
  }

  /** @type {(mutant: Mutant, file: TestFile, tests: number[]) => Promise<Outcome>} */
  async #run(mutant, file, tests) {
    const { passed, reach, duration } = file.baseline;
    const { isAtLoad, hits } = reach[mutant.id];
    const request = { file: file.name, sources: this.sources };
    const timeLimit = 2 * MINUTE + 3 * duration;
    const unclear = (reason) => ({ status: "unclear", detail: `${file.name}: ${reason}`, seconds: this.mostSeconds / 2 });

    const mutated = { ...request, tests, key: mutant.key, hitLimit: 10_000 + 100 * hits };
    const { problem, failure, seconds } = await (isAtLoad ? this.dedicated : this.shared).run(mutated, timeLimit);
    if (problem !== undefined) {
      return unclear(problem);
    }
    if (failure === undefined) {
      return { status: "survived", seconds };
    }

    const control = await this.shared.run({ ...request, tests: tests === passed ? passed : failure.tests }, timeLimit);
    if (control.problem === undefined && control.failure === undefined) {
      return { status: "killed", detail: `${file.name}: ${failure.name}` };
    }

    // The test can depend on a skipped test, or an earlier mutant can have left a wrong value in a cache.
    this.shared.stop();
    return tests === passed ? unclear("it also fails without the mutant") : this.#run(mutant, file, passed);
  }
}

module.exports = { Trials };
