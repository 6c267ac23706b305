import { checkAll, ConfigurationError, mapChecked } from "../../../core/errors";
import { checkValue } from "../../../settings/check-value";
import { text } from "../../../settings/value-types";
import { JsonObject } from "../../../workloads/definitions/definition-catalogue";
import { withUnknownFields } from "../../../workloads/definitions/file-properties";
import {
  ApplicationModel,
  checkApplicationId,
  checkApplicationMaps,
  MarathonCapabilities,
  resolveApplication,
} from "../application-model";
import { MarathonInnerGroup } from "./group-options";

/** A group as a version of Marathon reads it. */
export interface GroupModel {
  readonly id: string;
  readonly definition: JsonObject;
  /** Applications, with those of inner groups. */
  readonly applications: readonly ApplicationModel[];
  /** Dependencies of the group and its inner groups, by ID. */
  readonly dependencies: Readonly<Record<string, readonly string[]>>;
}

/** `autoscaled` is the default of all applications in the group. */
type GroupOptions = MarathonInnerGroup & { readonly autoscaled?: boolean };

/** Marathon creates such groups, but answers with other things at their addresses. */
const GROUP_ADDRESS = text(
  /^(?!.*\/(apps$|versions\/))/,
  "a path that does not end with /apps or contain /versions/, which Marathon's API reserves",
  "/shop",
);

/** Returns the JSON of a group. It has every list, because Marathon keeps the old content of absent lists. */
export function resolveGroup(path: string, group: GroupOptions, marathon: MarathonCapabilities): GroupModel {
  const model = resolve(path, group, marathon);
  checkValue(path, { id: model.id }, GROUP_ADDRESS);
  if (model.applications.length === 0) {
    throw new ConfigurationError(path, {
      what: "a group must have at least one application",
      got: model.id,
      fix: "add it to applications, or to an inner group",
    });
  }
  return model;
}

/** Lists all values of the wrong type in the maps of a group's applications. Lists have `undefined` in place of an item of the wrong type. */
export function checkGroupMaps(
  path: string,
  { applications = [], groups = [] }: Pick<MarathonInnerGroup, "applications" | "groups">,
): void {
  checkAll(
    () => mapChecked(applications, (application) => checkApplicationMaps(path, application ?? {})),
    () => mapChecked(groups, (group) => checkGroupMaps(path, group ?? {})),
  );
}

function resolve(path: string, group: GroupOptions, marathon: MarathonCapabilities): GroupModel {
  const id = checkApplicationId(path, "a group", group.id);
  const { dependencies = [], autoscaled } = group;
  const apps = (group.applications ?? []).map((application) => ({
    ...resolveApplication(path, { autoscaled, ...application }, marathon, ids(path, application.dependencies ?? [])),
    autoscaled: application.autoscaled,
  }));
  const groups = (group.groups ?? []).map((inner) => resolve(path, { ...inner, autoscaled }, marathon));
  checkNestedGroups(
    path,
    id,
    [...apps, ...groups].map((one) => one.id),
  );
  return {
    id,
    definition: withUnknownFields(
      {
        id,
        apps: apps.map(({ definition }) => definition),
        groups: groups.map(({ definition }) => definition),
        dependencies: ids(path, dependencies),
      },
      group,
    ),
    applications: [...apps, ...groups.flatMap(({ applications }) => applications)],
    dependencies: Object.assign(
      dependencies.length === 0 ? {} : { [id]: dependencies },
      ...groups.map((one) => one.dependencies),
    ),
  };
}

function ids(path: string, dependencies: readonly string[]): string[] {
  return dependencies.map((id) => checkApplicationId(path, "a dependency", id));
}

/** Checks the IDs of applications and groups in a group. */
function checkNestedGroups(path: string, group: string, inner: readonly string[]): void {
  const other = inner.find((id, index) => id.slice(0, id.lastIndexOf("/")) !== group || inner.indexOf(id) < index);
  if (other !== undefined) {
    throw new ConfigurationError(path, {
      what: `the IDs in the group ${group} must be unique, and one name below the group`,
      got: other,
      fix: `use an ID such as ${group}/web, or an inner group for deeper IDs`,
    });
  }
}
