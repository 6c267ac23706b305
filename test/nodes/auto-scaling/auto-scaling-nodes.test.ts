import { TerraformVariable } from "cdktf";
import {
  AgentScaling,
  Capacity,
  ClusterSecurity,
  MachineAccess,
  HttpTokens,
  MachineCertificates,
  MachineContent,
  MachineImage,
  MesosAgentPool,
  MesosTls,
  NodePool,
  Size,
} from "../../../lib";
import { withMasters } from "../../mesos/clusters";
import { Synthesized, warnings } from "../../support/cluster";
import { printed } from "../../support/steps/descriptions";

const scaling = AgentScaling.between(3, 500);
const spot = (...instanceTypes: string[]) => Capacity.spot({ instanceTypes });

function pool(props: object = {}, mastersProps: object = {}) {
  const { stack, masters, network } = withMasters(mastersProps);
  const agents = new MesosAgentPool(stack, "Workers", { masters, scaling, ...props });
  const resource = (type: string, id: string) => Synthesized.of(stack).resource(type, `Workers/Nodes/${id}`);
  return { stack, masters, network, agents, resource, group: () => resource("aws_autoscaling_group", "group") };
}

describe("the group", () => {
  test("has limits but no desired size, in all zones", () => {
    const group = pool().group();
    expect(group).toMatchObject({ min_size: 3, max_size: 500, capacity_rebalance: false, suspended_processes: ["AZRebalance"] });
    expect(group).not.toHaveProperty("desired_capacity");
    expect(group.vpc_zone_identifier).toHaveLength(3);
    expect(group).toHaveProperty("mixed_instances_policy.instances_distribution.on_demand_percentage_above_base_capacity", 100);
  });

  test("buys spot instances above the on-demand base", () => {
    const capacity = Capacity.spot({ instanceTypes: ["m6i.2xlarge", "m5.2xlarge"], onDemandBase: 3 });
    const { group, resource } = pool({ capacity });
    // AWS refuses a base with the provider's initial maximum of 0. No machine starts before the step has set the base.
    expect(group()).toMatchObject({
      min_size: 0,
      lifecycle: { ignore_changes: ["min_size", "max_size", "mixed_instances_policy"] },
      capacity_rebalance: true,
      mixed_instances_policy: {
        instances_distribution: { on_demand_base_capacity: 0, on_demand_percentage_above_base_capacity: 0 },
        launch_template: { override: [{ instance_type: "m6i.2xlarge" }, { instance_type: "m5.2xlarge" }] },
      },
    });
    expect(resource("terraform_data", "replacement").triggers_replace).toMatchObject({ MIN: "3", MAX: "500", BASE: "3" });
  });

  test("stays with Terraform without an on-demand base", () => {
    const { group, resource } = pool({ capacity: spot("m6i.large") });
    expect([group().min_size, group().lifecycle]).toEqual([3, undefined]);
    const triggers = resource("terraform_data", "replacement").triggers_replace as object;
    expect(
      Object.keys(printed(triggers))
        .filter((name) => !name.startsWith("IMPACT"))
        .sort(),
    ).toEqual(["GROUP", "MIN", "TEMPLATE", "TYPES", "VERSION"]);
  });

  test.each(["kmsKeyArn", "rootVolumeKmsKeyId"])("warns about the key policy of %s", (property) => {
    const key = "arn:aws:kms:eu-west-1:123456789012:key/1234abcd-12ab-34cd-56ef-1234567890ab";
    const about = (props: object) => {
      const { stack } = pool(props);
      stack.runAllValidations();
      return warnings(stack).filter((text) => text.includes("AWSServiceRoleForAutoScaling"));
    };
    expect(about({ [property]: key })).toEqual([expect.stringMatching(`key policy of ${property} .*${key}.*create grants`)]);
    expect(about({ [property]: key, scaling: undefined })).toEqual([]);
    expect(about({ kmsKeyArn: key, rootVolumeKmsKeyId: "alias/aws/ebs" })).toEqual([]);
  });

  test("keeps its hooks, because a change would replace deployed groups", () => {
    const hooks = pool().group().initial_lifecycle_hook as object[];
    expect(hooks.map((hook) => Object.values(hook).sort().join(" "))).toEqual([
      "900 ABANDON autoscaling:EC2_INSTANCE_LAUNCHING launch",
      "300 CONTINUE autoscaling:EC2_INSTANCE_TERMINATING termination",
    ]);
  });

  test("follows the average allocation", () => {
    const { resource } = pool({ scaling: AgentScaling.between(1, 5, { targetAllocationPercent: 55 }) });
    expect(resource("aws_autoscaling_policy", "allocation").target_tracking_configuration).toMatchObject({
      target_value: 55,
      customized_metric_specification: { metric_name: "Allocation", statistic: "Average" },
    });
  });

  test("exists only while the masters and the rules to reach them do", () => {
    const dependencies = String(pool().group().depends_on);
    expect(dependencies).toMatch(/null_resource\.Masters_\S+_leader/);
    expect(dependencies).toMatch(/egress_rule\.Workers_Workers-to-Masters/);
    expect(dependencies).toMatch(/ingress_rule\.Workers_Workers-to-ZooKeeper/);
  });

  test("is the only one that its machines can act on", () => {
    const { resource, group } = pool();
    const { Statement } = JSON.parse(resource("aws_iam_role_policy", "permissions").policy as string);
    const { name } = group();
    expect(Statement).toHaveLength(2);
    expect(Statement[0].Resource.split("autoScalingGroupName/")[1]).toBe(name);
    expect(Statement[1].Condition).toEqual({ StringEquals: { "cloudwatch:namespace": `MesosAgents/${name}` } });
  });

  test("synthesizes the same for 10 and 10,000 agents, apart from the number", () => {
    const json = (max: number) => JSON.stringify(Synthesized.of(pool({ scaling: AgentScaling.between(3, max) }).stack).json);
    expect(json(10_000).replace(/("max(_size)?":)10000/g, "$110")).toBe(json(10));
  });
});

