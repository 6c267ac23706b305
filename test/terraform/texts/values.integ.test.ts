import { execFileSync } from "child_process";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { terraformProgram, UNATTENDED } from "../../../scripts/embedded-aws/terraform";
import { sample } from "../../support/sample";
import { similarTemplates, stored } from "./stored";

const folder = mkdtempSync(join(tmpdir(), "texts-"));
afterAll(() => rmSync(folder, { recursive: true }));

function valuesOf(templates: readonly string[], locals: object = {}): string[] {
  writeFileSync(join(folder, "main.tf.json"), JSON.stringify({ locals: { ...locals, templates } }));
  const output = execFileSync(terraformProgram().command, ["console"], {
    cwd: folder,
    env: { PATH: process.env.PATH, ...UNATTENDED },
    input: 'join(" ", [for text in local.templates : base64encode(text)])',
    maxBuffer: 2 ** 28,
  });
  return (JSON.parse(output.toString()) as string).split(" ").map((text) => Buffer.from(text, "base64").toString());
}

test("Terraform gives each template the same value after its texts are stored", () => {
  const long = Array.from({ length: 2000 }, (_, index) => `line ${index}\n`).join("");
  const originals = [...sample(similarTemplates, 150).flat(), long, `#cloud-config\n${long.replaceAll("line", "    line")}`];
  const { locals, templates } = stored(originals, (index) => ({ hasInstances: index % 5 === 0 }));

  expect(Object.keys(locals).sort()).toEqual(["mesos_indented", "mesos_passages", "mesos_texts"]);
  expect(valuesOf(templates, locals)).toEqual(valuesOf(originals));
});
