import { setTimeout } from "timers/promises";

/**
 * Retries until an attempt succeeds, and throws the last error after `seconds`. A slow attempt or a long wait is followed by a longer pause,
 * because attempts take CPU time from the process that the test waits for.
 */
export async function eventually<T>(seconds: number, attempt: () => Promise<T>): Promise<T> {
  const start = Date.now();
  const end = start + seconds * 1000;
  for (;;) {
    const begun = Date.now();
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > end) {
        throw error;
      }
      await setTimeout(Math.min(3000, Math.max(300, Date.now() - begun, (Date.now() - start) / 5)));
    }
  }
}
