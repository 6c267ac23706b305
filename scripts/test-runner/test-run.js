/** Runs jest once for each level, and collects the results and times. */
const { spawnSync } = require("node:child_process");
const { existsSync, mkdirSync, readFileSync, rmSync } = require("node:fs");
const { join } = require("node:path");
const { resultsOf } = require("./jest-report");

/** @typedef {import("./jest-report").Result} Result */

/**
 * @param {number} milliseconds
 * @returns {string} such as `12:05`
 */
function minutes(milliseconds) {
  const seconds = Math.round(milliseconds / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

/**
 * One fault can fail all tests of a file, whose lines would push the other files out of view.
 *
 * @param {Result} result
 * @returns {string[]}
 */
function firstFailures({ name, failures }) {
  return failures.length > 3 ? [...failures.slice(0, 2), `FAILED ${name}: ${failures.length - 2} more tests`] : failures;
}

/** @type {(name: string, reason: string) => Result} A failure that belongs to no test. */
const failureOf = (name, reason) => ({ name, passed: 0, failures: [`FAILED ${name}: ${reason}`], skipped: [] });

class TestRun {
  /** @type {Result[]} */
  #results = [];
  /** @type {string[]} */
  #repeated = [];
  /** @type {string[]} A line for each run of jest. */
  times = [];

  /**
   * @param {string} root the project's folder
   * @param {import("node:child_process").StdioOptions} stdio
   */
  constructor(root, stdio = "inherit") {
    this.root = root;
    this.stdio = stdio;
  }

  /**
   * Runs jest. A file that only ran out of time runs again alone, because the computer can have been busy. No other failure is repeated.
   *
   * @param {string} title
   * @param {string[]} args
   */
  run(title, args) {
    for (const result of this.#jest(title, args)) {
      const { name, failures, isLate } = result;
      const results = isLate ? this.#jest(`second attempt of ${name}`, ["--runInBand", "--runTestsByPath", name]) : [result];
      if (isLate) {
        const outcome = results.some((each) => each.failures.length > 0) ? "failed" : "passed";
        this.#repeated.push(`REPEATED ${name}: ${outcome} on the second attempt; the first: ${failures[0]}`);
      }
      this.#results.push(...results);
    }
  }

  /**
   * Records a failure outside of jest.
   *
   * @param {string} name
   * @param {string} reason
   */
  fail(name, reason) {
    this.#results.push(failureOf(name, reason));
  }

  /** @returns {{ passed: number, failed: number, skipped: number, lines: string[] }} counts, and a line per skip, retry, or failure */
  get summary() {
    const failures = this.#results.flatMap((result) => result.failures);
    const skipped = this.#results.flatMap((result) => result.skipped);
    return {
      passed: this.#results.reduce((sum, result) => sum + result.passed, 0),
      failed: failures.length,
      skipped: skipped.length,
      lines: [...skipped, ...this.#repeated, ...this.#results.flatMap(firstFailures)],
    };
  }

  /** @returns {Result[]} */
  #jest(title, args) {
    const file = join(this.root, ".work", `jest-${process.pid}.json`);
    mkdirSync(join(this.root, ".work"), { recursive: true });
    const begun = Date.now();
    const options = { cwd: this.root, stdio: this.stdio };
    const { status } = spawnSync(
      process.execPath,
      ["node_modules/.bin/jest", "--ci", "--json", `--outputFile=${file}`, ...args],
      options,
    );
    this.times.push(`${minutes(Date.now() - begun).padStart(6)}  ${title}`);
    const results = existsSync(file) ? resultsOf(JSON.parse(readFileSync(file, "utf8")), this.root) : [];
    rmSync(file, { force: true });
    // For example if jest finds no tests, or crashes.
    if (results.length === 0 || (status !== 0 && !results.some(({ failures }) => failures.length > 0))) {
      results.push(failureOf(title, "jest ended without a failed test"));
    }
    return results;
  }
}

module.exports = { minutes, TestRun };
