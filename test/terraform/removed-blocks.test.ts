import { chmodSync, existsSync, readFileSync } from "fs";
import { join } from "path";
import { runInThisContext } from "vm";
import { App } from "cdktf";
import { SmallCluster } from "../../examples/small-cluster/stack";
import { savedDirectory, savedFile } from "../support/inputs/user-files";

const KEY = "mesos-constructs:terraformVersion";
const from = expect.stringMatching(/^aws_ebs_volume\./);
const FOR_TERRAFORM = { from, lifecycle: { destroy: false } };

/** The library runs outside Jest's sandbox, which has a copy of `process`. */
const libraryProcess: NodeJS.Process = runInThisContext("process");

/** Synthesizes as `cdktf synth` does, on a computer whose program prints a version, or is missing. */
function synthesize(setting: unknown, installed?: string) {
  const program = savedFile("terraform", `#!/bin/sh\ntouch "$0.ran"\necho '${installed}'\necho on linux_amd64\n`);
  chmodSync(program, 0o755);
  const command = installed === undefined ? `${program}-missing` : program;
  jest.replaceProperty(libraryProcess, "env", { ...process.env, TERRAFORM_BINARY_NAME: command });
  const app = new App({ outdir: savedDirectory({}), context: setting === undefined ? {} : { [KEY]: setting } });
  new SmallCluster(app, "cluster");
  app.synth();
  const read = (file: string) => JSON.parse(readFileSync(join(app.outdir, file), "utf8"));
  const { removed, terraform } = read("stacks/cluster/cdk.tf.json");
  const annotations: Array<{ level: string; message: string }> = read("manifest.json").stacks.cluster.annotations;
  return {
    block: removed?.[0],
    required: terraform.required_version,
    hasRun: existsSync(`${program}.ran`),
    messages: annotations.filter(({ message }) => message.includes(KEY)).map(({ level, message }) => `${level} ${message}`),
  };
}

afterEach(() => jest.restoreAllMocks());

test.each([
  ["Terraform 1.7", FOR_TERRAFORM, ">= 1.7"],
  ["Terraform v1.6.6", undefined, undefined],
  ["opentofu 1.9", { from }, ">= 1.7"],
  ["OpenTofu 1.10", FOR_TERRAFORM, ">= 1.7"],
])("writes the removed blocks for the setting %s, and starts no process", (setting, block, required) => {
  expect(synthesize(setting, "OpenTofu v1.8.0")).toEqual({ block, required, hasRun: false, messages: [] });
});

test.each(["1.5", 1.5])("rejects the setting %j", (setting) => {
  expect(() => synthesize(setting)).toThrow(`the context ${KEY} must be a program and its version`);
});

test.each([
  ["Terraform v1.7.0", FOR_TERRAFORM, /^@cdktf\/info .* reports Terraform 1\.7, .*: "Terraform 1\.7"/],
  ["OpenTofu v1.7.0", { from }, /^@cdktf\/info .* reports OpenTofu 1\.7, .*: "OpenTofu 1\.7"/],
  ["OpenTofu v1.6.2", undefined, /^@cdktf\/warn .* reports OpenTofu 1\.6, .* deletes its volume/],
  [undefined, undefined, /^@cdktf\/warn .* reports no known version, .* deletes its volume/],
])("without the setting, follows the installed program %s, and says so once", (installed, block, message) => {
  expect(synthesize(undefined, installed)).toMatchObject({
    block,
    required: undefined,
    messages: [expect.stringMatching(message)],
  });
});
