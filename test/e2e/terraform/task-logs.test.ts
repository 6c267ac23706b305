import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Construct } from "constructs";
import { KeptLogGroup } from "../../../lib/nodes/aws/kept-log-group";
import { DEPLOY_POLICY, permissionsOf } from "../../iam/deploy-policy";
import { wrongDecisions } from "../../iam/evaluator";
import { newStack } from "../../support/cluster";
import { describeWithAws } from "../../support/embedded-aws";
import { read } from "../../support/manual";
import { Terraform } from "../../support/terraform/terraform";

describeWithAws("a log group of tasks", (aws) => {
  const folder = mkdtempSync(join(tmpdir(), "task-logs-"));
  afterAll(() => rmSync(folder, { recursive: true }));

  test("survives a renamed construct and a destroy, and returns to the state", async () => {
    const terraform = new Terraform(folder, aws());
    function declare(names: Record<string, string>): void {
      const stack = newStack();
      let sibling: KeptLogGroup | undefined;
      for (const [id, name] of Object.entries(names)) {
        sibling = new KeptLogGroup(new Construct(stack, id), {
          name,
          prefix: "/",
          sibling,
          retentionInDays: 7,
          tags: { team: "a" },
        });
      }
      terraform.write(stack);
    }

    declare({ Old: "/shop-2" });
    expect(await terraform.apply()).toContain("Resources: 1 added");

    declare({ Renamed: "/shop-2", Similar: "/shop" });
    expect(await terraform.apply()).toContain("1 imported, 1 added");
    expect(await terraform.plannedChanges()).toEqual([]);

    // The second destroy finds groups that it could import, and must not delete them.
    await terraform.run("destroy", "-auto-approve");
    await terraform.run("destroy", "-auto-approve");
    expect(await terraform.apply()).toContain("2 imported, 0 added");
  });

  test("needs only calls that the manual's policies allow", async () => {
    const calls = (await aws().takeCalls()).flatMap(permissionsOf);
    const reads = calls.filter(([action]) => /:(Describe|Get|List)/.test(action));
    expect(reads.map(([action]) => action)).toContain("logs:DescribeLogGroups");
    expect(await wrongDecisions([DEPLOY_POLICY], { allowed: calls })).toEqual([]);
    expect(await wrongDecisions([JSON.parse(read("docs/pipeline/review-policy.json"))], { allowed: reads })).toEqual([]);
  });
});
