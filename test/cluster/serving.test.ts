import { TerraformVariable } from "cdktf";
import { MarathonService, MesosClusterProps, NodePool, Port, TraefikDiscovery } from "../../lib";
import { withMasters } from "../mesos/clusters";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { accepting } from "../support/steps/consent";
import { newCluster } from "./clusters";

describe("a cluster that is prepared to shrink", () => {
  const { stack, cluster } = newCluster({ traefik: { dnsTargets: ["prod-traefik-2"] }, marathon: { spreadOverZones: false } });
  const { traefik } = cluster;
  cluster.addApplication("Shop", { image: "shop:1", port: 8080, healthCheckPath: "/" });
  traefik.connections.allowFrom(cluster.agents, Port.tcp(80), "later client");
  traefik.connections.allowFromCidr(new TerraformVariable(stack, "office", {}).stringValue, Port.tcp(80), "reference");

  const synthesized = Synthesized.of(stack);
  const recordOf = (path: string) => synthesized.resource("aws_route53_record", `${path}/Zone/Domain`);

  test("points the names to the chosen machines, and keeps the load balancer open to their clients", () => {
    expect(recordOf("Cluster/Traefik").records).toEqual([expect.stringContaining("prod-traefik-2_interface")]);
    expect(traefik.connections).toBe(traefik.machineConnections);
    expect(synthesized.resource("aws_lb", "Cluster/Traefik/LoadBalancer/Resource").security_groups).toHaveLength(2);
  });

  test("moves the names between the clients' new and old rules, except for rules with the user's references", () => {
    const rules = ["ingress", "egress"].flatMap((kind) =>
      Object.values(synthesized.resources(`aws_vpc_security_group_${kind}_rule`)),
    );
    const lifecycles = (text: string) => rules.filter((rule) => rule.description === text).map((rule) => rule.lifecycle);
    expect(lifecycles("later client")).toEqual([{ create_before_destroy: true }, { create_before_destroy: true }]);
    expect(lifecycles("reference")).toEqual([undefined]);
    expect(String(recordOf("Cluster/Traefik").depends_on)).toMatch(/aws_lb_listener.*_attachment.*Agents-to-Traefik/);
  });

  test("gives applications no constraint on zones", () => {
    const steps = Object.entries(synthesized.resources("null_resource")).filter(([path]) => path.startsWith("Cluster/Shop/"));
    const triggers = JSON.stringify(steps.map(([, step]) => step.triggers));
    expect(triggers).toContain("shop:1");
    expect(triggers).not.toContain("MAX_PER");
  });
});

test("guards the machines behind the names, unless they vote or the operator has consented", () => {
  const { stack, network, masters } = withMasters();
  const marathon = MarathonService.fromMarathonServiceAttributes(stack, "Marathon", {
    masters,
    hosts: ["m.example"],
    securityGroupId: "sg-1",
  });
  const nodes = new NodePool(stack, "Edge", { network, size: 2 });
  new TraefikDiscovery(stack, "OnPool", { marathon, domain: "on-pool", nodes, dnsTargets: ["edge-0001"] });
  new TraefikDiscovery(stack, "OnVoters", { marathon, domain: "on-voters", nodes: masters.nodes });
  new TraefikDiscovery(stack, "Accepted", { marathon, domain: "accepted" });

  const synthesized = accepting(["test/Accepted/dns-targets"], () => Synthesized.of(stack));
  const records = ["OnPool", "OnVoters", "Accepted"].map((id) => synthesized.resource("aws_route53_record", `${id}/Zone/Domain`));
  expect(records.map((record) => JSON.stringify(record).includes("deployedtargets"))).toEqual([true, false, false]);
  expect(String(records[0].records)).toMatch(/^\$\{aws_network_interface\.\w+\["edge-0001"\]\.private_ip\}$/);
});

test("egressZones adds a gateway, and moves all routes to it while the old one stays", () => {
  const stack = newStack();
  newNetwork(stack, { natGateways: 1, egressZones: ["eu-west-1c"] });
  const synthesized = Synthesized.of(stack);
  expect(Object.keys(synthesized.resources("aws_nat_gateway")).sort()).toEqual([
    "Network/eu-west-1a/NatGateway",
    "Network/eu-west-1c/NatGateway",
  ]);
  const targets = Object.values(synthesized.resources("aws_route")).flatMap((route) => route.nat_gateway_id ?? []);
  expect(targets).toEqual(Array(3).fill(expect.stringContaining("eu-west-1c")));
});

test.each<[Partial<MesosClusterProps>, string]>([
  [{ egressZones: [] }, "egressZones must list one or more of the network's zones"],
  [{ egressZones: ["eu-west-1d"] }, "choose from eu-west-1a, eu-west-1b, eu-west-1c"],
  [{ traefik: { dnsTargets: ["traefik-1"] } }, "choose from prod-traefik-1, prod-traefik-2"],
  [{ traefik: { dnsTargets: ["prod-traefik-1"], privateZone: false } }, "dnsTargets requires privateZone"],
])("refuses %j", (props, message) => {
  expect(() => newCluster(props)).toThrow(message);
});
