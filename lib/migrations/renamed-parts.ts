import { IConstruct } from "constructs";
import { nameFromId } from "../core/names";
import { FormerPaths } from "../record/former-paths";
import { ChangedDefault } from "./changed-default";
import { UpgradeGuard } from "./upgrade-guard";

// Until 0.4.0, the name of a part of a `MesosCluster` followed its current ID, even with a former path.
// Those versions had no `inStack()`, so only the cluster's own children need these guards.

export function guardApplicationName(application: IConstruct, { id }: { readonly id?: string }): void {
  UpgradeGuard.of(application).add(application, () => [id === undefined && formerName(application, (name) => `id: "/${name}"`)]);
}

export function guardJobName(job: IConstruct, { id }: { readonly id?: string }): void {
  UpgradeGuard.of(job).add(job, () => [id === undefined && formerName(job, (name) => `id: "${name}"`)]);
}

/** For a pool or a Jenkins, which would lose its instances and its volumes. */
export function guardHostnames(
  part: IConstruct,
  options: { readonly nodes?: unknown; readonly hostnamePrefix?: string },
  prefixFor: (name: string) => string,
): void {
  const hasDefaultNames = (options.nodes ?? options.hostnamePrefix) === undefined;
  UpgradeGuard.of(part).add(part, () => [
    hasDefaultNames && formerName(part, (name) => `hostnamePrefix: "${prefixFor(name)}"`, "host names"),
  ]);
}

export function guardJenkinsName(
  jenkins: IConstruct,
  { frameworkName, administrator }: { readonly frameworkName?: string; readonly administrator?: unknown },
): void {
  const password = (name: string) => `administrator: { password: JenkinsMesos.generatedPassword(cluster.masters, "${name}") }`;
  UpgradeGuard.of(jenkins).add(jenkins, () => [
    frameworkName === undefined && formerName(jenkins, (name) => `frameworkName: "${name}"`, "framework name"),
    administrator === undefined && formerName(jenkins, password, "password"),
  ]);
}

function formerName(part: IConstruct, property: (name: string) => string, what = "name"): ChangedDefault | false {
  const { id, scope = part } = part.node;
  const [current, first] = [nameFromId(id), nameFromId(FormerPaths.lastingId(scope, id))];
  return (
    current !== first && {
      effect: `get back its first ${what}, with "${first}" for "${current}", which replaces what you have deployed since the rename`,
      property: property(current),
    }
  );
}
