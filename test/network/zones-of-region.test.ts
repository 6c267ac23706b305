import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { ClusterNetwork } from "../../lib";
import { newNetwork, newStack, warnings } from "../support/cluster";
import { TOKEN } from "../support/terraform/references";

const availabilityZones = ["us-east-1a", "us-east-1-bos-1a"];

test("rejects zones outside of the provider's region", () => {
  expect(newNetwork(newStack(), { availabilityZones }).node.validate()).toEqual([
    expect.stringMatching(/^availabilityZones must be in eu-west-1, the region of the AWS provider, got .*us-east-1a/),
  ]);
});

test.each(["us-east-1", TOKEN, "${var.region}"])(
  "accepts them if the network's own provider can have their region (%#)",
  (region) => {
    const stack = newStack();
    const provider = new AwsProvider(stack, "east", { alias: "east", region });
    expect(newNetwork(stack, { availabilityZones, provider }).node.validate()).toEqual([]);
  },
);

test("warns about imported subnets outside of the provider's region", () => {
  const stack = newStack();
  const subnets = [{ subnetId: "subnet-1", availabilityZone: "us-east-1a", cidrBlock: "10.0.0.0/24" }];
  const attributes = { vpcId: "vpc-1", cidrBlock: "10.0.0.0/16", domainName: "example.internal", subnets };
  expect(ClusterNetwork.fromAttributes(stack, "Network", attributes).node.validate()).toEqual([]);
  expect(warnings(stack).join()).toContain("subnets must be in eu-west-1");
});
