import { parse } from "@iarna/toml";
import { ClusterSecurity, MesosMetrics, MetricsDestination } from "../../../lib";
import { SynthesizedCluster } from "../../../lib/testing";
import { unknownOptions } from "../../monitoring/telegraf";
import { Synthesized } from "../../support/cluster";
import { cluster, SCALING } from "./clusters";

function withMetrics(props: object = {}) {
  const { stack, masters, pool } = cluster(props);
  const destinations = [MetricsDestination.cloudWatch({ metrics: ["slave/cpus_used"] })];
  new MesosMetrics(stack, "Metrics", { masters, destinations, alarms: {} });
  pool("Workers", SCALING);
  pool("Fixed", { size: 3 });
  return stack;
}

test("expects the minimum of a pool with scaling, and has no alarm for a host", () => {
  const alarms = Synthesized.of(withMetrics()).resources("aws_cloudwatch_metric_alarm");
  expect(alarms["Metrics/agents-lost"].threshold).toBe(5);
  expect(new Set(Object.values(alarms).flatMap(({ dimensions }) => Object.keys(dimensions as object)))).toEqual(
    new Set(["cluster"]),
  );
});

test("sends metrics to CloudWatch by pool instead of by host name", () => {
  const stack = withMetrics();
  const synthesized = SynthesizedCluster.fromStack(stack);
  const configuration = (name: string) =>
    parse(
      ["telegraf.conf", "telegraf.d/outputs.conf"]
        .map((path) => synthesized.machine(name).file(`/etc/telegraf/${path}`).content)
        .join(""),
    );
  const { global_tags: tags, ...plugins } = configuration("workers");
  expect(tags).toEqual({ pool: "workers.mesos.example.internal" });
  expect(plugins).toMatchObject({
    agent: { hostname: "${hostname}" },
    outputs: { cloudwatch: [{ taginclude: ["cluster", "pool"] }] },
  });
  expect(unknownOptions(plugins)).toEqual([]);
  expect(configuration("fixed-####")).toMatchObject({ outputs: { cloudwatch: [{ taginclude: ["cluster", "host"] }] } });
  const policies = Object.entries(Synthesized.of(stack).resources("aws_iam_role_policy")).filter(([path]) =>
    path.startsWith("Workers/"),
  );
  expect(
    JSON.stringify(policies)
      .match(/(?<=cloudwatch:namespace\W+)Mesos\w*/g)
      ?.sort(),
  ).toEqual(["Mesos", "MesosAgents"]);
});

test("asks the agent of a hardened cluster by a name that its certificate covers", () => {
  const stack = withMetrics({ security: ClusterSecurity.closed({ parameters: "/cluster" }) });
  const secrets = SynthesizedCluster.fromStack(stack).machine("workers").file("/etc/mesos-constructs/secrets.json").content;
  expect(secrets).toContain("@${hostname}.eu-west-1.compute.internal:5051");
  expect(JSON.stringify(Synthesized.of(stack).json.locals)).toContain('"*.eu-west-1.compute.internal"');
});
