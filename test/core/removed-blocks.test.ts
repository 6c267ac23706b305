import childProcess from "child_process";
import { readFileSync } from "fs";
import { join } from "path";
import { runInThisContext } from "vm";
import { App } from "cdktf";
import { SmallCluster } from "../../examples/small-cluster/stack";
import { savedDirectory } from "../support/user-files";

const KEY = "mesos-constructs:terraformVersion";
const from = expect.stringMatching(/^aws_ebs_volume\./);

/** The library runs outside Jest's sandbox, which has a copy of `process`. */
const libraryProcess: NodeJS.Process = runInThisContext("process");

/** Synthesizes as `cdktf synth` does, with a value for the context and one for `TERRAFORM_BINARY_NAME`. */
function synthesize(version?: unknown, program?: string) {
  jest.replaceProperty(libraryProcess, "env", { ...process.env, TERRAFORM_BINARY_NAME: program });
  const app = new App({ outdir: savedDirectory({}), context: version === undefined ? {} : { [KEY]: version } });
  new SmallCluster(app, "cluster");
  app.synth();
  const text = readFileSync(join(app.outdir, "stacks/cluster/cdk.tf.json"), "utf8");
  const { removed, terraform } = JSON.parse(text);
  const { annotations } = JSON.parse(readFileSync(join(app.outdir, "manifest.json"), "utf8")).stacks.cluster;
  const warnings = (annotations as Array<{ message: string }>).filter(({ message }) => message.includes(KEY));
  return { text, block: removed?.[0], required: terraform.required_version, warnings };
}

afterEach(() => jest.restoreAllMocks());

test.each([
  [undefined, { from, lifecycle: { destroy: false } }, ">= 1.7"],
  ["Terraform v1.6.6", undefined, undefined],
  ["OpenTofu 1.6", undefined, undefined],
  ["opentofu 1.9", { from }, ">= 1.7"],
  ["OpenTofu 1.10", { from, lifecycle: { destroy: false } }, ">= 1.7"],
])("writes the removed blocks that %s accepts", (version, block, required) => {
  const { text: _, ...result } = synthesize(version);
  expect(result).toEqual({ block, required, warnings: [] });
});

test.each(["1.5", 1.5, "Terraform"])("rejects the version %j", (version) => {
  expect(() => synthesize(version)).toThrow(`the context ${KEY} must be a program and its version`);
});

test("starts no process, and writes the same stack whatever program the computer has", () => {
  const starts = (["spawnSync", "execSync", "execFileSync"] as const).map((name) => jest.spyOn(childProcess, name));
  expect(synthesize(undefined, "/missing/tofu").text).toBe(synthesize().text);
  expect(starts.flatMap(({ mock }) => mock.calls)).toEqual([]);
});

test("asks users of OpenTofu once for their version", () => {
  expect(synthesize(undefined, "/usr/bin/tofu").warnings).toHaveLength(1);
  expect(synthesize("OpenTofu 1.11", "/usr/bin/tofu").warnings).toEqual([]);
});
