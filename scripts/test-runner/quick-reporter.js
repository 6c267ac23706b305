/** Prints each test file with its failures. Jest's own summary would count the tests of the level ci as skipped. */
const { relative } = require("node:path");

module.exports = class QuickReporter {
  /**
   * @param {import("@jest/reporters").Test} test
   * @param {import("@jest/reporters").TestResult} result
   */
  onTestResult({ path }, { failureMessage, numPassingTests }) {
    const file = relative(process.cwd(), path);
    if (failureMessage) {
      console.log(`FAIL ${file}\n${failureMessage}`);
    } else if (numPassingTests > 0) {
      console.log(`PASS ${file}`);
    }
  }
};
