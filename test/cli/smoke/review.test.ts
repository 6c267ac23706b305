import { writeFileSync } from "fs";
import { join } from "path";
import { Project } from "../../support/projects/project";
import { recordedPlan } from "../../support/review/recorded-plans";
import type { ScenarioName } from "../../support/review/scenarios";

const project = new Project();
afterAll(() => project.remove());

function review(plan: ScenarioName | object, ...options: readonly string[]) {
  writeFileSync(join(project.folder, "plan.json"), JSON.stringify(typeof plan === "string" ? recordedPlan(plan) : plan));
  return project.run("review", "--plan", "plan.json", ...options);
}

test("review fails for a loss only with --fail-on-loss, and always for a refused plan", async () => {
  const gated = await review("a smaller pool", "--fail-on-loss", "--json");
  expect(JSON.parse(gated.stdout)).toMatchObject({
    // Only a project shows whether the removed steps have `removed` blocks.
    risks: ["ends tasks", "loses data", "unknown"],
    stacks: [{ steps: [{ action: "delete", machines: ["agents-0003"] }, { risks: ["loses data"] }] }],
  });
  expect(gated.status).toBe(2);
  expect(await review("a smaller pool")).toMatchObject({ status: 0 });
  expect(await review("an application's image", "--fail-on-loss", "--markdown")).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("**1.** Deploy `application /web`.\n\n```diff\n"),
  });
  expect(await review("five voters")).toMatchObject({ status: 1, stdout: expect.stringContaining("reconfigure") });
});

test("review reads a plan that PowerShell has saved as UTF-16", async () => {
  const expected = await review("a smaller pool");
  const text = `\uFEFF${JSON.stringify(recordedPlan("a smaller pool"))}\r\n`;
  writeFileSync(join(project.folder, "plan.json"), Buffer.from(text, "utf16le"));
  expect(await project.run("review", "--plan", "plan.json")).toMatchObject({ status: 0, stdout: expected.stdout });
});

test.each([
  [{ format_version: "1.0", values: {} }, "plan.json is not a plan"],
  [{ format_version: "2.0", planned_values: {} }, "must be 1.x, got 2.0"],
  [
    {
      format_version: "1.2",
      planned_values: {},
      output_changes: { mesos_constructs: { before: { version: "9.0.0", format: 9 } } },
    },
    "install version 9.0.0 or later",
  ],
])("review does not take %j for a plan without changes", async (json, message) => {
  expect(await review(json)).toMatchObject({ status: 1, stdout: "", stderr: expect.stringContaining(message) });
});

test("review fails if Terraform cannot plan, and keeps its error out of the summary", async () => {
  project.synthesize(() => undefined);
  writeFileSync(join(project.folder, "terraform"), "#!/bin/sh\necho 'Error: no credentials' >&2; exit 1\n", { mode: 0o755 });
  expect(await project.run("review")).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/^ERROR: The plan has failed\. [^:]*$/m),
    stderr: expect.stringContaining("no credentials"),
  });
});
