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

  test("grows into the production size, and serves if that apply fails", async () => {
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
