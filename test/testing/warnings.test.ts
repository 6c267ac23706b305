import { readFileSync } from "fs";
import { join } from "path";
import { Annotations, App, Aspects, TerraformStack, Testing } from "cdktf";
import { ClusterNetwork, SynthesizedCluster, Warnings, ZooKeeperEnsemble } from "../../lib";
import { newStack } from "../support/cluster";

function singleVoter(name = "mesos", app: App = Testing.app()): TerraformStack {
  const stack = newStack(name, app);
  const network = new ClusterNetwork(stack, "Network", {
    cidrBlock: "10.20.0.0/16",
    availabilityZones: ["eu-west-1a"],
    domainName: `${name}.example.internal`,
  });
  new ZooKeeperEnsemble(stack, "ZooKeeper", { network, size: 1 });
  return stack;
}

const SINGLE_VOTER = expect.stringMatching(/^\[mesos\/ZooKeeper\] .* \[ack: single-voter\]$/);

test("lists the library's warnings with their construct, and keeps them out of the text", () => {
  const { warnings, text } = SynthesizedCluster.fromStack(singleVoter());

  expect(warnings).toContainEqual(SINGLE_VOTER);
  expect(text).not.toContain("[ack:");
});

test("omits acknowledged warnings and notes", () => {
  const stack = singleVoter();
  Warnings.of(stack).acknowledge("single-voter");
  Annotations.of(stack).addInfo("only a note");

  expect(SynthesizedCluster.fromStack(stack).warnings.join()).not.toMatch(/single-voter|only a note/);
});

describe("after the synthesis of an app with two stacks", () => {
  const app = Testing.app();
  const [stack, other] = [singleVoter("mesos", app), singleVoter("other", app)];
  const read = (path: string) => readFileSync(join(app.outdir, path), "utf8");

  beforeAll(() => {
    Aspects.of(stack).add({ visit: (node) => node === stack && Annotations.of(stack).addWarning("no owner") });
    app.synth();
  });

  test("lists the warnings of both stacks, and the warning of an aspect once", () => {
    const { warnings } = SynthesizedCluster.fromStack(other, stack);

    expect(warnings.filter((each) => /single-voter|no owner/.test(each))).toEqual([
      SINGLE_VOTER,
      "[mesos] no owner",
      expect.stringMatching(/^\[other\/ZooKeeper\]/),
    ]);
  });

  test("fromJson() reads only the given stack's warnings from the manifest", () => {
    const { warnings, text } = SynthesizedCluster.fromJson(read("manifest.json"), read("stacks/mesos/cdk.tf.json"));

    expect(warnings).toContainEqual(SINGLE_VOTER);
    expect(warnings.join()).not.toContain("[other");
    expect(text).toBe(SynthesizedCluster.fromJson(read("stacks/mesos/cdk.tf.json")).text);
  });

  test("asks for the manifest instead of reporting no warnings", () => {
    const cluster = SynthesizedCluster.fromJson(read("stacks/mesos/cdk.tf.json"));

    expect(() => cluster.warnings).toThrow("warnings requires a manifest that lists mesos; also pass the content of");
  });
});
