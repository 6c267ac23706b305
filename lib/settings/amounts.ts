import { Duration, Size } from "../core";

/** The units in catalogues, as in Mesos. Durations are in milliseconds, and sizes in bytes. */
export const MILLISECONDS = {
  ns: 1e-6,
  us: 1e-3,
  ms: 1,
  secs: 1000,
  mins: 60_000,
  hrs: 3_600_000,
  days: 86_400_000,
  weeks: 604_800_000,
};
export const BYTES = { B: 1, KB: 1024, MB: 1024 ** 2, GB: 1024 ** 3, TB: 1024 ** 4 };

const UNITS: Readonly<Record<string, number>> = { ...MILLISECONDS, ...BYTES };

/** Converts a number, duration, or size to a number, to compare users' values with the limits in a catalogue. */
export function toBaseUnit(value: number | string | Duration | Size): number {
  if (typeof value === "string") {
    const unit = value.replace(/^[0-9.]+/, "");
    return parseFloat(value) * UNITS[unit];
  }
  return value instanceof Duration ? value.toMilliseconds() : value instanceof Size ? value.toBytes() : value;
}
