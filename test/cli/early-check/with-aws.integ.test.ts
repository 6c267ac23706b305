import { join } from "path";
import { App, TerraformStack } from "cdktf";
import { resourcesOf } from "../../../cli/stacks/resources";
import { NodeGroup } from "../../../lib";
import { EmbeddedAws } from "../../../scripts/embedded-aws/embedded-aws";
import { missingForVendors } from "../../fakes/vendors/repositories";
import { newNetwork, newStack } from "../../support/cluster";
import { describeUnless } from "../../support/describe-unless";
import { putObjects } from "../../support/embedded-aws";
import { asCommandsRead } from "../../support/reference/examples";
import { revoke, machine, mesos, project, setUpVendors, step, tool } from "./step";

const MACHINE = "nodes-1.mesos.example.internal";

describeUnless(missingForVendors(), "the early check with the real AWS CLI", () => {
  let aws: EmbeddedAws;
  setUpVendors();
  beforeAll(async () => {
    aws = await EmbeddedAws.start();
  });
  afterAll(() => aws.stop());
  beforeEach(() => project.useAws(aws));

  const named = (type: string, name: string) => [
    "--tag-specifications",
    JSON.stringify([{ ResourceType: type, Tags: [{ Key: "Name", Value: name }] }]),
  ];
  const idOf = (query: string, ...args: string[]) => project.aws("ec2", ...args, "--query", query, "--output", "text").trim();

  test("tells a missing bucket and a missing object from an existing one", async () => {
    machine(tool("s3://own/tools/tool"));
    expect(await step()).toMatch(/^stops[^]*s3:\/\/own\/tools\/tool does not exist/);
    await putObjects(aws, { "own/tools/tool-2": "a tool" });
    expect(await step()).toMatch(/^stops/);
    await putObjects(aws, { "own/tools/tool": "a tool" });
    expect(await step()).toMatch(/^continues\n.* no fault in its 3 checks/);
  });

  test("counts a stopped instance and a data volume as a deployment, but not a terminated instance", async () => {
    revoke();
    machine(mesos());
    const image = idOf("Images[0].ImageId", "describe-images");
    const instance = idOf("Instances[0].InstanceId", "run-instances", "--image-id", image, ...named("instance", MACHINE));
    project.aws("ec2", "stop-instances", "--instance-ids", instance);
    expect(await step()).toMatch(/^continues\n.* the instance \S+ exists/);
    project.aws("ec2", "terminate-instances", "--instance-ids", instance);
    expect(await step()).toMatch(/^stops/);
    project.aws(
      "ec2",
      "create-volume",
      "--size",
      "1",
      "--availability-zone",
      "eu-west-1a",
      ...named("volume", `${MACHINE} zookeeper`),
    );
    expect(await step()).toMatch(/^continues\n.* the volume .* exists/);
  });

  test("finds the gateway of a network", async () => {
    const app = new App({ outdir: join(project.folder, "cdktf.out") });
    const network = newNetwork(newStack("network", app), { domainName: "other.internal" });
    new NodeGroup(newStack("mesos", app), "Nodes", { network, size: 1 });
    app.synth();
    const input = { stack: "network", laterStacks: ["mesos"] };
    expect(await step(input)).toMatch(/^continues\n.* no fault in its 2 checks/);
    const [{ tags }] = resourcesOf(asCommandsRead(TerraformStack.of(network)), "aws_nat_gateway");
    const subnet = idOf("Subnets[0].SubnetId", "describe-subnets");
    project.aws("ec2", "create-nat-gateway", "--subnet-id", subnet, ...named("natgateway", (tags as { Name: string }).Name));
    expect(await step(input)).toMatch(/^continues\n.* the NAT gateway .* exists/);
  });
});
