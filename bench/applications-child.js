/**
 * Synthesizes a cluster with applications as `cdktf synth` does, and prints what it costs:
 *   applications-child.js <folder> <aws or hosts> <library, curl, or removable> <number of applications>
 */
const { statSync } = require("node:fs");
const { join } = require("node:path");
const { App } = require("cdktf");
const { applicationStack } = require("./stacks/application-stacks");
const { milliseconds } = require("./measure");

const [outdir, cluster, writer, count] = process.argv.slice(2);
const time = milliseconds(() => {
  const app = new App({ outdir });
  applicationStack(app, cluster, writer, Number(count));
  app.synth();
});
const folder = join(outdir, "stacks", "applications");
const megabytes = (process.resourceUsage().maxRSS * 1024) / 1e6;
console.log(JSON.stringify({ time, megabytes, folder, bytes: statSync(join(folder, "cdk.tf.json")).size }));
