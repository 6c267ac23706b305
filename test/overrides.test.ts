import { readFileSync } from "fs";
import { join } from "path";
import { TerraformResource } from "cdktf";
import { IConstruct } from "constructs";
import { MarathonService, MesosAgentPool, MesosMasters, TraefikDiscovery, ZooKeeperEnsemble } from "../lib";
import { newNetwork, newStack, Synthesized } from "./support/cluster";

function cluster() {
  const stack = newStack();
  const network = newNetwork(stack, { secondaryCidrBlocks: ["100.64.0.0/16"] });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper });
  const pool = new MesosAgentPool(stack, "Agents", { masters, size: 2 });
  const machine = zooKeeper.nodes.node.findChild("zookeeper-1");
  return { stack, network, zooKeeper, masters, machine, pool };
}

test("the table in the guide leads to resources of the listed types", () => {
  const { stack, network, zooKeeper, masters, machine, pool } = cluster();
  const marathon = new MarathonService(stack, "Marathon", { masters });
  const publicHttps = { domainName: "apps.example.com", hostedZoneId: "Z0123456789ABCDEFGHIJ" };
  const starts: Record<string, IConstruct[]> = {
    network: [network],
    component: [zooKeeper, pool],
    nodes: [zooKeeper.nodes, pool.nodes],
    "machine or pool": [machine, pool.nodes],
    machine: [machine],
    Traefik: [new TraefikDiscovery(stack, "Traefik", { marathon, publicHttps })],
  };
  const guide = readFileSync(join(__dirname, "../docs/company.md"), "utf8");
  const rows = [...guide.matchAll(/^\| `(aws_\w+)` +\| ([A-Za-z ]+?) +\| (?:`(\S+)`)?/gm)];
  expect(rows.length).toBeGreaterThan(8);
  for (const [, type, start, path] of rows) {
    for (const construct of starts[start]) {
      const { node } = (path?.split("/") ?? []).reduce((parent, id) => parent.node.findChild(id), construct);
      expect([path, ((node.defaultChild ?? node.scopes.at(-1)) as TerraformResource).terraformResourceType]).toEqual([
        path,
        type,
      ]);
    }
  }
});

test("overrides of an instance keep the lifecycle that protects the quorum", () => {
  const { stack, machine } = cluster();
  const instance = machine.node.defaultChild as TerraformResource;
  instance.addOverride("disable_api_termination", true);
  instance.addOverride("lifecycle.ignore_changes", ["tags"]);
  expect(Synthesized.of(stack).resource("aws_instance", "ZooKeeper/Nodes/zookeeper-1/instance")).toMatchObject({
    disable_api_termination: true,
    lifecycle: { ignore_changes: expect.arrayContaining(["ami", "user_data", "tags"]) },
  });
});
