import { rmSync } from "fs";
import { DbInstance } from "@cdktf/provider-aws/lib/db-instance";
import { EbsVolume } from "@cdktf/provider-aws/lib/ebs-volume";
import { Instance } from "@cdktf/provider-aws/lib/instance";
import { Lb } from "@cdktf/provider-aws/lib/lb";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { SsmParameter } from "@cdktf/provider-aws/lib/ssm-parameter";
import { TerraformHclModule, TerraformResource, TerraformStack, TerraformVariable } from "cdktf";
import { estimate } from "../../cli/commands/cost/estimate";
import { priceOf } from "../../cli/commands/cost/prices";
import {
  AgentScaling,
  ArchiveBuilder,
  Capacity,
  MachineAccess,
  MachineImage,
  NodeGroup,
  NodePool,
  OperatingSystem,
  Size,
} from "../../lib";
import { AutoScalingNodes } from "../../lib/nodes/auto-scaling/auto-scaling-nodes";
import { newNetwork, newStack } from "../support/cluster";
import { Project } from "../support/projects/project";
import { asCommandsRead } from "../support/reference/examples";

const CREDITS = "instance that buys CPU credits under load";
const rootVolumeSize = Size.gibibytes(100);

function items(fill: (stack: TerraformStack) => void, provider?: string) {
  const stack = newStack();
  fill(stack);
  const { priced, withoutPrice } = estimate([asCommandsRead(stack)], provider);
  const asObject = (list: typeof withoutPrice) =>
    Object.fromEntries(list.map(({ item, least, most }) => [item, least === most ? least : [least, most]]));
  return { priced: asObject(priced), withoutPrice: asObject(withoutPrice) };
}

test.each([
  ["t3.medium", 33.3],
  ["t3.xlarge", 133.2],
  ["m6i.4xlarge", 624],
  ["c6i.2xlarge", 266.4],
  ["m6i.metal", undefined],
  ["m6id.2xlarge", 386.4],
  ["m6idn.2xlarge", 519.2],
  ["c6id.large", 83.5],
  ["i4i.2xlarge", 552.4],
  ["m6in.large", undefined],
  ["t3a.medium", undefined],
  ["constructor", undefined],
])("%s costs %s dollars a month", (type, price) => {
  expect(priceOf(type)).toBe(price);
});

test("counts each machine of a pool, and a pool with scaling from its minimum to its maximum", () => {
  const { priced } = items((stack) => {
    const network = newNetwork(stack);
    new NodePool(stack, "Pool", { network, size: 40, instanceType: "m6i.xlarge", rootVolumeSize });
    new NodePool(stack, "Pool2", { network, size: 2, instanceType: "t3.large", rootVolumeSize });
    const capacity = Capacity.spot({ instanceTypes: ["m6i.large", "m5.large"] });
    const scaling = AgentScaling.between(1, 50);
    new AutoScalingNodes(stack, "Spot", { network, hostnamePrefix: "spot", scaling, capacity, drainSeconds: 60, rootVolumeSize });
  });

  expect(priced).toEqual({
    "m6i.xlarge": 40,
    "t3.large": 2,
    "m6i.large": [1, 50],
    "GiB of gp3 volumes": [4300, 9200],
    "NAT gateway with its address": 3,
  });
});

test("weights the limits of schedules by their time", () => {
  const { priced, withoutPrice } = items((stack) => {
    const schedules = [
      { cron: "0 8 * * MON-FRI", minCapacity: 14 },
      { cron: "0 20 * * *", maxCapacity: 0 },
    ];
    const pool = { network: newNetwork(stack), hostnamePrefix: "batch", instanceType: "m6i.large", drainSeconds: 60 };
    new AutoScalingNodes(stack, "Batch", { ...pool, scaling: AgentScaling.between(0, 28, { schedules }) });
  });

  // The pool is awake for 60 of the 168 hours of a week.
  expect(priced["m6i.large"]).toEqual([5, 10]);
  expect(Object.keys(withoutPrice).join()).not.toContain("schedule");
});

test("counts the user's own resources, and names each one that it has no price for", () => {
  const { priced, withoutPrice } = items((stack) => {
    const unknown = new TerraformVariable(stack, "unknown", {});
    const root = { rootBlockDevice: { volumeSize: 10, volumeType: "gp3" } };
    new Instance(stack, "Two", { instanceType: "t3.small", count: 2, ...root });
    new Instance(stack, "Gpu", { instanceType: "g5.xlarge" });
    new Instance(stack, "Typed", { instanceType: unknown.stringValue, ...root });
    new Instance(stack, "Counted", { instanceType: "t3.small", count: unknown.numberValue });
    new EbsVolume(stack, "Fast", { availabilityZone: "eu-west-1a", size: 5, type: "gp3", iops: 4000, throughput: 125 });
    new EbsVolume(stack, "Faster", { availabilityZone: "eu-west-1a", size: 50, type: "io2", iops: 2000 });
    new DbInstance(stack, "Database", { instanceClass: "db.t3.micro" });
    new TerraformHclModule(stack, "queue", { source: "example/queue/aws" });
  });

  expect(priced).toEqual({ "t3.small": 2, "GiB of gp3 volumes": 35 });
  expect(withoutPrice).toEqual({
    "g5.xlarge": 1,
    [CREDITS]: 2,
    "volume of a size or type that is known after apply": 1,
    "instance of a type that is known after apply": 1,
    "aws_instance with a count or for_each that is known after apply": 1,
    "provisioned IOPS of gp3 volumes": 1000,
    "GiB of io2 volumes": 50,
    "provisioned IOPS of io2 volumes": 2000,
    aws_db_instance: 1,
    "module queue": 1,
  });
});

