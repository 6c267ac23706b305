import { ConfigurationError } from "./errors";

/** A length of time, at most 292 years. The library converts it to the unit that each program reads. */
export class Duration {
  /** A number of milliseconds, 0 or more. */
  public static milliseconds(amount: number): Duration {
    return new Duration(amount);
  }

  /** A number of seconds, 0 or more. */
  public static seconds(amount: number): Duration {
    return new Duration(amount * 1000);
  }

  /** A number of minutes, 0 or more. */
  public static minutes(amount: number): Duration {
    return new Duration(amount * 60_000);
  }

  /** A number of hours, 0 or more. */
  public static hours(amount: number): Duration {
    return new Duration(amount * 3_600_000);
  }

  /** A number of days of 24 hours, 0 or more. */
  public static days(amount: number): Duration {
    return new Duration(amount * 86_400_000);
  }

  private readonly amount: number;

  private constructor(amount: number) {
    if (Number.isNaN(amount) || amount < 0 || amount > MAX_MILLISECONDS) {
      throw new ConfigurationError("Duration", {
        what: "the amount must be from 0 to 292 years, the maximum in Mesos",
        got: amount,
        fix: "use a value such as Duration.seconds(10)",
      });
    }
    // Without this, 2.3 seconds would be 2299.9999999999995 milliseconds.
    this.amount = Number(amount.toPrecision(15));
  }

  /** The whole length in milliseconds. */
  public toMilliseconds(): number {
    return this.amount;
  }

  /** The whole length in seconds, including a fraction. */
  public toSeconds(): number {
    return this.amount / 1000;
  }

  /**
   * The form that Mesos reads, in the largest unit that results in a whole number, such as `10mins` or `1500ms`.
   *
   * The units of Mesos are `ns`, `us`, `ms`, `secs`, `mins`, `hrs`, `days`, and `weeks` (stout's duration.hpp). Mesos rejects numbers without a
   * unit.
   */
  public toMesos(): string {
    for (const [unit, length] of MESOS_UNITS) {
      if (this.amount >= length && this.amount % length === 0) {
        return `${this.amount / length}${unit}`;
      }
    }
    return this.amount === 0 ? "0secs" : `${Math.round(this.amount * 1_000_000)}ns`;
  }

  /** The same as `toMesos()`. */
  public toString(): string {
    return this.toMesos();
  }
}

/** Mesos counts nanoseconds in 64 bits. */
const MAX_MILLISECONDS = 2 ** 63 / 1_000_000;

const MESOS_UNITS: ReadonlyArray<readonly [string, number]> = [
  ["weeks", 604_800_000],
  ["days", 86_400_000],
  ["hrs", 3_600_000],
  ["mins", 60_000],
  ["secs", 1000],
  ["ms", 1],
];

/** The number of days in a duration, which can be a fraction. */
export function daysOf(duration: Duration): number {
  return duration.toSeconds() / 86_400;
}
