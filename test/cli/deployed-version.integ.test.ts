import { readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { App, Testing } from "cdktf";
import { SynthesizedCluster } from "../../lib";
import { RECORD_NAME } from "../../lib/contracts/stack/record-name";
import { FORMAT, VersionRecord } from "../../lib/contracts/stack/version";
import { version } from "../../package.json";
import { terraformProgram } from "../../scripts/embedded-aws/terraform";
import { FakeCluster } from "../fakes/operations/fake-cluster";
import { newStack } from "../support/cluster";
import { EXAMPLES, stacksOf } from "../support/scenarios/examples";
import { inFolder, output } from "../support/tools";
import { deployed } from "./deployed-stack";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

const record = (stack: string, value: object) => cluster.terraform.outputs.set(stack, { mesos_constructs: { value } });

/** The outputs in the state after real Terraform has applied the stack's record. */
function appliedRecord(): object {
  const stack = JSON.parse(readFileSync(join(cluster.project.folder, "cdktf.out/stacks/mesos/cdk.tf.json"), "utf8"));
  return inFolder((cwd) => {
    writeFileSync(join(cwd, "main.tf.json"), JSON.stringify({ output: { mesos_constructs: stack.output.mesos_constructs } }));
    const env = { ...process.env, CHECKPOINT_DISABLE: "1" };
    output(terraformProgram().command, ["apply", "-auto-approve"], { cwd, env });
    return JSON.parse(output(terraformProgram().command, ["state", "pull"], { cwd, env })).outputs;
  });
}

test("--version prints the version of package.json", async () => {
  expect(await cluster.project.run("--version")).toEqual({ status: 0, stdout: `${version}\n`, stderr: "" });
});

test("status shows the version that a deployment has recorded", async () => {
  cluster.deploy(deployed());
  cluster.terraform.outputs.set("mesos", appliedRecord());
  expect((await cluster.run("status")).stdout).toContain(`\nDeployed with    version ${version}\n`);
  expect((await cluster.status()).stacks).toEqual([{ name: "mesos", deployedWith: version }]);
});

test("status names the stacks if their versions differ, and accepts a later version with the same format", async () => {
  cluster.deploy(deployed({ agentsIn: (stack) => newStack("workers", App.of(stack)) }));
  record("workers", { version: "7.0.0", format: FORMAT });
  expect(await cluster.run("status")).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("\nDeployed with    no recorded version (mesos), version 7.0.0 (workers)\n"),
  });
});

test.each(["status", "drift", "drain --yes agents-0001", "reboot --yes node-1", "replace --yes node-1"])(
  "%s refuses a cluster in a newer format",
  async (command) => {
    cluster.deploy(deployed());
    record("mesos", { version: "7.0.0", format: FORMAT + 1 });
    expect(await cluster.run(...command.split(" "))).toEqual({
      status: 1,
      stdout: "",
      stderr: expect.stringContaining(
        `mesos-constructs 7.0.0 deployed mesos in format ${FORMAT + 1}, and version ${version} reads only formats up to ${FORMAT}; install version 7.0.0 or later`,
      ),
    });
  },
);

test("a deployment records a format that commands without the lock refuse", () => {
  const newestWithoutLock = 1;
  cluster.deploy(deployed());
  const { mesos_constructs: recorded } = appliedRecord() as { mesos_constructs: { value: VersionRecord } };
  expect(recorded.value.format).toBeGreaterThan(newestWithoutLock);
});

test("commands accept a state in an older format", async () => {
  cluster.deploy(deployed());
  record("mesos", { version: "0.2.0", format: 1 });
  expect((await cluster.status()).stacks).toEqual([{ name: "mesos", deployedWith: "0.2.0" }]);
});

test("only the record has the version, so a new one runs no step", () => {
  const stack = newStack("mesos", Testing.app({ stubVersion: false }));
  deployed()(stack);
  const { output: outputs, ...others } = JSON.parse(Testing.synth(stack));
  expect(outputs.mesos_constructs).toEqual({ value: { version, format: FORMAT } });
  const { [`${RECORD_NAME}_version`]: record, ...blocks } = others.resource.terraform_data;
  expect(record).not.toHaveProperty("provisioner");
  others.resource.terraform_data = blocks;
  // A guard's message names the release that has changed a default. It stays the same in later releases, and runs no step.
  const text = JSON.stringify(others).replaceAll("defaults that changed in version 0.7.0", "");
  expect(text).not.toMatch(new RegExp(`(?<![\\d.])${version.replaceAll(".", "\\.")}(?![\\d.])`));
});

test("a stack with only applications has the record too", () => {
  const stacks = stacksOf(EXAMPLES.applications());
  expect(stacks.map((stack) => "mesos_constructs" in JSON.parse(Testing.synth(stack)).output)).toEqual([true, true]);
});

test("snapshots do not have the version", () => {
  const [real, stubbed] = [false, true].map((stubVersion) => newStack("mesos", Testing.app({ stubVersion })));
  [real, stubbed].forEach(deployed());
  expect(SynthesizedCluster.fromStack(real).text).toBe(SynthesizedCluster.fromStack(stubbed).text);
  expect(JSON.parse(Testing.synth(stubbed)).output.mesos_constructs.value.version).toBe("stubbed");
});