describe("the launch template", () => {
  test("has an encrypted root disk for the sandboxes, no public address, and requires tokens", () => {
    expect(pool().resource("aws_launch_template", "template")).toMatchObject({
      block_device_mappings: [{ ebs: { encrypted: "true", volume_size: 70 } }],
      network_interfaces: [{ associate_public_ip_address: "false" }],
      metadata_options: { http_tokens: "required", http_put_response_hop_limit: 1 },
    });
  });

  test("has unlimited CPU credits only if all types are burstable", () => {
    const template = (...types: string[]) => pool({ capacity: spot(...types) }).resource("aws_launch_template", "template");
    expect(template("t3a.large", "t3.large")).toMatchObject({
      instance_type: "t3.large",
      credit_specification: { cpu_credits: "unlimited" },
    });
    expect(template("t3.large", "m5.large")).not.toHaveProperty("credit_specification");
  });

  test("omits reserved tags, which would cause a new version in every apply", () => {
    const tags = JSON.stringify(pool({ tags: { "aws:a": "1", b: "2" } }).resource("terraform_data", "configuration").input);
    expect(tags).toContain('\\"b\\" = ');
    expect(tags).not.toContain("aws:a");
  });

  test("lets Jinja fill in the machine's values, but not those of users", () => {
    const { stack, agents, resource } = pool();
    const variable = new TerraformVariable(stack, "motd", { type: "string" }).stringValue;
    new MachineContent(stack, "Content", {
      nodes: agents.nodes,
      files: [{ path: "/etc/motd", content: "{{ a }} {# b #}" }],
      units: [{ name: "a.service", start: false, content: `[Service]\nType=oneshot\nExecStart=/bin/echo ${variable}\n` }],
    });
    const text = resource("aws_launch_template", "template").user_data;
    expect(text).toContain('base64gzip("## template: jinja\\n#cloud-config');
    expect(text).toContain("fqdn: ip-{{ ds.meta_data.local_ipv4 | replace('.', '-') }}.eu-west-1.compute.internal");
    expect(text).toContain("{{'{'}}{ a }} {{'{'}}# b #}");
    expect(text).toMatch(/replace\(.*var\.motd.*, "\{", "\{\{'\{'\}\}"\)/);
    expect(text).not.toContain("data-volume-mesos-agent");
  });
});

