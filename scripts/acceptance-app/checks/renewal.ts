/** How the pool `workers` gets new machines. */
import { HOOKS } from "../../../lib/nodes/auto-scaling/scaling-group";
import { Context } from "../context";
import { WORKERS } from "../platform/settings";
import { waitForRelease } from "../requests";
import { Check, ensure, Unanswered } from "./check";
import { activitiesOf, Activity, groupOf, inService, refreshesOf, secondsBetween } from "./groups";
import { deployment } from "./setup";

const NO_HOOKS = "its machines are in service at once, without hooks";

export const renewal: Check = {
  name: "renewal",
  needs: deployment,
  async run(context) {
    const { project } = context;
    const before = inService(await groupOf(context, "workers"));
    await project.deploy({ generation: "second" });
    const after = inService(await groupOf(context, "workers"));
    const renewed = after.filter((id) => !before.includes(id));
    ensure(renewed.length === WORKERS, `${renewed.length} of ${WORKERS} workers are new`, { before, after });
    await project.healthyStatus();
    await waitForRelease(context, project.settings.release ?? "first");
    return "a changed attribute has replaced all machines of the pool";
  },
};

/** The successful launches or terminations of the renewal, oldest first. */
function activitiesOfRenewal(context: Context, kind: "Launching" | "Terminating"): Promise<Activity[]> {
  return context.shell.waitFor(`${WORKERS} successful activities "${kind}" of the workers`, 10, async () => {
    const all = await activitiesOf(context, "workers", kind);
    const successful = all.filter(({ StatusCode }) => StatusCode === "Successful");
    const isFinished = all.every(({ EndTime }) => EndTime !== undefined) && successful.length >= WORKERS;
    return isFinished && successful.slice(0, WORKERS).reverse();
  });
}

export const refreshOrder: Check = {
  name: "refresh-order",
  needs: renewal,
  emulatorLacks: NO_HOOKS,
  async run(context) {
    const launches = await activitiesOfRenewal(context, "Launching");
    const terminations = await activitiesOfRenewal(context, "Terminating");
    for (const [index, termination] of terminations.entries()) {
      // A launch ends after its warm-up of two minutes, which the refresh times separately. So allow a small difference.
      const isInOrder = secondsBetween(String(launches[index].EndTime), termination.StartTime) > -60;
      ensure(isInOrder, "one of the workers was terminated before its successor was in service", [launches[index], termination]);
    }
    return "in a small and full group, each new machine was in service before an old one was terminated";
  },
};

export const protectedMachines: Check = {
  name: "scale-in-protection",
  needs: renewal,
  emulatorLacks: "its instance refreshes only imitate AWS's documentation",
  isRehearsed: true,
  async run(context) {
    const refreshes = await refreshesOf(context, "workers");
    const batches = refreshes.filter(
      ({ Status, Preferences }) => Status === "Successful" && Preferences?.ScaleInProtectedInstances === "Ignore",
    );
    // If the first refresh had replaced the protected machine too, there would be no second one.
    ensure(batches.length === WORKERS, `${WORKERS} batches of workers had ${batches.length} successful refreshes`, refreshes);
    return "an instance refresh has skipped the protected machine, and succeeded";
  },
};

export const hooks: Check = {
  name: "hooks",
  needs: renewal,
  emulatorLacks: NO_HOOKS,
  async run(context) {
    const { AutoScalingGroupName } = await groupOf(context, "workers");
    const listed = await context.account.list("autoscaling describe-lifecycle-hooks", "LifecycleHooks", { AutoScalingGroupName });
    ensure(listed.length === Object.keys(HOOKS).length, "the group of the workers lacks a hook", listed);
    // AWS abandons a launch whose hook times out, but continues with such a termination.
    await activitiesOfRenewal(context, "Launching");
    const terminations = await activitiesOfRenewal(context, "Terminating");
    const longest = Math.max(...terminations.map(({ StartTime, EndTime }) => secondsBetween(StartTime, EndTime)));
    if (longest >= HOOKS.termination.heartbeatTimeout) {
      throw new Unanswered(`a termination took ${longest} seconds, so either its hook timed out, or EC2 was slow`);
    }
    return `the machines complete both hooks, and a termination takes up to ${longest} seconds`;
  },
};

/** It leaves the mistake in the program, because a revert would renew the pool again. So no deployment can follow it. */
export const failedLaunch: Check = {
  name: "failed-launch",
  needs: deployment,
  emulatorLacks: NO_HOOKS,
  async run(context) {
    const { project, shell } = context;
    const before = inService(await groupOf(context, "workers"));
    const { status, output } = await project.attemptDeployment({ breaksWorkers: true });
    ensure(status !== 0, "the deployment of workers that cannot boot has succeeded", output);
    ensure(output.includes("cannot join the cluster"), "the deployment has not quoted the machine's console", output);
    await shell.waitFor("the cancellation of the workers' refresh", 20, async () => {
      return (await refreshesOf(context, "workers"))[0]?.Status === "Cancelled";
    });
    const after = inService(await groupOf(context, "workers"));
    const lost = before.filter((id) => !after.includes(id));
    ensure(lost.length === 0, `the cancelled refresh has terminated ${lost.join(", ")}`);
    await shell.waitFor("an activity of the workers with the instance and the reason of the failed launch", 5, async () => {
      return (await activitiesOf(context, "workers", "Launching")).some(explainsFailure);
    });
    return "the deployment has named the reason, and its cancelled refresh has kept the old machines";
  },
};

/** Whether a launch has the form that `find_failures` of programs/terraform/replace-machines.sh reads. */
function explainsFailure({ StatusCode, Description, StatusMessage }: Activity): boolean {
  return ["Failed", "Cancelled"].includes(StatusCode) && /i-[0-9a-f]+/.test(Description) && Boolean(StatusMessage);
}
