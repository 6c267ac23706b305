import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  DefaultSetting,
  MachineDefaults,
  MarathonService,
  MesosMasters,
  MesosMastersProps,
  Secret,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { newNetwork, newStack } from "../../../support/cluster";
import { describeWithAws } from "../../../support/embedded-aws";
import { DeployedStack } from "./deployed-stack";

const closed = (parameters: string, kmsKeyArn?: string) => ({ security: ClusterSecurity.closed({ parameters, kmsKeyArn }) });

function program(edit: Partial<MesosMastersProps>): TerraformStack {
  const stack = newStack();
  new MachineDefaults(stack, "Defaults", { ignoreDefaults: [DefaultSetting.ACCESS] });
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network, size: 1 });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, nodes: zooKeeper.nodes, ...closed("/old"), ...edit });
  new MarathonService(stack, "Marathon", { masters });
  return stack;
}

describeWithAws("the record of a hardened cluster", (aws) => {
  let stack: DeployedStack<MesosMastersProps>;
  beforeAll(async () => {
    stack = new DeployedStack(aws(), program);
    await stack.write({}).apply();
  }, 600_000);
  afterAll(() => stack.remove());

  test("refuses a new prefix, until a consent names the secrets", async () => {
    const { text, consent } = await stack.refusal(closed("/new"));
    expect(text).toContain("replace the CA of test/Masters (/old/tls/authority)");
    expect(text).toContain("replace the agents' password of test/Masters (/old/principals/agents)");
    expect(consent).toEqual(["Marathon", "Masters", "ZooKeeper"].map((id) => `test/${id}/shared-secrets`));
    await stack.changes(closed("/new"), consent);
  });

  test.each<[string, Partial<MesosMastersProps>]>([
    ["an open cluster", { security: ClusterSecurity.open() }],
    [
      "a new user of ZooKeeper",
      { zkAuthentication: { username: "new", password: Secret.fromParameter("/old/zookeeper/mesos") } },
    ],
  ])("refuses %s", async (_, edit) => {
    expect((await stack.refusal(edit)).text).toContain("the ZooKeeper password of test/Masters (/old/zookeeper/mesos for mesos)");
  });

  test("accepts a KMS key", async () => {
    const changes = await stack.changes(closed("/old", "arn:aws:kms:eu-west-1:123456789012:key/1"));
    expect(changes.filter((each) => each.includes("aws_ssm_parameter.mesos_constructs_record"))).toEqual([]);
  });
});
