import satisfies from "semver/functions/satisfies";
import { ConfigurationError } from "../../../core/errors";
import { WarningDetails } from "../../../core/warning-ids";
import { isUnresolved } from "../../../machine/unresolved";
import { UsableRoles } from "../../../workloads/placement/role-checks";
import type { MarathonApi } from "../../marathon-api";
import { Workload } from "./workload";

/** Since 1.9, a top-level group has the role of its name. Returns it, if the workload is in such a group. */
function groupRoleOf({ version }: Pick<MarathonApi, "version">, { id }: Workload): string[] {
  return satisfies(version, ">=1.9.0") ? id.split("/").slice(1, -1).slice(0, 1) : [];
}

function enforcesGroupRole({ options }: Pick<MarathonApi, "options">): boolean {
  return (options.newGroupEnforceRole ?? options.groupRoleBehavior) === "top";
}

/** The roles whose resources Marathon uses for an application or a pod. */
export function usableRoles(api: Pick<MarathonApi, "version" | "options">, workload: Workload): UsableRoles | undefined {
  const { mesosRole = "*", defaultAcceptedResourceRoles, acceptedResourceRolesDefaultBehavior: behavior } = api.options;
  const role = workload.role ?? (enforcesGroupRole(api) ? groupRoleOf(api, workload)[0] : undefined) ?? mesosRole;
  const byDefault =
    defaultAcceptedResourceRoles ?? (behavior === "unreserved" ? ["*"] : behavior === "reserved" ? [role] : ["*", role]);
  const accepted = workload.acceptedResourceRoles ?? byDefault;
  if ([role, behavior, ...accepted].some(isUnresolved)) {
    return undefined;
  }
  // Marathon drops roles that it is not offered, and then falls back to unreserved resources.
  const offered = accepted.filter((each) => each === "*" || each === role);
  const names = offered.length === 0 ? ["*"] : offered;
  if ((workload.volumes ?? []).length > 0) {
    const fix = "give it unreserved resources, which are the only ones that Marathon can reserve for persistent volumes";
    return { names: names.filter((each) => each === "*"), fix };
  }
  const isRestricted = !names.includes("*") || !names.includes(role);
  return { names, fix: isRestricted ? "add the role to acceptedResourceRoles" : "set options.mesosRole of the MarathonService" };
}

/** Throws an error for roles that Marathon rejects, and returns warnings. The roles of an imported Marathon are unknown. */
export function checkRoles(path: string, api: MarathonApi, workload: Workload): WarningDetails[] {
  const { version, options, principal } = api;
  const { id, subject, role, acceptedResourceRoles: accepted = ["*"], volumes = [] } = workload;
  const { mesosRole = "*" } = options;
  const warnings: WarningDetails[] = [];
  if (api.isImported || [id, role, mesosRole, ...accepted].some(isUnresolved)) {
    return warnings;
  }

  const groupRole = groupRoleOf(api, workload);
  const roles = [mesosRole, ...groupRole];
  const fix = "remove it, or set options.mesosRole of the MarathonService";
  if (role !== undefined && !roles.includes(role)) {
    warnings.push({
      id: "foreign-role",
      what: `role of ${subject} must be ${roles.join(" or ")}, unless it already runs in this role`,
      got: role,
      fix,
    });
  }

  const offered = new Set(["*", ...(role === undefined ? roles : [role])]);
  const others = accepted.filter((each) => !offered.has(each));
  const details = {
    what: `acceptedResourceRoles of ${subject} can contain only ${[...offered].join(" and ")}`,
    got: others,
    fix,
  };
  // Older versions ignore other roles. If none is left, versions since 1.9 use *.
  if (others.length > 0 && satisfies(version, others.length === accepted.length ? "<1.9.0 || >=1.11.0" : ">=1.11.0")) {
    throw new ConfigurationError(path, details);
  } else if (others.length > 0) {
    warnings.push({ id: "ignored-resource-roles", ...details });
  }

  const isEnforced = groupRole.length > 0 && enforcesGroupRole(api);
  const missing = [
    ...((role ?? mesosRole) === "*" && !isEnforced ? ["options.mesosRole"] : []),
    ...(principal !== undefined ? [] : ["authentication"]),
  ];
  if (volumes.length > 0 && missing.length > 0) {
    throw new ConfigurationError(path, {
      what: `persistent volumes of ${subject} require a Marathon with a principal and a role other than *`,
      fix: `set ${missing.join(" and ")} of the MarathonService`,
    });
  }
  return warnings;
}
