import { ClusterSecurity, MachineImage, MesosMasters, NodeGroup, ZooKeeperEnsemble } from "../../../../lib";
import { DELETION_PROTECTION_NAME } from "../../../../lib/contracts/stack/record-name";
import { newNetwork, newStack } from "../../../support/cluster";
import { describeWithAws } from "../../../support/embedded-aws";
import { DeployedStack } from "./deployed-stack";

interface Edit {
  readonly deletionProtection: boolean;
  readonly isRemoved: boolean;
}

function program({ deletionProtection, isRemoved = false }: Partial<Edit>) {
  const stack = newStack();
  if (!isRemoved) {
    const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
    const nodes = new NodeGroup(stack, "Nodes", { network, size: 1, image: MachineImage.ami("ami-1") });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
    new MesosMasters(stack, "Masters", { nodes, zooKeeper, security: ClusterSecurity.open(), deletionProtection });
  }
  return stack;
}

describeWithAws("a cluster with data", (aws) => {
  let stack: DeployedStack<Edit>;
  let instance: string;
  beforeAll(async () => {
    stack = new DeployedStack(aws(), program);
    await stack.write({}).apply();
    instance = `aws_instance.${(await stack.terraform.resources()).find(({ type }) => type === "aws_instance")?.name}`;
  });
  afterAll(() => stack.remove());

  const plan = (edit: Partial<Edit>, ...flags: string[]) => stack.write(edit).try("plan", "-refresh=false", ...flags);

  async function expectRefusal(edit: Partial<Edit>, flags: string[], error: string) {
    const { status, errors } = await plan(edit, ...flags);
    expect(status).toBe(1);
    expect(errors).toContain(error);
    expect(errors).toContain(DELETION_PROTECTION_NAME);
  }

  test("refuses a destroy", () => expectRefusal({}, ["-destroy"], "Instance cannot be destroyed"));

  test("refuses the destroy of a machine", () =>
    expectRefusal({}, ["-destroy", `-target=${instance}`], "Instance cannot be destroyed"));

  test("refuses the removal of its code", () => expectRefusal({ isRemoved: true }, [], "Provider configuration not present"));

  test("lets Terraform replace a machine", async () => {
    expect(await plan({}, `-replace=${instance}`)).toMatchObject({ status: 0 });
  });

  test("allows a destroy at once with deletionProtection: false", async () => {
    expect(await plan({ deletionProtection: false }, "-destroy")).toMatchObject({ status: 0 });
  });

  test("allows the removal of its code after one deployment with deletionProtection: false", async () => {
    expect(await stack.changes({ deletionProtection: false })).toEqual([`delete terraform_data.${DELETION_PROTECTION_NAME}`]);
    await stack.terraform.apply("-refresh=false");
    expect(await stack.changes({ isRemoved: true })).toContain(`delete ${instance}`);
  });
});
