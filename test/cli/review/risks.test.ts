import { risksOf } from "../../../cli/commands/review/review";
import { EditedPlan, HOST, NODE, SPOT, Triggers, WEB } from "./edited-plan";

type Case = readonly [name: string, address: RegExp, edit: (triggers: Triggers) => unknown, expected: RegExp];

const NEW_IDS = "IMPACT: a change drains all agents on metal-1, because agents get new IDs";
const withFile = (triggers: Triggers, values: object) => Object.assign(triggers.after, { "/etc/own": "new\n", ...values });

test.each<Case>([
  [
    "a restart whose cause is known after apply",
    NODE,
    (each) => withFile(each, {}) && (each.unknown["IMPACT: a change restarts zookeeper on node-1"] = true),
    /^\[\] .*restart zookeeper\.$/,
  ],
  [
    "a sentence of a newer version",
    NODE,
    (each) => withFile(each, { "IMPACT: reboots node-1": "1" }),
    /^\[unknown\] .*cannot judge IMPACT: reboots/,
  ],
  [
    "a new service",
    NODE,
    (each) => withFile(each, { "service own": "started", "IMPACT: a change restarts own on node-1": "1" }),
    /^\[\] Update node-1: start own\.$/,
  ],
  [
    "a stopped agent",
    HOST,
    ({ after }) => (after["service mesos-agent"] = "masked"),
    /^\[ends tasks\] Update metal-1: stop mesos-agent/,
  ],
  ["a stopped voter", NODE, ({ after }) => delete after["service zookeeper"], /^\[unknown\] .*stop zookeeper.*quorum/],
  [
    "a stopped service that clients can need",
    NODE,
    ({ before }) => (before["service traefik"] = "started"),
    /^\[unknown\] .*stop traefik.*whether anything needs traefik/,
  ],
  ["a host with a different address", HOST, ({ after }) => (after.address = "10.10.0.9"), /^\[unknown\] Update metal-1\./],
  [
    "a restart of Jenkins",
    NODE,
    (each) => {
      Object.assign(each.before, { "service jenkins": "started", "IMPACT: a change restarts jenkins on node-1": "1" });
      withFile(each, { "service jenkins": "started", "IMPACT: a change restarts jenkins on node-1": "2" });
    },
    /^\[ends tasks\] .*restart jenkins\. Running builds/,
  ],
  [
    "new IDs without masters that drain",
    HOST,
    (each) =>
      Reflect.deleteProperty(each.after, NEW_IDS) &&
      withFile(each, { "IMPACT: a change ends tasks on metal-1 without a drain, because agents get new IDs": "1" }),
    /^\[ends tasks\] Update metal-1\. All tasks end without a drain/,
  ],
  [
    "other resources of additive agents",
    HOST,
    ({ after }) =>
      Reflect.deleteProperty(after, NEW_IDS) &&
      Object.assign(after, { "/etc/mesos-agent/resources": "cpus:1", [`${NEW_IDS}, unless it only adds resources`]: "1" }),
    /^\[ends tasks\] Drain and update metal-1.*unless/,
  ],
  [
    "the first Docker of an agent",
    HOST,
    (each) =>
      withFile(each, {
        "service docker": "started",
        "IMPACT: a change drains all agents on metal-1, because Docker restarts": "1",
      }),
    /^\[\] Update metal-1: start docker\.$/,
  ],
  [
    "a restart of the Docker of an image or an existing host",
    HOST,
    (each) => {
      const sentence = "IMPACT: a change drains all agents on metal-1, because Docker restarts";
      each.before[sentence] = "1";
      withFile(each, { [sentence]: "2", "IMPACT: a change restarts docker, if it runs, on metal-1": "2" });
    },
    /^\[ends tasks\] Drain and update metal-1: restart docker\. All tasks end, because Docker restarts/,
  ],
  ["instances that are known after apply", WEB, ({ unknown }) => (unknown.instances = true), /^\[unknown\] Deploy application/],
  ["fewer instances by default", WEB, ({ after }) => delete after.instances, /^\[ends tasks\]/],
  [
    "fewer instances of an autoscaler",
    WEB,
    ({ after }) => Object.assign(after, { instances: "1", "autoscaled instances": '["/web"]' }),
    /^\[\] Deploy/,
  ],
  ["new secrets", WEB, ({ unknown }) => (unknown.secretEnv = true), /^\[\] Deploy application \/web again/],
  [
    "a window that takes machines down",
    /Weight_setting/,
    ({ after }) => (after["agents-0001"] = "from 2030-01-01T00:00:00Z down"),
    /^\[ends tasks\]/,
  ],
  ["types that are known after apply", SPOT, ({ unknown }) => (unknown.TYPES = true), /^\[unknown\]/],
  ["a lower maximum", SPOT, ({ after }) => (after.MAX = "2"), /^\[ends tasks\] Delete the machines of the pool spot/],
  ["a higher maximum", SPOT, ({ after }) => (after.MAX = "10"), /^\[\] Update the pool spot/],
  ["a version that a failed apply has left", SPOT, ({ after }) => (after.VERSION = 2), /^\[ends tasks\] Replace all/],
])("judges %s", (_, address, edit, expected) => {
  expect(new EditedPlan().rerun(address, edit).steps).toEqual([expect.stringMatching(expected)]);
});

