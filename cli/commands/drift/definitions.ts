import { pythonProgram } from "../../../lib/bundler/program";
import type { FrameworkManifest } from "../../../lib/contracts/manifests/operations";
import { SECONDS_TO_APPLY, SettingKind, settingProgram } from "../../../lib/contracts/programs/masters-programs";
import { comparison } from "../../../lib/marathon/applications/application-catalogue";
import { applicationsIn, definitionInput, DefinitionKind, NOUNS } from "../../../lib/marathon/applications/definition-input";
import { POD_CATALOGUE } from "../../../lib/marathon/pods/pod-catalogue";
import { CATALOGUE as JOB_CATALOGUE } from "../../../lib/metronome/jobs/job-catalogue";
import type { JsonObject } from "../../../lib/workloads/definitions/definition-catalogue";
import { comparingAllFields } from "../../../lib/workloads/definitions/file-properties";
import { Subject } from "./findings";

/** The input of a setting's removal. It has the options of the last apply, such as the timeout. */
export type Removal = JsonObject & { readonly kind?: string; readonly id?: string; readonly role?: string };

/** Something that one program deploys, with the input that it got. */
export interface Definition extends Subject {
  readonly input: JsonObject;
  readonly program: string;
  /** IDs of what must exist before. */
  readonly dependencies: readonly string[];
}

/** The rules that a framework's definitions are compared by, by kind. */
export function rulesOf(framework: FrameworkManifest): Record<string, JsonObject> {
  const { version } = framework;
  if (framework.kind === "metronome") {
    return { job: JOB_CATALOGUE.comparison(version) };
  }
  const [first, last] = framework.servicePorts.map(Number);
  return { application: comparison(version, [first, last]), pod: POD_CATALOGUE.comparison(version) };
}

/**
 * Returns the function that lists what one step has deployed to a framework, or to the masters.
 * It gets the input of the step's removal, and the input in the step's description.
 */
export function definitionsFor(framework?: FrameworkManifest): (removal: Removal, described: JsonObject) => Definition[] {
  if (framework === undefined) {
    return (removal, described) => [mesosDefinition(removal, described)];
  }
  const rules = rulesOf(framework);
  return framework.kind === "marathon"
    ? (removal, described) => marathonDefinitions(framework.version, rules, removal, described)
    : (removal, described) => [jobDefinition(rules, removal, described)];
}

/** An application or a pod, or a group followed by its applications. */
function marathonDefinitions(
  version: string,
  rules: Record<string, JsonObject>,
  removal: Removal,
  described: JsonObject,
): Definition[] {
  const { force = false, seconds, maxSeconds } = removal;
  const definitionOf = (kind: DefinitionKind, definition: JsonObject, parts = [definition]): Definition => ({
    kind: NOUNS[kind],
    name: String(definition.id),
    program: pythonProgram("api.deploy_with_secrets"),
    dependencies: [definition, ...parts].flatMap(({ dependencies }) => (dependencies ?? []) as string[]),
    input: {
      kind,
      id: definition.id,
      force,
      seconds,
      ...(maxSeconds !== undefined && { maxSeconds }),
      ...definitionInput(kind, definition, kind === "pods" ? rules.pod : rules.application, version),
      autoscaled: (described.autoscaled as string[]).filter((id) => parts.some((part) => part.id === id)),
    },
  });
  const definition = described.definition as JsonObject;
  if (removal.kind !== "groups") {
    return [definitionOf(removal.kind as DefinitionKind, definition)];
  }
  const applications = applicationsIn(definition);
  return [definitionOf("groups", definition, applications), ...applications.map((each) => definitionOf("apps", each))];
}

function jobDefinition(rules: Record<string, JsonObject>, { id = "", seconds }: Removal, described: JsonObject): Definition {
  const job = described.job as JsonObject;
  return {
    kind: "job",
    name: id,
    program: pythonProgram("api.job_with_secrets"),
    dependencies: ((job.dependencies ?? []) as JsonObject[]).map((each) => String(each.id)),
    input: {
      ...described,
      id,
      seconds,
      // A repair removes no schedule that somebody has added.
      keepsSchedule: true,
      ignoresSchedules: described.keepsSchedule === true,
      comparison: comparingAllFields(rules.job, job),
    },
  };
}

/** A weight, a quota, or a reservation. */
function mesosDefinition(removal: Removal, described: JsonObject): Definition {
  const { kind = "", what, acls, role = "", v1 = false, agent = "", principal = null, label = "" } = removal;
  // A repair destroys no volume. Only a Mesos that can resize volumes can have one with a different size.
  const options: JsonObject = kind === "reservation" ? { agent, principal, label, destroys: false, resizes: true } : { v1 };
  return {
    kind,
    name: kind === "reservation" ? `for role ${role} at ${agent}` : `of role ${role}`,
    program: settingProgram(kind as SettingKind),
    dependencies: [],
    input: { kind, what, acls, role, seconds: SECONDS_TO_APPLY, ...options, ...described },
  };
}