describe("the step that replaces machines", () => {
  const environment = (props: object) => {
    const { stack, resource } = pool(props);
    Object.assign(stack.node.findChild("aws"), {
      profile: "provider",
      assumeRole: [{ roleArn: "arn:aws:iam::123456789012:role/a" }],
    });
    const [step] = resource("terraform_data", "replacement").provisioner as Array<Record<string, { environment: object }>>;
    return step["local-exec"].environment;
  };

  test("uses the credentials of the provider, unless access has its own", () => {
    expect(environment({})).toMatchObject({ PROFILE: "provider", ROLE_ARN: "arn:aws:iam::123456789012:role/a" });
    const access = MachineAccess.systemsManager({ profile: "own" });
    expect(environment({ access })).toMatchObject({ PROFILE: "own", ROLE_ARN: "" });
  });

  test("warns if the AWS CLI cannot use the provider's credentials", () => {
    const { stack } = pool();
    Object.assign(stack.node.findChild("aws"), { accessKey: "a", secretKey: "b" });
    Synthesized.of(stack);
    expect(warnings(stack).join()).toContain("the step that replaces machines could use a different account");
  });

  test("is what ready waits for", () => {
    expect(pool().agents.ready).toMatchObject({ node: { path: "test/Workers/Nodes/replacement" } });
  });
});

describe("in a hardened cluster", () => {
  const closed = () => pool({}, { security: ClusterSecurity.closed({ parameters: "/mesos" }) });

  test("all pools of a network share its wildcard PTR records", () => {
    const { stack, masters, group } = closed();
    new MesosAgentPool(stack, "Others", { masters, scaling });
    const records = Object.keys(Synthesized.of(stack).resources("aws_route53_record"));
    expect(records.filter((path) => path.includes("SharedPtr"))).toEqual(["Network/SharedPtr"]);
    expect(String(group().depends_on)).toContain("Network_SharedPtr");
  });

  test("the certificate that tasks can read does not cover the names of machines", () => {
    const { locals } = Synthesized.of(closed().stack).json;
    const [, list] = Object.entries(locals).filter(([name]) => name.startsWith("Workers_Nodes_generated-secrets"))[0];
    const ptrName = "agent.auto-scaling.mesos.example.internal";
    const folder = "/mesos/tls/workers.mesos.example.internal";
    expect(list.mesosConstructsSecrets).toMatchObject({
      [`${folder}/mesos-agent/certificate`]: { names: [ptrName, "*.eu-west-1.compute.internal"] },
      [`${folder}/mesos-executor/certificate`]: { names: [ptrName] },
    });
  });
});

