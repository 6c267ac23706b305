/** Which test files run when. All other files are part of every run. */

/** Builds the file system that all machines boot from. */
const BASE = "test/machines/base.test.ts";

/** This suite checks that no two members are down at the same moment, so only low-priority checks run beside it. */
const UNDISTURBED = "test/machines/day-two.test.ts";

/** These suites take minutes, so only `scripts/test --all` runs them. */
const SLOW = ["test/machines/", "test/terraform/", "test/outside/", "test/package.test.ts", "test/node-versions.test.ts"];

/** These suites need a lot of CPU time and have no time limits. */
const PATIENT = [
  "test/package.test.ts",
  "test/outside/scripts.test.ts",
  "test/in-place-update/agreement.test.ts",
  "test/readme.test.ts",
  "test/reference.test.ts",
  "test/outside/units.test.ts",
  "test/marathon/applications/placement.test.ts",
  "test/state.test.ts",
];

/** Tests that depend on the version of the AWS provider. */
const WITH_PROVIDER_21 = ["test/golden.test.ts", "test/nodes/attached-interface.test.ts"];

/** These tests load files that are not part of the project, from the folder in the variable `SAMPLES`. */
const SAMPLES = "test/samples/";

module.exports = { BASE, PATIENT, SAMPLES, SLOW, UNDISTURBED, WITH_PROVIDER_21 };
