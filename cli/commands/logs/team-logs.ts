import { setTimeout } from "node:timers/promises";
import { Failure } from "../../failure";
import { isApplication, isChosenTask, taskName, taskPattern } from "../../tasks/task";
import { ASK_FOR_LOGS, LogEvent, logEvents, logStreams } from "../../teams/log-events";
import { Team } from "../../teams/team";
import { printable } from "../../terminal/escape";
import { print, printError } from "../../terminal/output";
import { restartedTask } from "./restarted-task";
import { ServiceLogOptions } from "./service-logs";
import { TaskLogOptions } from "./task-logs";

const MINUTE = 60_000;

/** CloudWatch searches only forwards, so the search for the last lines starts further back each time. */
const MINUTES_BACK = [2, 15, 120, 24 * 60, 7 * 24 * 60, Infinity];

/** Agents send lines in batches, so older lines can arrive after newer ones. */
const LATENESS = MINUTE;

const PAUSE = 3000;

type Reader = (since: number) => Promise<LogEvent[]>;

/** Prints the output of a team's application or job from CloudWatch Logs. */
export async function printTeamLogs(team: Team, id: string, options: TaskLogOptions & ServiceLogOptions): Promise<void> {
  const unavailable = (["raw", "machine"] as const).find((option) => options[option] !== undefined);
  if (unavailable !== undefined) {
    throw new Failure(
      `--${unavailable} needs access to the machines, which a team lacks`,
      "omit it, or choose a task with --task",
    );
  }

  const group = await team.logGroup();
  if (group === undefined) {
    throw new Failure(`the cluster ${team.names.clusterName} sends no output to CloudWatch Logs`, ASK_FOR_LOGS);
  }

  const task = options.previous ? await previousTask(team, group, id, options.task) : options.task;
  const read = readerOf(team, group, id, task);
  const start = Date.now();
  const events = await atLeast(options.tail, read, start);
  printEvents(events.slice(Math.max(0, events.length - options.tail)));

  if (options.follow) {
    await follow(read, start, events);
  } else if (events.length === 0 && options.tail > 0) {
    const fix = task === options.task ? "check the name, or wait with --follow" : "ask the platform why that task ended";
    throw new Failure(`CloudWatch Logs has no output of ${task ?? id}`, fix);
  }
}

function streamPrefix(id: string): string {
  return isApplication(id) ? `${id.slice(1).replaceAll("/", "_")}.` : `${id.replaceAll(".", "_")}_`;
}

/** The value of `--task` that shows what `--previous` asks for. */
async function previousTask({ aws }: Team, group: string, id: string, chosen?: string): Promise<string | undefined> {
  if (!isApplication(id)) {
    printError(`CloudWatch Logs does not know which run of ${id} has failed, so --previous has no effect`);
    return chosen;
  }

  const pattern = new RegExp(taskPattern(id));
  const streams = (await logStreams(aws, group, streamPrefix(id))).filter(
    ({ logStreamName }) => pattern.test(logStreamName) && isChosenTask(logStreamName, chosen),
  );
  return streams.length === 0 || (chosen !== undefined && streams.length === 1) ? chosen : restartedTask(id, streams);
}

function readerOf({ aws }: Team, group: string, id: string, task?: string): Reader {
  const pattern = new RegExp(taskPattern(id));
  // The other tasks can have millions of lines.
  const prefix = task !== undefined && pattern.test(task) ? task : streamPrefix(id);
  const isWanted = ({ logStreamName }: LogEvent) => pattern.test(logStreamName) && isChosenTask(logStreamName, task);
  return async (since) => (await logEvents(aws, group, prefix, since)).filter(isWanted);
}

async function atLeast(count: number, read: Reader, now: number): Promise<LogEvent[]> {
  let events: LogEvent[] = [];
  for (const minutes of count === Infinity ? [Infinity] : MINUTES_BACK) {
    events = await read(Math.max(0, now - minutes * MINUTE));
    if (events.length >= count) {
      break;
    }
  }
  return events;
}

async function follow(read: Reader, start: number, existing: readonly LogEvent[]): Promise<never> {
  let last = { time: start, events: existing };
  for (;;) {
    await setTimeout(PAUSE);
    const seen = new Set(last.events.map(({ eventId }) => eventId));
    last = { time: Date.now(), events: await read(last.time - LATENESS) };
    printEvents(last.events.filter(({ eventId }) => !seen.has(eventId)));
  }
}

function printEvents(events: readonly LogEvent[]): void {
  events.forEach(({ logStreamName, message }) => print(`${taskName(logStreamName)} | ${printable(message)}`));
}
