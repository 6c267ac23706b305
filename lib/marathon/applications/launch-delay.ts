import { DefinitionWriter } from "../../workloads/definitions/definition-writer";

/** Marathon's timer counts ticks of 10 ms in 32 bits. A longer delay stops its requests for offers, for all applications. */
const MAX_DAYS = 248;
const DAY = 24 * 3600;

/** With a small factor, an application would first have to fail for most of a year, without a release and without an election. */
const SMALL_FACTOR = 2;

/** As a pod has it. The times are in seconds. */
interface Backoff {
  readonly backoff?: number;
  readonly backoffFactor?: number;
  readonly maxLaunchDelay?: number;
}

/** Throws an error if the delay after a failure can overflow Marathon's timer. */
export function checkLaunchDelay(
  writer: DefinitionWriter,
  { backoff = 0, backoffFactor = 1, maxLaunchDelay = 0 }: Backoff,
): void {
  if (maxLaunchDelay > MAX_DAYS * DAY && (backoff > MAX_DAYS * DAY || backoffFactor > SMALL_FACTOR)) {
    throw writer.error(
      "maxLaunchDelay",
      `must be at most ${MAX_DAYS} days with this backoff, because a longer delay stops Marathon from starting any task`,
      "shorten it, for example to one day",
      `${maxLaunchDelay / DAY} days`,
    );
  }
}
