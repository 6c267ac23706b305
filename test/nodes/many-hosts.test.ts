import { ClusterSecurity, MesosAgentPool, MesosMasters, ZooKeeperEnsemble } from "../../lib";
import { Synthesized } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";

function cluster(agents: number): Synthesized {
  const stack = emptyStack();
  const nodes = newHosts(stack, [100], {}, "Voters");
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { nodes }),
    security: ClusterSecurity.open(),
  });

  const numbers = Array.from({ length: agents }, (_, index) => index + 1);
  new MesosAgentPool(stack, "Agents", { masters, nodes: newHosts(stack, numbers) });
  return Synthesized.of(stack);
}

const [few, many] = [2, 20].map(cluster);

test.each(["setup", "rollout"])("the %s of a host has the same script and triggers among many hosts", (step) => {
  const path = `Hosts/host-2/${step}/Resource`;
  expect(many.resource("null_resource", path)).toEqual(few.resource("null_resource", path));
});

test("a further host adds only its own lines", () => {
  const [small, large] = [few, many].map(({ json }) => JSON.stringify(json).length);
  expect((large - small) / 18).toBeLessThan(20_000);
});

test("programs have parts that Terraform parses quickly", () => {
  const parts = [few.json.locals.mesos_texts, few.json.locals.mesos_passages]
    .flatMap(Object.values)
    .flatMap((text) => text.split('${""}'));

  expect(parts.join("").length).toBeGreaterThan(50_000);
  expect(Math.max(...parts.map(({ length }) => length))).toBeLessThanOrEqual(10_000);
});
