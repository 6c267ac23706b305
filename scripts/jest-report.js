/** Reads jest's reports (`--json`). */
const { relative } = require("node:path");
const { stripVTControlCharacters } = require("node:util");

/**
 * Result of a test file or a check: the number of passed tests, a line for each test that failed or was skipped, and the duration. `isLate` means that
 * tests failed, and that all of them ran out of time.
 *
 * @typedef {{ name: string, passed: number, failures: string[], skipped: string[], seconds?: number, isLate?: boolean }} Result
 */

const WIDTH = 400;

/** Name suffix of the placeholders that replace the tests of `scripts/test --all` in the quick run. */
const FULL_RUN_ONLY = "(full run only)";

/** How a failure begins if a test, a program, or a script on a machine has exceeded its time limit. */
const OUT_OF_TIME = /^(Error: )?(thrown: "Exceeded timeout of |spawnSync \S+ ETIMEDOUT|on \S+, exit status 124:)/;

/**
 * The reason as one line, without the stack trace.
 *
 * @param {string} message
 * @returns {string}
 */
function reason(message) {
  const [text] = stripVTControlCharacters(message).split(/^\s+at /m);
  const lines = text.split("\n").map((line) => line.trim());
  return lines.filter(Boolean).join(" | ").slice(0, WIDTH);
}

/**
 * @param {object} report
 * @param {string} root the folder that file names are relative to
 * @returns {Result[]}
 */
function resultsOf(report, root) {
  return report.testResults.map(({ name: path, message, status, assertionResults, startTime, endTime }) => {
    const name = relative(root, path);
    const ended = (outcome) => assertionResults.filter((test) => test.status === outcome);
    const failures = ended("failed").map(
      ({ fullName, failureMessages }) => `FAILED ${name}: ${fullName}: ${reason(failureMessages[0] ?? "")}`,
    );
    if (status === "failed" && failures.length === 0) {
      // The file did not start, or failed after its tests.
      failures.push(`FAILED ${name}: ${reason(message)}`);
    }
    const messages = ended("failed").flatMap(({ failureMessages }) => failureMessages);
    return {
      name,
      isLate: messages.length > 0 && messages.every((each) => OUT_OF_TIME.test(reason(each))),
      passed: ended("passed").length,
      failures,
      skipped: ended("pending")
        .filter(({ title }) => !title.endsWith(FULL_RUN_ONLY))
        .map(({ fullName }) => `SKIPPED ${name}: ${fullName}`),
      seconds: Math.round((endTime - startTime) / 1000),
    };
  });
}

module.exports = { FULL_RUN_ONLY, resultsOf };
