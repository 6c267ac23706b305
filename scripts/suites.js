/** Which test files run when. All other files are part of every run. */

const MACHINES = "test/machines/";

/** Builds the file system that all machines boot from. */
const BASE = "test/machines/base.test.ts";

/** These suites take minutes, so only `scripts/test --all` runs them. */
const SLOW = [MACHINES, "test/terraform/", "test/outside/", "test/package.test.ts", "test/node-versions.test.ts"];

/** Tests that depend on the version of the AWS provider. */
const WITH_PROVIDER_21 = ["test/golden.test.ts", "test/nodes/attached-interface.test.ts"];

/** These tests load files that are not part of the project, from the folder in the variable `SAMPLES`. */
const SAMPLES = "test/samples/";

module.exports = { BASE, MACHINES, SAMPLES, SLOW, WITH_PROVIDER_21 };
