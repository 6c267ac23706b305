import { TerraformStack } from "cdktf";
import { MesosCluster, MetronomeJob, MetronomeService, Size } from "../../lib";
import { allWarnings, newStack, Synthesized } from "../support/cluster";
import { stackOf } from "../support/snippets/run";
import { Snippet, snippets } from "../support/snippets/snippets";

const sample = snippets().find(({ name }) => name === "docs/composing.md, What `MesosCluster` adds") as Snippet;

/** Only the guard for upgrades differs, because a composed cluster had different defaults in earlier versions. */
function jsonOf(stack: TerraformStack): object {
  const { json } = Synthesized.of(stack);
  delete json.resource.terraform_data.mesos_constructs_record_old_defaults.lifecycle;
  return json;
}

/** One line for each value, so that a failure shows the differences. */
const linesOf = (stack: TerraformStack) => JSON.stringify(jsonOf(stack), undefined, 1).split("\n");

test("the manual's sample for production has no warning", () => {
  expect(allWarnings(stackOf(sample))).toEqual([]);
});

test("the manual's sample for production is a MesosCluster with other names", () => {
  const inScope = sample.code
    .replaceAll("(stack, ", "(scope, ")
    .replace(/^const network/m, 'const scope = new (require("constructs").Construct)(stack, "Cluster");\n$&');

  const stack = newStack();
  const cluster = new MesosCluster(stack, "Cluster", {
    name: "my-cluster",
    alarmActions: ["arn:aws:sns:eu-west-1:123456789012:on-call"],
    nodes: { hostnamePrefix: "nodes" },
    agents: { hostnamePrefix: "agents" },
    traefik: { hostnamePrefix: "traefik", domain: "marathon" },
    metronome: {},
  });
  cluster.addJenkins("Jenkins", { hostnamePrefix: "jenkins" });

  // Only a job shows whether Metronome protects it.
  const job = { id: "report", cmd: "date", cpus: 1, mem: Size.gibibytes(1) };
  const composed = stackOf(sample, inScope);
  for (const each of [stack, composed]) {
    const metronome = each.node.findChild("Cluster").node.findChild("Metronome") as MetronomeService;
    new MetronomeJob(each, "Report", { metronome, ...job });
  }

  const [expected, actual] = [new Set(linesOf(stack)), new Set(linesOf(composed))];
  const onlyIn = (lines: Set<string>, others: Set<string>) => [...lines].filter((line) => !others.has(line));
  expect({ missing: onlyIn(expected, actual), additional: onlyIn(actual, expected) }).toEqual({ missing: [], additional: [] });
  expect(jsonOf(composed)).toEqual(jsonOf(stack));
});
