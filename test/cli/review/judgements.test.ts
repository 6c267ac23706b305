import { JUDGEMENTS } from "../../../cli/commands/review/judgements/judgements";
import { Value } from "../../../cli/commands/review/reading/values";
import { risksOf } from "../../../cli/commands/review/review";
import { unjudgedFields } from "../../../cli/commands/review/steps/setting-fields";
import * as aws from "../../../lib/core/aws";
import applicationFields from "../../../lib/marathon/applications/catalogue.json";
import podFields from "../../../lib/marathon/pods/catalogue.json";
import { filesIn, read } from "../../support/manual";
import { FIRST, ScenarioName } from "../../support/review/scenarios";
import { EditedPlan, NODE, SPOT, WEB } from "./edited-plan";

describe("the library creates nothing without a judgement", () => {
  test("among the types of resources", () => {
    const ofAws = Object.entries(aws).flatMap(([name, each]) =>
      "tfResourceType" in each && !name.startsWith("Data") ? each.tfResourceType : [],
    );
    const withoutClass = filesIn("lib").flatMap((path) => read(path).match(/(?<=terraformResourceType: ")\w+/g) ?? []);
    expect([ofAws, withoutClass]).toEqual([expect.arrayContaining(["aws_instance"]), expect.arrayContaining(["terraform_data"])]);
    expect([...ofAws, ...withoutClass].filter((type) => JUDGEMENTS[type]?.create === undefined)).toEqual([]);
  });

  test.each([
    ["apps", applicationFields],
    ["pods", podFields],
  ])("among the fields of %s", (kind, catalogue) => {
    const fields = catalogue.map(({ field }) => field.split(/[.[]/)[0]);
    expect(unjudgedFields(kind, { before: Value.ABSENT, after: Value.ABSENT }, fields)).toEqual([]);
  });
});

test.each<ScenarioName>([
  FIRST,
  "a flag of the masters",
  "an agent's gcDelay",
  "an application's image",
  "a secret of an application",
  "a larger pool with larger batches",
  "new pools",
  "a new Traefik",
  "a tag",
  "new alarms",
  "an upgrade from 0.2.0",
])("%s passes the gate", (name) => {
  const { review } = new EditedPlan(name);
  expect({ risks: risksOf(review), hasChanges: review.hasChanges }).toEqual({ risks: [], hasChanges: true });
});

const policyOf = (...effects: string[]) => ({ policy: JSON.stringify({ Statement: effects.map((Effect) => ({ Effect })) }) });
const grantOf = (Action: string) => ({ policy: JSON.stringify({ Statement: [{ Effect: "Allow", Action, Resource: "*" }] }) });
const rootDisk = (values: object) => ({ root_block_device: [{ volume_size: 20, delete_on_termination: false, ...values }] });

test.each<[address: string, before: object | null, after: object | null, isUnknown: boolean]>([
  ["aws_ec2_instance_state.stop", null, { state: "stopped" }, true],
  ["aws_autoscaling_schedule.night", null, {}, true],
  ["other_thing.new", null, {}, true],
  ["other_thing.old", {}, { tags: { a: "b" } }, true],
  ["aws_route.elsewhere", null, { route_table_id: "rtb-1" }, true],
  ["aws_default_security_group.existing", null, { vpc_id: "vpc-1" }, true],
  ["aws_nat_gateway.main", {}, null, true],
  ["aws_vpc_security_group_ingress_rule.peers", { security_group_id: "sg-1" }, null, true],
  ["aws_vpc_security_group_ingress_rule.peers", { to_port: 3888 }, { to_port: 2888 }, true],
  ["aws_vpc_security_group_ingress_rule.peers", { description: "a" }, { description: "b" }, false],
  ["aws_security_group.own", { id: "sg-1" }, null, true],
  ["aws_network_interface.own", { security_groups: ["a"] }, { security_groups: ["a", "b"] }, false],
  ["aws_network_interface.own", { security_groups: ["a"] }, { security_groups: ["b"] }, true],
  ["aws_route53_record.own", null, { allow_overwrite: true }, true],
  ["aws_route53_record.own", { records: ["10.0.0.1"] }, { records: ["10.0.0.2"] }, true],
  ["aws_s3_object.own", null, { bucket: "reports" }, true],
  ["aws_ssm_parameter.own", null, { overwrite: true }, true],
  ["aws_instance.own", rootDisk({}), rootDisk({ volume_size: 30 }), false],
  ["aws_instance.own", rootDisk({}), rootDisk({ volume_size: 10 }), true],
  ["aws_instance.own", rootDisk({}), rootDisk({ delete_on_termination: true }), true],
  ["aws_iam_role_policy.own", policyOf("Allow"), policyOf(), true],
  ["aws_iam_role_policy.own", policyOf(), policyOf("Allow"), false],
  ["aws_iam_role_policy.own", null, policyOf("Deny"), true],
  ["aws_cloudwatch_metric_alarm.own", null, { alarm_actions: ["arn:aws:automate:eu-west-1:ec2:stop"] }, true],
  ["aws_cloudwatch_metric_alarm.own", { threshold: 1 }, { threshold: 2 }, false],
  ["aws_cloudwatch_metric_alarm.own", { alarm_actions: ["arn:aws:sns:eu-west-1:123456789012:on-call"] }, null, false],
  [
    "aws_lb_target_group.own",
    { target_health_state: [{ enable_unhealthy_connection_termination: true, unhealthy_draining_interval: 0 }] },
    { target_health_state: [{ enable_unhealthy_connection_termination: false, unhealthy_draining_interval: 180 }] },
    false,
  ],
  ["aws_cloudwatch_log_group.own", { skip_destroy: true }, null, false],
  ["aws_cloudwatch_log_group.own", { skip_destroy: false }, null, true],
  ["aws_cloudwatch_log_group.own", { skip_destroy: false }, { skip_destroy: true }, false],
  ["aws_cloudwatch_log_group.own", { retention_in_days: 30 }, { retention_in_days: 90 }, false],
  ["aws_cloudwatch_log_group.own", { retention_in_days: 30 }, { retention_in_days: 7 }, true],
  ["aws_cloudwatch_log_group.own", { retention_in_days: 0 }, { retention_in_days: 90 }, true],
  ["aws_launch_template.own", { image_id: "ami-1" }, { image_id: "ami-2" }, true],
  ["aws_autoscaling_group.own", { max_size: 2 }, { max_size: 1 }, true],
  ["aws_iam_role_policy.Team_permissions_0A1B2C3D", policyOf("Allow"), policyOf("Deny"), true],
  ["aws_iam_role_policy_attachment.Team_secrets_0A1B2C3D", { role: "team" }, null, true],
  ["aws_iam_role_policy.Agents_Nodes_permissions_0A1B2C3D", grantOf("ecr:BatchGetImage"), null, true],
  ["aws_iam_role_policy.Agents_Nodes_permissions_0A1B2C3D", grantOf("s3:GetObject"), null, false],
  ["aws_route53_zone.own", null, { name: "amazonaws.com", vpc: [{ vpc_id: "vpc-1" }] }, true],
  ["aws_route53_zone.own", null, { name: "eu-west-1.compute.internal", vpc: [{ vpc_id: "vpc-1" }] }, true],
  ["aws_route53_zone.own", null, { name: "team.internal", vpc: [{ vpc_id: "vpc-1" }] }, false],
  ["aws_route53_zone.own", null, { name: "example.com", vpc: [] }, false],
  ["aws_vpc_endpoint.own", null, { vpc_endpoint_type: "Gateway", route_table_ids: ["rtb-1"] }, true],
  ["aws_vpc_endpoint.own", null, { vpc_endpoint_type: "Gateway", route_table_ids: [] }, false],
  ["aws_lb_listener.own", { certificate_arn: "a" }, { certificate_arn: "b" }, true],
  ["aws_lb_listener_certificate.own", null, { certificate_arn: "a" }, false],
  ["aws_lb_listener_certificate.own", { certificate_arn: "a" }, null, true],
  ["aws_s3_bucket_policy.own", null, { bucket: "mesos-files-1" }, true],
  ["aws_s3_object.own", { bucket: "mesos-files-1" }, null, true],
  ["aws_ebs_volume.own", { tags: { "mesos-constructs:backup": "daily" } }, { tags: {} }, true],
  ["aws_ebs_volume.own", { tags: { team: "data" } }, { tags: {} }, false],
  ["module.network.terraform_data.old", {}, null, true],
])("judges %s from %j to %j", (address, before, after, isUnknown) => {
  const actions = [before === null ? "create" : after === null ? "delete" : "update"];
  const { review } = new EditedPlan().add(address, { actions, before: before && { ...before }, after: after && { ...after } });
  expect(review.resources).toEqual([expect.objectContaining({ address, isUnknown })]);
});

describe("a pool with scaling", () => {
  function withDistribution(values: object): EditedPlan {
    return new EditedPlan().edit(/^aws_autoscaling_group/, ["update"], ({ after }) => {
      const [policy] = after.mixed_instances_policy as Array<{ instances_distribution: object[] }>;
      Object.assign(policy.instances_distribution[0], values);
    });
  }

  test.each([{ on_demand_percentage_above_base_capacity: 100 }, { on_demand_base_capacity: 2 }])(
    "ends tasks for %j",
    (values) => {
      expect(risksOf(withDistribution(values).review)).toEqual(["ends tasks"]);
    },
  );

  test.each([
    ["4", "1"],
    ["4", "8"],
    ["4", undefined],
    [undefined, "1"],
  ])("ends tasks for a base from %s to %s", (old, wanted) => {
    const plan = new EditedPlan().rerun(SPOT, ({ before, after }) => [(before.BASE = old), (after.BASE = wanted)]);
    expect(plan.steps).toEqual([expect.stringMatching(/^\[ends tasks\] .*new share of spot machines/)]);
  });

  test.each([
    [1, ["ends tasks"]],
    [9, []],
  ])("judges a minimum from 5 to %i", (minimum, risks) => {
    const plan = new EditedPlan()
      .rerun(SPOT, ({ before, after }) => [(before.MIN = "5"), (after.MIN = String(minimum))])
      .edit(/^aws_autoscaling_group/, ["update"], ({ before, after }) => [(before.min_size = 5), (after.min_size = minimum)]);
    expect(risksOf(plan.review)).toEqual(risks);
  });

  test("is unknown for any other nested argument, and does not promise that its machines keep running", () => {
    const plan = withDistribution({ spot_max_price: "0.01" });
    const path = "mixed_instances_policy.instances_distribution.spot_max_price";
    expect(plan.review).toMatchObject({ steps: [], resources: [{ arguments: [path], isUnknown: true }] });
  });

  test("replaces its machines to revert a manual change of its template", () => {
    const plan = new EditedPlan()
      .rerun(SPOT, ({ unknown }) => (unknown.VERSION = true))
      .edit(/^aws_launch_template/, ["update"], ({ before }) => (before.key_name = "debugging"));
    expect(plan.steps).toEqual([expect.stringMatching(/^\[ends tasks\] Replace all/)]);
  });
});

describe("the values of a step", () => {
  const SHOP = /Shop_Deployment_values/;
  const VOLUME = '{"volumes":[{"containerPath":"data","persistent":{"size":9}}]}';

  test.each<[string, RegExp, object, object, string]>([
    ["an application that loses autoscaled", WEB, { "autoscaled instances": '["/web"]' }, {}, "no longer autoscaled"],
    ["a part of a group that loses autoscaled", SHOP, { "autoscaled instances": '["/shop/queue"]' }, {}, "no longer autoscaled"],
    ["a removed persistent volume", WEB, { container: VOLUME }, {}, "volumes keep their data"],
    ["a new field of an application", WEB, {}, { residency: "{}" }, "cannot judge residency"],
    ["a new field in a group", SHOP, {}, { "/shop/queue": '{"id":"/shop/queue","instances":2,"new":1}' }, "/shop/queue.new"],
    ["a new value of a weight", /Weight_setting/, {}, { revoke: "true" }, "cannot judge revoke"],
    ["a new kind of content", NODE, {}, { "wipe /var": "yes" }, "cannot judge wipe /var"],
    ["a new work directory", NODE, {}, { "/etc/mesos-master/work_dir": "/srv\n" }, "new work directory"],
    ["a new trigger of a pool", SPOT, {}, { ZONES: "a" }, "cannot judge ZONES"],
  ])("are unknown for %s", (_, address, old, wanted, reason) => {
    const plan = new EditedPlan().rerun(address, ({ before, after }) => [
      Object.assign(before, old),
      Object.assign(after, wanted),
    ]);
    expect(risksOf(plan.review)).toEqual(["unknown"]);
    expect(plan.steps).toEqual([expect.stringContaining(reason)]);
  });
});

describe("provisioners", () => {
  const removal = () => new EditedPlan().add("terraform_data.old", { actions: ["delete"], after: null });

  test("of a removed block are unknown, and so is a removal without the stack that could have such a block", () => {
    const risksWith = (stack: EditedPlan["stack"]) => risksOf(Object.assign(removal(), { stack }).review);
    expect(risksWith({ removed: [{ from: "terraform_data.old" }] })).toEqual([]);
    expect(risksWith({ removed: [{ from: "terraform_data.old", provisioner: [{}] }] })).toEqual(["unknown"]);
    expect(risksWith(undefined)).toEqual(["unknown"]);
  });

  test("on the library's instances are unknown", () => {
    const plan = new EditedPlan("a larger pool with larger batches");
    const block = plan.json.configuration?.root_module?.resources?.find(({ address }) =>
      address.startsWith("aws_instance.Agents"),
    );
    Object.assign(block ?? {}, { provisioners: [{}] });
    expect(risksOf(plan.review)).toEqual(["unknown"]);
  });

  test.each([
    [[{}], true],
    [undefined, false],
  ])("in a module are read: %j", (provisioners, isUnknown) => {
    const plan = new EditedPlan().add('module.jump["a"].aws_instance.host', { actions: ["create"], before: null });
    const resources = [{ address: "aws_instance.host", provisioners }];
    Object.assign(plan.json.configuration?.root_module ?? {}, { module_calls: { jump: { module: { resources } } } });
    expect(plan.review.resources).toMatchObject([{ isUnknown }]);
  });
});

describe("the format of a plan", () => {
  test.each<[object, string]>([
    [{ action_invocations: [{ address: "action.aws_ec2_stop_instance.agent" }] }, "invokes actions"],
    [{ deferred_changes: [{}], complete: false }, "defers"],
    [{ complete: false }, "only a part"],
    [{ side_effects: [{}] }, "the field side_effects"],
    [{ format_version: "1.3" }, "the format 1.3"],
    [{ output_changes: { url: { actions: ["publish"] } } }, "the output url"],
  ])("is unknown with %j", (fields, reason) => {
    const plan = new EditedPlan();
    Object.assign(plan.json, fields);
    expect(plan.review).toMatchObject({ hasChanges: true, gaps: [expect.stringContaining(reason)] });
  });

  test("is known with empty fields", () => {
    const plan = new EditedPlan();
    Object.assign(plan.json, { action_invocations: [], deferred_changes: null });
    expect(plan.review).toMatchObject({ hasChanges: false, gaps: [] });
  });

  test.each<[string, object, object, boolean]>([
    ["aws_vpc.main", { actions: ["no-op"], reboots: true }, {}, true],
    ["aws_vpc.main", { actions: ["create"] }, { hooks: ["stop"] }, true],
    ["aws_vpc.main", { actions: ["create"] }, { mode: "ephemeral" }, true],
    ["data.external.script", { actions: ["read"] }, { mode: "data" }, true],
    ["data.aws_lambda_invocation.call", { actions: ["read"] }, { mode: "data" }, true],
    ["data.aws_subnet.own", { actions: ["read"] }, { mode: "data" }, false],
  ])("judges %s with %j and %j", (address, change, rest, isUnknown) => {
    expect(risksOf(new EditedPlan().add(address, change, rest).review)).toEqual(isUnknown ? ["unknown"] : []);
  });
});
