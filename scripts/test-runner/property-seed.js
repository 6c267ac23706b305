/** Fixes the seed of property tests in CI, so that results do not depend on luck. Elsewhere, each run tries new values. */
const { configureGlobal } = require("fast-check");

if (process.env.CI) {
  configureGlobal({ seed: 2017 });
}
