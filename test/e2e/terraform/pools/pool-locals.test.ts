import { execFileSync } from "child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { withPoolLocals } from "../../../../lib/contracts/stack/pool-locals";
import { terraformProgram, UNATTENDED } from "../../../../scripts/embedded-aws/terraform";

const folder = mkdtempSync(join(tmpdir(), "pool-locals-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** The references of a pool, between resources that need no provider. Each logs its creation and its destruction. */
function pool(size: number) {
  const logged = (name: string) => [
    { "local-exec": { command: `echo +${name} >> log` } },
    { "local-exec": { command: `echo -${name} >> log`, when: "destroy" } },
  ];
  const interfaces = "${terraform_data.interface}";
  const blocks = {
    interface: { for_each: `\${{for i in range(${size}) : "m\${i}" => i}}`, input: "${each.value}" },
    volume: { for_each: interfaces },
    record: { for_each: interfaces, depends_on: ["terraform_data.volume"] },
    instance: {
      for_each: interfaces,
      input: "${each.value.id} ${terraform_data.volume[each.key].id}",
      depends_on: ["terraform_data.record"],
      lifecycle: { replace_triggered_by: ["terraform_data.volume[each.key].id"] },
    },
    step: {
      for_each: `\${{for i in range(${size}) : "m\${i}" => terraform_data.interface["m\${i}"]}}`,
      triggers_replace: "${terraform_data.instance[each.key].id}",
    },
  };
  const entries = Object.entries(blocks).map(([name, block]) => [name, { ...block, provisioner: logged(name) }]);
  return { resource: { terraform_data: Object.fromEntries(entries) } };
}

function withLocals(size: number): object {
  const json = pool(size);
  return withPoolLocals(json, new Set(Object.keys(json.resource.terraform_data).map((name) => `terraform_data.${name}`)));
}

/** Returns what the apply has created and destroyed, in order. */
function apply(json: object, ...options: string[]): string {
  writeFileSync(join(folder, "main.tf.json"), JSON.stringify(json));
  writeFileSync(join(folder, "log"), "");
  const env = { PATH: process.env.PATH, ...UNATTENDED };
  execFileSync(terraformProgram().command, ["apply", "-auto-approve", ...options], { cwd: folder, env });
  return readFileSync(join(folder, "log"), "utf8").trim().replaceAll("\n", " ");
}

test("Terraform changes the same resources in the same order through the locals of a pool", () => {
  apply(pool(2));
  expect(apply(withLocals(2))).toBe("");
  expect(apply(withLocals(4))).toBe("+interface +interface +volume +volume +record +record +instance +instance +step +step");
  expect(apply(withLocals(4), '-replace=terraform_data.volume["m1"]')).toBe("-step -instance -volume +volume +instance +step");
  const instance = 'terraform_data.instance["m2"]';
  expect(apply(withLocals(4), `-replace=${instance}`, `-target=${instance}`)).toBe("-instance +instance");
  expect(apply(withLocals(4))).toBe("-step +step");
  expect(apply(withLocals(3))).toBe("-step -instance -record -volume -interface");
  expect(apply(pool(3))).toBe("");
  expect(apply(withLocals(1))).toBe("-step -step -instance -instance -record -record -volume -volume -interface -interface");
  expect(apply(withLocals(1), "-destroy")).toBe("-step -instance -record -volume -interface");
});
