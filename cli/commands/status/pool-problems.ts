import {
  GroupState,
  isEmpty,
  lastRefresh,
  launchFailure,
  membersIn,
  MissingGroup,
  resumeCommand,
} from "../../cluster/auto-scaling";
import { awsCommand } from "../../cluster/remote";
import { ScalingPool } from "../../cluster/scaling-pool";
import { ClusterHealth } from "../../health/cluster-health";
import { failed, notChecked, Problem, warning } from "../../health/problems";
import { ifAnswered, NoAnswer } from "../../health/reading";
import { cdkCommand } from "../../launcher";

const RUNNING_REFRESH = /^(Pending|InProgress|Baking|Cancelling|RollbackInProgress)$/;

/** Groups that are missing or suspended, that lack machines because their launches fail, or that are below their minimum. */
export function capacityProblems(health: ClusterHealth): Promise<Problem[]> {
  return ofEachGroup(
    health,
    async (pool, group) => {
      const { length: count } = membersIn(group, "running");
      const launches =
        count < group.desired ? await launchProblems(pool, failed).catch((error: Error) => [notChecked(pool.name, error)]) : [];
      const causes = [...suspensionProblems(pool, group), ...launches];
      const isExplained = causes.some(({ severity }) => severity === "failed");
      const what = `${count} of at least ${group.min} machines are in service`;
      return count >= group.min || isExplained
        ? causes
        : [failed(pool.name, what, () => health.cluster.command("status --wait")), ...causes];
    },
    (pool, error) =>
      error instanceof MissingGroup ? failed(pool.name, error.what, () => error.fix) : notChecked(pool.name, error),
  );
}

/** Groups that are at their maximum or empty, their instance refreshes, and their outdated machines. */
export function groupWarnings(health: ClusterHealth): Promise<Problem[]> {
  return ofEachGroup(
    health,
    async (pool, group) => [
      ...sizeProblems(pool, group),
      ...emptyProblems(health, pool, group),
      ...(await refreshProblems(health, pool, group)),
    ],
    // `capacityProblems()` reports it.
    () => [],
  );
}

async function ofEachGroup(
  { groups }: ClusterHealth,
  problemsOf: (pool: ScalingPool, group: GroupState) => Promise<Problem[]>,
  withoutState: (pool: ScalingPool, error: Error) => Problem | [],
): Promise<Problem[]> {
  const all = [...groups].map(async ([pool, group]) =>
    group instanceof NoAnswer
      ? withoutState(pool, group.error)
      : problemsOf(pool, group).catch((error: Error) => notChecked(pool.name, error)),
  );
  return (await Promise.all(all)).flat();
}

/** AWS suspends the launches of a group after they have failed for a day, and never resumes them. */
function suspensionProblems(pool: ScalingPool, { suspended }: GroupState): Problem[] {
  const what = `its Auto Scaling group has suspended ${suspended.join(", ")}`;
  return suspended.length === 0 ? [] : [failed(pool.name, what, () => resumeCommand(pool, suspended))];
}

async function launchProblems(pool: ScalingPool, severity: typeof failed): Promise<Problem[]> {
  const failure = await launchFailure(pool);
  if (failure === undefined) {
    return [];
  }
  // A machine that cannot join writes the reason to its console.
  const words =
    failure.instanceId === undefined
      ? `autoscaling describe-scaling-activities --auto-scaling-group-name ${pool.groupName} --max-items 5`
      : `ec2 get-console-output --latest --output text --instance-id ${failure.instanceId}`;
  return [severity(pool.name, `launches fail: ${failure.reason}`, () => awsCommand(pool, words))];
}

function sizeProblems({ name }: ScalingPool, { min, max, desired }: GroupState): Problem[] {
  const next = () => "if tasks wait for resources, raise the maximum in `scaling`, and deploy the stack";
  return desired >= max && max > min ? [warning(name, `is at its maximum of ${max} machines`, next)] : [];
}

/** An empty pool is normal, but it can be the reason why an application lacks instances. */
function emptyProblems({ marathons }: ClusterHealth, pool: ScalingPool, group: GroupState): Problem[] {
  if (!isEmpty(group) || marathons.every(({ report }) => (ifAnswered(report)?.unhealthyCount ?? 0) === 0)) {
    return [];
  }
  const room = group.max === 0 ? ` --max-size ${pool.nodes.scaling?.max}` : "";
  const words = `autoscaling update-auto-scaling-group --auto-scaling-group-name ${pool.groupName} --desired-capacity 1${room}`;
  const next = () => `if an unhealthy application needs this pool: ${awsCommand(pool, words)}`;
  return [warning(pool.name, "is empty, and waiting tasks do not wake it", next)];
}

async function refreshProblems({ cluster }: ClusterHealth, pool: ScalingPool, group: GroupState): Promise<Problem[]> {
  const { name, groupName, nodes } = pool;
  const refresh = await lastRefresh(pool);
  if (refresh !== undefined && RUNNING_REFRESH.test(refresh.status)) {
    const words = `autoscaling describe-instance-refreshes --auto-scaling-group-name ${groupName} --max-records 1`;
    return [
      warning(name, `an instance refresh is ${refresh.percent}% complete`, () => awsCommand(pool, words)),
      // Without a lack of machines, failing launches only hold up the refresh.
      ...(membersIn(group, "running").length < group.desired ? [] : await launchProblems(pool, warning)),
    ];
  }
  if (group.outdated.length > 0 && refresh !== undefined && refresh.status !== "Successful") {
    const what = `an instance refresh stopped with ${group.outdated.length} outdated machines left: ${refresh.reason}`;
    return [warning(name, what, () => `correct or undo the change, and run ${cdkCommand("deploy", nodes.stack.name)}`)];
  }
  return group.outdated.map((member) =>
    warning(member, "outdated: configuration", () => cluster.command("replace", nodes.stack)),
  );
}
