import { isUnresolved } from "../../machine/unresolved";
import { checkStrictly, longestPause, normalCron } from "../../settings/cron";
import { timeZone } from "../../settings/time-zone";
import { seconds, text } from "../../settings/value-types";
import { JsonObject } from "../../workloads/definitions/definition-catalogue";
import { DefinitionWriter } from "../../workloads/definitions/definition-writer";
import { MetronomeConcurrencyPolicy, MetronomeSchedule } from "./job-options";

const ABBREVIATIONS = "UTC UCT GMT CET EET MET WET PRC ROK".split(" ");
const SCHEDULE_ID = text(/^[a-z0-9][a-z0-9-]*[a-z0-9]$/, "at least two lowercase letters, digits, and dashes", "every-5-minutes");

/** Writes all defaults, because the versions have different ones for `concurrencyPolicy`. */
export function scheduleDefinition(writer: DefinitionWriter, schedule: MetronomeSchedule): JsonObject {
  const {
    id = "default",
    cron,
    timezone = schedule.timeZone ?? "UTC",
    concurrencyPolicy = MetronomeConcurrencyPolicy.ALLOW,
    enabled = true,
  } = schedule;
  writer.value("schedule.id", id, SCHEDULE_ID);
  if (schedule.timeZone !== undefined && schedule.timeZone !== timezone) {
    throw writer.error("schedule.timezone", "must not differ from schedule.timeZone", "remove one of them", timezone);
  }
  writer.value(
    schedule.timeZone === undefined ? "schedule.timezone" : "schedule.timeZone",
    timezone,
    timeZone([...ABBREVIATIONS, ...(writer.supports(">=0.5.0") ? [] : ["EST", "HST", "MST", "ROC"])]),
  );
  if (concurrencyPolicy === MetronomeConcurrencyPolicy.FORBID) {
    writer.checkVersion("MetronomeConcurrencyPolicy.FORBID in the schedule", ">=0.4.0");
  }
  return {
    id,
    cron: isUnresolved(cron) ? cron : checkedCron(writer, cron, enabled),
    timezone,
    startingDeadlineSeconds: (writer.value("schedule.startingDeadline", schedule.startingDeadline, DEADLINE) ?? 900) as number,
    concurrencyPolicy,
    enabled,
  };
}

/** Metronome's timer counts ticks of 10 ms in 32 bits. A later run ends its scheduler. */
const MAX_DAYS = 248;

const DEADLINE = seconds(1, MAX_DAYS * 24 * 3600);

function checkedCron(writer: DefinitionWriter, cron: string, enabled: boolean): string {
  const fail = (problem: string, fix = "use an expression such as 0 4 * * *") =>
    writer.error("schedule.cron", problem, fix, cron);
  const normal = normalCron(cron, fail);
  if (writer.supports(">=0.6.33")) {
    checkStrictly(normal, fail);
  }
  const pause = longestPause(normal, { needsBothDays: writer.supports(">=0.2.4"), today: new Date() });
  // A deployed stack must keep working after the last year of a schedule.
  if (pause === undefined && !hasExpired(normal)) {
    throw fail("must have a run in the future");
  }
  if (enabled && (pause ?? 0) > MAX_DAYS) {
    throw fail(
      `must run at least every ${MAX_DAYS} days, because a pause of ${pause} days stops Metronome's scheduler`,
      "run the job monthly, and let its command check the date",
    );
  }
  return normal;
}

/** Whether a normalized expression names years, and has no more runs in them. */
export function hasExpired(cron: string): boolean {
  return (
    /^(\S+ ){5}\d/.test(cron) &&
    !isUnresolved(cron) &&
    longestPause(cron, { needsBothDays: true, today: new Date() }) === undefined
  );
}
