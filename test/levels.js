/**
 * The level of each test. A suite is a folder or a file below `test`, without `.test.ts`. Each list starts with its longest suites, which run first.
 *
 * - `quick`: what a contributor needs after a change. It has every suite that the lists below do not name, and needs no root.
 * - `ci`: the linters, the build, the simulation, most other tests without machines, a few applies, a first boot, and a rolling update.
 * - `full`: the remaining machines and applies, and the longest tests without machines.
 *
 * If both lists match a file, the more specific entry decides.
 */
const { existsSync, readdirSync, readFileSync } = require("node:fs");
const { join } = require("node:path");

/** @type {(folder: string, names: string[]) => string[]} */
const inFolder = (folder, names) => names.map((name) => `${folder}/${name}`);

const CI = [
  // A first boot, a rolling update, and an apply.
  "e2e/machines/first-deployment/expired-key",
  "e2e/machines/shared",
  "e2e/machines/framework-changes",
  "e2e/machines/base",
  "e2e/terraform/services",
  // Edits of a deployed stack.
  "e2e/terraform/record",
  "e2e/terraform/edits/sample",
  // These need the build, or other projects' tools.
  "package",
  "checks/lint",
  "checks/provider-5",
  "demo",
  "outside",
  "samples",
  "api",
  "embedded-aws",
  "readme",
  "reference",
  "testing/completeness",
  // These take more than about 3 CPU seconds each.
  "simulation",
  "acceptance/platform",
  "acceptance/shell",
  "cli/status",
  "jenkins/in-cluster",
  "examples",
  "pipeline-workflow",
  "recipes",
  "record/refactored-scenarios",
  "scanning",
  "test-run",
  "web-application",
  ...inFolder("cli", [
    "constrained-tasks",
    "create-secrets",
    "deployed-version",
    "drift",
    "drift-definitions",
    "early-check",
    "empty-pool",
    "guarded-step",
    "guards",
    "init",
    "instance-events",
    "instance-ids",
    "logs",
    "network-quotas",
    "next-steps",
    "operation",
    "patch-day",
    "pending-restarts",
    "persistent-volumes",
    "replace",
    "replace-progress",
    "restore",
    "restore-faults",
    "restore-lock-store",
    "restore-locks",
    "restore-quorum",
    "restore-quorum-choices",
    "restore-quorum-doubts",
    "restore-two-quorums",
    "rotate",
    "rotate-script",
    "run",
    "scaling-replace",
    "scaling-rotate",
    "scaling-status",
    "sessions",
    "shell",
    "status-causes",
    "status-outages",
    "status-programs",
    "status-zones",
    "task-output",
    "ui",
    "voter-data",
  ]),
  "cli/adopt/machines",
  ...inFolder("cli/adopt/project", ["advice", "paths", "text", "workloads"]),
  "cli/local/rehearsal",
  ...inFolder("cli/reconfigure", ["changes", "resize", "steps"]),
  ...inFolder("cli/review", ["comment", "elections", "judgements", "output", "references", "risks", "summaries", "znodes"]),
  ...inFolder("cloud-init", ["common-yaml", "retry", "runcmd", "secrets", "text-arrives"]),
  ...inFolder("core", [
    "check-properties",
    "error-output",
    "every-mistake",
    "file-errors",
    "old-pythons",
    "removed-blocks",
    "tags",
  ]),
  ...inFolder("custom-framework", ["closed", "health", "mesos-framework", "program", "references", "roles"]),
  ...inFolder("frameworks", ["dcos-installer", "zk-authentication"]),
  ...inFolder("iam", ["backup", "machines", "operator", "pipeline"]),
  ...inFolder("in-place-update", [
    "claim",
    "health-members",
    "health-mesos",
    "health-services",
    "health-silence",
    "health-tls",
    "health-zookeeper",
    "release-gate",
  ]),
  ...inFolder("jenkins", ["https", "jenkins-mesos", "plugin-names"]),
  ...inFolder("machine", [
    "formats",
    "keep-alive",
    "placeholders",
    "s3-copy",
    "secret-escapes",
    "secret-files",
    "secrets-at-later-boots",
  ]),
  ...inFolder("marathon/applications", [
    "definitions",
    "deploy",
    "deploy-program",
    "going-back",
    "group",
    "marathon-application",
    "order",
    "other-stacks",
    "placement",
    "scale",
    "secret-env",
    "secret-grants",
  ]),
  ...inFolder("marathon/files", ["application-file", "invalid-definitions", "round-trip"]),
  "marathon/options/resolve-options",
  "mesos/agent-info",
  "mesos/harmful-defaults",
  ...inFolder("mesos/acls", ["acls-of-daemons", "acls-properties", "catalogue"]),
  ...inFolder("mesos/agents", ["agent-lifecycle", "task-output-limit"]),
  "mesos/closed/closed-cluster",
  "mesos/cni/networks",
  ...inFolder("mesos/containers", ["default-container-volumes", "docker", "docker-disks", "docker-registries", "ecr"]),
  "mesos/daemon/cgroups",
  "mesos/files/files",
  "mesos/flags/render-value",
  ...inFolder("mesos/masters", ["handover", "handover-program"]),
  ...inFolder("mesos/modules", ["container-logger", "modules", "oversubscription"]),
  ...inFolder("mesos/operator-api", [
    "command-executor",
    "leaving-agents",
    "mesos-logging-level",
    "mesos-maintenance",
    "mesos-quota",
    "mesos-reservation",
  ]),
  ...inFolder("mesos/operator-api/programs", ["client", "drain", "ended-tasks", "leaving", "operator-drains", "recovery"]),
  ...inFolder("mesos/resources", ["agent-attributes", "mesos-resources-properties"]),
  ...inFolder("mesos/scaling", ["other-constructs", "placement"]),
  ...inFolder("mesos/security", ["authentication", "task-user", "tls"]),
  "metronome/metronome-service",
  "metronome/jobs/tell",
  ...inFolder("monitoring", ["discovery", "found-services", "machine-alarms", "mesos-metrics", "workload-alarms"]),
  "network/two-clusters",
  ...inFolder("nodes", [
    "adopted-hosts",
    "cluster-on-hosts",
    "component-outputs",
    "defaults",
    "early-check",
    "host-secrets",
    "large-pools",
    "machine-set",
    "node-group",
    "node-pool",
    "outbound",
    "shared-nodes",
    "software-mirror",
  ]),
  ...inFolder("nodes/auto-scaling", ["auto-scaling-nodes", "replace-machines", "replacement-batches", "schedules"]),
  ...inFolder("nodes/aws", ["node-role", "stored-boot"]),
  ...inFolder("nodes/content", ["content-findings", "large-content", "machine-content"]),
  ...inFolder("nodes/updates", ["impact", "quorum-guard", "readiness-probe", "rollout"]),
  "packages/mesos-archive",
  ...inFolder("programs", ["claims", "record"]),
  ...inFolder("remote", ["busy-machines", "private-key", "systems-manager-command", "terraform-template"]),
  "scheduler/scheduler",
  ...inFolder("settings", ["adopted-settings", "pass-through"]),
  ...inFolder("testing", ["cluster-text", "compact-text", "scaling", "settings", "synthesized-cluster"]),
  ...inFolder("traefik", [
    "application-routes",
    "http-clients",
    "labels-and-flags",
    "secrets",
    "silent-agents",
    "silent-labels",
    "task-filter",
    "tcp-routes",
    "traefik-discovery",
    "traefik-role",
  ]),
  "zookeeper/quorum-authentication",
  "cluster/applications",
  "cli/reconfigure/releases",
  "cli/releases",
  "programs/release-gate",
];

