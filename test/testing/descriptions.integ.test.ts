import { readFileSync, rmSync } from "fs";
import { join } from "path";
import { TerraformStack, Testing } from "cdktf";
import { SynthesizedCluster } from "../../lib/testing";
import { SCENARIOS } from "../support/scenarios";
import { stacksOf } from "../support/scenarios/examples";

function jsonOf(stack: TerraformStack): string {
  stack.prepareStack();
  const folder = Testing.fullSynth(stack);
  const json = readFileSync(join(folder, "stacks", stack.node.id, "cdk.tf.json"), "utf8");
  rmSync(folder, { recursive: true });
  return json;
}

/** Existing hosts keep theirs, because they have no user data. */
const withoutDescriptions = (json: string) =>
  JSON.stringify(
    JSON.parse(json, (_, value) => (value?.mesosConstructsMachine?.resource.startsWith("aws_") ? undefined : value)),
  );

test.each(Object.entries(SCENARIOS))("the descriptions of %s show what its user data has", (_, scenario) => {
  const stacks = stacksOf(scenario());
  const texts = stacks.map(jsonOf);
  const parsed = texts.map(withoutDescriptions);
  expect(parsed.join("")).not.toMatch(/"resource":"aws_/);
  expect(SynthesizedCluster.fromJson(...texts).text).toBe(SynthesizedCluster.fromJson(...parsed).text);
});
