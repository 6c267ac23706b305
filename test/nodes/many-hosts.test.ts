import { MesosAgentPool, MesosMasters, ZooKeeperEnsemble } from "../../lib";
import { MAX_SMALL_POOL } from "../../lib/nodes/large-pools";
import { Synthesized } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";

function cluster(agents: number): Synthesized {
  const stack = emptyStack();
  const nodes = newHosts(stack, [100], {}, "Voters");
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { nodes }) });

  const numbers = Array.from({ length: agents }, (_, index) => index + 1);
  new MesosAgentPool(stack, "Agents", { masters, nodes: newHosts(stack, numbers) });
  return Synthesized.of(stack);
}

const [few, many] = [2, MAX_SMALL_POOL + 1].map(cluster);

test.each(["setup", "rollout"])("the %s of a host has the same script and triggers among many hosts", (step) => {
  const path = `Hosts/host-2/${step}/Resource`;
  expect(many.resource("null_resource", path)).toEqual(few.resource("null_resource", path));
});

test("many hosts store their common lines once", () => {
  const steps = Object.entries(many.json.resource.null_resource).filter(([name]) => name.startsWith("Hosts_host-2_"));
  const texts = Object.entries(many.json.locals).filter(([name]) => name.startsWith("mesos_text_"));

  expect(steps).not.toEqual([]);
  expect(JSON.stringify(steps).length).toBeLessThan(15_000);
  expect(JSON.stringify(texts)).not.toContain("host-2");
});

test("programs have parts that Terraform parses quickly", () => {
  const parts = Object.values<unknown>(few.json.locals).flatMap((text) => (typeof text === "string" ? text.split('${""}') : []));

  expect(parts.join("").length).toBeGreaterThan(100_000);
  expect(Math.max(...parts.map(({ length }) => length))).toBeLessThanOrEqual(10_000);
});