const FULL = [
  // Machines and applies.
  "e2e/terraform/edits/all",
  "e2e/machines/acceptance",
  "e2e/machines/init",
  "e2e/machines/first-deployment",
  "e2e/machines/reconfigure",
  "e2e/machines/move",
  "e2e/machines/patch-day",
  "e2e/machines/hosts",
  "e2e/machines/zones",
  "e2e/machines/local",
  "e2e/machines/closing",
  "e2e/machines/demo",
  "e2e/machines/day-two",
  "e2e/machines/closed",
  "e2e/machines/adoption",
  "e2e/machines/shipping",
  "e2e/terraform/examples",
  "e2e/terraform/backup",
  "e2e",
  // Other versions of Node.js, the wheel, ShellCheck on every script, and the benchmarks.
  "node-versions",
  "release",
  "outside/scripts",
  "checks/benchmarks",
  "providers",
  // These try every fault or every property, or start many programs. Each takes about a minute or more.
  "simulation/thousand-agents",
  "tokens",
  ...inFolder("cli", ["faults", "quotas", "with-aws", "restore-quorum-faults", "run-reconnect", "lock-plugins"]),
  ...inFolder("cli/adopt/project", ["round-trip", "real-configurations", "real-layouts", "services"]),
  ...inFolder("cli/reconfigure", ["move", "move-faults"]),
  ...inFolder("in-place-update", ["adoption", "agreement"]),
  ...inFolder("jenkins", ["relay", "tls-relay"]),
  ...inFolder("marathon/applications", ["applied", "applied-stacks", "trouble"]),
  "mesos/agents/lifecycle-program",
  "mesos/operator-api/agent-removal",
  ...inFolder("monitoring", ["promtool", "real-telegraf"]),
  "remote/cluster-setting",
  ...inFolder("testing", ["compact-examples", "descriptions"]),
  "traefik/real-tcp-routes",
];

