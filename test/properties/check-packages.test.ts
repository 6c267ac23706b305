import * as cdktf from "cdktf";
import * as cdktn from "cdktn";
import { Construct } from "constructs";
import { ClusterNetwork, ExistingHosts, MachineAccess, OperatingSystem } from "../../lib";
import { read } from "../support/manual";

const JSII_TYPE = Symbol.for("jsii.rtti");
const HOSTS = {
  operatingSystem: OperatingSystem.UBUNTU_24_04,
  domainName: "example.internal",
  hosts: [{ hostname: "metal-1", address: "10.10.0.1" }],
  access: MachineAccess.ssh({ strictHostKeyChecking: false }),
};
const VPC = {
  vpcId: "vpc-1",
  cidrBlock: "10.20.0.0/16",
  domainName: "example.internal",
  subnets: [{ subnetId: "subnet-1", availabilityZone: "eu-west-1a", cidrBlock: "10.20.0.0/24" }],
};

const MIXED =
  /^\[platform\] this stack is from cdktn 0\.24\.\d+, which cannot .* with cdktf 0\.21\.\d+; import from "cdktf", [^\n]*$/;

const newNetwork = (scope: Construct) =>
  new ClusterNetwork(scope, "Network", {
    cidrBlock: "10.20.0.0/16",
    availabilityZones: ["eu-west-1a"],
    domainName: "example.internal",
  });
const stackOf = (type = cdktn.TerraformStack) => new type(cdktn.Testing.app(), "platform");

test.each<[string, (scope: Construct) => unknown]>([
  ["a network", newNetwork],
  ["an imported network", (scope) => ClusterNetwork.fromAttributes(scope, "Network", VPC)],
  ["existing hosts in a construct", (scope) => new ExistingHosts(new Construct(scope, "Own"), "Hosts", HOSTS)],
])("a stack of cdktn refuses %s, and names both packages", (_, create) => {
  expect(() => create(stackOf())).toThrow(MIXED);
});

test("the error names each alias of the guide", () => {
  const aliases = read("docs/upgrading.md").match(/"[^"]+": "npm:@?cdktn[^"]+"/g) ?? [];
  expect(aliases).toHaveLength(2);
  aliases.forEach((alias) => expect(() => newNetwork(stackOf())).toThrow(alias));
});

test("finds cdktn behind the stack class of a different library", () => {
  class CompanyStack extends cdktn.TerraformStack {}
  Object.defineProperty(CompanyStack, JSII_TYPE, { value: { fqn: "company.CompanyStack", version: "0.22.0" } });
  expect(() => newNetwork(stackOf(CompanyStack))).toThrow(MIXED);
});

test("accepts a stack of an earlier cdktn", () => {
  class EarlierStack extends cdktn.TerraformStack {}
  Object.defineProperty(EarlierStack, JSII_TYPE, { value: { fqn: "cdktn.TerraformStack", version: "0.23.1" } });
  expect(() => newNetwork(stackOf(EarlierStack))).not.toThrow();
});

test("accepts a stack of cdktf in an app of cdktn, which can synthesize it", () => {
  const app = cdktn.Testing.app();
  new ExistingHosts(new cdktf.TerraformStack(app, "platform"), "Hosts", HOSTS);
  expect(() => app.synth()).not.toThrow();
});
