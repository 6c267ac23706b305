import { NodeGroup, OperatingSystem } from "../../../lib";
import { newNetwork, newStack, NO_ACCESS, Synthesized } from "../../support/cluster";

function ownersOf(operatingSystem: OperatingSystem): unknown {
  const stack = newStack();
  new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1, operatingSystem, ...NO_ACCESS });
  const { data } = Synthesized.of(stack).json as unknown as { data: { aws_ami: Record<string, { owners: string[] }> } };
  return Object.values(data.aws_ami)[0].owners.map((owner) =>
    owner.replace(/data\.aws_partition\.[\w-]+/, "data.aws_partition.x"),
  );
}

test("Ubuntu images have different owners in GovCloud and China", () => {
  expect(ownersOf(OperatingSystem.UBUNTU_24_04)).toEqual([
    '${lookup({"aws-us-gov" = "513442679011", "aws-cn" = "837727238323"}, data.aws_partition.x.partition, "099720109477")}',
  ]);
  expect(ownersOf(OperatingSystem.DEBIAN_12)).toEqual(["136693071363"]);
});

test.each([
  ["m7g.large", "ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-arm64-server-*", "arm64", OperatingSystem.UBUNTU_24_04],
  ["t4g.small", "debian-12-arm64-*", "arm64", OperatingSystem.DEBIAN_12],
  ["g5.xlarge", "debian-12-amd64-*", "x86_64", OperatingSystem.DEBIAN_12],
])("the instance type %s selects the vendor's image %s", (instanceType, name, architecture, operatingSystem) => {
  const stack = newStack();
  new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1, instanceType, operatingSystem, ...NO_ACCESS });

  const [{ filter }] = Object.values(Synthesized.of(stack).json.data.aws_ami);
  expect(filter).toContainEqual({ name: "name", values: [name] });
  expect(filter).toContainEqual({ name: "architecture", values: [architecture] });
});
