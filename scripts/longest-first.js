/** Lets jest start with the test files that take longest. */
const { relative } = require("node:path");
const { default: Sequencer } = require("@jest/test-sequencer");
const { longestFirst } = require("./test-times");

module.exports = class LongestFirst extends Sequencer {
  sort(tests) {
    return longestFirst(tests, ({ path, context }) => relative(context.config.rootDir, path));
  }
};
