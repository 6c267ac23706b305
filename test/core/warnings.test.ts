import { readFileSync } from "node:fs";
import { join } from "node:path";
import { TerraformStack, Testing } from "cdktf";
import { Construct } from "constructs";
import { NodeGroup, Warnings, ZooKeeperEnsemble } from "../../lib";
import { WARNING_IDS } from "../../lib/core/warning-ids";
import { warn } from "../../lib/core/warnings";
import { newNetwork, newStack, warnings } from "../support/cluster";

function tree() {
  const app = Testing.app();
  const stack = new TerraformStack(app, "test");
  const [a, b] = ["A", "B"].map((id) => new Construct(stack, id));
  return { app, stack, a, b, child: new Construct(a, "Child") };
}

test.each(["before", "after"])("hides one ID below one construct, if acknowledged %s the warning", (when) => {
  const { stack, a, b, child } = tree();
  const steps = [
    () => Warnings.of(a).acknowledge("single-voter"),
    () => [stack, a, b, child].forEach((scope) => warn(scope, "single-voter", "one voter")),
    () => warn(child, "no-sandbox", "no sandbox"),
  ];
  (when === "before" ? steps : steps.reverse()).forEach((step) => step());
  expect(warnings(stack)).toEqual(["test: one voter", "test/A/Child: no sandbox", "test/B: one voter"]);
});

test("cdktf gets the ID of each warning, and no acknowledged warning of a constructor or a validation", () => {
  const printed = (...ids: string[]): string[] => {
    const stack = newStack();
    const network = newNetwork(stack);
    new ZooKeeperEnsemble(stack, "ZooKeeper", { network, size: 1 });
    new NodeGroup(stack, "Nodes", { network, backup: {} });
    ids.forEach((id) => Warnings.of(stack.node.root).acknowledge(id));
    const { stacks } = JSON.parse(readFileSync(join(Testing.fullSynth(stack), "manifest.json"), "utf8"));
    return stacks.test.annotations.flatMap(({ message }: { message: string }) => / \[ack: (.*)\]$/.exec(message)?.[1] ?? []);
  };
  expect(printed()).toEqual(["single-voter", "nothing-to-back-up"]);
  expect(printed("single-voter", "nothing-to-back-up")).toEqual([]);
});

test("accepts an ID without a warning, and hides no other warning for it", () => {
  const { stack, a } = tree();
  ["user-data-full", "open-cluster", "single-voters"].forEach((id) => Warnings.of(a).acknowledge(id));
  warn(a, "single-voter", "one voter");
  expect(warnings(stack)).toEqual(["test/A: one voter"]);
});

test("accepts the ID of every warning", () => {
  const { a } = tree();
  expect(() => WARNING_IDS.forEach((id) => Warnings.of(a).acknowledge(id))).not.toThrow();
});

test("rejects a text that is no ID", () => {
  const { app, a } = tree();
  expect(() => Warnings.of(a).acknowledge("singleVoter")).toThrow(
    '[test/A] id must be the ID of a warning of this library, got "singleVoter"; did you mean single-voter?',
  );
  expect(() => Warnings.of(app).acknowledge("*")).toThrow(/^\[App\] .*; use the text after "ack:" at the end of the warning$/);
});
