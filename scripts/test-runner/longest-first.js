/** Lets jest start with the test files that take longest, so that none of them runs alone at the end. */
const { default: Sequencer } = require("@jest/test-sequencer");
const { rankOf } = require("../../test/levels");

module.exports = class LongestFirst extends Sequencer {
  sort(tests) {
    return super.sort(tests).sort((a, b) => rankOf(a.path) - rankOf(b.path));
  }
};