/** Suites that need files which are not part of the project. They run only if these variables name the files. */
const NEEDS_VARIABLES = {
  samples: ["SAMPLES"],
  "monitoring/real-telegraf": ["TELEGRAF"],
  "e2e/machines/acceptance": ["MESOS_DEBS", "DCOS_INSTALLER", "TELEGRAF"],
  "e2e/machines/database": ["MESOS_DEBS", "DCOS_INSTALLER"],
  "e2e/machines/init": ["MESOS_DEBS", "DCOS_INSTALLER"],
  "e2e/machines/monitoring": ["MESOS_DEBS", "DCOS_INSTALLER", "TELEGRAF"],
  "e2e/machines/jenkins": ["MESOS_DEBS", "JENKINS_FILES"],
  "e2e/machines/real-platform": ["MESOS_DEBS", "DCOS_INSTALLER"],
  "e2e/machines/reviewed-changes": ["MESOS_DEBS", "DCOS_INSTALLER"],
  "e2e/virtual-machine": ["MESOS_DEBS", "VIRTUAL_MACHINE"],
};

/** This suite needs a cgroup version 2 without controllers, which exists only if the host binds them to version 1. */
const NEEDS_CGROUP_1 = "e2e/machines/no-controllers";

/** A quick file with one of these words also belongs to `ci`, which adds its blocks that need root or a Debian package, and Python 2.7. */
const HAS_CI_PARTS = /\b(describeUnless|describeMachines|PYTHONS)\b/;

/** @typedef {"quick" | "ci" | "full"} Level */

/** @type {Level[]} */
const LEVELS = ["quick", "ci", "full"];

/** The names of all test files. */
const FILES = readdirSync(__dirname, { recursive: true, encoding: "utf8" }).flatMap(
  (path) => /^(.*)\.test\.ts$/.exec(path)?.[1] ?? [],
);

/** @type {(file: string, suite: string) => boolean} */
const isIn = (file, suite) => `${file}/`.startsWith(`${suite}/`);

/** @type {(file: string) => string} */
const pathOf = (file) => join(__dirname, `${file}.test.ts`);

/** @returns {Array<{ suite: string, fix: string }>} */
function unavailableSuites(hasCgroup2 = existsSync("/sys/fs/cgroup/cgroup.controllers")) {
  return [
    ...(hasCgroup2 ? [{ suite: NEEDS_CGROUP_1, fix: "use a host with cgroup version 1" }] : []),
    ...Object.entries(NEEDS_VARIABLES)
      .filter(([, variables]) => !variables.every((name) => process.env[name]))
      .map(([suite, variables]) => ({ suite, fix: `set ${variables.join(" and ")}` })),
  ];
}

/** @type {(file: string) => string | undefined} The most specific entry of the lists that has a file. */
function entryOf(file) {
  return [...CI, ...FULL].filter((suite) => isIn(file, suite)).sort((a, b) => b.length - a.length)[0];
}

/**
 * @param {string} file
 * @returns {Level[]} the levels in which tests of the file run
 */
function levelsOf(file) {
  const suite = entryOf(file);
  if (suite !== undefined) {
    return [CI.includes(suite) ? "ci" : "full"];
  }
  return HAS_CI_PARTS.test(readFileSync(pathOf(file), "utf8")) ? ["quick", "ci"] : ["quick"];
}

/**
 * @param {Level} level
 * @returns {string[]} the files that run in a level
 */
function filesOf(level) {
  const unavailable = unavailableSuites().map(({ suite }) => suite);
  return FILES.filter((file) => levelsOf(file).includes(level) && !unavailable.some((suite) => isIn(file, suite)));
}

/** @type {(path: string) => number} The position of a test file in the order of a run. */
function rankOf(path) {
  const file = path.slice(__dirname.length + 1, -".test.ts".length);
  const suites = [...CI, ...FULL];
  const suite = entryOf(file);
  return suite === undefined ? suites.length : suites.indexOf(suite);
}

module.exports = { CI, FILES, filesOf, FULL, isIn, LEVELS, pathOf, rankOf, unavailableSuites };
