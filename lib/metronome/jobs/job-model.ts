import { DefinitionCatalogue, DefinitionField, JsonObject } from "../../frameworks/definition-catalogue";
import { DefinitionWriter, omitUndefined } from "../../frameworks/definition-writer";
import { isUnresolved } from "../../machine/unresolved";
import { checkValue } from "../../settings/check-value";
import { seconds, text } from "../../settings/value-types";
import entries from "./catalogue.json";
import { MetronomeConstraint } from "./constraint";
import { normalCron } from "./cron";
import { MetronomeVolumeMode } from "./field-types";
import { MetronomeVolume } from "./job-fields";
import { MetronomeConcurrencyPolicy, MetronomeJobOptions, MetronomeSchedule } from "./job-options";

const CATALOGUE = new DefinitionCatalogue(entries as readonly DefinitionField[]);

/** A job as a version of Metronome reads it. */
export interface JobModel {
  readonly id: string;
  readonly definition: JsonObject;
  readonly schedule?: JsonObject;
}

/** Returns the rules that two jobs are compared by. */
export function jobComparison(version: string): JsonObject {
  return CATALOGUE.comparison(version);
}

const ID = text(
  /^[a-z0-9]+(-+[a-z0-9]+)*(\.[a-z0-9]+(-+[a-z0-9]+)*)*$/,
  "names of lowercase letters, digits, and dashes, with dots between them",
  "prod.cleanup",
);
const SCHEDULE_ID = text(/^[a-z0-9][a-z0-9-]*[a-z0-9]$/, "at least two lowercase letters, digits, and dashes", "every-5-minutes");

export function checkJobId(path: string, id: string): string {
  checkValue(path, { "the ID of a job": id ?? "" }, ID);
  return id;
}

/**
 * Returns the JSON of a job.
 *
 * @param dependencies IDs of the jobs after which it runs
 */
export function resolveJob(
  path: string,
  options: MetronomeJobOptions,
  version: string,
  dependencies: readonly string[] = [],
): JobModel {
  const id = checkJobId(path, options.id);
  const { schedule } = options;
  const writer = new DefinitionWriter(path, `the job ${id}`, { name: "Metronome", version, catalogue: CATALOGUE });
  if (dependencies.length > 0 && schedule !== undefined) {
    throw writer.error("dependencies and schedule", "exclude each other", "remove one of them");
  }
  const fields = writer.write("", options, {
    dependencies: dependencies.length === 0 ? undefined : dependencies.map((one) => ({ id: one })),
    run: run(writer, options),
  });
  writer.checkFields(fields);
  const definition = { id, ...fields };
  return { id, definition, ...(schedule === undefined ? {} : { schedule: scheduleDefinition(writer, schedule) }) };
}

function run(writer: DefinitionWriter, options: MetronomeJobOptions): JsonObject {
  const { docker, ucr, constraints, restart } = options;
  checkCommand(writer, options);
  checkNetworks(writer, options);
  return writer.write("run", options, {
    env: writer.environment(options),
    secrets: secrets(writer, options),
    docker:
      docker && writer.write("run.docker", docker, { parameters: docker.parameters?.map(({ key, value }) => ({ key, value })) }),
    ucr: ucr && writer.write("run.ucr", ucr, { image: writer.write("run.ucr.image", ucr) }),
    networks: options.networks?.map(({ _mode: mode, _name: name, _labels: labels }) => omitUndefined({ mode, name, labels })),
    volumes: options.volumes?.map((volume) => volumeDefinition(writer, options, volume)),
    placement: constraints && { constraints: constraints.map((constraint) => constraintDefinition(writer, constraint)) },
    restart:
      restart &&
      omitUndefined({
        policy: restart.policy,
        activeDeadlineSeconds: writer.value("restart.activeDeadline", restart.activeDeadline, seconds()),
      }),
  });
}

function checkCommand(writer: DefinitionWriter, { cmd, args, docker, ucr, gpus = 0 }: MetronomeJobOptions): void {
  if (docker !== undefined && ucr !== undefined) {
    throw writer.error("docker and ucr", "exclude each other", "remove one of them");
  }
  if (cmd !== undefined && args !== undefined) {
    throw writer.error("cmd and args", "exclude each other", "remove one of them");
  }
  if (cmd === undefined && docker === undefined && ucr === undefined) {
    throw writer.error("cmd", "is required without an image", "set cmd, docker, or ucr");
  }
  if (gpus > 0 && docker !== undefined) {
    throw writer.error("gpus", "are not available in the Docker engine", "use ucr in place of docker");
  }
}

