import { MesosClusterProps } from "../../../lib";
import { newCluster } from "../../cluster/clusters";
import { describeWithAws } from "../../support/embedded-aws";
import { DeployedStack } from "./record/deployed-stack";

type Edit = MesosClusterProps & { readonly hasJob: boolean };

function program({ hasJob = true, ...props }: Partial<Edit>) {
  const { stack, cluster } = newCluster({ trial: true, ...props });
  cluster.addApplication("Shop", { image: "shop:1", port: 8080, healthCheckPath: "/" });
  if (hasJob) {
    cluster.addJob("Report", { cmd: "true" });
  }
  return stack;
}

describeWithAws("a deployed trial", (aws) => {
  let stack: DeployedStack<Edit>;

  beforeAll(async () => {
    stack = new DeployedStack(aws(), program);
    await stack.write({}).apply();
  }, 900_000);
  afterAll(() => stack.remove());

  test("refuses a new name", async () => {
    expect((await stack.refusal({ name: "live" })).text).toContain("prod.mesos.internal");
  }, 300_000);

  test("removes its last job only while Metronome stays", async () => {
    expect((await stack.refusal({ hasJob: false })).text).toContain("`metronome: {}`");
    expect(await stack.changes({ hasJob: false, metronome: {} })).toContainEqual(expect.stringMatching(/^delete .*"job report"/));
  }, 300_000);

  test("grows into the production size, and keeps every machine and volume", async () => {
    const changes = await stack.changes({ trial: false });
    const ofType = (type: string) => changes.filter((change) => change.includes(` ${type}.`)).map((each) => each.split(" ")[0]);

    expect(ofType("aws_instance")).toEqual(["create", "create", "create"]);
    expect(ofType("aws_ebs_volume")).toEqual(["create", "create"]);
    expect(ofType("aws_nat_gateway")).toEqual(["create", "create"]);
    expect(ofType("aws_route")).toEqual(["update", "update"]);
    expect(changes.filter((change) => /^(delete|replace) aws_(?!vpc_security_group_|s3_object)/.test(change))).toEqual([]);

    await stack.terraform.apply();
    expect(await stack.changes({ trial: false })).toEqual([]);
  }, 900_000);
});
