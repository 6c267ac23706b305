/** Gives all test files of a process the same library, cdktf, and providers. To load them for each file would take 1 s of processor time. */
const { join } = require("node:path");
const { TestEnvironment } = require("jest-environment-node");

const packages = join(__dirname, "..", "node_modules");

/** Jest transforms files while it loads this one, so everything else waits for the first test file. */
let isPrepared = false;

function prepare() {
  if (isPrepared) {
    return;
  }
  isPrepared = true;
  if (process.env.AWS_PROVIDER === "21") {
    require("./provider-21");
  }
  require("tsx/cjs");
  // Each token and construct keeps where it was made, which costs a third of the time of a test, and no test reads it.
  for (const file of ["cdktf/lib/tokens/private/stack-trace", "constructs/lib/private/stack-trace"]) {
    require(join(packages, file)).captureStackTrace = () => [];
  }
  // It adds the checks of arguments, which must not depend on the test files that ran before.
  require("../lib");
}

module.exports = class extends TestEnvironment {
  constructor(...args) {
    super(...args);
    prepare();
    // load-once.js uses it.
    this.global.requireOnce = require;
  }
};
