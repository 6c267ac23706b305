import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { Aspects, TerraformResource, TerraformStack, Testing } from "cdktf";
import { SynthesizedCluster, ZooKeeperEnsemble } from "../../lib";
import { isOfRecord, RECORD_NAME } from "../../lib/contracts/stack/record-name";
import { digest, Entry } from "../../lib/record/entries";
import { pagesOf } from "../../lib/record/record-store";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { accepting } from "../support/steps/consent";

function withEnsemble(): TerraformStack {
  const stack = newStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack, { availabilityZones: ["eu-west-1a"] }), size: 1 });
  return stack;
}

const parametersOf = (stack: TerraformStack) =>
  Object.entries<Record<string, unknown>>(JSON.parse(Testing.synth(stack)).resource.aws_ssm_parameter).flatMap(([name, block]) =>
    isOfRecord(name) ? [block] : [],
  );

const storedBy = (stack: TerraformStack) => Synthesized.of(stack).json.locals[`${RECORD_NAME}_pages`];

// Plans of later versions read these entries. A different kind or key would refuse an unchanged program.
test("keeps the format of deployed records", () => {
  const entries = (storedBy(withEnsemble()) as unknown as Entry[][]).flat();
  expect(entries.map(({ rule, kind, name, value, parts }) => [rule, kind, name, value, Object.entries(parts)].join(" | ")))
    .toMatchInlineSnapshot(`
   [
     "leavesStack | subnet | test/Network/eu-west-1a | 10.20.0.0/16 | 1f62fc80010e,",
     "startsAnew | names | test/Network | mesos.example.internal | 63ac1bcaf917,",
     "replacesSeveral | instances of zookeeper | test/ZooKeeper |  | 53fcbe8f128e,4f53cda18c2b",
     "changesUnderNewPath | members of zookeeper | test/ZooKeeper |  | 38cb35a1241d,",
     "leavesStack | volume zookeeper | test/ZooKeeper |  | 8aded1464a16,4f53cda18c2b",
   ]
  `);
});

test("stores no consent", () => {
  expect(accepting(["test/ZooKeeper"], () => storedBy(withEnsemble()))).toEqual(storedBy(withEnsemble()));
});

test("each refusal keeps the accepted names in its consent", () => {
  const values = accepting(["test/Other"], () => Testing.synth(withEnsemble())).match(/(?<=ACCEPT_LOSS=)[^,"]*/g) ?? [];
  expect(values.length).toBeGreaterThan(3);
  expect([...new Set(values)]).toEqual(["test/Other"]);
});

test("is not part of snapshots", () => {
  expect(SynthesizedCluster.fromJson(Testing.synth(withEnsemble())).text).not.toContain(RECORD_NAME);
});

test("has a copy for each provider, with the tags that a parameter can have", () => {
  const stack = newStack();
  const provider = new AwsProvider(stack, "second", { alias: "second", region: "eu-west-1" });
  newNetwork(stack, { tags: { team: "data", note: "a, b" } });
  newNetwork(stack, { provider }, "Second");
  newNetwork(stack, { provider }, "Third");
  expect(parametersOf(stack).map((each) => [each.provider, each.tags])).toEqual([
    [undefined, { team: "data" }],
    ["aws.second", undefined],
  ]);
});

test("follows a provider that an aspect has given to the network", () => {
  const stack = newStack();
  const provider = new AwsProvider(stack, "second", { alias: "second", region: "eu-west-1" });
  Aspects.of(newNetwork(stack)).add({
    visit: (each) => TerraformResource.isTerraformResource(each) && (each.provider = provider),
  });
  expect(parametersOf(stack).map((each) => each.provider)).toEqual(["aws.second"]);
});

test("splits a large record into parameters of at most 4 KB, and loses no part", () => {
  const parts = Object.fromEntries(Array.from({ length: 500 }, (_, index) => [digest(String(index)), digest("")]));
  const entry: Entry = {
    rule: "losesVolumes",
    kind: "volume",
    name: "a",
    place: "",
    hint: "",
    loss: "ü".repeat(200),
    value: "",
    parts,
  };
  const pages = pagesOf([{ entry, subnetCount: 0 }]);
  expect(Math.max(...pages.map((page) => Buffer.byteLength(JSON.stringify(page))))).toBeLessThanOrEqual(4096);
  expect(Object.assign({}, ...pages.flat().map((slice) => slice.parts))).toEqual(parts);
});
