import { checkValue } from "../../settings/check-value";
import { seconds, text } from "../../settings/value-types";
import { JsonObject } from "../../workloads/definitions/definition-catalogue";
import { checkTextMaps, DefinitionWriter, omitUndefined } from "../../workloads/definitions/definition-writer";
import { withUnknownFields } from "../../workloads/definitions/file-properties";
import { checkConstraint } from "../../workloads/placement/constraints";
import { AgentRequirements, cniNetworksOf } from "../../workloads/placement/matching-agents";
import { MetronomeConstraint } from "./constraint";
import { MetronomeVolumeMode } from "./field-types";
import { CATALOGUE } from "./job-catalogue";
import { MetronomeVolume } from "./job-fields";
import { MetronomeJobOptions } from "./job-options";
import { scheduleDefinition } from "./schedule-model";

/** A job as a version of Metronome reads it. */
export interface JobModel {
  readonly id: string;
  readonly definition: JsonObject;
  readonly schedule?: JsonObject;
}

const ID = text(
  /^[a-z0-9]+(-+[a-z0-9]+)*(\.[a-z0-9]+(-+[a-z0-9]+)*)*$/,
  "names of lowercase letters, digits, and dashes, with dots between them",
  "prod.cleanup",
);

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
    throw writer.conflict("dependencies and schedule");
  }
  const fields = writer.write("", options, {
    dependencies: dependencies.length === 0 ? undefined : dependencies.map((one) => ({ id: one })),
    run: run(writer, options),
  });
  writer.checkFields(fields);
  const definition = withUnknownFields({ id, ...fields }, options);
  return {
    id,
    definition,
    ...(schedule === undefined ? {} : { schedule: withUnknownFields(scheduleDefinition(writer, schedule), schedule) }),
  };
}

/** Lists all values of the wrong type in the maps of a job. */
export function checkJobMaps(path: string, options: Partial<MetronomeJobOptions>): void {
  checkTextMaps(path, `the job ${options.id ?? "without an ID"}`, options);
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
    throw writer.conflict("docker and ucr");
  }
  if (cmd !== undefined && args !== undefined) {
    throw writer.conflict("cmd and args");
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
  checkConstraint(writer, { _field, _operator, _value });
  // Older versions only support EQ.
  const operator = _operator === "IS" && !writer.supports(">=0.6.12") ? "EQ" : _operator;
  return { attribute: _field, operator, value: _value };
}

/** The texts in which a job can name a server. */
export function jobTexts({ cmd = "", args = [], env = {}, docker }: MetronomeJobOptions): string[] {
  return [cmd, ...args, ...Object.values(env), ...(docker?.parameters ?? []).map(({ value }) => value)];
}

/** Returns what a job requires of agents. */
export function jobRequirements(job: MetronomeJobOptions, defaultUser?: string): AgentRequirements {
  const { id, cpus = 1, mem, disk, gpus, docker, ucr, networks = [], constraints, user = defaultUser } = job;
  return {
    subject: `the job ${id}`,
    resources: { cpus, mem: mem?.toMebibytes() ?? 128, disk: disk?.toMebibytes(), gpus },
    volumes: [],
    image: docker === undefined ? ucr && "mesos" : "docker",
    imageNames: [docker, ucr].flatMap((container) => container?.image ?? []),
    cniNetworks: docker === undefined ? cniNetworksOf(networks) : [],
    pool: job.pool,
    constraints,
    user,
  };
}
