import { callAws, checkAccount } from "../aws/instances";
import { groupsOf } from "../collections";
import { Failure } from "../failure";
import { cdkCommand } from "../launcher";
import { ClusterMachine } from "./cluster-machine";
import { isOutdatedInGroup, LaunchedInstance } from "./outdated";
import { awsCommand } from "./remote";
import { PoolMember, ScalingPool } from "./scaling-pool";

/** A running machine is in service, so its agent has registered. One in standby runs too, but does not count for the size. */
export type Phase = "running" | "starting" | "leaving" | "standby";

/** An Auto Scaling group at one moment. */
export interface GroupState {
  readonly min: number;
  readonly max: number;
  readonly desired: number;
  readonly phases: ReadonlyMap<PoolMember, Phase>;
  /** The machines that the pool's step in Terraform would replace. */
  readonly outdated: readonly PoolMember[];
  /** Suspended processes, such as `Launch`, without the one that the library suspends. */
  readonly suspended: readonly string[];
}

interface GroupJson {
  readonly MinSize: number;
  readonly MaxSize: number;
  readonly DesiredCapacity: number;
  readonly SuspendedProcesses: ReadonlyArray<{ readonly ProcessName: string }>;
  readonly Instances: ReadonlyArray<
    LaunchedInstance & { readonly InstanceId: string; readonly HealthStatus: string; readonly AvailabilityZone?: string }
  >;
}

/** The state has a group that AWS lacks. */
export class MissingGroup extends Failure {}

/** Asks Auto Scaling for the machines, and EC2 for their addresses. */
export async function describeGroup(pool: ScalingPool): Promise<GroupState> {
  const { groupName } = pool;
  const { AutoScalingGroups: groups } = await callAws<{ AutoScalingGroups: readonly GroupJson[] }>(pool, [
    ...["autoscaling", "describe-auto-scaling-groups", "--auto-scaling-group-names", groupName],
  ]);
  if (groups.length === 0) {
    await checkAccount(pool);
    throw new MissingGroup(`the Auto Scaling group ${groupName} does not exist`, cdkCommand("deploy", pool.nodes.stack.name));
  }
  const instances = await callAws<ReadonlyArray<readonly [id: string, state: string, address: string | null]>>(pool, [
    ...["ec2", "describe-instances", "--filters", `Name=tag:aws:autoscaling:groupName,Values=${groupName}`],
    ...["--query", "Reservations[].Instances[].[InstanceId,State.Name,PrivateIpAddress]"],
  ]);
  const inEc2 = new Map(instances.map(([id, state, address]) => [id, { state, address: address ?? undefined }]));
  const [{ MinSize: min, MaxSize: max, DesiredCapacity: desired, Instances: listed, SuspendedProcesses: processes }] = groups;
  const { wanted } = pool;
  const members = listed.map((instance) => {
    const { state, address } = inEc2.get(instance.InstanceId) ?? {};
    const member = Object.assign(pool.member(instance.InstanceId, address), { availabilityZone: instance.AvailabilityZone });
    return { member, phase: phaseOf(instance, state), instance };
  });
  members.sort((a, b) => a.member.hostname.localeCompare(b.member.hostname, "en", { numeric: true }));
  return {
    min,
    max,
    desired,
    phases: new Map(members.map(({ member, phase }) => [member, phase])),
    outdated: members.filter(({ instance }) => isOutdatedInGroup(instance, wanted)).map(({ member }) => member),
    suspended: processes.map(({ ProcessName: name }) => name).filter((name) => name !== "AZRebalance"),
  };
}

/** The command that resumes these processes. Without their names, it would also resume `AZRebalance`. */
export function resumeCommand(pool: ScalingPool, processes: readonly string[]): string {
  const words = `autoscaling resume-processes --auto-scaling-group-name ${pool.groupName} --scaling-processes`;
  return awsCommand(pool, [words, ...processes].join(" "));
}

