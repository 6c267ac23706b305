/** Gives all property tests and samples the seed of this run. A test that set its own seed would never try new values. */
const { configureGlobal } = require("fast-check");
const { seedOf } = require("./seeds");

configureGlobal({ seed: seedOf(process.env.SEED) });
