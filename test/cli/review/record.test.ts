import { PlanJson, planOf } from "../../../cli/cluster/plan";
import { asText } from "../../../cli/commands/review/output/formats";
import { layoutOf } from "../../../cli/commands/review/output/layout";
import { reviewOf } from "../../../cli/commands/review/review";
import { DELETION_PROTECTION_NAME, RECORD_NAME } from "../../../lib/contracts/stack/record-name";
import { isSecretsStep, SECRETS_STEP_PREFIX } from "../../../lib/contracts/stack/secrets-step";
import { howToConsent } from "../../../lib/record/consent";

const summaryOf = (plan: PlanJson) => asText(layoutOf(reviewOf("platform", { format_version: "1.2", ...plan }, {}), false));

test.each([
  ["create", null, { overwrite: true }],
  ["update", { value: "[]" }, { value: "[{}]" }],
  ["delete", {}, null],
])("a plan can %s a parameter of the stack's record without a label, but not a user's", (action, before, after) => {
  const type = "aws_ssm_parameter";
  const summaryFor = (name: string) =>
    summaryOf({ resource_changes: [{ address: `${type}.${name}`, type, change: { actions: [action], before, after } }] });

  expect(summaryFor(`${RECORD_NAME}_default[0]`)).toMatch(/^platform: the apply changes only records/);
  expect(summaryFor("own")).toContain("UNKNOWN");
});

const planWith = (name: string, action: string): PlanJson => {
  const [address, isNew] = [`terraform_data.${name}`, action === "create"];
  const change = { actions: [action], before: isNew ? null : {}, after: isNew ? {} : null };
  return {
    resource_changes: [{ address, type: "terraform_data", change }],
    configuration: { root_module: { resources: isNew ? [{ address, provisioners: isSecretsStep(name) ? [{}] : [] }] : [] } },
  };
};

test("a summary shows the end of the deletion protection, but not its start", () => {
  expect(summaryOf(planWith(DELETION_PROTECTION_NAME, "create"))).toMatch(/^platform: the apply changes only records/);
  expect(summaryOf(planWith(DELETION_PROTECTION_NAME, "delete"))).toContain(DELETION_PROTECTION_NAME);
});

test.each(["create", "delete"])(
  "a plan can %s the step for secrets without a label, and without stopping a command",
  (action) => {
    const plan = planWith(`${SECRETS_STEP_PREFIX}0123`, action);
    expect(summaryOf(plan)).toMatch(/^platform: the apply changes only records/);
    expect(planOf(plan).changes).toEqual([]);
  },
);

test("the summary of a long refusal has the former path and the consent", () => {
  const names = Array.from({ length: 12 }, (_, index) => `platform/Service${index}`);
  const call = 'FormerPaths.of(stack).add("platform/Company", "platform");';
  const losses = names.map((name) => `  - lose the data of ${name} on node-1, node-2, node-3`).join("\n");
  const message = [
    "[platform] This plan would:",
    losses,
    "Keep everything with this code:",
    `  ${call}`,
    howToConsent(names.join()),
  ].join("\n\n");

  const summary = summaryOf({
    errored: true,
    checks: [{ address: { kind: "resource" }, instances: [{ problems: [{ message }] }] }],
  });
  expect(summary).toContain(`Keep everything with this code: ${call}`);
  expect(summary).toContain(`MESOS_CONSTRUCTS_ACCEPT_LOSS=${names.join()}`);
});
