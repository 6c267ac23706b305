/**
 * Explains a task's end if it points to a lack of memory. Mesos does not pass on Docker's reason, so only the status of SIGKILL remains.
 *
 * @param limit in MiB
 */
export function lackOfMemory(state: string, message = "", limit?: number | null): string | undefined {
  // A task that ignores SIGTERM also ends with 137, but as TASK_KILLED.
  const isLikely = state === "TASK_FAILED" && /exited with status 137\b/.test(message);
  if (!isLikely && !message.includes("Memory limit exceeded")) {
    return undefined;
  }
  const amount = limit && Number.isFinite(limit) ? `more than its ${limit} MiB of memory` : "more memory";
  return `it ${isLikely ? "probably " : ""}needed ${amount}`;
}
