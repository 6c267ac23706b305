import { rmSync, writeFileSync } from "fs";
import { join } from "path";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { App, TerraformStack, TerraformVariable } from "cdktf";
import { instanceNeeds, RunningInstance, vcpuNeeds } from "../../../cli/commands/check/vcpu-needs";
import { quotaOf } from "../../../cli/commands/check/vcpu-quotas";
import { AgentScaling, ArchiveBuilder, Capacity, NodeGroup, NodePool } from "../../../lib";
import { cpusOf } from "../../../lib/machine/instance-type";
import { AutoScalingNodes, AutoScalingNodesProps } from "../../../lib/nodes/auto-scaling/auto-scaling-nodes";
import { EmbeddedAws } from "../../../scripts/embedded-aws/embedded-aws";
import { newNetwork, newStack, Synthesized } from "../../support/cluster";
import { callEc2 } from "../../support/embedded-aws";
import { Project } from "../../support/projects/project";
import { asCommandsRead, vcpus } from "../../support/reference/examples";
import { EXAMPLES } from "../../support/scenarios/examples";

const [ON_DEMAND, SPOT] = ["L-1216C47A", "L-34B43A08"];

test.each([
  ["m6i.large", ON_DEMAND, SPOT],
  ["im4gn.large", ON_DEMAND, SPOT],
  ["d3en.xlarge", ON_DEMAND, SPOT],
  ["dl1.24xlarge", "L-6E869C2A", "L-85EED4F7"],
  ["inf2.xlarge", "L-1945791B", "L-B5D1601B"],
  ["trn1.2xlarge", "L-2C3B7624", "L-6B0D517C"],
  ["gr6.4xlarge", "L-DB2E81BA", "L-3819A6DF"],
  ["hpc7g.4xlarge", "L-F7808C92", undefined],
  ["u-6tb1.56xlarge", "L-43DA4232", undefined],
  ["mac2.metal", undefined, undefined],
])("%s counts against %s, and as spot against %s", (type, ...codes) => {
  expect([false, true].map((isSpot) => quotaOf(type, isSpot)?.code)).toEqual(codes);
});

test.each([
  ["small-cluster", "**6 on-demand vCPUs**"],
  ["production", "**18 on-demand vCPUs**"],
])("the costs of %s name its vCPUs", (name, expected) => {
  expect(vcpus(asCommandsRead(EXAMPLES[name]()))).toBe(expected);
});

describe("a pool with scaling", () => {
  function needs(props: Partial<AutoScalingNodesProps>, running: RunningInstance[] = []): string[] {
    const stack = newStack();
    const pool = {
      network: newNetwork(stack),
      hostnamePrefix: "workers",
      scaling: AgentScaling.between(4, 25),
      drainSeconds: 60,
    };
    new AutoScalingNodes(stack, "Workers", { ...pool, ...props });
    const all = instanceNeeds({ name: "", json: Synthesized.of(stack).json, hasAmbiguousRegion: false, synthesized: new Date() });
    return vcpuNeeds(all, (type) => cpusOf(type) ?? 2, running).map(
      ({ code, least, most, others }) => `${code}: ${least} to ${most}, others ${others}`,
    );
  }
  const spot = (onDemandBase = 0, second = "m5.large") => ({
    capacity: Capacity.spot({ instanceTypes: ["m6i.large", second], onDemandBase }),
  });

  test.each<[string, Partial<AutoScalingNodesProps>, string[]]>([
    ["on demand", { instanceType: "m6i.xlarge" }, [`${ON_DEMAND}: 16 to 112, others 0`]],
    ["of one machine", { scaling: AgentScaling.between(1, 1) }, [`${ON_DEMAND}: 2 to 4, others 0`]],
    [
      "that a schedule wakes",
      { scaling: AgentScaling.between(0, 25, { schedules: [{ cron: "0 7 * * *", desiredCapacity: 6 }] }) },
      [`${ON_DEMAND}: 12 to 56, others 0`],
    ],
    ["on spot", spot(), [`${SPOT}: 8 to 56, others 0`]],
    ["with a base", spot(1), [`${ON_DEMAND}: 2 to 4, others 0`, `${SPOT}: 6 to 54, others 0`]],
    ["with a base above its minimum", spot(10), [`${ON_DEMAND}: 8 to 26, others 0`, `${SPOT}: 0 to 36, others 0`]],
    ["with types of two quotas", spot(0, "x8i.large"), [`${SPOT}: 0 to 56, others 0`, "L-E3A00192: 0 to 56, others 0"]],
  ])("%s needs its minimum, and at most its maximum with the machines of a replacement", (_, props, expected) => {
    expect(needs(props)).toEqual(expected);
  });

  test("needs the machines that it has now, which are no others", () => {
    const of = (group: string, isSpot = true) => ({
      instanceType: "m5.large",
      isSpot,
      tags: { "aws:autoscaling:groupName": group },
    });
    const own = Array.from({ length: 7 }, () => of("workers.mesos.example.internal-vpc-1"));
    const others = [of("other.mesos.example.internal-vpc-1"), of("on-demand", false)];
    expect(needs(spot(), [...own, ...others])).toEqual([`${SPOT}: 14 to 56, others 2`]);
  });
});

