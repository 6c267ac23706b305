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

  const valuesOf = async (type: string, name = /./) =>
    (await stack.terraform.resources()).filter((each) => each.type === type && name.test(each.name)).map(({ values }) => values);

  /** The names point to a machine that exists and admits clients, and all routes point to gateways that exist. */
  async function expectFirstTraefikToServe(): Promise<void> {
    const [machine] = await valuesOf("aws_network_interface", /traefik-1/);
    const record = { records: [machine.private_ip] };
    expect(await valuesOf("aws_route53_record", /Traefik_Zone/)).toMatchObject([record, record]);

    const rules = await valuesOf("aws_vpc_security_group_ingress_rule", /Traefik.*10-20-0-0-16/);
    expect(rules.map((rule) => rule.security_group_id)).toContain(String(machine.security_groups));

    const used = (await valuesOf("aws_route", /PrivateRoute/)).map((route) => route.nat_gateway_id);
    expect(used).toHaveLength(3);
    expect((await valuesOf("aws_nat_gateway")).map(({ id }) => id)).toEqual(expect.arrayContaining(used));
  }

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

  test("grows into the production size, and keeps every machine and volume", async () => {
    const changes = await stack.changes({ trial: false });
    const ofType = (type: string) => changes.filter((change) => change.includes(` ${type}.`)).map((each) => each.split(" ")[0]);

    expect(ofType("aws_instance")).toEqual(["create", "create", "create"]);
    expect(ofType("aws_ebs_volume")).toEqual(["create", "create"]);
    expect(ofType("aws_nat_gateway")).toEqual(["create", "create"]);
    expect(ofType("aws_route")).toEqual(["update", "update"]);
    expect(changes.filter((change) => /^(delete|replace) aws_(?!vpc_security_group_|s3_object)/.test(change))).toEqual([]);

    await stack.applyUntil({ trial: false }, /^aws_eip\./, "create");
    await expectFirstTraefikToServe();

    await stack.write({ trial: false }).apply("-refresh=false");
    expect(await stack.changes({ trial: false })).toEqual([]);
  }, 900_000);

  test("becomes a trial again in the way that its refusal names, and serves if the drain fails", async () => {
    const [egressZones, dnsTargets] = [["eu-west-1a"], ["prod-traefik-1"]];
    expect((await stack.refusal({})).properties).toEqual({ egressZones, dnsTargets, spreadOverZones: false });

    const prepared = { trial: false, egressZones, traefik: { dnsTargets }, marathon: { spreadOverZones: false } };
    await stack.write(prepared).apply("-refresh=false");
    expect(await valuesOf("aws_lb")).toHaveLength(1);
    expect(await valuesOf("aws_nat_gateway")).toHaveLength(3);

    await stack.applyUntil({}, /^terraform_data\.Cluster_Agents_size/, "destroy");
    expect(await valuesOf("aws_instance", /Agents/)).toHaveLength(3);
    await expectFirstTraefikToServe();
  }, 900_000);
});
