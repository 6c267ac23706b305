import { Fn, Lazy, TerraformStack, TerraformVariable } from "cdktf";
import { IMarathonService, MarathonApplication, MesosMetrics, MetricsAlarms, MetricsDestination } from "../../lib";
import { newCluster, PAGER } from "../cluster/clusters";
import { Fixtures } from "../support/api/samples";
import { newStack, Synthesized } from "../support/cluster";

type Form = (variable: TerraformVariable) => string[];

/** Each way to pass a whole list, and the argument that Terraform gets. */
const FORMS: ReadonlyArray<[string, Form, unknown]> = [
  ["listValue", (variable) => variable.listValue, "${var.topics}"],
  ["value", (variable) => variable.value, "${var.topics}"],
  ["a function", (variable) => Fn.element([variable.value], 0), "${element([var.topics], 0)}"],
  ["a lazy list", () => Lazy.listValue({ produce: () => [PAGER] }), [PAGER]],
];

function alarmsOf(stack: TerraformStack): Array<Record<string, unknown>> {
  return Object.values(Synthesized.of(stack).resources("aws_cloudwatch_metric_alarm"));
}

function alarmsWith(optionsOf: (variable: TerraformVariable) => MetricsAlarms): Array<Record<string, unknown>> {
  const fixtures = new Fixtures();
  new MesosMetrics(fixtures.stack, "Metrics", {
    masters: fixtures.of("IMesosMasters"),
    destinations: [MetricsDestination.cloudWatch()],
    alarms: { expectedAgents: 1, ...optionsOf(new TerraformVariable(fixtures.stack, "topics", {})) },
  });
  return alarmsOf(fixtures.stack);
}

test.each(FORMS)("actions from %s result in the same alarms as a literal list", (_, form, argument) => {
  const literal = alarmsWith(() => ({ alarmActions: [PAGER], okActions: [PAGER] }));
  const expected = JSON.stringify(literal).replaceAll(JSON.stringify([PAGER]), () => JSON.stringify(argument));
  const alarms = alarmsWith((variable) => ({ alarmActions: form(variable), okActions: form(variable) }));
  expect(alarms).toEqual(JSON.parse(expected));
});

test("a MesosCluster passes a whole list on to its alarms", () => {
  const stack = newStack();
  newCluster({ trial: true, alarmActions: new TerraformVariable(stack, "topics", {}).value }, stack);
  const notifying = alarmsOf(stack).filter((alarm) => "alarm_actions" in alarm);
  expect(new Set(notifying.map((alarm) => alarm.alarm_actions))).toEqual(new Set(["${var.topics}"]));
});

test.each<[string, Form]>([
  ["a further item", (variable) => [...variable.listValue, PAGER]],
  ["text around its item", (variable) => [`${variable.listValue[0]}-eu`]],
])("a reference to a list with %s is an error", (_, form) => {
  expect(() => alarmsWith((variable) => ({ alarmActions: form(variable) }))).toThrow(
    "[test/Metrics] alarms.alarmActions[0] must be the ARN of an alarm action",
  );
});

test.each(["monitoring", "alarmActions"])("the key %s of a map does not accept the references of that property", (key) => {
  const fixtures = new Fixtures();
  const secretEnv = { [key]: new TerraformVariable(fixtures.stack, "secret", {}).value };
  const marathon = fixtures.of<IMarathonService>("IMarathonService");
  expect(() => new MarathonApplication(fixtures.stack, "Web", { marathon, id: "/web", cmd: "serve", secretEnv })).toThrow(
    `[test/Web] secretEnv.${key} must be known during synthesis, not a reference`,
  );
});
