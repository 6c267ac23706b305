/** Readings of the Auto Scaling groups of a run. */
import { Tags } from "../account";
import { Context } from "../context";
import { hostnameOf } from "../platform/settings";
import { ensure } from "./check";

export type Pool = "workers" | "spot" | "batch";

export interface Group {
  readonly AutoScalingGroupName: string;
  readonly DesiredCapacity: number;
  readonly Instances: ReadonlyArray<{ readonly InstanceId: string; readonly LifecycleState: string }>;
  readonly Tags?: Tags;
}

export interface Activity {
  readonly Description: string;
  readonly Cause: string;
  readonly StatusCode: string;
  readonly StatusMessage?: string;
  readonly StartTime: string;
  readonly EndTime?: string;
}

export interface Refresh {
  readonly Status: string;
  readonly Preferences?: { readonly ScaleInProtectedInstances?: string };
}

export async function findGroup({ account }: Context, pool: Pool): Promise<Group | undefined> {
  const input = { Filters: account.filters };
  const groups = await account.list<Group>("autoscaling describe-auto-scaling-groups", "AutoScalingGroups", input);
  const prefix = `${hostnameOf(account.run, pool)}.`;
  return groups.find((group) => account.isOwn(group.Tags) && group.AutoScalingGroupName.startsWith(prefix));
}

export async function groupOf(context: Context, pool: Pool): Promise<Group> {
  const group = await findGroup(context, pool);
  ensure(group, `the pool ${pool} has no Auto Scaling group`);
  return group;
}

export function inService({ Instances }: Group): string[] {
  return Instances.filter(({ LifecycleState }) => LifecycleState === "InService").map(({ InstanceId }) => InstanceId);
}

/** The launches or the terminations of a pool, latest first. */
export async function activitiesOf(context: Context, pool: Pool, kind: "Launching" | "Terminating"): Promise<Activity[]> {
  const { AutoScalingGroupName } = await groupOf(context, pool);
  const all = await context.account.list<Activity>("autoscaling describe-scaling-activities", "Activities", {
    AutoScalingGroupName,
  });
  return all.filter(({ Description }) => Description.startsWith(kind));
}

/** Latest first. */
export async function refreshesOf(context: Context, pool: Pool): Promise<Refresh[]> {
  const { AutoScalingGroupName } = await groupOf(context, pool);
  return context.account.list("autoscaling describe-instance-refreshes", "InstanceRefreshes", { AutoScalingGroupName });
}

export function secondsBetween(start: string | number, end: string | number = NaN): number {
  return Math.round((new Date(end).getTime() - new Date(start).getTime()) / 1000);
}
