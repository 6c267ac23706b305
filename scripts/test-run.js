/** Runs checks and test suites, and collects their results and times. */
const { spawn } = require("node:child_process");
const { existsSync, mkdirSync, readFileSync, rmSync } = require("node:fs");
const { join } = require("node:path");
const { text } = require("node:stream/consumers");
const { stripVTControlCharacters } = require("node:util");
const { resultsOf } = require("./jest-report");

/** @typedef {import("./jest-report").Result} Result */

/**
 * @param {string} output
 * @returns {string} the last lines as one line
 */
function lastLines(output) {
  const lines = stripVTControlCharacters(output)
    .split("\n")
    .map((line) => line.trim());
  return lines.filter(Boolean).slice(-6).join(" | ");
}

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

class TestRun {
  /** @type {Result[]} */
  #results = [];
  /** @type {{ result: Result, env?: NodeJS.ProcessEnv }[]} Files that ran out of time. */
  #toRepeat = [];
  /** @type {string[]} */
  #repeated = [];
  /** @type {{ begun: number, line: string }[]} */
  #times = [];
  #begun = Math.round(performance.timeOrigin);

  /** @param {string} root the project's folder */
  constructor(root) {
    this.root = root;
  }

  /**
   * Runs a check that passes or fails as a whole.
   *
   * @param {string} title
   * @param {string[]} command
   */
  async check(title, ...command) {
    const { passed, output } = await this.#run(title, command);
    const failures = passed ? [] : [`FAILED ${title}: ${lastLines(output)}`];
    this.#results.push({ name: title, passed: passed ? 1 : 0, failures, skipped: [] });
  }

  /**
   * Runs jest, whose tests are counted one by one.
   *
   * @param {string} title
   * @param {string[]} args
   * @param {{ live?: boolean, env?: NodeJS.ProcessEnv }} options `live` prints the output at once instead of at the end
   */
  async suite(title, args, options = {}) {
    for (const result of await this.#jest(title, args, options)) {
      if (result.isLate) {
        this.#toRepeat.push({ result, env: options.env });
      } else {
        this.#results.push(result);
      }
    }
  }

  /** Runs the files that ran out of time again, one at a time, because the computer can have been busy. A file with any other failure is never repeated. */
  async repeatLate() {
    for (const {
      result: { name, failures },
      env,
    } of this.#toRepeat.splice(0)) {
      const results = await this.#jest(`second attempt of ${name}`, ["--runInBand", "--runTestsByPath", name], { env });
      const outcome = results.some((result) => result.failures.length > 0) ? "failed" : "passed";
      this.#repeated.push(`REPEATED ${name}: ${outcome} on the second attempt; the first: ${failures[0]}`);
      this.#results.push(...results);
    }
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

  /** @returns {Record<string, number>} the duration in seconds of each test file that had no failed or skipped tests */
  get seconds() {
    const complete = this.#results.filter(
      ({ seconds, failures, skipped }) => seconds !== undefined && failures.length + skipped.length === 0,
    );
    return Object.fromEntries(complete.map(({ name, seconds }) => [name, seconds]));
  }

  /** @returns {{ minutes: number, lines: string[] }} how long everything took, and when each part began and ended */
  get times() {
    return {
      minutes: (Date.now() - this.#begun) / 60_000,
      lines: [...this.#times].sort((a, b) => a.begun - b.begun).map(({ line }) => line),
    };
  }

  /** @returns {Promise<Result[]>} */
  async #jest(title, args, options) {
    const folder = join(this.root, ".work");
    mkdirSync(folder, { recursive: true });
    const file = join(folder, `jest-${title.replace(/\W+/g, "-")}.json`);
    rmSync(file, { force: true });
    const jest = ["node_modules/.bin/jest", "--ci", ...args, "--json", `--outputFile=${file}`];
    const { passed } = await this.#run(title, jest, options);
    const results = existsSync(file) ? resultsOf(JSON.parse(readFileSync(file, "utf8")), this.root) : [];
    // For example if jest finds no tests, or crashes.
    if (results.length === 0 || (!passed && !results.some(({ failures }) => failures.length > 0))) {
      results.push({ name: title, passed: 0, failures: [`FAILED ${title}: jest ended without a failed test`], skipped: [] });
    }
    return results;
  }

  /** @returns {Promise<{ passed: boolean, output: string }>} */
  async #run(title, [command, ...args], { live = false, env = {} } = {}) {
    const heading = `\n== ${title}: ${[command, ...args].join(" ")}`;
    const begun = Date.now();
    if (live) {
      console.log(heading);
    }
    const output = live ? "inherit" : "pipe";
    const child = spawn(command, args, {
      cwd: this.root,
      stdio: ["ignore", output, output],
      env: { ...process.env, ...env },
    });
    const printed = live ? [] : Promise.all([text(child.stdout), text(child.stderr)]);
    const status = await new Promise((done) => child.on("error", done).on("close", done));
    const all = (await printed).join("\n").trimEnd();
    if (!live) {
      console.log(`${heading}\n${all}`);
    }
    const ended = Date.now();
    console.log(`== ${title}: ${status === 0 ? "passed" : "FAILED"} after ${minutes(ended - begun)}`);
    const line = `${minutes(begun - this.#begun).padStart(6)} - ${minutes(ended - this.#begun).padStart(5)}  ${title}`;
    this.#times.push({ begun, line });
    return { passed: status === 0, output: all };
  }
}

module.exports = { TestRun };
