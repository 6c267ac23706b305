import { TerraformStack, TerraformVariable } from "cdktf";
import { redirected } from "../../cli/commands/local/redirect";
import {
  ClusterSecurity,
  DockerEngine,
  Duration,
  MachineAccess,
  MachineImage,
  MarathonGroup,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  OperatingSystem,
  SynthesizedCluster,
  ZooKeeperEnsemble,
} from "../../lib";
import { newNetwork, newStack, Synthesized, warningsWithId } from "../support/cluster";
import { printed } from "../support/steps/descriptions";
import { newCluster, warningIds } from "./clusters";

const IMAGE = { image: "shop:1" };
const withParameter = (key: string, value: string) => ({ container: { docker: { ...IMAGE, parameters: [{ key, value }] } } });
const groupsOf = (stack: TerraformStack) => Object.values(Synthesized.of(stack).resources("aws_cloudwatch_log_group"));

describe("with taskLogs", () => {
  const { stack, cluster } = newCluster({ taskLogs: { retention: Duration.days(7) }, machineDefaults: { tags: { team: "a" } } });
  cluster.addApplication("Shop", IMAGE);
  cluster.addJob("Report", { ...IMAGE, cmd: "report" });

  test("each application and job has a group that outlasts it", () => {
    const kept = { retention_in_days: 7, skip_destroy: true, tags: { team: "a" } };
    expect(groupsOf(stack)).toMatchObject([
      { name: "/mesos/prod/applications/shop", ...kept },
      { name: "/mesos/prod/jobs/report", ...kept },
    ]);
    expect(warningIds(stack)).toEqual([]);
  });

  test.each([
    ["Shop", "applications/shop"],
    ["Report", "jobs/report"],
  ])("%s sends its output without waiting for CloudWatch", (id, group) => {
    const steps = Object.entries(Synthesized.of(stack).resources("null_resource"));
    const triggers = steps.flatMap(([path, step]) =>
      path.startsWith(`Cluster/${id}/`) ? Object.values(printed(step.triggers)) : [],
    );
    expect(triggers.join().match(/(?<="key":\s*"log-\w+",\s*"value":\s*")[^"]*/g)).toEqual([
      "awslogs",
      "awslogs-region=eu-west-1",
      `awslogs-group=/mesos/prod/${group}`,
      "tag={{or .ContainerLabels.MESOS_TASK_ID .Name}}",
      "mode=non-blocking",
      "awslogs-max-buffered-events=100000",
    ]);
  });

  test("the snapshot shows the group, and that the release waits for it", () => {
    const { text } = SynthesizedCluster.fromStack(stack);
    expect(text).toContain("retention_in_days: 7");
    expect(text).toMatch(/after: .*Cluster\/Shop\/logs/);
  });

  test("a local cluster keeps the imports of the groups", () => {
    const destination = { name: "local", directory: "states", port: 1, token: "token", sshKey: "key" };
    expect(redirected("test", Synthesized.of(stack).json as never, destination).import).toHaveLength(2);
  });
});

test("warns about each task and pool that it cannot serve, but not about a chosen driver", () => {
  const { stack, cluster } = newCluster({ taskLogs: {}, metrics: { alarms: { expectedAgents: 3 } } });
  cluster.addApplication("Plain", { cmd: "serve" });
  cluster.addApplication("Rotated", withParameter("log-opt", "max-size=1g"));
  cluster.addJob("Unnamed", { ...IMAGE, cmd: "run", id: new TerraformVariable(stack, "name", {}).stringValue });
  cluster.addApplication("Journal", withParameter("log-driver", "journald"));
  cluster.addApplication("Tagged", withParameter("log-opt", "tag=web"));
  MesosAgentPool.fromMesosAgentPoolAttributes(stack, "Other", {
    masters: cluster.masters,
    securityGroupId: "sg-0123456789abcdef0",
  });

  expect(groupsOf(stack)).toMatchObject([{ name: "/mesos/prod/applications/tagged", retention_in_days: 30 }]);
  expect(warningsWithId(stack, "task-logs-not-sent")).toEqual([
    expect.stringContaining("/plain, because it does not run in the Docker engine"),
    expect.stringMatching(/\/rotated, .*max-size/),
    expect.stringContaining("use a literal id"),
  ]);
  expect(warningsWithId(stack, "task-logs-need-permission")).toEqual([expect.stringMatching(/test\/Other.* \/mesos\/prod\/\*/)]);
});

test("works without a MesosCluster, and refuses a pool with an old system", () => {
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
  const masters = new MesosMasters(stack, "Masters", {
    zooKeeper,
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
    taskLogs: {},
    security: ClusterSecurity.open(),
  });
  const agents = { masters, size: 1, docker: DockerEngine.distribution() };
  new MesosAgentPool(stack, "Agents", agents);
  const marathon = new MarathonService(stack, "Marathon", { masters });
  new MarathonGroup(stack, "Shop", { marathon, id: "/shop", applications: [{ id: "/shop/web", container: { docker: IMAGE } }] });
  expect(groupsOf(stack)).toMatchObject([{ name: "/mesos/test-Masters/applications/shop/web" }]);

  const old = {
    operatingSystem: OperatingSystem.CENTOS_7,
    image: MachineImage.ami("ami-1"),
    packages: MesosPackages.mesosphere({ version: "1.11.0-2.0.1" }),
  };
  new MesosAgentPool(stack, "Old", { ...agents, ...old });
  expect(() => Synthesized.of(stack)).toThrow("but /shop/web can run on test/Old");
});

test.each([
  [{ taskLogs: { retention: Duration.days(10) } }, "taskLogs.retention must be one of CloudWatch's periods"],
  [{ taskLogs: { logGroupPrefix: "/mesos/*" } }, "taskLogs.logGroupPrefix must"],
  [{ taskLogs: { logGroupPrefix: "/aws" } }, "taskLogs.logGroupPrefix must"],
  [{ taskLogs: { kmsKeyArn: "alias/logs" } }, "taskLogs.kmsKeyArn must"],
  [{ taskLogs: {}, masters: { taskLogs: {} } }, "cannot be combined"],
])("refuses %j", (props, message) => {
  expect(() => newCluster(props)).toThrow(message);
});

test("imported masters need the prefix", () => {
  const { stack, cluster } = newCluster();
  const attributes = { zooKeeper: cluster.zooKeeper, securityGroupId: "sg-0123456789abcdef0", taskLogs: {} };
  expect(() => MesosMasters.fromMesosMastersAttributes(stack, "Imported", attributes)).toThrow("logGroupPrefix is required");
});
