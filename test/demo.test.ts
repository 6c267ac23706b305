import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PROJECT } from "../embedded-aws/folders";
import { demo } from "./support/demo";
import { savedDirectory } from "./support/user-files";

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
