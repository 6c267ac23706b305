/** Leaves time for two retries after throttling. */
const SPARE_SECONDS = 15;

/**
 * How long the agents of Systems Manager take to pick up a command. Systems Manager accepts commands for a machine that is cut
 * off, so only the comparison with other machines tells it from a slow computer or a slow AWS.
 */
export class PickupTimes {
  private slowest?: number;

  /** Returns a function that follows one command, and says whether its pickup is overdue. */
  public follow(): (seconds: number, isPickedUp: boolean) => boolean {
    let isNoted = false;
    return (seconds, isPickedUp) => {
      if (isPickedUp && !isNoted) {
        this.slowest = Math.max(this.slowest ?? 0, seconds);
        isNoted = true;
      }
      return !isNoted && this.slowest !== undefined && seconds > SPARE_SECONDS + 2 * this.slowest;
    };
  }
}

let current: PickupTimes | undefined;

/** During an action that only reads, scripts fail as soon as their pickup is overdue. Other actions wait for the time limit. */
export function withoutOverduePickups<Result>(action: () => Promise<Result>): Promise<Result> {
  current = new PickupTimes();
  return action().finally(() => (current = undefined));
}

/** Undefined outside of `withoutOverduePickups()`. */
export function followPickup(): ReturnType<PickupTimes["follow"]> | undefined {
  return current?.follow();
}
