import { Failure } from "../../failure";
import { taskName } from "../../tasks/task";
import { LogStream } from "../../teams/log-events";
import { shortList } from "../../terminal/formats";
import { printError } from "../../terminal/output";

const instanceOf = ({ logStreamName }: LogStream) => logStreamName.replace(/\.\d+$/, "");

const newestFirst = (streams: readonly LogStream[]) => shortList(streams.map((each) => taskName(each.logStreamName)).reverse());

/**
 * Returns the ID of the task that Marathon restarted last, and says so. CloudWatch Logs knows no states, but only an ended task has a next attempt.
 *
 * @param streams oldest first
 */
export function restartedTask(id: string, streams: readonly LogStream[]): string {
  const lastAttempts = new Map<string, LogStream>();
  let restart: { ended: LogStream; next: LogStream } | undefined;
  for (const next of streams) {
    const ended = lastAttempts.get(instanceOf(next));
    restart = ended === undefined ? restart : { ended, next };
    lastAttempts.set(instanceOf(next), next);
  }
  if (restart === undefined) {
    throw new Failure(
      `CloudWatch Logs has no restarted task of ${id}`,
      `omit --previous, or use --task with one of ${newestFirst(streams)}`,
    );
  }

  const { ended, next } = restart;
  const time = new Date(next.creationTime).toISOString().replace(/\.\d+/, "");
  const later = streams.slice(streams.indexOf(next));
  printError(
    `Marathon restarted ${taskName(ended.logStreamName)} at ${time}; for a later task, use --task with one of ${newestFirst(later)}`,
  );
  return ended.logStreamName;
}
