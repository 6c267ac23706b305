import { gzipSync } from "zlib";
import { MachineAccess, MachineContent, NodeGroup, NodePool, SynthesizedCluster, ZooKeeperEnsemble } from "../../../lib";
import { mapTexts } from "../../../lib/core/plain-object";
import { inShortParts } from "../../../lib/terraform/texts/text-table";
import { newNetwork, newStack, NO_ACCESS, Synthesized } from "../../support/cluster";
import { largeText } from "../../support/inputs/large-content";
import { newHosts } from "../../support/stacks/hosts";
import { evaluate } from "../../support/terraform/evaluate";

const TEXT = largeText();

function stackWith(content: string, Nodes: typeof NodeGroup | typeof NodePool, access?: MachineAccess) {
  const stack = newStack();
  const nodes = new Nodes(stack, "Nodes", { network: newNetwork(stack), size: 1, ...NO_ACCESS, access });
  new MachineContent(stack, "Mine", { nodes, files: [{ path: "/etc/large", content, owner: "web" }] });
  if (nodes instanceof NodeGroup) {
    new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  }
  return stack;
}

test("creates no bucket while the user data fits", () => {
  expect(Synthesized.of(stackWith("small", NodeGroup)).resources("aws_s3_bucket")).toEqual({});
});

test("moves the files when a later component fills the user data", () => {
  const stack = stackWith(TEXT.slice(0, 18_500), NodeGroup);
  expect(Object.keys(Synthesized.of(stack).resources("aws_s3_object"))).toHaveLength(1);
});

test("accepts more files than one command of Systems Manager can name", () => {
  const stack = newStack();
  const nodes = new NodePool(stack, "Nodes", { network: newNetwork(stack), size: 1, access: MachineAccess.systemsManager() });
  const files = (TEXT.match(/\w{40}/g) ?? []).slice(0, 2000).map((name) => ({ path: `/etc/${name}`, content: name }));
  new MachineContent(stack, "Mine", { nodes, files, units: [{ name: "cron.service" }] });
  expect(() => stack.runAllValidations()).not.toThrow();
});

test.each([NodeGroup, NodePool])("keeps user data and commands of Systems Manager short in a %p", (Nodes) => {
  const stack = stackWith(TEXT, Nodes, MachineAccess.systemsManager());
  const synthesized = Synthesized.of(stack);
  const steps = Object.values(synthesized.resources("null_resource"));
  // The boot step and the update.
  expect(steps).toHaveLength(2);
  for (const { provisioner } of steps) {
    const [{ "local-exec": call }] = provisioner as [{ "local-exec": { environment: { SCRIPT: string } } }];
    // One command has at most 60,000 bytes.
    expect(gzipSync(call.environment.SCRIPT).toString("base64").length).toBeLessThan(60_000);
  }
  expect(JSON.stringify(synthesized.resources("aws_iam_role_policy"))).toMatch(/s3:GetObject[^}]*\}:s3:::\$\{[^}]+\}\/files/);
  expect(SynthesizedCluster.fromStack(stack).machines[0].file("/etc/large")).toMatchObject({ content: TEXT, owner: "web" });
});

test("writes a large text in parts that Terraform parses quickly and joins exactly", () => {
  const { json, withTexts } = Synthesized.of(stackWith(TEXT, NodePool));
  const template = Object.values<unknown>(withTexts.locals).find(
    (value) => typeof value === "string" && value.includes("/etc/large <<"),
  ) as string;
  const parts: string[] = [];
  mapTexts(json.locals, (text) => parts.push(...text.split('${""}')));

  expect(Math.max(...parts.map(({ length }) => length))).toBeLessThan(20_000);
  expect(evaluate(inShortParts(template))).toBe(`put 0644 /etc/large <<'END'\n${TEXT}END\nowned_by web /etc/large\n`);
});

test("sends large files to existing hosts over SSH, without AWS", () => {
  const stack = newStack();
  new MachineContent(stack, "Mine", { nodes: newHosts(stack, [1]), files: [{ path: "/etc/large", content: TEXT }] });
  expect(Object.keys(Synthesized.of(stack).json.resource)).toEqual(["null_resource", "terraform_data"]);
  expect(SynthesizedCluster.fromStack(stack).machines[0].file("/etc/large").content).toBe(TEXT);
});

test.each([
  ["with access", MachineAccess.ssh({ strictHostKeyChecking: false }), "null_resource", "triggers"],
  ["without access", undefined, "terraform_data", "triggers_replace"],
])("plans only the changed part of a large file %s", (_, access, type, argument) => {
  const [before, after] = [TEXT, largeText(5000)].map((content) => {
    const resources = Object.values(Synthesized.of(stackWith(content, NodeGroup, access)).resources(type));
    return Object.assign({}, ...resources.map((resource) => resource[argument])) as Record<string, string>;
  });
  const shown = Object.keys(after).flatMap((key) => (after[key] === before[key] ? [] : after[key]));
  expect(shown.join("")).toContain("a new line\n");
  expect(shown.join("").length).toBeLessThan(20_000);
});

test("reports machines without access as pending after a change of a stored file", () => {
  const digest = (content: string) =>
    Synthesized.of(stackWith(content, NodePool)).resource("terraform_data", "Nodes/booted-with").input;
  expect(digest(TEXT)).not.toEqual(digest(largeText(1)));
});