describe("errors", () => {
  test.each<[string, () => unknown, RegExp]>([
    ["a pool that can have no machine", () => AgentScaling.between(0, 0), /max must be .* from 1 to 10000, got 0/],
    ["a maximum below the minimum", () => AgentScaling.between(5, 3), /max must be .* from 5 to 10000, got 3/],
    ["a fraction as the target", () => AgentScaling.between(1, 3, { targetAllocationPercent: 0.7 }), /from 10 to 90, got 0.7/],
    ["no instance type", () => spot(), /1 to 40 types, got "0 types"/],
    ["different sizes", () => spot("m6i.large", "m6i.xlarge"), /same number of CPUs, got "m6i.large and m6i.xlarge"/],
    ["different memory", () => spot("m6i.large", "c6i.large"), /same memory/],
    ["different architectures", () => spot("m6i.large", "m7g.large"), /same architecture/],
    ["GPUs in some types", () => spot("m6i.xlarge", "g4dn.xlarge"), /same accelerators/],
    ["a type before Nitro", () => spot("m4.large"), /must be a Nitro type/],
    ["capacity alone", () => pool({ scaling: undefined, capacity: spot("m6i.large") }), /capacity requires scaling/],
    ["two instance types", () => pool({ instanceType: "m5.large", capacity: spot("m6i.large") }), /instanceType cannot be/],
    ["size", () => pool({ size: 3 }), /size cannot be combined with scaling, because/],
    ["batchSize", () => pool({ batchSize: 3 }), /batchSize cannot be combined with scaling, because/],
    ["a work volume", () => pool({ workDirVolume: { size: Size.gibibytes(9) } }), /set rootVolumeSize instead/],
    ["more agents than addresses", () => new MesosAgentPool(...secondLargePool()), /must have an address for each machine/],
    [
      "an on-demand base above the maximum",
      () => pool({ capacity: Capacity.spot({ instanceTypes: ["m6i.large"], onDemandBase: 501 }) }),
      /must be at most 500/,
    ],
    [
      "certificates for single machines",
      () => pool({}, { tls: MesosTls.server(MachineCertificates.fromParameters("/tls")) }),
      /cannot be combined with MachineCertificates.fromParameters/,
    ],
    ["a hidden workDir", () => pool({ workDir: "/home/mesos" }), /workDir must not be in a home or a temporary directory/],
    [
      "an old cloud-init",
      () => pool({ image: MachineImage.ami("ami-1", { cloudInitVersion: "0.7.9" }), httpTokens: HttpTokens.OPTIONAL }),
      /needs cloud-init 19.4 or later with scaling/,
    ],
    ["host names", () => pool().agents.nodes.fqdns, /have no fixed host names/],
  ])("%s", (_, create, message) => expect(create).toThrow(message));

  test("a plan fails for a family that the region does not offer", () => {
    const { data } = Synthesized.of(pool({ capacity: spot("m6q.large", "m5.large") }).stack).json;
    expect(JSON.stringify(data.aws_ec2_instance_type_offerings)).toContain(
      JSON.stringify('${length(setsubtract(["m6q.large", "m5.large"], self.instance_types)) == 0}'),
    );
  });

  test("a guess at the property for spot instances", () => {
    expect(() => pool({ spot: true })).toThrow("did you mean capacity?");
  });

  test("the user's nodes", () => {
    const { stack, masters, network } = withMasters();
    const nodes = new NodePool(stack, "Nodes", { network, size: 1 });
    expect(() => new MesosAgentPool(stack, "Workers", { masters, nodes, scaling })).toThrow(/nodes cannot be combined/);
  });

  test("a data volume", () => {
    const { stack, agents } = pool();
    const volumes = [{ deviceName: "/dev/sdp", mountPoint: "/srv/cache", size: Size.gibibytes(10) }];
    expect(() => new MachineContent(stack, "Cache", { nodes: agents.nodes, volumes })).toThrow(/cannot have data volumes/);
  });
});

function secondLargePool(): ConstructorParameters<typeof MesosAgentPool> {
  const large = AgentScaling.between(1, 10_000);
  const { stack, masters } = pool({ scaling: large });
  return [stack, "Others", { masters, scaling: large }];
}

test.each([
  [["r5.xlarge", "c5n.xlarge"], ["c5n.xlarge"]],
  [["g4dn.8xlarge", "g4ad.8xlarge"], ["g4dn.8xlarge and g4ad.8xlarge"]],
  [["r5.xlarge", "r6i.xlarge"], []],
  [["c5n.xlarge"], []],
])("warns about those of the spot types %j that it cannot compare", (types, unknown) => {
  const { stack, agents } = pool({ capacity: spot(...types) });
  agents.node.validate();
  expect(warnings(stack).flatMap((warning) => /does not know for (.*); compare/.exec(warning)?.[1] ?? [])).toEqual(unknown);
});