/** @param power the state in EC2, which knows first if AWS has taken a spot instance back */
function phaseOf({ LifecycleState: state, HealthStatus: health }: GroupJson["Instances"][number], power?: string): Phase {
  if (/^(Terminat|Detach)/.test(state) || /^unhealthy$/i.test(health) || /^(shutting-down|stop|terminated)/.test(power ?? "")) {
    return "leaving";
  }
  if (state.includes("Standby")) {
    return "standby";
  }
  return state === "InService" && power === "running" ? "running" : "starting";
}

/** Whether the group has no machines that stay, and wants none. */
export function isEmpty(group: GroupState): boolean {
  return group.desired === 0 && membersIn(group, "running", "starting").length === 0;
}

export function membersIn({ phases }: GroupState, ...wanted: readonly Phase[]): PoolMember[] {
  return [...phases].filter(([, phase]) => wanted.includes(phase)).map(([member]) => member);
}

/** The machines that are leaving their Auto Scaling group, or have left it. It lists each group once. Without an answer, they all count as staying. */
export async function departedAmong(machines: readonly ClusterMachine[]): Promise<Set<ClusterMachine>> {
  const members = machines.filter((machine) => machine instanceof PoolMember);
  const departed = groupsOf(members, ({ nodes }) => nodes.path).map((own) =>
    describeGroup(own[0].pool).then(
      ({ phases }) => own.filter((member) => (phases.get(member) ?? "leaving") === "leaving"),
      () => [],
    ),
  );
  return new Set((await Promise.all(departed)).flat());
}

interface Activity {
  readonly Description: string;
  readonly StatusCode: string;
  readonly StatusMessage?: string;
}

/** Enough to find a launch among the terminations of a batch. */
const ACTIVITIES = 100;

/** Why the last launch failed, if it did. */
export async function launchFailure(pool: ScalingPool): Promise<{ reason: string; instanceId?: string } | undefined> {
  const { Activities: activities } = await callAws<{ Activities: readonly Activity[] }>(pool, [
    ...["autoscaling", "describe-scaling-activities", "--auto-scaling-group-name", pool.groupName],
    ...["--max-items", String(ACTIVITIES)],
  ]);
  const last = activities.find(
    ({ Description: text, StatusCode: code }) => text.startsWith("Launching") && /^(Successful|Failed|Cancelled)$/.test(code),
  );
  return last === undefined || last.StatusCode === "Successful"
    ? undefined
    : { reason: inOneLine(last.StatusMessage ?? last.StatusCode), instanceId: /\bi-[\da-f]+/.exec(last.Description)?.[0] };
}

/** The group's last instance refresh, if it has had one. */
export async function lastRefresh(pool: ScalingPool): Promise<{ status: string; percent: number; reason: string } | undefined> {
  type Refresh = { readonly Status: string; readonly StatusReason?: string; readonly PercentageComplete?: number };
  const { InstanceRefreshes: refreshes } = await callAws<{ InstanceRefreshes: readonly Refresh[] }>(pool, [
    ...["autoscaling", "describe-instance-refreshes", "--auto-scaling-group-name", pool.groupName],
    ...["--max-records", "1", "--no-paginate"],
  ]);
  return refreshes.map(({ Status: status, StatusReason: reason = status, PercentageComplete: percent = 0 }) => ({
    status,
    percent,
    reason: inOneLine(reason),
  }))[0];
}

/** The group runs the machine's termination hook, and launches a replacement. EC2's own command would skip the hook. */
export async function terminate({ pool, instanceId }: PoolMember): Promise<void> {
  await callAws(pool, [
    ...["autoscaling", "terminate-instance-in-auto-scaling-group", "--instance-id", instanceId],
    "--no-should-decrement-desired-capacity",
  ]);
}

function inOneLine(text: string): string {
  return text.replace(/\s+/g, " ").replace(/\.? ?$/, "");
}
