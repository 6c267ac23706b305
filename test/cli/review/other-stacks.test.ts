import { asJson, asMarkdown, asText } from "../../../cli/commands/review/output/formats";
import { layoutOf } from "../../../cli/commands/review/output/layout";
import { StackJson } from "../../../cli/stacks/stacks";
import { EditedPlan, NODE, WEB } from "./edited-plan";

const STATE = "data.terraform_remote_state.base";
const OUTPUT = `${STATE}.outputs.license`;
const LICENSE = "Maple-Lantern-71";
const ENCODED = Buffer.from(LICENSE).toString("hex");

/** A plan in which a step gets a value from an expression, and a literal file or field. */
function planWith(step: RegExp, key: string, expression: string, rest: StackJson = {}): EditedPlan {
  const plan = new EditedPlan().rerun(step, ({ after }) => Object.assign(after, { [key]: `run ${ENCODED}`, user: "ada" }));
  const { address } = plan.json.resource_changes.find((each) => step.test(each.address)) ?? { address: "" };
  const own = { [address.split(".")[1]]: { triggers: { [key]: expression, user: "ada" } } };
  plan.stack = { ...rest, resource: { ...rest.resource, null_resource: own } };
  const { configuration } = plan.json;
  return readsState(plan, [{ address, values: {} }], [...(configuration?.root_module?.resources ?? []), { address: STATE }]);
}

function readsState(plan: EditedPlan, deployed: readonly object[], blocks?: readonly object[]): EditedPlan {
  const resources = [...deployed, ...(blocks ? [{ address: STATE, values: { outputs: { license: LICENSE } } }] : [])];
  const configuration = blocks ? { root_module: { resources: blocks } } : plan.json.configuration;
  Object.assign(plan.json, { configuration, prior_state: { values: { root_module: { resources } } } });
  return plan;
}

function allFormats({ review }: EditedPlan): string {
  return [asText(layoutOf(review, true)), asMarkdown(layoutOf(review, true)), asJson([review])].join("\n");
}

test.each<[string, RegExp, string, string, StackJson]>([
  ["a field", WEB, "cmd", `run \${upper(${OUTPUT})}`, {}],
  ["a file", NODE, "/etc/own", `run\n\${${OUTPUT}}`, {}],
  ["a local", WEB, "cmd", "${local.a}", { locals: { a: "${local.b}", b: { c: `\${${OUTPUT}}` } } }],
  [
    "a resource",
    WEB,
    "cmd",
    "${terraform_data.copy.output}",
    { resource: { terraform_data: { copy: { input: `\${${OUTPUT}}` } } } },
  ],
  ["a lookup", WEB, "cmd", "${data.http.page.url}", { data: { http: { page: { url: `\${${OUTPUT}}` } } } }],
  ["a module", WEB, "cmd", "${module.own.text}", { module: { own: {} } }],
])("hides a value that comes from a different stack through %s, and shows the others", (_, step, key, expression, rest) => {
  const all = allFormats(planWith(step, key, expression, rest));
  expect(all).toContain(`${key} (can come from a different stack)`);
  expect(all).toContain("+ user: ada");
  expect(all).not.toContain(ENCODED);
});

test("shows the address of an interface in a different stack's subnet", () => {
  const resource = { aws_network_interface: { own: { subnet_id: `\${${OUTPUT}}` } } };
  expect(allFormats(planWith(WEB, "cmd", "${aws_network_interface.own.private_ip}", { resource }))).toContain(ENCODED);
});

test("hides all values without the synthesized stack", () => {
  const plan = Object.assign(planWith(WEB, "cmd", "run"), { stack: undefined });
  expect(allFormats(plan)).not.toMatch(new RegExp(`${ENCODED}|ada`));
});

test("hides the old value after the reference has left the stack", () => {
  const plan = new EditedPlan().rerun(WEB, ({ before, after }) => [
    (before.cmd = LICENSE),
    (after.cmd = "run"),
    (before.user = LICENSE),
  ]);
  const deployed = plan.json.resource_changes.map(({ address }) => ({ address, values: {}, depends_on: [STATE] }));
  const all = allFormats(readsState(plan, deployed));
  expect(all).toContain("+   run");
  expect(all).not.toContain(LICENSE);
});

describe("a new tag", () => {
  const REPOSITORY = "registry.example.com:5000/former-output";
  const docker = (image: string) => ({ docker: { image } });
  const deployedWithState = (plan: EditedPlan) =>
    plan.json.resource_changes.map(({ address }) => ({ address, values: {}, depends_on: [STATE] }));

  function differencesOf(key: string, old: object, current: object, expression = `\${${OUTPUT}}`) {
    const plan = planWith(WEB, key, expression).rerun(WEB, ({ before, after }) => {
      Object.assign(before, { [key]: JSON.stringify(old), user: "ada" });
      after[key] = JSON.stringify(current);
    });
    readsState(plan, deployedWithState(plan));
    return plan.review.steps.flatMap(({ differences = [] }) => differences.map((each) => [each.name, ...each.lines].join(" ")));
  }

  test.each<[string, string, (image: string) => object]>([
    ["container", ".docker.image", docker],
    ["/shop/web", ".container.docker.image", (image) => ({ container: docker(image) })],
    ["containers", "[0].image.id", (id) => [{ image: { id } }]],
    ["docker", ".image", (image) => ({ image })],
    ["ucr", ".image.id", (id) => ({ image: { id } })],
  ])("in %s%s is shown without a different stack's repository", (key, field, valueWith) => {
    expect(differencesOf(key, valueWith(`${REPOSITORY}:1.0`), valueWith(`${REPOSITORY}:1.1@sha256:0a`))).toEqual([
      `${key}${field} - (hidden):1.0 + (hidden):1.1@sha256:0a`,
    ]);
  });

  test.each([
    ["field", { ...docker(`${REPOSITORY}:1.1`), [LICENSE]: LICENSE }],
    ["repository", docker("other:1.1")],
  ])("does not conceal a new %s", (_, current) => {
    expect(differencesOf("container", docker(`${REPOSITORY}:1.0`), current)).toEqual([
      "container.docker.image - (hidden):1.0 + (hidden):1.1",
      "container",
    ]);
  });

  test("from a variable is shown with its repository, although the step waits for a different stack", () => {
    expect(differencesOf("container", docker("shop:1.0"), docker("shop:1.1"), "shop:${var.tag}")).toEqual([
      "container.docker.image - shop:1.0 + shop:1.1",
    ]);
  });
});

test("hides an output in names and messages", () => {
  const plan = planWith(NODE, `/etc/${LICENSE}`, "text").add(`aws_sqs_queue.own["${LICENSE}"]`, { actions: ["create"] });
  const checks = [{ address: { kind: "check" }, instances: [{ problems: [{ message: `${LICENSE} has expired` }] }] }];
  Object.assign(plan.json, { checks });
  expect(allFormats(plan)).toContain("WARNING: (hidden) has expired");
  expect(allFormats(plan)).not.toContain(LICENSE);
});
