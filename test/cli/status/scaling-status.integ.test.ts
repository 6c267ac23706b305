import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { change } from "../../fakes/operations/fake-terraform";
import { withWorkers } from "../deployed-stack";

const COMMAND = "npx --no-install mesos-constructs";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

/** The problems, except for the missing backup. */
async function problems(): Promise<string[]> {
  return (await cluster.status()).problems
    .filter(({ what }) => what !== "no scheduled backup")
    .map(({ severity, subject, what, next }) => `${severity}: ${subject}: ${what} => ${next}`);
}

test("shows the size of a pool without access, whose starting and leaving machines are no problem", async () => {
  cluster.deploy(withWorkers({ access: undefined }));
  const { group } = cluster;
  group.desired = 4;
  group.launch("Pending:Wait");
  group.launch("Terminating:Wait");
  // AWS has taken this spot instance back, and the group does not know it yet.
  group.launch().power = "shutting-down";
  const { status, stdout } = await cluster.project.run("status");
  expect(status).toBe(0);
  expect(stdout).toMatch(
    /^workers +3 running, 1 starting, 2 leaving \(desired 4, min 3, max 20\) +10% +mesos-agent \(3 of 4 active\)$/m,
  );
  expect(stdout).toMatch(/^Agents +7 of 8 active$/m);
  expect((await cluster.status()).machines.at(-1)?.size).toEqual({ current: 3, desired: 4, min: 3, max: 20 });
});

test("names the next command for agents, launches, disks, certificates, the maximum, outdated machines, and the image", async () => {
  cluster.deploy(withWorkers({ image: undefined, access: undefined }));
  const { group } = cluster;
  const [first, second, third] = group.members;
  first.broken.add("mesos-agent");
  Object.assign(second, { diskPercent: 96, certificateExpires: new Date(Date.now() + 20 * 86_400_000) });
  third.version = 0;
  group.desired = 20;
  group.failLaunch("An old error.");
  group.failLaunch("Instance failed to complete user's Lifecycle Action: Lifecycle Action with token 1 was abandoned.", "i-0abc");
  group.activities.unshift({ Description: "Launching a new EC2 instance: i-0def", StatusCode: "MidLifecycleAction" });
  cluster.findImage("ami-2");
  expect(await problems()).toEqual([
    `failed: ip-10-0-1-2: workDir is at least 95% full => aws ssm start-session --target ${second.instanceId} --region eu-west-1, and there: df -h`,
    `failed: ip-10-0-1-1: the agent is not registered => ${COMMAND} replace ip-10-0-1-1`,
    "failed: workers: launches fail: Instance failed to complete user's Lifecycle Action: Lifecycle Action with token 1 was abandoned => aws ec2 get-console-output --latest --output text --instance-id i-0abc --region eu-west-1",
    expect.stringMatching(/^warning: ip-10-0-1-2: the certificate of the agent expires on .* rotate$/),
    "warning: workers: is at its maximum of 20 machines => if tasks wait for resources, raise the maximum in `scaling`, and deploy the stack",
    `warning: ip-10-0-1-3: outdated: configuration => ${COMMAND} replace`,
    `warning: workers: outdated: image ami-1 -> ami-2 => ${COMMAND} replace`,
  ]);
});

test("fails for suspended processes, also while the pool has its size", async () => {
  cluster.deploy(withWorkers());
  cluster.group.suspended.push("Launch", "HealthCheck");
  expect(await problems()).toEqual([
    expect.stringMatching(
      /^failed: workers: .* suspended Launch, HealthCheck => aws autoscaling resume-processes .* --scaling-processes Launch HealthCheck --region/,
    ),
  ]);
});

test("reports a running instance refresh, and a stopped one until no outdated machine is left", async () => {
  cluster.deploy(withWorkers());
  const { group, terraform } = cluster;
  group.version = 2;
  group.refresh = { Status: "InProgress", PercentageComplete: 30 };
  group.failLaunch("We currently do not have sufficient capacity.");
  expect(await problems()).toEqual([
    expect.stringMatching(
      /^warning: workers: an instance refresh is 30% complete => aws autoscaling describe-instance-refreshes/,
    ),
    expect.stringMatching(/^warning: workers: launches fail: We .* capacity => aws autoscaling describe-scaling-activities/),
  ]);
  group.refresh = { Status: "Failed", StatusReason: "No progress for an hour." };
  terraform.pendingChanges = [change(group.addresses.steps[0], ["delete", "create"])];
  expect(await problems()).toEqual([
    "warning: workers: an instance refresh stopped with 3 outdated machines left: No progress for an hour => correct or undo the change, and run cdktn deploy mesos",
    expect.stringMatching(/^warning: stack mesos: 1 pending change: replace terraform_data\.Workers_/),
  ]);
  group.replaceOutdated();
  terraform.pendingChanges = [];
  expect(await problems()).toEqual([]);
});

test("does not blame a machine that begins to leave while the masters are asked", async () => {
  cluster.deploy(withWorkers());
  const first = cluster.group.launch();
  first.broken.add("mesos-agent");
  let answers = 0;
  cluster.group.onDescribe = () => void (++answers === 2 && (first.lifecycle = "Terminating:Wait"));
  expect(await problems()).toEqual([]);
});

test("cannot tell the health without access to any machine", async () => {
  cluster.deploy(withWorkers({ access: undefined }, { access: undefined }));
  expect(await cluster.project.run("status")).toMatchObject({ status: 1, stderr: expect.stringContaining("have no `access`") });
});

test("fails for a group that was deleted", async () => {
  cluster.deploy(withWorkers());
  cluster.group.exists = false;
  expect(await problems()).toEqual([
    "failed: workers: the Auto Scaling group workers.mesos.example.internal-vpc-1 does not exist => cdktn deploy mesos",
  ]);
});

test("cannot tell without the group", async () => {
  cluster.deploy(withWorkers());
  cluster.group.onDescribe = () => {
    throw new Error("An error occurred (AccessDenied)");
  };
  expect(await cluster.project.run("status")).toMatchObject({
    status: 1,
    stdout: "",
    stderr: expect.stringContaining("AccessDenied"),
  });
});

test("fails below the minimum", async () => {
  cluster.deploy(withWorkers());
  cluster.group.members[0].lifecycle = "Pending:Wait";
  expect(await problems()).toEqual([`failed: workers: 2 of at least 3 machines are in service => ${COMMAND} status --wait`]);
});

test("waits until launches succeed", async () => {
  cluster.deploy(withWorkers());
  const { group } = cluster;
  group.desired = 4;
  group.failLaunch("Max spot instance count exceeded.");
  let answers = 0;
  group.onDescribe = () => void (++answers === 2 && group.launch());
  expect(await cluster.project.run("status", "--wait")).toMatchObject({ status: 0, stderr: "waiting for workers\n" });
});

test("needs the same requests and one screen for 2,000 machines, half of them broken", async () => {
  const measure = async (size: number) => {
    cluster.deploy(withWorkers());
    const { group } = cluster;
    Array.from({ length: size - group.desired }, () => group.launch());
    group.desired = size;
    group.members.filter((_, index) => index % 2 === 0).forEach(({ broken }) => broken.add("mesos-agent"));
    const { stdout } = await cluster.project.run("status");
    return { stdout, requests: [...cluster.requests].sort() };
  };
  const [small, large] = [await measure(20), await measure(2000)];
  expect(large.requests).toEqual(small.requests);
  expect(large.stdout).toMatch(/, and 995 more: the agent is not registered$/m);
  expect(large.stdout.split("\n").length).toBeLessThanOrEqual(27);
});
