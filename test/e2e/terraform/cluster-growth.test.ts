import { describeWithAws } from "../../support/embedded-aws";
import { DeployedStack } from "./record/deployed-stack";
import { Edit, program } from "./trial-program";

describeWithAws("a deployed trial", (aws) => {
  let stack: DeployedStack<Edit>;

  beforeAll(async () => {
    stack = new DeployedStack(aws(), program);
    await stack.write({}).apply();
  }, 900_000);
  afterAll(() => stack.remove());

  test("refuses to exchange its only NAT gateway, or its only Traefik", async () => {
    const availabilityZones = ["eu-west-1b", "eu-west-1a", "eu-west-1c"];
    const { text, properties } = await stack.refusal({ availabilityZones, traefik: { hostnamePrefix: "edge" } });
    expect(properties).toEqual({ egressZones: ["eu-west-1b"] });
    expect(text).toContain("stop all machines of Traefik");
    expect(text).toContain("delete a machine while the names in prod.apps.internal point to it. Keep one");
  }, 300_000);

  test("refuses a new name", async () => {
    expect((await stack.refusal({ name: "live" })).text).toContain("prod.mesos.internal");
  }, 300_000);

  test("removes its last job only while Metronome stays", async () => {
    expect((await stack.refusal({ hasJob: false })).text).toContain("`metronome: {}`");
    expect(await stack.changes({ hasJob: false, metronome: {} })).toContainEqual(expect.stringMatching(/^delete .*"job report"/));
  }, 300_000);

  test("plans to grow into the production size, and to keep every machine and volume", async () => {
    const changes = await stack.changes({ trial: false });
    const ofType = (type: string) => changes.filter((change) => change.includes(` ${type}.`)).map((each) => each.split(" ")[0]);

    expect(ofType("aws_instance")).toEqual(["create", "create", "create"]);
    expect(ofType("aws_ebs_volume")).toEqual(["create", "create"]);
    expect(ofType("aws_nat_gateway")).toEqual(["create", "create"]);
    expect(ofType("aws_route")).toEqual(["update", "update"]);
    expect(changes.filter((change) => /^(delete|replace) aws_(?!vpc_security_group_|s3_object)/.test(change))).toEqual([]);
  }, 300_000);
});
