/** Shares the library, cdktf, and the providers among all test files of a process. Loading them costs 1 s of CPU time per file. */
const { subscribe } = require("node:diagnostics_channel");
const { join, relative } = require("node:path");
const { TestEnvironment } = require("jest-environment-node");
const { cpuSeconds, logCpu } = require("./cpu-log");
const { recordOutputFolders, removeOutputFolders } = require("./output-folders");
const { checkpointTokens } = require("./token-checkpoint");
const { hideRealAws } = require("./without-aws");

hideRealAws();

// No apply of a test may ask a real vendor. test/support/terraform/early-check.ts turns the check on, with simulated vendors.
process.env.MESOS_CONSTRUCTS_EARLY_CHECK = "off";

// test/support/terraform/secrets-step.ts runs the real step for secrets.
process.env.JSII_NODE = join(__dirname, "node-for-steps");

// Fake servers share the event loop with their clients. After a long synthesis, the overdue timer of an idle connection would
// close it just as the client sends its next request. So only clients close idle connections.
subscribe("http.server.request.start", ({ server }) => {
  server.keepAliveTimeout = 0;
});

/** Jest transforms files while it loads this module, so the setup is deferred until the first test file. */
let isPrepared = false;

function prepare() {
  if (isPrepared) {
    return;
  }
  isPrepared = true;
  require("./require-typescript");
  require("./without-stack-traces");
  recordOutputFolders(require("cdktf").Testing);
  // Loading the library installs the argument checks, which must not depend on which test files ran earlier.
  require("../../lib");
}

module.exports = class extends TestEnvironment {
  #testFile;
  #dropTokens;
  #cpuBefore = cpuSeconds();
  #cpuOfMachines = 0;
  #begun = Date.now();

  constructor(config, context) {
    super(config, context);
    this.#testFile = relative(config.projectConfig.rootDir, context.testPath);
    prepare();
    this.#dropTokens = checkpointTokens();
    // load-once.js uses it.
    this.global.requireOnce = require;
    // `Bench` uses it.
    this.global.countCpuOfMachines = (seconds) => (this.#cpuOfMachines += seconds);
  }

  async teardown() {
    logCpu(this.#testFile, cpuSeconds() - this.#cpuBefore, this.#cpuOfMachines, (Date.now() - this.#begun) / 1000);
    removeOutputFolders();
    this.#dropTokens();
    await super.teardown();
  }
};