test("lists the CPU credits of each instance that can buy them", () => {
  const { withoutPrice } = items((stack) => {
    const network = newNetwork(stack);
    new NodeGroup(stack, "Default", { network });
    new NodePool(stack, "Pool", { network, size: 10, instanceType: "t3a.large" });
    new NodePool(stack, "Steady", { network, size: 20, instanceType: "m6i.large" });
    const scaling = { network, scaling: AgentScaling.between(100, 200), drainSeconds: 60 };
    new AutoScalingNodes(stack, "Scaling", { ...scaling, hostnamePrefix: "scaling" });
    const capacity = Capacity.spot({ instanceTypes: ["m6i.large", "t3.large"] });
    new AutoScalingNodes(stack, "Mixed", { ...scaling, hostnamePrefix: "mixed", capacity });
    new Instance(stack, "Throttled", { instanceType: "t3.small", creditSpecification: { cpuCredits: "standard" } });
    new Instance(stack, "Old", { instanceType: "t2.small", count: 30 });
    new Instance(stack, "Unlimited", { instanceType: "t2.small", creditSpecification: { cpuCredits: "unlimited" } });
  });

  expect(withoutPrice[CREDITS]).toEqual([114, 414]);
});

test("lists what AWS bills besides the types of resources", () => {
  const { withoutPrice } = items((stack) => {
    const network = newNetwork(stack);
    const rhel = {
      operatingSystem: OperatingSystem.RHEL_7,
      image: MachineImage.ami("ami-1"),
      access: MachineAccess.systemsManager(),
    };
    new NodePool(stack, "Pool", { network, size: 4, monitoring: true, ...rhel });
    const scaling = AgentScaling.between(1, 5);
    new AutoScalingNodes(stack, "Scaling", { network, hostnamePrefix: "scaling", scaling, drainSeconds: 60, monitoring: true });
    new ArchiveBuilder(stack, "Build", { network, commands: ["true"], folder: "out", instanceType: "c5.2xlarge" });
    const iops = new TerraformVariable(stack, "iops", {}).numberValue;
    new EbsVolume(stack, "Fast", { availabilityZone: "eu-west-1a", size: 5, type: "gp3", iops });
    ["Standard", "Advanced", undefined].forEach(
      (tier) => new SsmParameter(stack, `${tier}`, { name: "a", type: "String", tier }),
    );
    new TerraformResource(stack, "Queue", { terraformResourceType: "awscc_sqs_queue" });
  });

  expect(withoutPrice).toMatchObject({
    "instance with detailed monitoring": [5, 9],
    "RHEL subscription": 4,
    "role that sends metrics to CloudWatch": 1,
    "build on c5.2xlarge, while it runs": 1,
    "volume with IOPS or MiB/s that are known after apply": 1,
    "advanced parameter": 1,
    awscc_sqs_queue: 1,
  });
});

test("counts the hours of load balancers and public addresses", () => {
  const { priced, withoutPrice } = items((stack) => {
    new Lb(stack, "Public", { subnets: ["a", "b", "c"] });
    new Lb(stack, "Private", { subnets: ["a", "b"], internal: true, loadBalancerType: "network" });
    new Lb(stack, "Unknown", { subnets: new TerraformVariable(stack, "subnets", {}).listValue });
    new Lb(stack, "Gateway", { subnets: ["a"], loadBalancerType: "gateway" });
    new Instance(stack, "Server", { instanceType: "m6i.large", associatePublicIpAddress: true });
  });

  expect(["load balancer", "public IP address"].map((item) => [priced[item], priceOf(item)])).toEqual([
    [3, 18],
    [4, 4],
  ]);
  expect(withoutPrice).toMatchObject({
    "load balancer, for its capacity units": 3,
    "load balancer with an unknown number of public addresses": 1,
    "load balancer of a different type": 1,
  });
});

describe("the command", () => {
  const project = new Project();
  afterAll(() => rmSync(project.folder, { recursive: true }));
  beforeAll(() =>
    project.synthesize((stack) => {
      const provider = new AwsProvider(stack, "other", { region: "eu-west-1", alias: "other" });
      new NodeGroup(stack, "Nodes", { network: newNetwork(stack), instanceType: "m6i.large", rootVolumeSize });
      const network = newNetwork(stack, { provider, domainName: "other.example.internal" }, "Other");
      new NodePool(stack, "Pool", { network, size: 2, instanceType: "r6i.large", rootVolumeSize });
    }),
  );

  test("counts a stack with two providers once, and says that the sum is incomplete", async () => {
    const { status, stdout } = await project.run("cost");

    expect(status).toBe(0);
    expect(stdout).toContain("mesos: about 512 US dollars a month, plus the items without a price\n");
    expect(stdout).toMatch(/^ {2}m6i\.large +3 +78 +234$/m);
    expect(stdout).toMatch(/without a price +number\n(.+\n)* {2}r6i\.large +2\n/);
    expect(stdout).toContain("t3 count without CPU credits");
    expect(stdout).toContain("prices of October 2026 for eu-west-1");
  });

  test("prints JSON for one provider", async () => {
    const { stdout } = await project.run("cost", "--json", "--provider", "aws.other");

    expect(JSON.parse(stdout)).toMatchObject({ currency: "USD", least: 135, most: 135, stacks: [{ name: "mesos" }] });
  });
});
