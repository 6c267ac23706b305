import type { BuildLocal, MirrorLocal, ObjectsLocal, StepsLocal } from "../../lib/contracts/manifests/locals";
import type { ManifestLocal, NodesManifest } from "../../lib/contracts/manifests/nodes";
import type { PluginNeeds, PluginsLocal } from "../../lib/contracts/software/plugin-lock";
import type { TeamLocal, TeamNames } from "../../lib/contracts/teams/call";
import { Failure } from "../failure";
import { cdkCommand } from "../launcher";
import { Stack } from "./stacks";

/** The descriptions of a stack's groups, pools, and existing hosts. */
export function manifestsOf(stack: Stack): NodesManifest[] {
  const manifests = localsOf<ManifestLocal>(stack).flatMap(({ mesosConstructsNodes }) => mesosConstructsNodes ?? []);
  if (manifests.some(isOutdated)) {
    throw otherVersion(stack.name);
  }
  return manifests.map(withoutEscapes);
}

function otherVersion(stack: string): Failure {
  return new Failure(`a different version of mesos-constructs synthesized ${stack}`, `run ${cdkCommand("synth")} again`);
}

/** Terraform addresses of the library's steps that follow new instances. Each stack with machines lists them. */
export function repeatedStepsOf(stack: Stack): readonly string[] {
  const steps = localsOf<StepsLocal>(stack).find((local) => local.mesosConstructsSteps !== undefined)?.mesosConstructsSteps;
  if (steps === undefined) {
    throw otherVersion(stack.name);
  }
  return steps;
}

function isOutdated({ version, operations, scaling }: NodesManifest): boolean {
  return (
    version !== 1 ||
    operations?.machines[0]?.started === undefined ||
    (scaling !== undefined && scaling.instanceTypes === undefined)
  );
}

/** The descriptions of a stack's `ArchiveBuilder`s. */
export function buildsOf(stack: Stack): Array<BuildLocal["mesosConstructsBuild"]> {
  return withoutEscapes(localsOf<BuildLocal>(stack).flatMap(({ mesosConstructsBuild }) => mesosConstructsBuild ?? []));
}

/** The lock file of the stack's `SoftwareMirror`, if it has one. */
export function lockFileOf(stack: Stack): string | undefined {
  const [mirror] = localsOf<MirrorLocal>(stack).flatMap(({ mesosConstructsMirror }) => mesosConstructsMirror ?? []);
  return mirror && withoutEscapes(mirror).lockFile;
}

/** The objects that the machines install from the stack's `SoftwareMirror`, if it has one. */
export function mirroredObjectsOf(stack: Stack): ObjectsLocal["mesosConstructsObjects"] | undefined {
  return localsOf<ObjectsLocal>(stack).flatMap(({ mesosConstructsObjects }) => mesosConstructsObjects ?? [])[0];
}

/** One item for each Jenkins with `pluginNames`. All parts of a stack with several providers have the same local. */
export function pluginNeedsOf(stacks: readonly Stack[]): PluginNeeds[] {
  const all = stacks.flatMap(localsOf<PluginsLocal>).flatMap(({ mesosConstructsPlugins }) => mesosConstructsPlugins ?? []);
  return withoutEscapes([...new Map(all.map((needs) => [needs.path, needs])).values()]);
}

/** The clusters that the stacks import as a team. None if they have machines, because the commands then use those. */
export function teamImportsOf(stacks: readonly Stack[]): Array<{ readonly stack: Stack; readonly names: TeamNames }> {
  const imports = stacks.flatMap((stack) =>
    localsOf<TeamLocal>(stack).flatMap(({ mesosConstructsTeam: names }) => (names === undefined ? [] : { stack, names })),
  );
  return imports.length > 0 && stacks.some((stack) => manifestsOf(stack).length > 0) ? [] : imports;
}

export function localsOf<Local>({ json }: Stack): Array<Partial<Local>> {
  return Object.values(json.locals ?? {}).map((local) => local ?? {});
}

/** Terraform reads the texts of locals as templates, in which `$${` and `%%{` are literal. */
export function withoutEscapes<Value>(value: Value): Value {
  return JSON.parse(JSON.stringify(value).replace(/([$%])\1\{/g, "$1{"));
}
