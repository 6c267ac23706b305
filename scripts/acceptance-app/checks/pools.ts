/** The pools `spot` and `batch`, which exist only in the last part of a run. */
import { Context } from "../context";
import { Machine } from "../machines";
import { RUN_TAG, SPOT_MACHINES } from "../platform/settings";
import { Check, ensure, Unanswered } from "./check";
import { activitiesOf, findGroup, groupOf, inService, secondsBetween } from "./groups";
import { deployment } from "./setup";

/** Until then, the deployment must have created the schedule. */
const MINUTES_UNTIL_WAKING = 15;

export const morePools: Check = {
  name: "more-pools",
  needs: deployment,
  losesNoRequest: true,
  async run(context) {
    const wakeTime = (Math.ceil(Date.now() / 60_000) + MINUTES_UNTIL_WAKING) * 60_000;
    await context.project.deploy({ hasSpotPool: true, wakeTime });
    const spot = await groupOf(context, "spot");
    ensure(inService(spot).length >= SPOT_MACHINES, "the pool spot lacks machines", spot.Instances);
    await groupOf(context, "batch");
    await context.project.healthyStatus();
    return "a spot pool with onDemandBase and a pool with a schedule have joined";
  },
};

export const targetTracking: Check = {
  name: "target-tracking",
  needs: morePools,
  emulatorLacks: "its scaling policies do nothing",
  async run(context) {
    const { project, shell } = context;
    const size = async () => (await groupOf(context, "spot")).DesiredCapacity;
    ensure((await size()) === SPOT_MACHINES, "the pool spot has grown without tasks");
    await project.deploy({ hasLoad: true });
    const start = Date.now();
    await shell.waitFor("the full pool spot to grow", 15, async () => (await size()) > SPOT_MACHINES);
    return `a full pool grew after ${secondsBetween(start, Date.now())} seconds`;
  },
};

/** Waits for a spot notice, and then until the agent has stopped. Prints what the group intends for the machine. */
const AWAIT_LEAVING = `token=$(curl -fsS -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 600' http://169.254.169.254/latest/api/token)
metadata() { curl -fs -H "X-aws-ec2-metadata-token: $token" "http://169.254.169.254/latest/meta-data/$1"; }
until metadata spot/instance-action > /dev/null; do sleep 2; done
timeout 60 sh -c 'while pgrep -x "mesos-(agent|slave)" > /dev/null; do sleep 1; done' || { echo 'the agent still runs'; exit 1; }
metadata autoscaling/target-lifecycle-state`;

export const spotNotice: Check = {
  name: "spot-notice",
  needs: morePools,
  emulatorLacks: "it has no spot notices",
  async run(context) {
    const { machines, project, shell } = context;
    const serving = async () => inService(await groupOf(context, "spot"));
    const before = await serving();
    const machine = (await machines.named("spot")).find(({ id, isSpot }) => isSpot && before.includes(id));
    ensure(machine, "the pool spot has no spot instance in service");
    const state = await withoutTerminations(context, async () => {
      await interrupt(context, machine);
      return machines.run(machine, AWAIT_LEAVING);
    });
    await shell.waitFor(`a replacement of ${machine.id}`, 20, async () => {
      const now = await serving();
      return !now.includes(machine.id) && now.some((id) => !before.includes(id));
    });
    await project.healthyStatus();
    if (state !== "InService") {
      throw new Unanswered("the group has also terminated the machine, so the agent may have left for that reason");
    }
    return "an agent has left after its spot notice, and the pool has recovered";
  },
};

/** The group would terminate a machine within seconds of its spot notice, and the agent would leave for that reason too. */
async function withoutTerminations(context: Context, action: () => Promise<string>): Promise<string> {
  const { account } = context;
  const { AutoScalingGroupName } = await groupOf(context, "spot");
  const processes = { AutoScalingGroupName, ScalingProcesses: ["Terminate", "ReplaceUnhealthy"] };
  await account.call("autoscaling suspend-processes", processes);
  try {
    return await action();
  } finally {
    await account.call("autoscaling resume-processes", processes);
  }
}

