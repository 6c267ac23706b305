import type { Timetable } from "../../contracts/manifests/scaling-group";
import { checkValue } from "../../settings/check-value";
import { integer, literal } from "../../settings/value-types";
import { resolveSchedules } from "./schedule-model";

/**
 * A recurring change of a pool's limits, which Auto Scaling runs as a scheduled action. The limits stay until the next schedule runs, even
 * through deployments.
 *
 * Unlike in the AWS CDK, a limit that a schedule omits returns to the pool's own. A deployment gives the pool the limits of the schedule that
 * was due last, by the clock of the computer that deploys. Avoid the hour that a change of the clocks skips or repeats.
 *
 * Limits that you change by hand stay until the next schedule, or until a deployment changes the pool. Plans do not show them. If you remove
 * all schedules and apply with `-refresh=false`, the last limits can stay until an apply with a refresh.
 */
export interface AgentSchedule {
  /**
   * Cron expression with five fields: minute, hour, day of the month, month, and day of the week. For example, `0 7 * * MON-FRI`. One of the two
   * days must be `*`. No two schedules of a pool can run in the same minute.
   */
  readonly cron: string;

  /**
   * Smallest number of machines from that time on. It must be within the pool's `min` and `max`.
   * Without it, AWS removes idle machines after about 15 minutes.
   *
   * @default - the pool's `min`
   */
  readonly minCapacity?: number;

  /**
   * Largest number of machines from that time on. It must be within the pool's `min` and `max`. AWS terminates the machines above it, even if
   * they have tasks.
   *
   * @default - the pool's `max`
   */
  readonly maxCapacity?: number;

  /**
   * Number of machines at that time. Afterward, the size follows the tasks again. If the pool is larger, AWS terminates machines, even if they
   * have tasks.
   *
   * It applies only when the schedule runs, and not when you deploy it. `cost` ignores it, and averages the limits over time.
   *
   * @default - the pool keeps its size, within the new limits
   */
  readonly desiredCapacity?: number;
}

/** Options of `AgentScaling.between()`. */
export interface AgentScalingOptions {
  /**
   * Share of the agents' resources that tasks should have, from 10 to 90 percent. Each agent counts with its scarcest resource: CPUs, memory,
   * disk, or GPUs. The rest is room for new tasks while machines start.
   *
   * The processor load does not count. Allocation cannot exceed 100%, so with the default, a round of several minutes adds at most 43%.
   * Growing from 3 to 500 machines takes about 14 rounds. The size stays as it is while the masters have no leader or no quorum.
   *
   * @default 70
   */
  readonly targetAllocationPercent?: number;

  /**
   * Times at which the pool gets narrower limits or a new size, at most 125. Only a schedule with `minCapacity` or `desiredCapacity` wakes an
   * empty pool.
   *
   * `check` requires a quota for the largest size that a schedule sets. During a replacement, old machines stay until their batch begins, even
   * if a schedule shrinks the pool.
   *
   * @default - `min` and `max` always apply
   */
  readonly schedules?: AgentSchedule[];

  /**
   * Time zone of `schedules`, by its name in the IANA database, such as `Europe/Berlin`.
   *
   * @default "Etc/UTC"
   */
  readonly timeZone?: string;
}

const MAX_SIZE = 10_000;

/** The size of a pool in an Auto Scaling group. It follows the resources that Mesos has allocated to tasks, and an apply never resets it. */
export class AgentScaling {
  /**
   * Starts with `min` machines, and grows up to `max`. With equal numbers, the pool only replaces broken machines.
   *
   * With a `min` of 0, the pool shrinks to zero when it has no tasks. Waiting tasks do not wake it, so give it `schedules`.
   *
   * @param min smallest number of machines
   * @param max largest number of machines, at most 10,000
   * @param options further options
   */
  public static between(min: number, max: number, options: AgentScalingOptions = {}): AgentScaling {
    const path = "AgentScaling.between()";
    const { targetAllocationPercent = 70 } = options;
    checkValue(path, { min }, literal(integer({ max: MAX_SIZE, example: 3 })));
    checkValue(path, { max }, literal(integer({ min: Math.max(min, 1), max: MAX_SIZE, example: Math.max(min, 500) })));
    checkValue(path, { targetAllocationPercent }, integer({ min: 10, max: 90, example: 70 }));
    return new AgentScaling(min, max, targetAllocationPercent, resolveSchedules(path, { min, max }, options));
  }

  private constructor(
    /** @internal */
    public readonly _min: number,
    /** @internal */
    public readonly _max: number,
    /** @internal */
    public readonly _targetPercent: number,
    /** @internal */
    public readonly _timetable: Timetable | undefined,
  ) {}
}
