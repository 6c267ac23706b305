import { ConfigurationError } from "../../core/errors";
import { Warning, warningIf } from "../../core/warning-ids";
import { jsonText } from "../../machine/files/reference-escapes";
import { isUnresolved } from "../../machine/unresolved";
import { DaemonFeature, FeatureContext } from "../daemon/daemon-feature";
import { MesosAgentFlags } from "../flags/agent-flags";
import { MesosMasterFlags } from "../flags/master-flags";
import { ResolvedFlag } from "../flags/resolve-flags";
import { ACTIONS, isEnforced, propertyOf } from "./acl-catalogue";
import { MesosAcls } from "./mesos-acls";
import { AclContext, AclEntries, AclEntry, readAcls } from "./read-acls";
import { checkUnreachableEntries } from "./unreachable-entries";

type Context = Pick<FeatureContext, "path" | "packages">;

/** The property `acls` of masters. */
export function masterAclsFeature({ path, packages }: Context, acls?: MesosAcls, flags: MesosMasterFlags = {}) {
  return aclsFeature({ path, daemon: "master", build: packages._build }, acls, flags.authorizers, false);
}

/** The property `acls` of agents. */
export function agentAclsFeature({ path, packages }: Context, acls?: MesosAcls, flags: MesosAgentFlags = {}) {
  const context = { path, daemon: "agent", build: packages._build } as const;
  return aclsFeature(context, acls, flags.authorizer, flags.authenticateHttpExecutors === true);
}

function aclsFeature(
  context: AclContext,
  acls: MesosAcls | undefined,
  authorizer = "local",
  executorsAuthenticate: boolean,
): DaemonFeature<object> | undefined {
  if (acls === undefined) {
    return undefined;
  }
  if (authorizer !== "local" && !isUnresolved(authorizer)) {
    throw new ConfigurationError(context.path, {
      what: "acls requires the authorizer local",
      got: authorizer,
      fix: "omit acls, or remove the authorizer from `flags`",
    });
  }
  const { text, warnings } = resolveAcls(context, acls, executorsAuthenticate);
  return { property: "acls", ownFlags: [{ name: "acls", value: text }], warnings };
}

/**
 * The text of the flag `acls`. Throws an error for everything that Mesos would ignore, never evaluate, or exit for.
 *
 * @param executorsAuthenticate whether executors authenticate to their agent
 */
export function resolveAcls(context: AclContext, acls: MesosAcls, executorsAuthenticate: boolean) {
  const { path } = context;
  const { permissive } = acls;
  const all = readAcls(context, acls);
  all.forEach((entries) => checkUnreachableEntries(path, permissive ?? true, entries));
  const names = all.map(({ action }) => action.name);
  const old = all.find(({ action: { instead } }) => instead !== undefined && names.includes(instead))?.action;
  if (old !== undefined) {
    const [removed, current] = [old.name, String(old.instead)].map(propertyOf);
    throw new ConfigurationError(path, { what: `acls cannot have both ${current} and ${removed}`, fix: `omit ${removed}` });
  }
  return {
    text: render(permissive, all),
    warnings: permissive === false ? checkDeniedActions(context, names, executorsAuthenticate) : [],
  };
}

/** Replaces the masters' flag `acls`. The library's own entries can repeat the user's, so unreachable entries pass. */
export function withMasterAcls({ path, packages }: Context, flags: readonly ResolvedFlag[], acls: MesosAcls): ResolvedFlag[] {
  const value = render(acls.permissive, readAcls({ path, daemon: "master", build: packages._build }, acls));
  return [...flags.filter(({ name }) => name !== "acls"), { name: "acls", value }];
}

/** One line for each entry. */
function render(permissive: boolean | undefined, all: readonly AclEntries[]): string {
  const fields = [
    ...(permissive === undefined ? [] : [`"permissive": ${permissive}`]),
    ...all.map(({ action: { name, object }, entries }) => {
      const lines = entries.map((entry) => `    ${renderEntry(object, entry)}`);
      return `"${name}": [\n${lines.join(",\n")}\n  ]`;
    }),
  ];
  return fields.length === 0 ? "{}" : `{\n${fields.map((field) => `  ${field}`).join(",\n")}\n}`;
}

function renderEntry(member: string, { principals, object }: AclEntry): string {
  return jsonText({ principals: principals._message, [member]: object._message });
}

/** Actions that every cluster needs. */
const REQUIRED = ["register_agents", "register_frameworks", "run_tasks"];

/** Actions of the web UI, operators, and monitoring. */
const READING = [
  ...["get_endpoints", "view_flags", "view_frameworks", "view_tasks", "view_executors", "view_roles"],
  ...["access_sandboxes", "access_mesos_logs"],
];

/** Actions of executors without authentication, for task groups and their health checks. */
const NESTED_CONTAINERS = [
  ...["launch_nested_containers_as_user", "launch_nested_containers_under_parent_with_user"],
  ...["launch_nested_container_sessions_as_user", "launch_nested_container_sessions_under_parent_with_user"],
  ...["wait_nested_containers", "kill_nested_containers", "remove_nested_containers"],
];

/** Rejects ACLs that stop the cluster because they omit required actions, and warns about other omitted actions. */
function checkDeniedActions(
  { path, daemon, build }: AclContext,
  given: readonly string[],
  executorsAuthenticate: boolean,
): Warning[] {
  const omitted = (names: readonly string[]) =>
    ACTIONS.filter((action) => names.includes(action.name) && isEnforced(action, daemon, build) && !given.includes(action.name))
      .map(({ name }) => propertyOf(name))
      .join(", ");
  const required = omitted(REQUIRED);
  if (required !== "") {
    throw new ConfigurationError(path, {
      what: `acls must have entries for ${required} if permissive is false`,
      fix: "without them, Mesos denies the actions to everyone; use AclEntity.ANY to allow them, or AclEntity.NONE to deny them",
    });
  }
  const [reading, nested] = [omitted(READING), executorsAuthenticate ? "" : omitted(NESTED_CONTAINERS)];
  const denied = (actions: string) => `acls of the ${daemon}s deny ${actions} to everyone, because permissive is false`;
  return [
    ...warningIf(
      reading !== "",
      "acls-deny-reading",
      `${denied(reading)}; add entries for the web UI, operators, and monitoring`,
    ),
    ...warningIf(
      nested !== "",
      "acls-deny-nested-containers",
      `${denied(nested)}; add entries if executors run task groups or their health checks`,
    ),
  ];
}
