import satisfies from "semver/functions/satisfies";
import { CATALOGUE, comparison } from "../../../marathon/applications/application-catalogue";
import { POD_CATALOGUE } from "../../../marathon/pods/pod-catalogue";
import { parseResources, resourceJson } from "../../../mesos/resources/resource-parser";
import { CATALOGUE as JOB_CATALOGUE, jobComparison } from "../../../metronome/jobs/job-catalogue";
import type { FrameworkManifest, MarathonManifest } from "../../../nodes/updates/operations-manifest";
import type { Json, JsonObject } from "../../../workloads/definition-catalogue";
import { comparingAllFields } from "../../../workloads/file-properties";
import { keepsValues } from "../../../workloads/kept-values";
import { Subject } from "./findings";

/** The `values` of a `ClusterSetting`, as the triggers of its step have them. */
export type Values = Readonly<Record<string, string>>;

/** The input of a setting's removal. It has the rest of what the deployment knew. */
export type Removal = JsonObject & { readonly kind?: string; readonly id?: string; readonly role?: string };

/** Something that one program deploys, with the input that it got. */
export interface Definition extends Subject {
  readonly input: JsonObject;
  /** Entry point of that program. */
  readonly program: string;
  /** IDs of what must exist before. */
  readonly dependencies: readonly string[];
}

/** The fields at the top of a definition whose text can look like JSON. */
const TEXT_FIELDS = ["id", "cmd", "user", "executor", "role", "description"];

/** The same text for a setting's step and its removal. */
export function identityOfStep(values: Values): string[] {
  const { id, role, agent, weight } = values;
  const application = Object.keys(values).find((name) => name.startsWith("/"));
  if (id !== undefined || application !== undefined) {
    return id === undefined ? ancestorsOf(String(application)).map((group) => `groups ${group}`) : [id];
  }
  const isQuota = Object.keys(values).some((name) => /^(limit|guarantee) /.test(name));
  const kind = weight !== undefined ? "weight" : isQuota ? "quota" : "resources" in values ? "reservation" : undefined;
  return kind === undefined ? [] : [[kind, role, agent].join(" ")];
}

export function identityOfRemoval({ kind, id, role, agent }: Removal): string {
  return id === undefined ? [kind, role, agent].join(" ") : kind === "groups" ? `groups ${id}` : id;
}

/** The groups around an ID, from the outermost one. */
function ancestorsOf(id: string): string[] {
  const names = id.split("/");
  return names.slice(2).map((_, index) => names.slice(0, index + 2).join("/"));
}

function fieldsIn({ secretEnv: _, ...values }: Values): JsonObject {
  const parsed = (text: string): Json => {
    try {
      return JSON.parse(text);
    } catch {
      return text;
    }
  };
  // Other keys, such as those that describe a step to the reader of a plan, are no fields.
  const fields = Object.entries(values).filter(([name]) => !name.includes(" "));
  return Object.fromEntries(fields.map(([name, text]) => [name, TEXT_FIELDS.includes(name) ? text : parsed(text)]));
}

/** The rules that a framework's definitions are compared by, by kind. */
export function rulesOf(framework: FrameworkManifest): Record<string, JsonObject> {
  const { version } = framework;
  if (framework.kind === "metronome") {
    return { job: jobComparison(version) };
  }
  const [first, last] = framework.servicePorts.map(Number);
  return { application: comparison(version, [first, last]), pod: POD_CATALOGUE.comparison(version) };
}

/** An application or a pod, or a group followed by its applications. */
export function marathonDefinitions(
  { version }: MarathonManifest,
  rules: Record<string, JsonObject>,
  { kind, id = "", force = false, seconds }: Removal,
  values: Values,
): Definition[] {
  const program = "secretEnv" in values || keepsValues(values) ? "api.deploy_with_host_secrets" : "api.deploy";
  const autoscaled: string[] = JSON.parse(values["autoscaled instances"] ?? "[]");
  const definitionOf = (noun: string, definition: JsonObject, parts: readonly JsonObject[]): Definition => ({
    kind: noun,
    name: String(definition.id),
    program,
    dependencies: [definition, ...parts].flatMap(({ dependencies }) => (dependencies ?? []) as string[]),
    input: {
      kind: { application: "apps", pod: "pods" }[noun] ?? "groups",
      id: definition.id,
      force,
      seconds,
      merges: satisfies(version, "<1.4.0"),
      definition,
      decided: Object.fromEntries(parts.map((part) => [part.id, (noun === "pod" ? POD_CATALOGUE : CATALOGUE).decided(part)])),
      comparison: parts.reduce(comparingAllFields, rules[noun] ?? rules.application),
      autoscaled: autoscaled.filter((each) => parts.some((part) => part.id === each)),
      addresses: Object.fromEntries(parts.map((part) => [part.id, []])),
    },
  });
  const fields = fieldsIn(values);
  if (kind !== "groups") {
    return [definitionOf(kind === "pods" ? "pod" : "application", fields, [fields])];
  }
  const applications = Object.entries(fields).flatMap(([name, each]) => (name.startsWith("/") ? [each as JsonObject] : []));
  return [
    definitionOf("group", groupOf(id, applications, (fields.dependencies ?? {}) as JsonObject), applications),
    ...applications.map((application) => definitionOf("application", application, [application])),
  ];
}

