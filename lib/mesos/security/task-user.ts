import { literal, text } from "../../settings/value-types";
import { AclEntity } from "../acls/acl-entity";
import { MesosAcls } from "../acls/mesos-acls";
import { aclPrincipals, isAllowed } from "../acls/registration";
import { AgentFeature } from "../daemon/daemon-feature";
import { MesosAgentFlags } from "../flags/agent-flags";

/** The users of the system and of services have files and permissions that tasks must not get. */
export const TASK_USER = literal(
  text(
    /^(?!(root|daemon|bin|sys|adm|mail|proxy|backup|www-data|nobody|ubuntu|admin|centos|ec2-user|ssm-user|docker|sudo|wheel|disk|shadow|users|zookeeper|marathon|metronome|jenkins|traefik|telegraf)$)[a-z][a-z0-9_-]{0,31}$/,
    "the name of a new user, of at most 32 lowercase letters, digits, and _ -",
    "tasks",
  ),
);

/** Whether the masters launch a framework's tasks as a user. */
export function canRunTasks(acls: MesosAcls, principal: string | undefined, user: string): boolean {
  return isAllowed(acls, { action: "run_tasks", object: "users", principal, name: user });
}

/** Denies root to all frameworks, unless the ACLs already do. Mesos uses the first entry that matches. */
export function withoutRootTasks(acls: MesosAcls = {}): MesosAcls {
  const isOpen = [undefined, ...aclPrincipals(acls)].some((principal) => canRunTasks(acls, principal, "root"));
  const denial = { principals: AclEntity.NONE, users: AclEntity.some("root") };
  return isOpen ? { ...acls, runTasks: [denial, ...(acls.runTasks ?? [])] } : acls;
}

/** Mesos creates its caches in /tmp on first use. A task could create them first, and root would then work in the task's directories. */
function privateCaches({ imageProviders = [] }: MesosAgentFlags): MesosAgentFlags {
  const caches = "/var/cache/mesos";
  const storeOf = (provider: string) =>
    imageProviders.some((each) => each.toLowerCase() === provider) ? `${caches}/store/${provider}` : undefined;
  return { fetcherCacheDir: `${caches}/fetch`, dockerStoreDir: storeOf("docker"), appcStoreDir: storeOf("appc") };
}

/** Creates the user on agents. Without `switch_user`, tasks would run as root whatever user they name. */
export function taskUserFeature(name: string, flags: MesosAgentFlags = {}): AgentFeature {
  const home = "/var/lib/mesos-tasks";
  return {
    property: "taskUser of the masters",
    flags: { switchUser: true },
    defaults: privateCaches(flags),
    configure: () => ({ users: [{ name, home }], directories: [{ path: home, mode: "0700", owner: name }] }),
  };
}
