import childProcess from "child_process";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import { MachineAccess, MachineImage, MachineOptions, NodeGroup, NodePool } from "../../../lib";
import { newNetwork, newStack, NO_ACCESS, Synthesized } from "../../support/cluster";

const KMS_KEY = "arn:aws:kms:eu-west-1:123456789012:key/1";
const access = MachineAccess.systemsManager();

/** A group and a pool inside another construct, without access unless the options have one. */
function machines(options: MachineOptions = {}): TerraformStack {
  const stack = newStack();
  const network = newNetwork(stack);
  const cluster = new Construct(stack, "Cluster");
  new NodeGroup(cluster, "Named", { network, size: 1, ...NO_ACCESS, ...options });
  new NodePool(cluster, "Pool", { network, size: 2, ...NO_ACCESS, ...options });
  return stack;
}

/** The values of a kind of block for the pending changes of the group and of the pool, as text. */
function pending(kind: "locals" | "check", options: MachineOptions): string[] {
  const blocks = Object.entries(Synthesized.of(machines(options)).json[kind]);
  return blocks.filter(([name]) => name.includes("_pendingchanges_")).map(([, block]) => JSON.stringify(block));
}

/** What the group and the pool compare, as `attribute == value`. */
const comparisons = (options: MachineOptions) =>
  pending("locals", options).map((text) => (JSON.parse(text) as string).match(/(?<=\.)[\w[\].]*[a-z] == \S+/g));

test("a resource stores the digests of the configuration that an instance booted with", () => {
  expect(Object.values(Synthesized.of(machines()).resources("terraform_data"))).toEqual([
    {
      input: { digest: expect.stringMatching(/^[0-9a-f]{64}$/), settings: expect.any(String), sizes: "" },
      triggers_replace: { instance: expect.stringMatching(/^\$\{aws_instance\.\S+\.id\}$/) },
      lifecycle: { ignore_changes: ["input"] },
    },
    expect.objectContaining({ triggers_replace: { instance: "${each.value.id}" } }),
  ]);
});

test("without access, plans also have the command that replaces one instance", () => {
  const [named, pool] = pending("check", {});
  expect(named).toMatch(/mesos-constructs replace.*terraform apply -replace=.*aws_instance\.Cluster_Named_named-1_instance_/);
  expect(pool).toMatch(/terraform apply -replace='aws_instance\.Cluster_Pool_instance_\w+\[/);
});

test("with access, plans compare every property that needs a new instance", () => {
  const options = {
    instanceType: "m5.large",
    image: MachineImage.ami("ami-1"),
    keyName: "operators",
    rootVolumeKmsKeyId: KMS_KEY,
  };
  expect(comparisons({ access, ...options })[1]).toEqual([
    'ami == "ami-1"',
    'instance_type == "m5.large"',
    'key_name == "operators"',
    `root_block_device[0].kms_key_id == "${KMS_KEY}"`,
  ]);
});

test("images from a lookup are compared, and KMS aliases are not", () => {
  expect(comparisons({ access, rootVolumeKmsKeyId: "arn:aws:kms:eu-west-1:123456789012:alias/mesos" })[1]).toEqual([
    expect.stringMatching(/^ami == "\$\{data\.aws_ami\.Cluster_Pool_image_\w+\.id\}"$/),
    'instance_type == "t3.medium"',
  ]);
});

test("synthesis does not run Terraform", () => {
  const run = jest.spyOn(childProcess, "execSync");
  Synthesized.of(machines());
  expect(run).not.toHaveBeenCalled();
});
