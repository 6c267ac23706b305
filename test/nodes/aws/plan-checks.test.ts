import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { Aspects, TerraformDataSource, TerraformResource, TerraformStack, Testing } from "cdktf";
import { Construct } from "constructs";
import { ClusterNetwork, IClusterNetwork, NodeGroup, NodePool, Size, ZooKeeperEnsemble } from "../../../lib";
import { newNetwork, newStack, Synthesized } from "../../support/cluster";

type Checked = Record<string, { readonly lifecycle?: { readonly postcondition: ReadonlyArray<{ readonly condition: string }> } }>;

function imported(scope: Construct): IClusterNetwork {
  return ClusterNetwork.fromAttributes(scope, "Imported", {
    vpcId: "vpc-1",
    cidrBlock: "10.10.0.0/16",
    domainName: "example.internal",
    subnets: [{ subnetId: "subnet-1", availabilityZone: "eu-west-1b", cidrBlock: "10.10.1.0/24" }],
  });
}

test("the plan checks zones, instance types, imported subnets, and images", () => {
  const stack = newStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", { network: imported(stack), rootVolumeSize: Size.gibibytes(5) });
  new NodePool(stack, "Pool", { network: newNetwork(stack, { availabilityZones: ["eu-west-1a"] }), size: 2 });
  const { data } = Synthesized.of(stack).json as unknown as { data: Record<string, Checked> };
  expect(Object.values(data.aws_ec2_instance_type_offerings)).toMatchObject([
    { filter: [{ name: "instance-type", values: ["t3.medium"] }] },
    { filter: [{ name: "instance-type", values: ["t3.medium"] }] },
  ]);
  const conditions = (type: string) =>
    Object.values(data[type]).map(({ lifecycle }) => lifecycle?.postcondition.map(({ condition }) => condition).join());
  expect(conditions("aws_availability_zones")).toEqual(['${(length(setsubtract(["eu-west-1a"], self.names)) < 1)}']);
  expect(conditions("aws_ec2_instance_type_offerings")).toEqual([
    '${length(setsubtract(["eu-west-1b"], self.locations)) == 0}',
    '${length(setsubtract(["eu-west-1a"], self.locations)) == 0}',
  ]);
  expect(conditions("aws_subnet")).toEqual(['${self.availability_zone == "eu-west-1b"}']);
  expect(conditions("aws_ami")).toEqual([expect.stringContaining("size <= 5"), expect.stringContaining("size <= 20")]);
});

test("the zone of a subnet is not checked without data volumes", () => {
  const stack = newStack();
  new NodeGroup(stack, "Nodes", { network: imported(stack) });
  expect(Object.keys(Synthesized.of(stack).json.data)).not.toContain("aws_subnet");
});

test("all AWS resources use the provider that an aspect sets", () => {
  const stack = new TerraformStack(Testing.app(), "test");
  const provider = new AwsProvider(stack, "east", { region: "us-east-1", alias: "east" });
  const cluster = new Construct(stack, "Cluster");
  new ZooKeeperEnsemble(cluster, "ZooKeeper", { network: imported(cluster) });
  Aspects.of(cluster).add({
    visit: (construct) => {
      if (TerraformResource.isTerraformResource(construct) || TerraformDataSource.isTerraformDataSource(construct)) {
        construct.provider = provider;
      }
    },
  });
  const { data, resource } = JSON.parse(Testing.synth(stack)) as Record<string, Record<string, Record<string, object>>>;
  const all = [data, resource].flatMap((types) => Object.entries(types)).filter(([type]) => type.startsWith("aws_"));
  const others = all.filter(([, each]) => Object.values(each).some((one) => !("provider" in one))).map(([type]) => type);
  expect(others).toEqual([]);
});
