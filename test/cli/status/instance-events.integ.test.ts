import { spawn } from "child_process";
import { once } from "events";
import { followsReplacement } from "../../../cli/cluster/plan";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { change } from "../../fakes/operations/fake-terraform";
import { withWorkers } from "../deployed-stack";

const COMMAND = "npx --no-install mesos-constructs";
const REGION = "--region eu-west-1";

const event = (Code: string, Description = "The instance is running on degraded hardware") => ({
  Events: [{ Code, Description, NotBefore: "2027-03-01T02:00:00+00:00" }],
});
const impaired = (...fields: string[]) => Object.fromEntries(fields.map((field) => [field, { Status: "impaired" }]));

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy(withWorkers());
});
beforeEach(() => cluster.reset());
afterAll(() => cluster.stop());

/** The exit status, and the warnings between the verdict and the pending changes. */
async function status(): Promise<{ status: number | null; warnings: string[] }> {
  const { status: exitStatus, stdout } = await cluster.run("status", "--plan-timeout", "0");
  const [, text] = stdout.split(/The cluster is (?:not )?healthy\.|Pending changes/);
  const warnings = [...text.matchAll(/^warning: (.*)\n {2}(.*)/gm)].map(([, what, next]) => `${what} => ${next}`);
  return { status: exitStatus, warnings: warnings.map((line) => line.replaceAll(`${COMMAND} `, "")) };
}

test("names the time and the command for each scheduled event, with one request", async () => {
  cluster.machine("node-2").instanceStatus = event("instance-stop");
  cluster.machine("node-3").instanceStatus = event("a-future-kind");
  cluster.machine("agents-0001").instanceStatus = event("system-reboot");
  cluster.machine("agents-0003").instanceStatus = event("system-reboot");
  cluster.group.members[0].instanceStatus = event("instance-retirement");
  const time = "at 2027-03-01 02:00 UTC or later";
  expect(await status()).toEqual({
    status: 0,
    warnings: [
      `node-2: AWS will stop the instance ${time} (instance-stop) => replace node-2`,
      `node-3: AWS will work on the instance ${time} (a-future-kind) => replace node-3`,
      `agents-0001, agents-0003: AWS will reboot the instance's host ${time} (system-reboot) => replace agents-0001 agents-0003`,
      `ip-10-0-1-1: AWS will retire the instance ${time} (instance-retirement) => its Auto Scaling group will replace it; to choose the time, run replace ip-10-0-1-1`,
    ],
  });
  expect(cluster.requests.filter((request) => request === "aws describe-instance-status")).toHaveLength(1);
  const { problems } = JSON.parse((await cluster.run("status", "--json", "--plan-timeout", "0")).stdout);
  expect(problems).toContainEqual(expect.objectContaining({ machines: ["node-2"], next: `${COMMAND} replace node-2` }));
});

test("ignores finished events, and the instances of others", async () => {
  const statuses = [
    { InstanceId: cluster.machine("node-1").instanceId, ...event("system-reboot", "[Completed] scheduled reboot") },
    { InstanceId: cluster.machine("node-2").instanceId, ...event("instance-stop", "[Canceled] degraded hardware") },
    { InstanceId: "i-0fff", ...event("instance-stop"), ...impaired("SystemStatus") },
  ];
  cluster.awsOutput = (args) => (args[1] === "describe-instance-status" ? JSON.stringify(statuses) : undefined);
  expect(await status()).toEqual({ status: 0, warnings: [] });
});

test("names the cause among failed checks, and advises a reboot only for a machine that hangs", async () => {
  const [hanging, working, host, disk] = ["0001", "0002", "0003", "0004"].map((number) => cluster.machine(`agents-${number}`));
  hanging.broken.add("mesos-agent");
  hanging.instanceStatus = impaired("InstanceStatus");
  host.instanceStatus = impaired("InstanceStatus", "SystemStatus");
  disk.instanceStatus = impaired("AttachedEbsStatus");
  expect((await status()).warnings).toEqual([
    `agents-0001: EC2's instance status check fails => aws ec2 reboot-instances --instance-ids ${hanging.instanceId} ${REGION}; if the check still fails: replace agents-0001`,
    "agents-0003: EC2's system status check fails => replace agents-0003",
    `agents-0004: EC2's attached EBS status check fails => replace agents-0004; add --volume NAME if this shows an impaired volume: aws ec2 describe-volume-status --volume-ids ${disk.volumeIds["mesos-agent"]} ${REGION}`,
  ]);
  working.instanceStatus = impaired("InstanceStatus");
  expect((await status()).warnings[0]).toMatch(/ => replace agents-0001 agents-0002$/);
});

test("does not advise to replace a voter that its quorum needs", async () => {
  cluster.machine("node-1").power = "stopped";
  cluster.machine("node-2").instanceStatus = event("instance-reboot");
  expect((await status()).warnings).toEqual([
    expect.stringMatching(/=> first repair the other voters, and then run replace node-2$/),
  ]);
});

test("shows failed checks even if no machine answers", async () => {
  cluster.machines.forEach((machine) => (machine.isReachable = false));
  cluster.machine("node-1").instanceStatus = impaired("SystemStatus");
  expect(await cluster.run("status")).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("warning: node-1: EC2's system status check fails"),
  });
});

test("says that it lacks the permission, and keeps the exit status", async () => {
  cluster.awsOutput = (args) => {
    if (args[1] === "describe-instance-status") {
      throw new Error("An error occurred (UnauthorizedOperation)");
    }
    return undefined;
  };
  expect(await status()).toEqual({
    status: 0,
    warnings: [
      expect.stringMatching(/^scheduled events and status checks: not checked: .*Unauthorized.* => add this permission/),
    ],
  });
});

test.each([
  ["Maximum", true],
  ["Average", false],
])("an alarm for a new instance with the statistic %s only follows the replacement: %s", (stat, expected) => {
  const query = (id: string, InstanceId: string, more: object, own = "Maximum") => ({
    ...more,
    id,
    metric: [{ dimensions: { InstanceId }, stat: own }],
  });
  const kept = query("machine0", "i-0000000a", { label: "" });
  const before = { metric_query: [kept, query("machine1", "i-0000000b", { label: "" })] };
  const after = { metric_query: [query("machine1", "i-0000000c", { label: null }, stat), kept] };
  expect(followsReplacement(change("aws_cloudwatch_metric_alarm.checks[0]", ["update"], before, after))).toBe(expected);
});

test("prints the health before EC2 has answered", async () => {
  let answer = () => {};
  const hasHealth = new Promise<void>((resolve) => (answer = resolve));
  const statuses = JSON.stringify([{ InstanceId: cluster.machine("node-2").instanceId, ...event("instance-stop") }]);
  cluster.awsOutput = (args) => (args[1] === "describe-instance-status" ? hasHealth.then(() => statuses) : undefined);
  const { program, folder: cwd, environment: env } = cluster.project;
  const child = spawn(process.execPath, [program, "status", "--plan-timeout", "0"], { cwd, env });
  let stdout = "";
  child.stdout.on("data", (text) => (stdout += text).includes("The cluster is healthy.") && answer());
  await once(child, "close");
  expect(stdout).toContain("The cluster is healthy.\n\nwarning: node-2: AWS will stop");
});
