import { describeGroup, membersIn } from "../cluster/auto-scaling";
import { ClusterMachine } from "../cluster/cluster-machine";
import { namesOf } from "../cluster/names";
import { PoolMember, ScalingPool } from "../cluster/scaling-pool";
import { failed } from "../health/problems";
import { Survey } from "../health/survey";
import { withReminders } from "../progress";
import { waitFor } from "../rolling/waiting";
import { inspect, Reports } from "./machine-secrets";

/** A launch that never completes its hook ends a little after the time for a boot. */
const SECONDS_TO_ABANDON = 180;

export function hasSecrets({ manifest }: ScalingPool): boolean {
  return manifest.records !== undefined;
}

/**
 * The machines that need the stored secrets. Those of an Auto Scaling group come and go:
 *
 * - A leaving machine only ends its tasks, and needs no other machine for that.
 * - A machine that is launched after a change fetches the new values.
 * - A machine that is starting can have fetched the old ones. It gets its turn last, because it can need the others' new values to start.
 */
export class RunningMachines {
  /** The fixed machines that commands can reach. */
  public readonly fixed: readonly ClusterMachine[];

  private starting: readonly PoolMember[] = [];

  public constructor(private readonly survey: Survey) {
    this.fixed = survey.cluster.machines.filter((machine) => machine.nodes.access !== undefined && !survey.isOff(machine));
  }

  /** Compares the machines that run now. */
  public async inspect(): Promise<Reports> {
    const groups = await Promise.all(this.survey.cluster.pools.filter(hasSecrets).map(describeGroup));
    this.starting = groups.flatMap((group) => membersIn(group, "starting"));
    return compare([...this.fixed, ...groups.flatMap((group) => membersIn(group, "running", "standby"))]);
  }

  /** Waits for the machines that were starting during the last `inspect()`, and compares them. */
  public async inspectLate(): Promise<Reports> {
    const { starting } = this;
    if (starting.length === 0) {
      return new Map();
    }
    const next = () => this.survey.cluster.command("status");
    const obstacles = (survey: Survey) =>
      starting.flatMap((member) =>
        (survey.phaseOf(member) ?? "starting") === "starting" ? failed(member, "still starting", next) : [],
      );
    const settled = await waitFor(this.survey, starting, obstacles, SECONDS_TO_ABANDON);
    const late = starting.filter((member) => settled.phaseOf(member) !== "leaving");
    return late.length === 0 ? new Map() : compare(late);
  }
}

function compare(machines: readonly ClusterMachine[]): Promise<Reports> {
  return withReminders(`comparing the secrets of ${namesOf(machines)}`, () => inspect(machines));
}
