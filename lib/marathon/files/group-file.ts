import { DefinitionFile, lowerCaseKeys } from "../../workloads/definitions/definition-file";
import { loadAll } from "../../workloads/definitions/invalid-definitions";
import { resolveApplication } from "../applications/application-model";
import { checkRoles } from "../applications/placement/workload-roles";
import type { MarathonApi } from "../marathon-api";
import { readApplication } from "./application-file";
import { idInFile } from "./file-routes";

/** Throws an error that lists all invalid applications in the file of a group. The group itself stops at the first one. */
export function checkApplicationsOfGroup(path: string, name: string, content: unknown, api: MarathonApi): void {
  const file = new DefinitionFile(path, name);
  const check = (json: unknown, group: string) => {
    const properties = readApplication(file, json, api, group);
    file.check(() => checkRoles(path, api, resolveApplication(path, properties, api).workload));
  };
  const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
  const applicationsIn = (group: unknown, parent: string): Array<readonly [string, () => void]> => {
    const [{ apps, groups }, id] = [lowerCaseKeys(group), idInFile(group, parent)];
    return [
      ...listOf(apps).map((json) => [idInFile(json, id), () => check(json, id)] as const),
      ...listOf(groups).flatMap((inner) => applicationsIn(inner, id)),
    ];
  };
  loadAll(path, name, applicationsIn(content, "/"));
}
