import { MachineAccess, NodeGroup } from "../../../lib";
import { Synthesized } from "../../support/cluster";
import { scriptOf, scriptParts } from "../../support/steps/run-step";
import { evaluate } from "../../support/terraform/evaluate";
import { cluster, WITH_DOMAIN } from "./clusters";

const access = MachineAccess.ssh({ strictHostKeyChecking: false });

/** A pool in batches of two, and a group with two machines. */
function stackWith(zoneAware: boolean) {
  const { stack, network, pool } = cluster(WITH_DOMAIN);
  pool("Fixed", { size: 4, batchSize: 2, access, zoneAware });
  pool("Others", { nodes: new NodeGroup(stack, "Named", { network, size: 2, access }), zoneAware });
  return stack;
}

test("leaves no placeholder in the stack, except in the descriptions of machines", () => {
  const json = Synthesized.of(stackWith(true)).withTexts;
  expect(JSON.stringify(json, (key, value) => (key === "mesosConstructsMachine" ? undefined : value))).not.toMatch(
    /[\uE000\uE001]|\\ue00[01]/,
  );
  // Commands fill in only the name and the address of a machine.
  const manifests = Object.values(json.locals).flatMap((local) => local.mesosConstructsNodes ?? []);
  expect(manifests).toHaveLength(3);
  expect(JSON.stringify(manifests)).not.toContain("<zone>");
});

test("passes the zones of the interfaces to the drain, in the order of the names", () => {
  const stack = stackWith(true);
  const fields = ["Fixed/Nodes/rollout-0003", "Named/named-2/rollout"].map((step) => {
    const { input } = scriptParts(scriptOf(stack, `${step}/drain/Resource`));
    return (/"zones":"(.*)"\}$/.exec(input.trim())?.[1] ?? "")
      .replace(/aws_route_table_association\.Network_(eu-west-1\w)\w+\.subnet_id/g, '"subnet of $1"')
      .replace(/aws_network_interface\.Fixed\w+/, "var.pool")
      .replace(/aws_network_interface\.Named[\w-]+/, "var.member");
  });
  const [a, b, c] = ["a", "b", "c"].map((zone) => ({ subnet_id: `subnet of eu-west-1${zone}` }));
  expect(evaluate(fields, { pool: { "fixed-0003": c, "fixed-0004": a }, member: b })).toEqual([
    "eu-west-1c eu-west-1a",
    "eu-west-1b",
  ]);
});

test("runs the drain when it is turned on, and passes no zones before", () => {
  const step = "Fixed/Nodes/rollout-0001/drain/Resource";
  const [before, after] = [false, true].map(stackWith);
  expect([before, after].map((stack) => Synthesized.of(stack).resource("null_resource", step).triggers)).toMatchObject([
    { attributes: "", domain: "" },
    { attributes: "zone:<zone>", domain: expect.stringContaining('"zone":{"name":"<zone>"}') },
  ]);
  expect(scriptParts(scriptOf(before, step)).input).not.toContain("zones");
});
