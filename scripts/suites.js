/** Which test files run when. All other files are part of every run. */

const MACHINES = "test/machines/";

/** Builds the file system that all machines boot from. */
const BASE = "test/machines/base.test.ts";

/** These suites take minutes. */
const LARGE = [MACHINES, "test/terraform/", "test/outside/", "test/package.test.ts", "test/node-versions.test.ts"];

/** These files take more than about 10 CPU seconds each, mostly because they start Terraform, Python, or the command for every test. */
const HEAVY = [
  "test/(demo|providers|readme|recipes|reference|tokens).test",
  "test/cli/(create-secrets|drift|faults|logs|next-steps|quotas|replace|replace-progress|restore|rotate|run|sessions).test",
  "test/cli/(scaling-replace|scaling-rotate|scaling-status|status|status-causes).test",
  "test/cloud-init/runcmd.test",
  "test/core/error-output.test",
  "test/embedded-aws/repairs.test",
  "test/iam/(backup|machines).test",
  "test/in-place-update/health-mesos.test",
  "test/jenkins/leader-relay.test",
  "test/machine/(keep-alive|secret-files).test",
  "test/marathon/applications/(applied|applied-stacks|deploy|going-back|group|trouble).test",
  "test/marathon/files/round-trip.test",
  "test/mesos/(acls/acls-properties|agents/lifecycle-program|closed/closed-cluster|containers/docker-disks).test",
  "test/mesos/(operator-api/leaving-agents|operator-api/programs/ended-tasks|scaling/other-constructs).test",
  "test/mesos/security/authentication.test",
  "test/metronome/jobs/tell.test",
  "test/nodes/(auto-scaling/replace-machines|auto-scaling/replacement-batches|aws/stored-boot).test",
  "test/nodes/(content/large-content|updates/quorum-guard|updates/rollout).test",
  "test/packages/pinned-keys.test",
  "test/remote/(busy-machines|cluster-setting|systems-manager-command).test",
  "test/scheduler/scheduler.test",
  "test/testing/completeness.test",
  "test/traefik/(silent-labels|task-filter).test",
  "test/zookeeper/quorum-authentication.test",
];

/** Patterns for the files that only `scripts/test --all` runs. */
const SLOW = [...LARGE, ...HEAVY];

/** Tests that depend on the version of the AWS provider. */
const WITH_PROVIDER_21 = ["test/golden.test.ts", "test/nodes/attached-interface.test.ts"];

/** These tests load files that are not part of the project, from the folder in the variable `SAMPLES`. */
const SAMPLES = "test/samples/";

module.exports = { BASE, MACHINES, SAMPLES, SLOW, WITH_PROVIDER_21 };
