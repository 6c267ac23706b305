import { Duration } from "../../core/duration";
import { isPlainObject } from "../../core/plain-object";
import { DefinitionFile, FileJson, lowerCaseKeys } from "../../workloads/definitions/definition-file";
import { environmentOf, FROM_FILE, networksOf, propertiesOf } from "../../workloads/definitions/file-properties";
import { MetronomeConstraint } from "./constraint";
import { CATALOGUE } from "./job-catalogue";
import { MetronomeJobOptions } from "./job-options";
import { MetronomeNetwork } from "./network";

const IN_FILES = CATALOGUE.with({
  id: "string",
  "run.args": "quoted[]",
  "dependencies[].id": "string",
  "run.docker.parameters[].key": "string",
  "run.docker.parameters[].value": "string",
  "run.placement.constraints[].value": "string",
  "run.placement.constraints[].operator": "EQ|IS|LIKE|UNLIKE",
  "run.volumes[].mode": "RO|RW",
  "run.restart.policy": "NEVER|ON_FAILURE",
  "run.restart.activeDeadlineSeconds": "int",
  "schedules[].id": "string",
  "schedules[].cron": "string",
  "schedules[].timezone": "string",
  "schedules[].startingDeadlineSeconds": "int",
  "schedules[].concurrencyPolicy": "ALLOW|FORBID",
  "schedules[].enabled": "bool",
  // Exports report these about a running job.
  "schedules[].nextRunAt": "any",
  activeRuns: "any",
  history: "any",
  historySummary: "any",
});

/** The JSON editor of DC/OS has a job as `{ "job": ..., "schedule": ... }`. Returns it as Metronome exports it. */
export function unwrapJob(content: unknown): unknown {
  const { job, schedule, run } = lowerCaseKeys(content);
  if (run !== undefined || !isPlainObject(job)) {
    return content;
  }

  const beside = Object.entries(content as object).filter(([key]) => !/^(job|schedule)$/i.test(key));
  const { schedules = [], ...fields } = { ...Object.fromEntries(beside), ...job } as FileJson;
  const all = [schedules, schedule].flat().filter((each) => each !== undefined && each !== null);
  // A file without a schedule keeps the deployed one, unless it has an empty list.
  const hasSchedules = all.length > 0 || "schedules" in { ...(content as object), ...job };
  return hasSchedules ? { ...fields, schedules: all } : fields;
}

/** Returns the properties of the job that a file defines. */
export function readJob(file: DefinitionFile, content: unknown): MetronomeJobOptions {
  if (Array.isArray(content)) {
    throw file.error("this is a list, not a job", "use MetronomeJob.fromExport()");
  }

  const { json, unknown } = file.tidy(IN_FILES, content);
  const { id, description, labels, run, schedules = [], dependencies = [] } = json;
  if (id === undefined || run === undefined) {
    const isChronos = "command" in lowerCaseKeys(content);
    throw file.error(
      "a job of Metronome must have the fields id and run",
      isChronos ? "rewrite this job of Chronos as a MetronomeJob" : "add them, or use a different file",
    );
  }
  if ("schedule" in lowerCaseKeys(content)) {
    throw file.error("Metronome has no field schedule", 'write "schedules": [{ "id": ..., "cron": ... }]');
  }
  if (schedules.length > 1) {
    throw file.error("schedules must have at most one item, as Metronome accepts no more", "define a job for each schedule");
  }

  const { placement, restart, ucr, networks, ...plain } = propertiesOf(CATALOGUE, "run", run);
  const { kind = "docker", ...image } = ucr?.image ?? {};
  const { startingDeadlineSeconds, nextRunAt: _, ...schedule } = schedules[0] ?? {};
  const duration = (seconds?: number) => (seconds === undefined ? undefined : Duration.seconds(seconds));
  const ofSchedule = unknown.filter(({ place }) => place[0] === "schedules");

  const properties = {
    ...plain,
    ...environmentOf(run),
    id,
    description,
    labels,
    ucr: ucr && { ...ucr, ...image },
    networks: networksOf(file, MetronomeNetwork, networks),
    constraints: placement?.constraints?.map((constraint: FileJson) => constraintOf(file, constraint)),
    restart: restart && { policy: restart.policy ?? "NEVER", activeDeadline: duration(restart.activeDeadlineSeconds) },
    schedule: schedules[0] && {
      ...schedule,
      startingDeadline: duration(startingDeadlineSeconds),
      [FROM_FILE]: { unknown: ofSchedule.map(({ place, value }) => ({ place: place.slice(2), value })) },
    },
    [FROM_FILE]: {
      unknown: [
        ...unknown.filter((field) => !ofSchedule.includes(field)),
        ...(kind === "docker" ? [] : [{ place: ["run", "ucr", "image", "kind"], value: kind }]),
      ],
      keepsSchedule: json.schedules === undefined,
      dependencies: dependencies.map((dependency: FileJson) => dependency.id),
    },
  };
  return properties;
}

function constraintOf(file: DefinitionFile, { attribute = "", operator, value = "" }: FileJson): MetronomeConstraint {
  const { is, like, unlike } = MetronomeConstraint;
  const create = { EQ: is, IS: is, LIKE: like, UNLIKE: unlike }[operator as string];
  if (create === undefined) {
    throw file.error(`the constraint for ${attribute} has no operator`, "use IS, LIKE, or UNLIKE");
  }
  return create(attribute, value);
}
