import { execFileSync } from "child_process";
import { mkdirSync, writeFileSync } from "fs";
import { join } from "path";
import { withoutUnchangedInit } from "../../../cli/deploy-script/unchanged-init";
import { savedDirectory } from "../../support/inputs/user-files";
import { libraryGlobals } from "../library-globals";

const stackWith = (...types: string[]) =>
  JSON.stringify({ resource: Object.fromEntries(types.map((type) => [type, { name: {} }])) }, undefined, 2);

afterEach(() => jest.restoreAllMocks());

/** Deploys like cdktn, with a program that prints its arguments, and returns whether `init` has reached that program. */
async function initializes(folder: string, program: string): Promise<boolean> {
  const { process } = libraryGlobals;
  jest.replaceProperty(process, "env", { ...process.env, TERRAFORM_BINARY_NAME: join(folder, program) });
  writeFileSync(join(folder, program), '#!/bin/sh\necho "$@"\n', { mode: 0o755 });
  let printed = "";
  await withoutUnchangedInit(folder, async ({ TERRAFORM_BINARY_NAME: script }) => {
    printed = execFileSync(script, ["init"], { cwd: folder, encoding: "utf8" });
    execFileSync(script, ["output", "-json"], { cwd: folder });
    return 0;
  });
  return printed !== "";
}

test.each([
  ["a further type of the same provider", { "cdk.tf.json": stackWith("aws_eip", "aws_vpc") }, "terraform", false],
  ["a provider without a block", { "cdk.tf.json": stackWith("aws_vpc", "random_id") }, "terraform", true],
  ["an edited override", { "backend_override.tf": "# edited" }, "terraform", true],
  ["a change to OpenTofu", {}, "tofu", true],
])("decides whether %s needs an init", async (_, files, program, expected) => {
  const folder = savedDirectory({ "cdk.tf.json": stackWith("aws_vpc"), "backend_override.tf": "" });
  mkdirSync(join(folder, ".terraform"));
  expect(await initializes(folder, "terraform")).toBe(true);

  Object.entries<string>(files).forEach(([name, text]) => writeFileSync(join(folder, name), text));

  expect(await initializes(folder, program)).toBe(expected);
});
