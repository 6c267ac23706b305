import { Instance } from "@cdktf/provider-aws/lib/instance";
import { haveSameResources } from "../../../cli/stacks/same-resources";
import { MesosCluster, MesosMasterFlags } from "../../../lib";
import { newStack, Synthesized } from "../../support/cluster";

const OWN_TEXT = "echo the user's own line\n".repeat(50);

function cluster(flags: MesosMasterFlags = {}): Synthesized {
  const stack = newStack();
  new MesosCluster(stack, "Cluster", { name: "prod", masters: { flags } });
  ["One", "Two"].forEach((id) => new Instance(stack, id, { userData: OWN_TEXT }));
  return Synthesized.of(stack);
}

const synthesized = cluster();
const { json } = synthesized;

test("a stack has each program once, except in destroy provisioners", () => {
  const text = JSON.stringify(json, (_, value) => (value?.when === "destroy" ? undefined : value));
  const definitions = text.match(/def \w+\((?:(?!\$\{)(?:[^"\\]|\\.)){400}/g) ?? [];
  const unindented = definitions.map((each) => each.replaceAll(" ", "").slice(0, 250));

  expect(definitions.length).toBeGreaterThan(20);
  expect(unindented).toEqual([...new Set(unindented)]);
});

test("the user's own resources keep their texts", () => {
  expect(json.resource.aws_instance.Two.user_data).toBe(OWN_TEXT);
});

test("one flag changes few lines", () => {
  const [before, after] = [json, cluster({ maxAgentPingTimeouts: 7 }).json].map((each) =>
    JSON.stringify(each, null, 2).split("\n"),
  );
  const known = new Set(before);
  const changed = after.filter((line) => !known.has(line)).join("\n");

  expect(changed).toContain("max_agent_ping_timeouts");
  expect(changed.length).toBeLessThan(50_000);
});

test("commands notice a change that is only in a stored text", () => {
  const changed = { ...json, locals: JSON.parse(JSON.stringify(json.locals).replace("tickTime=", "tickTime=1")) };
  expect([json, changed].map((other) => haveSameResources({ json }, { json: other }))).toEqual([true, false]);
});

test("the plan of a pool shows a program as a checksum", () => {
  const step = (id: string) => synthesized.resource("terraform_data", `Cluster/Agents/Nodes/${id}`);

  expect(step("contents").triggers_replace).toMatchObject({
    machine: { "/usr/local/sbin/write-secrets": expect.stringMatching(/^a program of the library, SHA-256 \w{64}$/) },
  });
});
