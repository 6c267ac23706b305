import { execFileSync } from "node:child_process";
import { gunzipSync } from "node:zlib";
import { ref, Token } from "cdktf";
import { Synthesized } from "../support/cluster";
import { readByPyYaml } from "../support/formats/py-yaml";
import { appliedOutputs } from "../support/terraform/terraform-outputs";
import { newCluster } from "./cluster";

const VALUES = ["db.example.com:5432", "", `it's "$HOME" \`id\` $(id) \\n 1+1 %41 *`, "a\nEND\nruncmd: []\n\n", "\r\u2028é😀"];

/** The files in user data, after Terraform has inserted the values and PyYAML has read the result. */
function appliedFiles(template: string): Map<string, string> {
  const locals = Object.fromEntries(VALUES.map((value, index) => [`value_${index}`, value]));
  const [applied] = appliedOutputs(locals, { texts: [template.replace(/\$\{(data\.)?aws_[^}]*\}/g, "known")] }).texts;
  const [read] = readByPyYaml([applied.startsWith("#") ? applied : gunzipSync(Buffer.from(applied, "base64")).toString()]);
  if ("error" in read) {
    throw new Error(read.error);
  }
  return new Map((read.config.write_files as { path: string; content: string }[]).map(({ path, content }) => [path, content]));
}

describe("Terraform references", () => {
  test.each([
    ["user_data", 0],
    ["user_data_base64", 20_000],
  ])("reach the scheduler unchanged through %s", (argument, padding) => {
    const { add, stack } = newCluster();
    const references = VALUES.map((_, index) => Token.asString(ref(`local.value_${index}`)));
    add({
      size: 1,
      command: ["bash", "-c", 'printf "%s|" "$@" "$ALL"', "bash", ...references],
      environment: { ALL: references.join("'$"), PADDING: "x".repeat(padding) },
    });
    const instance = Synthesized.of(stack).resource("aws_instance", "Batch/Nodes/batch-1/instance");
    const script = appliedFiles((instance[argument] as string).replace(/^\$\{sensitive/, "${")).get(
      "/usr/local/sbin/start-framework-batch",
    ) as string;
    expect(execFileSync("bash", ["-c", script], { encoding: "utf8" }).split("|")).toEqual([...VALUES, VALUES.join("'$"), ""]);
  });
});

test.each([
  ["command", Token.asList(ref("local.list"))],
  ["environment", Token.asStringMap(ref("local.map"))],
])("rejects one reference for the whole %s", (property, value) => {
  expect(() => newCluster().add({ [property]: value })).toThrow(`[test/Batch] ${property} must be a`);
});
