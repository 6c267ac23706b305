import { newCluster, warningIds } from "./clusters";

test.each([
  [{}, []],
  [{ privileged: true }, ["test/Cluster/Jenkins firewall-gap-docker"]],
  [
    { volumes: [{ hostPath: "/var/run/docker.sock", containerPath: "/var/run/docker.sock" }] },
    ["test/Cluster/Jenkins firewall-gap-docker"],
  ],
])("a template of Jenkins with %j gets the warnings %j", (options, expected) => {
  const { stack, cluster } = newCluster();
  cluster.addJenkins("Jenkins", { agentTemplates: [{ label: "build", dockerImage: "eclipse-temurin:21", ...options }] });
  expect(warningIds(stack).filter((id) => id.includes("firewall"))).toEqual(expected);
});