/** The state has a flat list of applications, and the dependencies of each group that has some. */
function groupOf(id: string, applications: readonly JsonObject[], dependencies: JsonObject): JsonObject {
  const isChild = (name: string) => ancestorsOf(name).at(-1) === id;
  const groups = [...applications.map((each) => String(each.id)), ...Object.keys(dependencies).map((name) => `${name}/`)];
  return {
    id,
    apps: applications.filter((each) => isChild(String(each.id))),
    groups: [...new Set(groups.flatMap(ancestorsOf))].filter(isChild).map((name) => groupOf(name, applications, dependencies)),
    dependencies: dependencies[id] ?? [],
  };
}

export function jobDefinition(rules: Record<string, JsonObject>, { id = "", seconds }: Removal, values: Values): Definition {
  const { schedule, ...fields } = fieldsIn(values);
  // Plans show the fields of `run` beside those of the job.
  const outside = ["id", ...JOB_CATALOGUE.namesIn("")];
  const where = (isOutside: boolean) =>
    Object.fromEntries(Object.entries(fields).filter(([name]) => outside.includes(name) === isOutside));
  const job = { ...where(true), run: where(false) };
  return {
    kind: "job",
    name: id,
    program: "secretEnv" in values || keepsValues(values) ? "api.job_with_host_secrets" : "api.job",
    dependencies: ((fields.dependencies ?? []) as JsonObject[]).map((each) => String(each.id)),
    input: {
      id,
      seconds,
      job,
      ...(typeof schedule === "object" && { schedule }),
      // A repair removes no schedule that somebody has added.
      keepsSchedule: true,
      ignoresSchedules: schedule === "unchanged",
      comparison: comparingAllFields(rules.job, job),
    },
  };
}

/** As for a deployment. A removal has less time. */
const MESOS_SECONDS = 300;

/** A weight, a quota, or a reservation. */
export function mesosDefinition(removal: Removal, values: Values): Definition {
  const { kind = "", what, acls, role = "", v1 = false, agent = "", principal = null, label = "" } = removal;
  const named = (prefix: string) =>
    Object.entries(values).flatMap(([name, text]) => (name.startsWith(prefix) ? [[name.slice(prefix.length), text]] : []));
  const amounts = (prefix: string) => Object.fromEntries(named(prefix).map(([name, text]) => [name, Number(text)]));
  const own: JsonObject =
    kind === "weight"
      ? { weight: values.weight }
      : kind === "quota"
        ? { v1, limits: amounts("limit "), guarantees: amounts("guarantee "), force: "force" in values }
        : {
            ...{ agent, principal, label, resources: resourcesIn(values.resources), volumes: named("volume ").map(volumeOf) },
            // A repair destroys no volume. Only a Mesos that can resize volumes can have one with a different size.
            ...{ destroys: false, resizes: true },
          };
  return {
    kind,
    name: kind === "reservation" ? `for role ${role} at ${agent}` : `of role ${role}`,
    program: kind === "weight" ? "api.role_weight" : `api.${kind}`,
    dependencies: [],
    input: { kind, what, acls, role, seconds: MESOS_SECONDS, ...own },
  };
}

function resourcesIn(text: string): Json {
  return text.startsWith("[") ? JSON.parse(text) : (parseResources("", text).map(resourceJson) as Json);
}

function volumeOf([id, text]: readonly string[]): JsonObject {
  const [, amount, unit, containerPath] = /^(\d+)([KMGT]?)B at (.*)$/.exec(text) ?? [];
  return { id, containerPath, size: Number(amount) * 1024 ** (["", "K", "M", "G", "T"].indexOf(unit) - 2) };
}