/** Only the Fault Injection Service can send a spot notice. Its role may interrupt only this machine. */
async function interrupt({ account, options, shell }: Context, { id }: Machine): Promise<void> {
  const policyOf = (...Statement: object[]) => JSON.stringify({ Version: "2012-10-17", Statement });
  const instanceArn = `arn:aws:ec2:${options.region}:${options.account}:instance/${id}`;
  const RoleName = `${options.run}-probe`;
  const { Role } = await account.call<{ Role: { Arn: string } }>("iam create-role", {
    RoleName,
    Tags: account.tags,
    AssumeRolePolicyDocument: policyOf({
      Effect: "Allow",
      Action: "sts:AssumeRole",
      Principal: { Service: "fis.amazonaws.com" },
    }),
  });
  const PolicyDocument = policyOf(
    { Effect: "Allow", Action: "ec2:SendSpotInstanceInterruptions", Resource: instanceArn },
    { Effect: "Allow", Action: "ec2:DescribeInstances", Resource: "*" },
  );
  await account.call("iam put-role-policy", { RoleName, PolicyName: "interrupt", PolicyDocument });
  // Other services learn of a new role with a delay.
  await shell.pause(30);
  const tags = { [RUN_TAG]: options.run };
  const { experimentTemplate } = await account.call<{ experimentTemplate: { id: string } }>("fis create-experiment-template", {
    description: `Spot notice for ${options.run}`,
    roleArn: Role.Arn,
    stopConditions: [{ source: "none" }],
    targets: { machine: { resourceType: "aws:ec2:spot-instance", resourceArns: [instanceArn], selectionMode: "ALL" } },
    actions: {
      interrupt: {
        actionId: "aws:ec2:send-spot-instance-interruptions",
        parameters: { durationBeforeInterruption: "PT2M" },
        targets: { SpotInstances: "machine" },
      },
    },
    tags,
  });
  await account.call("fis start-experiment", { experimentTemplateId: experimentTemplate.id, tags });
}

export const poolRemoval: Check = {
  name: "remove-pool",
  needs: morePools,
  emulatorLacks: "it only assumes when AWS refuses a maximum below onDemandBase",
  isRehearsed: true,
  losesNoRequest: true,
  async run(context) {
    const { project } = context;
    // The pool's drain would wait for an application that can run nowhere else.
    if (project.settings.hasLoad) {
      await project.deploy({ hasLoad: false });
    }
    const { status, output } = await project.attemptDeployment({ hasSpotPool: false });
    if (status !== 0) {
      ensure(/ValidationError.*OnDemandBaseCapacity/.test(output), "the removal of the pool spot has failed", output);
      // docs/limits/scaling.md has these steps.
      await project.deploy({ hasSpotPool: true, onDemandBase: 0 });
      await project.deploy({ hasSpotPool: false });
    }
    ensure((await findGroup(context, "spot")) === undefined, "the group of the pool spot still exists");
    return status === 0
      ? "one deployment has removed a pool with onDemandBase"
      : "AWS refused to remove a pool with onDemandBase, until a deployment had set the base to 0";
  },
};

export const schedule: Check = {
  name: "schedule",
  needs: morePools,
  emulatorLacks: "it stores schedules, but does not run them",
  async run(context) {
    const { project, shell } = context;
    const launch = await shell.waitFor("the schedule to wake the pool batch", MINUTES_UNTIL_WAKING + 15, async () => {
      return (await activitiesOf(context, "batch", "Launching")).filter(({ StatusCode }) => StatusCode === "Successful").at(-1);
    });
    const delay = secondsBetween(Number(project.settings.wakeTime), launch.StartTime);
    ensure(delay >= 0 && delay < 300, `the pool batch woke ${delay} seconds after the time of its schedule`, launch);
    await shell.waitFor("the idle pool batch to shrink to zero", 30, async () => {
      const { DesiredCapacity, Instances } = await groupOf(context, "batch");
      return DesiredCapacity === 0 && Instances.length === 0;
    });
    return `an empty pool woke ${delay} seconds after its time, and shrank to zero without tasks`;
  },
};
