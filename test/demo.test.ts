import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PROJECT, WORK } from "../embedded-aws/folders";
import { demo } from "./support/demo";
import { savedDirectory } from "./support/user-files";

/** Function, address, host name, cluster, myid, and quorum. */
const ROWS = [1, 2, 3].map(
  (n) => new RegExp(`ZooKeeper \\+ Mesos master \\+ Mesos agent +10\\.20\\.\\d+\\.\\d+ +mesos-${n} +small +${n} +2\\b`),
);

test("deploys the small cluster, prints its machines and outputs, and destroys it", async () => {
  const { output, ...result } = await demo([]);
  expect(result).toEqual({ status: 0, errors: [] });
  expect(output).toContain("read back from the emulated AWS");
  expect(output).toMatch(/"shell" = "aws ssm start-session --region eu-west-1 --target i-[0-9a-f]+"/);
  expect(output).toContain("Machines left: 0");
  ROWS.forEach((row) => expect(output).toMatch(row));
  const written = (path: string) => readFileSync(join(WORK, "demo/small-cluster", path), "utf8");
  expect(written("cluster.mmd")).toContain("mesos-1 to -3");
  expect(written("mesos-2/rootfs/etc/mesos-master/quorum")).toBe("2\n");
}, 600_000);

test.each([
  ["applications", "no-terraform does not run", { TERRAFORM_BINARY_NAME: "no-terraform" }],
  // Without Terraform too, so that a broken check connects to nothing.
  ["book-cluster-b", "Terraform would connect to its machines over SSH", { TERRAFORM_BINARY_NAME: "no-terraform" }],
])("only synthesizes %s, and says in its last line that %s", async (example, reason, env) => {
  const { output, ...result } = await demo([`examples/${example}`], env);
  expect(result).toEqual({ status: 0, errors: [] });
  expect(output).toMatch(/as it would be deployed:\n\nFunction.*\nZooKeeper \+ Mesos master/);
  expect(output.trimEnd().split("\n").at(-1)).toContain(`Synthesized but not deployed: ${reason}`);
});

test("does not touch the state of an app with its own backend", async () => {
  const folder = savedDirectory({
    "cdktf.json": JSON.stringify({ language: "typescript", app: "npx tsx main.js", projectId: "own", sendCrashReports: "false" }),
    "real.tfstate": "{}",
    "main.js": `const { App, LocalBackend } = require("${PROJECT}/node_modules/cdktf");
      const { SmallCluster } = require("${PROJECT}/examples/small-cluster/stack.ts");
      const app = new App();
      new LocalBackend(new SmallCluster(app, "own"), { path: __dirname + "/real.tfstate" });
      app.synth();`,
  });
  expect((await demo([folder])).output).toContain("Synthesized but not deployed: the app has its own backend");
  expect(readFileSync(join(folder, "real.tfstate"), "utf8")).toBe("{}");
});

test("rejects a folder without an app", async () => {
  expect(await demo(["examples"])).toEqual({ status: 2, output: "", errors: [expect.stringMatching(/^Usage: .*cdktf\.json/)] });
});
