import { newCluster } from "../cluster/clusters";
import { arn, Call, rolesOf, wrongDecisions } from "./evaluator";

const groupOf = (cluster: string) => arn("logs", `log-group:/mesos/${cluster}/applications/shop`);
const streamOf = (cluster: string) => `${groupOf(cluster)}:log-stream:shop.1`;
const writing = (cluster: string): Call[] => [
  ["logs:CreateLogStream", streamOf(cluster)],
  ["logs:PutLogEvents", streamOf(cluster)],
];

test("only agents write the output of tasks, only to their cluster's groups, and nobody reads or deletes it", async () => {
  const { stack, cluster } = newCluster({ taskLogs: {} });
  cluster.addApplication("Shop", { image: "shop:1" });
  cluster.addAgentPool("Later");
  const roles = rolesOf(stack);
  const denied: Call[] = [
    ...writing("prod-2"),
    ["logs:GetLogEvents", streamOf("prod")],
    ["logs:DeleteLogStream", streamOf("prod")],
    ["logs:PutRetentionPolicy", groupOf("prod")],
  ];

  const writers = [];
  for (const [path, policies] of roles) {
    expect(await wrongDecisions(policies, { denied })).toEqual([]);
    if ((await wrongDecisions(policies, { allowed: writing("prod") })).length === 0) {
      writers.push(path);
    }
  }
  expect(writers.sort()).toEqual(["Cluster/Agents/Nodes", "Cluster/Later/Nodes"]);
});