/** Metronome refuses jobs with unused secrets. */
function secrets(writer: DefinitionWriter, { secrets: named = {}, envSecrets = {}, volumes = [] }: MetronomeJobOptions): unknown {
  const used = [...Object.values(envSecrets), ...volumes.flatMap(({ secret }) => secret ?? [])];
  const unused = Object.keys(named).find((name) => !used.includes(name));
  if (unused !== undefined) {
    throw writer.error("secrets", "must not have unused names", "use the name in envSecrets or volumes, or remove it", unused);
  }
  return writer.secrets(named);
}

function checkNetworks(writer: DefinitionWriter, { networks = [], docker, ucr }: MetronomeJobOptions): void {
  const isNamed = networks.every(({ _mode }) => _mode === "container");
  if (networks.length > 1 && !isNamed) {
    throw writer.error("networks", "must all be MetronomeNetwork.container() if there are several", "remove the other networks");
  }
  if (networks.length > 1 && docker !== undefined) {
    throw writer.error("networks", "must have one network in the Docker engine", "use ucr for several");
  }
  if (docker === undefined && ucr === undefined && networks.some(({ _mode }) => _mode !== "host")) {
    throw writer.error("networks", "require a container", "set docker or ucr, or use MetronomeNetwork.host()");
  }
  writer.checkUnique(
    "the names in networks",
    networks.flatMap(({ _name }) => _name ?? []),
  );
}

function volumeDefinition(
  writer: DefinitionWriter,
  { secrets: named = {}, docker }: MetronomeJobOptions,
  volume: MetronomeVolume,
): JsonObject {
  const { containerPath, hostPath, secret, mode = MetronomeVolumeMode.RW } = volume;
  if ((hostPath === undefined) === (secret === undefined)) {
    throw writer.error("volumes", "must each have exactly one of hostPath and secret", "set one of them", containerPath);
  }
  if (secret !== undefined && docker !== undefined) {
    throw writer.error("volumes.secret", "is not available in the Docker engine", "use ucr in place of docker");
  }
  if (secret !== undefined && !(secret in named)) {
    throw writer.error("volumes.secret", "must be a name in secrets", "add this name to secrets", secret);
  }
  const type = secret === undefined ? text(/^\/[^/]/, "an absolute path", "/data") : text(/./, "a path", "token");
  writer.value("volumes.containerPath", containerPath, type);
  return writer.write("run.volumes[]", volume, { mode: secret === undefined ? mode : undefined });
}

function constraintDefinition(writer: DefinitionWriter, { _field, _operator, _value }: MetronomeConstraint): JsonObject {
  writer.value("the attribute in constraints", _field, text(/./, "hostname, or an attribute", "hostname"));
  // Older versions only support EQ.
  const operator = _operator === "IS" && !writer.supports(">=0.6.12") ? "EQ" : _operator;
  return { attribute: _field, operator, value: _value };
}

/** Writes all defaults, because the versions have different ones for `concurrencyPolicy`. */
function scheduleDefinition(writer: DefinitionWriter, schedule: MetronomeSchedule): JsonObject {
  const { id, cron, timezone = "UTC", concurrencyPolicy = MetronomeConcurrencyPolicy.ALLOW, enabled = true } = schedule;
  writer.value("schedule.id", id, SCHEDULE_ID);
  writer.value("schedule.timezone", timezone, TIMEZONE);
  if (concurrencyPolicy === MetronomeConcurrencyPolicy.FORBID) {
    writer.checkVersion("MetronomeConcurrencyPolicy.FORBID in the schedule", ">=0.4.0");
  }
  return {
    id,
    cron: isUnresolved(cron)
      ? cron
      : normalCron(cron, (problem) => writer.error("schedule.cron", problem, "use an expression such as 0 4 * * *", cron)),
    timezone,
    startingDeadlineSeconds: (writer.value("schedule.startingDeadline", schedule.startingDeadline, seconds(60)) ?? 900) as number,
    concurrencyPolicy,
    enabled,
  };
}

const TIMEZONE = {
  description: "the name of a time zone in the IANA database",
  example: "Europe/Berlin",
  accepts: (name: unknown) => {
    try {
      new Intl.DateTimeFormat("en", { timeZone: name as string });
    } catch {
      return false;
    }
    // Java requires this spelling, and JavaScript does not.
    return /^[A-Z]/.test(name as string);
  },
};
