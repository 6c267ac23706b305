import { ClusterNetwork, NodeGroup } from "../../lib";
import { newStack, Synthesized } from "../support/cluster";
import { evaluate } from "../support/terraform/evaluate";

describe("an imported VPC with several blocks", () => {
  /** The name of the zone that real Terraform chooses for a machine in each subnet, and all reverse zones. */
  function zonesOf(blocks: string[], subnetBlocks: string[], reverseZoneId?: string) {
    const stack = newStack();
    const [cidrBlock, ...secondaryCidrBlocks] = blocks;
    const network = ClusterNetwork.fromAttributes(stack, "Network", {
      vpcId: "vpc-1",
      cidrBlock,
      secondaryCidrBlocks,
      reverseZoneId,
      domainName: "example.internal",
      subnets: subnetBlocks.map((block, index) => ({
        subnetId: `subnet-${index}`,
        availabilityZone: `z${index}`,
        cidrBlock: block,
      })),
    });
    const members = subnetBlocks.map((block, index) => ({ hostname: `m${index}`, privateIp: block.replace(/0\/\d+$/, "7") }));
    new NodeGroup(stack, "Nodes", { network, members });
    const synthesized = Synthesized.of(stack);
    const zones = synthesized.json.resource.aws_route53_zone;
    const short = (name: unknown) => String(name).replace(".in-addr.arpa", "");
    const templates = members.map(({ hostname }) =>
      String(synthesized.resource("aws_route53_record", `Nodes/${hostname}/dns/Ptr`).zone_id).replace(
        /aws_route53_zone\.([\w-]+)\.zone_id/g,
        (_, id: string) => `"${short(zones[id].name)}"`,
      ),
    );
    return { chosen: evaluate<string[]>(templates), count: Object.keys(zones).length - 1 };
  }

  test.each<[string[], string[], string[], number]>([
    [["10.20.0.0/16", "100.64.0.0/16", "100.65.0.0/16"], ["10.20.1.0/24", "100.64.64.0/18"], ["20.10", "64.100"], 2],
    [["10.20.0.0/16", "10.21.0.0/20"], ["10.20.1.0/24", "10.21.3.0/24"], ["20.10", "3.21.10"], 3],
    [["10.20.3.0/24", "10.20.16.0/20"], ["10.20.3.0/26", "10.20.17.0/24"], ["3.20.10", "17.20.10"], 3],
    [["10.20.0.0/20", "10.20.16.0/24", "10.20.32.0/20"], ["10.20.16.0/26", "10.20.33.0/24"], ["16.20.10", "33.20.10"], 3],
  ])("%j has a reverse zone for each of the subnets %j", (blocks, subnets, chosen, count) => {
    expect(zonesOf(blocks, subnets)).toEqual({ chosen, count });
  });

  test("uses reverseZoneId only for the first block", () => {
    const { chosen } = zonesOf(["10.20.0.0/20", "100.64.0.0/16"], ["10.20.1.0/24", "100.64.1.0/24"], "Z1");
    expect(chosen).toEqual(["Z1", "64.100"]);
  });
});
