import { writeFileSync } from "fs";
import { join } from "path";
import { App, TerraformLocal, TerraformOutput, TerraformStack } from "cdktf";
import { Project } from "../../support/projects/project";

const project = new Project();
afterAll(() => project.remove());

const OUTPUT = "cross-stack-output-localversion";
const lacks = (name: string) =>
  `Error: Unsupported attribute\n\n  on cdk.tf.json line 9\n\nThis object does not have an attribute named\n"${name}".\n\n`;
const NO_STATE =
  "Error: Unable to find remote state\n\nNo stored state was found for the given workspace in the given backend.\n";

/** Only the stack `base` has a plan. */
const TERRAFORM = `#!/bin/sh
case "$PWD $1" in
  */top\\ plan) cat "$HOME/errors" >&2; exit 1 ;;
  *\\ show) cat "$HOME/plan.json" ;;
esac
`;

beforeAll(() => {
  const app = new App({ outdir: join(project.folder, "cdktf.out") });
  const [top, base] = ["top", "base"].map((id) => new TerraformStack(app, id));
  new TerraformOutput(top, "copy", { value: new TerraformLocal(base, "version", "v1").asString });
  app.synth();
  writeFileSync(join(project.folder, "terraform"), TERRAFORM, { mode: 0o755 });
});

test.each([
  ["a new output", "create", lacks(OUTPUT), 2],
  ["many references to a new output", "create", lacks(OUTPUT).repeat(50), 2],
  ["a new stack", "create", NO_STATE, 2],
  ["a new output and a different error", "create", `${lacks(OUTPUT)}Error: no credentials\n`, 1],
  ["a different attribute", "create", lacks("other"), 1],
  ["a state that should exist", "update", NO_STATE, 1],
])("a plan that fails for %s", async (_, action, errors, status) => {
  const plan = { format_version: "1.2", planned_values: {}, output_changes: { [OUTPUT]: { actions: [action] } } };
  writeFileSync(join(project.folder, "plan.json"), JSON.stringify(plan));
  writeFileSync(join(project.folder, "errors"), errors);
  expect(await project.run("review", "--fail-on-loss")).toMatchObject({
    status,
    stdout: expect.stringContaining(
      status === 2 ? "UNKNOWN: Terraform cannot plan this stack yet" : "ERROR: The plan has failed",
    ),
  });
});
