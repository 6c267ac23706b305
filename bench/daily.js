// The emulated AWS is written in TypeScript.
require("tsx/cjs");
const { mkdtempSync, rmSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { join } = require("node:path");
const { CdkCli } = require("../scripts/demo-app/cdk-cli");
const { EmbeddedAws, withoutMachines } = require("../scripts/embedded-aws/embedded-aws");
const { terraformEnvironment } = require("../scripts/embedded-aws/terraform-environment");
const { Project } = require("./daily/projects");
const { byTurns } = require("./measure");
const { comparison, limit } = require("./rows");

const ROUNDS = 3;
const APPLICATIONS = 10;

/** @param {boolean} once */
async function dailyBenchmark(once) {
  const folder = mkdtempSync(join(tmpdir(), "daily-"));
  const aws = await EmbeddedAws.start();
  const base = { ...withoutMachines(terraformEnvironment()), ...new CdkCli(folder).variables, CI: "true" };
  try {
    const ours = Project.fromInit(join(folder, "shop"), aws.environment(base));
    const plain = Project.plain(join(folder, "plain"), aws.account("210987654321").environment(base));
    // This creates the resources, and then fills the caches.
    for (const project of [ours, plain]) {
      project.deploy();
      project.release();
    }

    const [measured, baseline] = byTurns(once ? 1 : ROUNDS, [() => ours.release(), () => plain.release()]);
    const row = (what, timeOf, limits) =>
      comparison({ what, unit: "ms", values: measured.map(timeOf), against: baseline.map(timeOf), ...limits });
    return [
      row("npm test", ({ test }) => test, { budget: 1 }),
      row("npm run deploy", ({ deployment }) => deployment, { budget: 1.5 }),
      row("both", ({ test, deployment }) => test + deployment, { budget: 1.35, target: 0.9 }),
      limit({ what: "state for each application", unit: "KB", value: stateGrowth(ours) / 1000, budget: 62, target: 10 }),
    ];
  } finally {
    await aws.stop();
    rmSync(folder, { recursive: true });
  }
}

/** @param {Project} project */
function stateGrowth(project) {
  const before = project.stateBytes;
  const addition = 'cluster.addApplication(`App${index}`, { image: "nginx:1.27", port: 80, healthCheckPath: "/" });';
  project.edit("app.synth();", `for (let index = 0; index < ${APPLICATIONS}; index++) ${addition}\n$&`);
  project.deploy();
  return (project.stateBytes - before) / APPLICATIONS;
}

module.exports = {
  title: "the test and the deployment of one tag in a project from init, against plain cdktf, in processor time",
  run: dailyBenchmark,
};