describe("check", () => {
  let project: Project;
  beforeAll(() => (project = new Project()));
  afterAll(() => project.remove());
  beforeEach(() => rmSync(join(project.folder, "cdktf.out"), { recursive: true, force: true }));

  const group = (stack: TerraformStack) => new NodeGroup(stack, "Nodes", { network: newNetwork(stack), hostnamePrefix: "node" });
  const rows = async (kind: string) => (await project.check()).filter((line) => new RegExp(`^[a-z ]+? ${kind}[ :]`).test(line));
  const VCPUS = "quota [a-z -]*vCPUs";

  function fakeAws(cases: string): void {
    const others = `*describe-instances*) echo '[]' ;; *instance-types*) echo '[["t3.medium", 2]]' ;; *) echo '{"Account": "1"}' ;;`;
    writeFileSync(join(project.folder, "aws"), `#!/bin/sh\ncase "$*" in ${cases} ;; ${others} esac\n`, { mode: 0o755 });
    project.synthesize(group);
  }

  test.each([
    ["aws-cli/1.38.38 Python/2.7.18", "failed tool AWS CLI: must be 1.39.0 or later, got 1.38.38; install"],
    ["aws-cli/1.100.0 Python/3.9.2", "ok tool AWS CLI: 1.100.0"],
    ["aws-cli/2.9.19 Python/3.8.8", "failed tool AWS CLI: must be 2.25.0 or later, got 2.9.19; install"],
    ["aws-cli/2.25.0 Python/3.8.8", "ok tool AWS CLI: 2.25.0"],
    ["ImportError", "warning tool AWS CLI: `aws --version` prints no version; install"],
  ])("judges the AWS CLI that prints %s", async (text, expected) => {
    fakeAws(`--version) echo '${text}' >&2`);
    expect(await rows("tool")).toEqual([expect.stringContaining(expected)]);
  });

  test.each([
    [
      "service-quotas",
      "AccessDeniedException",
      /^warning .*: the machines need 6, but the quota L-1216C47A is unknown: .*; allow servicequotas:/,
    ],
    [
      "describe-instances",
      "UnauthorizedOperation",
      /^warning quota vCPUs: not compared in eu-west-1: .*; allow .* ec2:DescribeInstances/,
    ],
    ["get-caller-identity", "ExpiredToken", /^not tried quota vCPUs: it needs the account/],
  ])("claims no success if %s fails with %s", async (call, code, expected) => {
    fakeAws(`*${call}*) echo 'An error occurred (${code})' >&2; exit 254`);
    expect(await rows(VCPUS)).toEqual([expect.stringMatching(expected)]);
  });

  test("claims no success if the answer has no quota", async () => {
    fakeAws(`*service-quotas*) echo '{"Quota": {}}'`);
    expect(await rows(VCPUS)).toEqual([
      expect.stringMatching(/^warning .* is unknown: Service Quotas has no value for L-1216C47A/),
    ]);
  });

  describe("with the real AWS CLI", () => {
    let aws: EmbeddedAws;
    beforeAll(async () => project.useAws((aws = await EmbeddedAws.start())));
    afterAll(() => aws.stop());

    const launch = (InstanceType: string, name: string) =>
      callEc2(aws, "RunInstances", {
        ...{ ImageId: "ami-1", InstanceType, MinCount: "1", MaxCount: "1", "TagSpecification.1.ResourceType": "instance" },
        ...{ "TagSpecification.1.Tag.1.Key": "Name", "TagSpecification.1.Tag.1.Value": name },
      });
    const setQuota = (value: number) =>
      project.aws(
        ...`service-quotas request-service-quota-increase --service-code ec2 --quota-code ${ON_DEMAND} --desired-value ${value}`.split(
          " ",
        ),
      );

    test("fails for a new account, in which EC2 refuses the third machine, and passes after the command that it prints", async () => {
      setQuota(5);
      project.synthesize(group);
      const [before] = await rows(VCPUS);
      expect(before).toMatch(
        /^failed quota on-demand vCPUs of standard instances in eu-west-1: the machines need 6, and the quota is 5; /,
      );
      await launch("t3.medium", "node-1.mesos.example.internal");
      await launch("t3.medium", "node-2.mesos.example.internal");
      await expect(launch("t3.medium", "node-3.mesos.example.internal")).rejects.toThrow("VcpuLimitExceeded");
      project.aws(...(/`aws (.*)`/.exec(before)?.[1].split(" ") ?? []));
      // The two machines that run do not count twice.
      expect(await rows(VCPUS)).toEqual([expect.stringMatching(/^ok .*: the machines need 6, and the quota is 6$/)]);
    });

    test("recognizes the addresses and gateways that a stack already has", async () => {
      const named = (type: string, name: string) => ({
        ...{ "TagSpecification.1.ResourceType": type, "TagSpecification.1.Tag.1.Key": "Name" },
        "TagSpecification.1.Tag.1.Value": `mesos.example.internal${name}`,
      });
      const create = async (action: string, id: string, parameters: Record<string, string>) =>
        new RegExp(`<${id}>(.*?)<`).exec(await callEc2(aws, action, parameters))?.[1] ?? "";
      const VpcId = await create("CreateVpc", "vpcId", { CidrBlock: "10.20.0.0/16", ...named("vpc", "") });
      const SubnetId = await create("CreateSubnet", "subnetId", {
        VpcId,
        CidrBlock: "10.20.0.0/24",
        AvailabilityZone: "eu-west-1b",
      });
      await callEc2(aws, "CreateInternetGateway", named("internet-gateway", ""));
      for (const name of [" nat eu-west-1b", " of somebody else"]) {
        const AllocationId = await create("AllocateAddress", "allocationId", { Domain: "vpc", ...named("elastic-ip", name) });
        await callEc2(aws, "CreateNatGateway", { SubnetId, AllocationId, ...named("natgateway", name.replace("nat", "old")) });
      }
      project.synthesize(group);
      expect((await rows("quota")).filter((line) => !line.includes("vCPUs"))).toEqual([
        "ok quota Elastic IPs in eu-west-1: the stacks need 3, others use 1, and the quota is 100000",
        // The account has a default VPC.
        "ok quota VPCs in eu-west-1: the stacks need 1, others use 1, and the quota is 100000",
        "ok quota internet gateways in eu-west-1: the stacks need 1, and the quota is 100000",
        "ok quota NAT gateways in eu-west-1b: the stacks need 1, others use 2, and the quota is 100000",
      ]);
    });

    test("adds up the stacks, builds, and other instances of each region", async () => {
      setQuota(20);
      await launch("c5.xlarge", "database");
      await launch("g4dn.xlarge", "a different quota");
      const app = new App({ outdir: join(project.folder, "cdktf.out") });
      const [first, second, builds] = ["first", "second", "builds"].map((id) => newStack(id, app));
      const { network } = group(first);
      new NodePool(second, "Pool", { network, hostnamePrefix: "pool", size: 4, instanceType: "m5.large" });
      new NodeGroup(second, "Later", { network, instanceType: new TerraformVariable(second, "type", {}).stringValue });
      new ArchiveBuilder(builds, "Build", { network, commands: ["true"], folder: "out", instanceType: "c5.2xlarge" });
      const provider = new AwsProvider(first, "Virginia", { alias: "virginia", region: "us-east-1" });
      const far = newNetwork(first, { provider, availabilityZones: ["us-east-1a"] }, "Far");
      new NodeGroup(first, "Gpu", { network: far, size: 1, instanceType: "g4dn.xlarge" });
      app.synth();
      expect(await rows(VCPUS)).toEqual([
        "ok quota on-demand vCPUs of G and VT instances in us-east-1: the machines need 4, and the quota is 100000",
        "not tried quota vCPUs of second/Later: its instance type is known only after apply",
        expect.stringMatching(
          /^warning .* need 14 \(22 with scaling, replacements, and builds\), other instances use 4, and the quota is 20; .* --desired-value 26 /,
        ),
      ]);
    });
  });
});