test.each([
  ["0 7 * * *: 3 to 9 machines, first 6", "[]"],
  ["0 7 * * *: 2 to 4 machines, first 4", "[ends tasks]"],
  ["0 7 * * *: 1 to 5 machines, first 4", "[ends tasks]"],
  ["0 7 * * *: 2 to 5 machines", "[ends tasks]"],
  ["0 8 * * *: 2 to 5 machines, first 4", "[ends tasks]"],
  [undefined, "[ends tasks]"],
])("judges the new schedule %s as %s", (schedule, risks) => {
  const plan = new EditedPlan().rerun(SPOT, ({ before, after }) => {
    before.SCHEDULES = "0 7 * * *: 2 to 5 machines, first 4";
    after.SCHEDULES = schedule;
  });
  expect(plan.steps).toEqual([expect.stringContaining(`${risks} `)]);
});

test("new tags of a launch template replace no machine, although its version is unknown", () => {
  const plan = new EditedPlan().rerun(SPOT, ({ unknown }) => (unknown.VERSION = true)).edit(/^aws_launch_template/, ["update"]);
  expect(plan.steps).toEqual(["[] Update the pool spot. Its machines keep running."]);
});

test("a restart of agents is unknown beside a user's framework", () => {
  const plan = new EditedPlan("an agent's gcDelay").edit(NODE, ["no-op"], ({ before }) =>
    Object.assign(before.triggers as object, { "service framework-batch": "started" }),
  );
  expect(plan.steps).toEqual([expect.stringMatching(/^\[unknown\] .*If the tasks of framework-batch have no checkpoints/)]);
});

test.each([NODE, WEB, SPOT])("triggers that are unknown as a whole are not safe in %s", (address) => {
  const plan = new EditedPlan().edit(address, ["delete", "create"], (change) =>
    Object.assign(change, { after: {}, after_unknown: { triggers: true, triggers_replace: true } }),
  );
  expect(risksOf(plan.review)).toEqual(["unknown"]);
});

describe("a removed application", () => {
  const CLEANUP = /Told.*application \/web/;

  test("loses its persistent volumes", () => {
    const plan = new EditedPlan()
      .edit(CLEANUP, ["delete"])
      .edit(WEB, ["delete"], ({ before }) =>
        Object.assign(before.triggers as object, { container: '{"volumes":[{"persistent":{"size":1}}]}' }),
      );
    const blocks = plan.json.configuration?.root_module ?? {};
    Object.assign(blocks, { resources: blocks.resources?.filter(({ address }) => !WEB.test(address)) });
    expect(risksOf(plan.review)).toEqual(["ends tasks", "loses data"]);
  });

  test("keeps running with RETAIN", () => {
    const plan = new EditedPlan().edit(CLEANUP, ["delete"], ({ before }) => {
      const stored = before.input as { input: string };
      stored.input = stored.input.replace("{", '{"retain":true,');
    });
    expect(plan.steps).toEqual(["[] Forget application /web, without removing it from the cluster."]);
  });
});

test("agents are drained even if their machines stay", () => {
  const plan = new EditedPlan().edit(/agentremoval_drain.*agents-\*/, ["delete"]);
  expect(plan.steps).toEqual(["[ends tasks] Drain agents-*. The tasks there end."]);
});

test("a destroy drains no agent", () => {
  const plan = new EditedPlan("a smaller pool").edit(/agentremoval_destroy/, ["delete"]);
  expect(plan.steps[0]).toBe("[ends tasks] Delete agents-0003, without a drain. The tasks there end.");
});

test.each<[string, string[], object, boolean]>([
  ["aws_db_instance.main", ["create"], {}, false],
  ["aws_db_instance.main", ["update"], { tags: { a: "b" } }, false],
  ["aws_db_instance.main", ["update"], { engine_version: "17" }, true],
  ["aws_db_instance.main", ["create", "delete"], {}, true],
  ["aws_db_instance.main", ["forget"], {}, false],
  ["aws_instance.bastion", ["update"], { instance_type: "t3.large" }, true],
  ["aws_instance.bastion", ["delete"], {}, true],
  ["aws_ebs_volume.own", ["delete"], {}, true],
  ["aws_ssm_parameter.own", ["delete"], {}, true],
  ["aws_route53_record.own", ["delete"], {}, true],
  ["aws_route53_record.own", ["archive"], {}, true],
  ["module.database.null_resource.migrate", ["create"], {}, true],
])("lists %s with the actions %j and the values %j", (address, actions, after, isUnknown) => {
  const { review } = new EditedPlan().add(address, { actions, after: { ...after } });
  expect(review.resources).toEqual([expect.objectContaining({ address, isUnknown })]);
  expect(risksOf(review)).toEqual(isUnknown ? ["unknown"] : []);
});

test("lists imported and moved resources", () => {
  const plan = new EditedPlan()
    .add("aws_vpc.old", { actions: ["no-op"], importing: {} })
    .add("aws_vpc.new", { actions: ["no-op"] }, { previous_address: "aws_vpc.former" });
  expect(plan.review).toMatchObject({ hasChanges: true, resources: [{ action: "import" }, { action: "move" }] });
});

test("new subnets of a pool with scaling are unknown", () => {
  const plan = new EditedPlan().edit(
    /^aws_autoscaling_group/,
    ["update"],
    ({ after }) => (after.vpc_zone_identifier = ["subnet-1"]),
  );
  expect(plan.review.resources).toMatchObject([{ arguments: ["vpc_zone_identifier"], isUnknown: true }]);
});
